package io.throughline.admin;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.schema.GridTables;
import io.throughline.mapstore.schema.ShardIdentity;
import io.throughline.mapstore.schema.UserTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Asks one server what it holds, without connecting to the shards of throughline.yaml. Stateless. */
public final class SingleServer {

    private SingleServer() {}

    /** Returns the name of the shard whose rows the database has, or nothing if it belongs to no grid. */
    public static Optional<String> shard(Connection server) throws SQLException {
        return GridTables.read(server).identity().map(ShardIdentity::shard);
    }

    /**
     * As {@link Inspection#lookUp}, with the columns that the table has on this server.
     *
     * @throws SQLException also if the table is missing or does not fit
     */
    public static GridMapConfig lookUp(Connection server, GridConfig grid, GridMapConfig map) throws SQLException {
        if (!map.hasUserTable()) {
            return map;
        }
        UserTables.Found found = UserTables.on(server, grid, List.of(map));
        if (!found.faults().isEmpty()) {
            throw new SQLException(String.join(". ", found.faults()), ShardRecords.WRONG_FILE);
        }
        return Objects.requireNonNull(found.maps().get(map.name()));
    }
}
