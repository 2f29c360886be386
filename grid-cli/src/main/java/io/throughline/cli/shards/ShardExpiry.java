package io.throughline.cli.shards;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Asks the shards how a map's rows expire, because a command's copy of throughline.yaml and its clock may both be wrong. */
public final class ShardExpiry {

    private static final int ANSWER_SECONDS = 5;

    private ShardExpiry() {}

    /** @throws CommandFailed if the map's {@code semantics} or {@code entry-ttl} does not match its table, so that expiry times would be lost */
    public static void check(Connection connection, Table table) throws SQLException {
        boolean stored = table.hasExpiryColumn(connection);
        boolean plain = stored && hasLifetimes(connection, table);
        if (plain != table.has(Trait.PLAIN)) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "The table of map '" + table.map() + "' was made for semantics: " + (plain ? "plain" : "cache")
                            + ", but throughline.yaml says otherwise. Use the same semantics as the members.");
        }
        if (stored != table.has(Trait.ROW_ENDS)) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "The table of map '" + table.map() + "' was made for entry-ttl: " + (stored ? "row" : "memory")
                            + ", but throughline.yaml says otherwise. Use the same entry-ttl as the members.");
        }
    }

    /**
     * Checks the table on the first shard that answers, and returns that shard's clock. If none answers, it returns this machine's.
     *
     * @param say takes a warning if no shard answers
     */
    public static InstantSource checkOnAnyShard(GridConfig config, Table table, Consumer<String> say) {
        String reason = "";
        for (ShardConfig shard : config.shards()) {
            try (Connection connection = NodeConnections.of(config).primary(shard, ANSWER_SECONDS)) {
                check(connection, table);
                return InstantSource.offset(InstantSource.system(), ahead(connection));
            } catch (SQLException e) {
                reason = ServerErrors.explain(e);
            }
        }
        say.accept("warning: no shard confirms that the map stores expiry times, or tells its time: " + reason);
        return InstantSource.system();
    }

    private static boolean hasLifetimes(Connection connection, Table table) throws SQLException {
        return Queries.prepared(
                        connection,
                        "SELECT FROM pg_attribute WHERE attrelid = ?::regclass AND attname = 'max_idle_ms'",
                        table.name())
                .hasRows();
    }

    private static Duration ahead(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT clock_timestamp()")) {
            Instant here = Instant.now();
            row.next();
            return Duration.between(here, row.getTimestamp(1).toInstant());
        }
    }
}
