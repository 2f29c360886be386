package io.throughline.mapstore.schema;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.routing.Routes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The row of {@code throughline.shard_map} that keeps earlier releases away from a grid with plain maps. Some of their resilient clients
 * check no table, but all members and clients refuse a shard that their file does not name. The row covers the whole grid, because an
 * old file can lead a plain map's name to any table.
 */
public record PlainNotice(GridConfig config) {

    private static final String HAS_PLAIN_TABLE =
            "SELECT EXISTS (SELECT FROM pg_constraint WHERE conname = 'writer_needs_semantics_plain')";

    /** Returns the statement that adds or removes the row, if one is needed. It must run before a table becomes plain. */
    public Optional<String> change(Connection connection) throws SQLException {
        boolean present = GridTables.exist(connection) && Routes.hasPlainNotice(connection);
        if (isWanted() && !present) {
            return Optional.of("INSERT INTO throughline.shard_map VALUES ('" + Routes.PLAIN_NOTICE + "', "
                    + config.partitions() + ", '{}') ON CONFLICT DO NOTHING;");
        }
        return present && !isWanted() && !Queries.holds(connection, HAS_PLAIN_TABLE)
                ? Optional.of("DELETE FROM throughline.shard_map WHERE shard = '" + Routes.PLAIN_NOTICE + "';")
                : Optional.empty();
    }

    Optional<String> fault(Connection connection) throws SQLException {
        return isWanted() && !Routes.hasPlainNotice(connection)
                ? Optional.of(
                        "throughline.shard_map lacks the row that keeps earlier releases away from plain maps. Run grid-member migrate with "
                                + config.file())
                : Optional.empty();
    }

    private boolean isWanted() {
        return config.tables().stream().anyMatch(GridMapConfig::isPlain);
    }
}
