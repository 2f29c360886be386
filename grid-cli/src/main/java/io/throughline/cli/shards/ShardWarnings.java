package io.throughline.cli.shards;

import io.throughline.admin.ShardRecords;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.table.InterceptorMarks;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Asks the shards for what a command's user should know, and throughline.yaml does not say. Stateless. */
public final class ShardWarnings {

    private static final int ANSWER_SECONDS = 5;

    private static final String OTHER_TABLES = """
            SELECT string_agg(nspname, ', ' ORDER BY nspname)
            FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE relname = 'entries' AND nspname <> ALL (?)
              AND relowner = (SELECT relowner FROM pg_class WHERE oid = 'throughline.grid'::regclass)""";

    /** A restored copy may be older than that table. */
    private static final String SEES_MARKS = "SELECT has_table_privilege(to_regclass(?), 'SELECT') IS TRUE";

    private interface Question {
        Optional<String> ask(Connection primary) throws SQLException;
    }

    private ShardWarnings() {}

    /** @throws CommandFailed if the shard's record contradicts the file */
    public static Optional<String> ofInterceptors(GridConfig config, GridMapConfig map) {
        return askAny(config, config.shardsOf(map), primary -> ofInterceptors(primary, map));
    }

    public static Optional<String> ofInterceptors(Connection server, GridMapConfig map) throws SQLException {
        String warning = "warning: map '" + map.name() + "' has an interceptor. An export holds the values that it has"
                + " already changed, and an import passes values through it again. Remove the interceptor while you"
                + " import an export.";
        return Queries.holds(server, SEES_MARKS, InterceptorMarks.TABLE) && InterceptorMarks.has(server, map.name())
                ? Optional.of(warning)
                : Optional.empty();
    }

    /**
     * For a command on all maps. This is no error, because the table of a map that was given up stays on the shards.
     *
     * @throws CommandFailed if the shard's record contradicts the file
     */
    public static Optional<String> ofUndeclaredTables(GridConfig config) {
        return askAny(config, config.shards(), primary -> ofUndeclaredTables(primary, config));
    }

    public static Optional<String> ofUndeclaredTables(Connection server, GridConfig config) throws SQLException {
        return otherSchemas(server, config)
                .map(schemas -> "warning: the maps in these schemas are left out, because " + config.file()
                        + " does not declare them: " + schemas
                        + ". Use the members' file if they are in use.");
    }

    private static Optional<String> otherSchemas(Connection primary, GridConfig config) throws SQLException {
        Object[] declared =
                config.createdTables().stream().map(GridMapConfig::schema).toArray();
        return Queries.prepared(primary, OTHER_TABLES, primary.createArrayOf("text", declared))
                .one(row -> Optional.ofNullable(row.getString(1)));
    }

    private static Optional<String> askAny(GridConfig config, List<ShardConfig> shards, Question question) {
        String reason = "";
        for (ShardConfig shard : shards) {
            try (Connection primary = NodeConnections.of(config).primary(shard, ANSWER_SECONDS)) {
                return question.ask(primary);
            } catch (SQLException e) {
                reason = ServerErrors.explain(e);
                if (ShardRecords.WRONG_FILE.equals(e.getSQLState())) {
                    throw new CommandFailed(ExitCode.FAILED, reason + ".", e);
                }
            }
        }
        return Optional.of("warning: no shard can be asked about the grid's maps: " + reason);
    }
}
