package io.throughline.cli.shards;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Asks PostgreSQL for a user's rights before a command begins, so that a missing one is not reported as a broken shard. The servers
 * and the members enforce the rights themselves.
 *
 * @param config has the user's login in place of the members' role
 */
public record RightsCheck(GridConfig config) {

    private static final int ANSWER_SECONDS = 3;
    private static final String IN_GROUP = "SELECT pg_has_role(to_regrole(quote_ident(?)), ?)";

    /** A user may have only the map's columns. */
    private static final String ON_TABLE = """
            SELECT CASE WHEN privilege IN ('DELETE', 'TRUNCATE') THEN has_table_privilege(relation, privilege)
                ELSE has_any_column_privilege(relation, privilege) END IS NOT FALSE
            FROM (VALUES (to_regclass(?), ?)) AS given (relation, privilege)""";

    /**
     * Returns false if no server could be asked.
     *
     * @throws CommandFailed if the login fails or the right is missing
     */
    public boolean require(Right right, List<GridMapConfig> maps) {
        String memberRole =
                GridConfigReader.readAdministrator(config.file()).user().replaceFirst("_admin$", "");
        boolean asked = false;
        for (ShardConfig shard : config.shards()) {
            try (Connection primary = NodeConnections.of(config).primary(shard, ANSWER_SECONDS)) {
                if (!holds(primary, IN_GROUP, UserGroup.ADMINS.role(memberRole), "USAGE")) {
                    String group = right.group().role(memberRole);
                    if (!holds(primary, IN_GROUP, group, "USAGE")) {
                        throw lacks("the group " + group, shard);
                    }
                    for (GridMapConfig map : maps) {
                        requireGrants(primary, shard, right, map);
                    }
                }
                asked = true;
            } catch (SQLException e) {
                if ("28P01".equals(e.getSQLState())) {
                    throw denial("cannot log in to " + shard.name()
                            + ": the name or the password is wrong. Check --user and --password-file.");
                }
                if ("28000".equals(e.getSQLState()) || "42501".equals(e.getSQLState())) {
                    throw denial("is refused by " + shard.name() + ": " + Sentence.of(ServerErrors.explain(e))
                            + " './grid users list' shows the users and their rights.");
                }
            }
        }
        return asked;
    }

    private void requireGrants(Connection primary, ShardConfig shard, Right right, GridMapConfig map)
            throws SQLException {
        // Nobody has looked up a user's table yet, so only its name in the file is known.
        UserTableConfig own = map.userTable();
        String table = own == null ? map.table() : own.table();
        for (String privilege : right.privileges()) {
            if (map.isOn(shard.name()) && !holds(primary, ON_TABLE, table, privilege)) {
                throw lacks(privilege + " on " + table + ", the table of map '" + map.name() + "',", shard);
            }
        }
    }

    private static boolean holds(Connection primary, String query, String object, String privilege)
            throws SQLException {
        return Queries.prepared(primary, query, object, privilege).result(row -> row.next() && row.getBoolean(1));
    }

    private CommandFailed lacks(String missing, ShardConfig shard) {
        return denial("may not run this command. It needs " + missing + " on " + shard.name()
                + ". See './grid users add --help'.");
    }

    private CommandFailed denial(String text) {
        return new CommandFailed(
                ExitCode.REFUSED,
                "[REFUSED " + ErrorCode.ACCESS_DENIED + "] user '"
                        + config.database().credentials().user() + "' " + text);
    }
}
