package io.throughline.mapstore.schema;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.routing.ShardMap;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Reads and writes what a shard knows about its grid: {@code throughline.grid} and {@code throughline.shard_map}. */
public final class GridTables {

    public static final String SCHEMA = "throughline";

    /** The table in each schema in which Flyway records the migrations. */
    public static final String HISTORY = "flyway_schema_history";

    // From the catalog, as to_regclass fails where the schema's USAGE is missing.
    private static final String EXISTS = """
            SELECT count(*) = 2
            FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = 'throughline' AND relname IN ('grid', 'shard_map')
            """;

    private static final String READ_IDENTITY = "SELECT grid_id, shard, made_at IS NOT NULL FROM throughline.grid";

    private static final String LACKS_NOTICE =
            "SELECT EXISTS (SELECT FROM throughline.grid WHERE strpos(shard, ?) = 0)";

    // Both tables or neither. The index on grid lets one row in: whoever comes second waits for the first to commit,
    // and
    // then writes nothing.
    private static final String WRITE = """
            WITH identity AS (
                INSERT INTO throughline.grid (grid_id, shard) VALUES (?, ?)
                ON CONFLICT DO NOTHING
                RETURNING 1
            )
            INSERT INTO throughline.shard_map (shard, partition_count, partitions)
            SELECT owned.shard, ?, owned.partitions::smallint[]
            FROM identity, unnest(?, ?) AS owned (shard, partitions)
            """;

    private static final String MARK_MADE = "UPDATE throughline.grid SET made_at = now() WHERE made_at IS NULL";

    private GridTables() {}

    public static boolean exist(Connection connection) throws SQLException {
        return Queries.holds(connection, EXISTS);
    }

    public static GridRecord read(Connection connection) throws SQLException {
        if (!exist(connection)) {
            return GridRecord.NONE;
        }
        try (Statement statement = connection.createStatement()) {
            // In this order, a version that is adopted meanwhile is seen at least once.
            Placement prepared = RoutesTable.readPrepared(connection).orElse(null);
            GridRecord record = new GridRecord(
                    identity(statement),
                    Routes.readRows(connection),
                    RoutesTable.read(connection).orElse(null),
                    prepared);
            if (record.routes() != null) {
                refuseLeftOverRoutes(connection);
            }
            return record;
        }
    }

    /** The routes and the notice are committed together, but {@code pg_restore --clean} keeps the tables that its dump lacks. */
    private static void refuseLeftOverRoutes(Connection connection) throws SQLException {
        if (Queries.holds(connection, LACKS_NOTICE, RoutesTable.UPGRADE_NOTICE)) {
            throw new SQLException(
                    "a dump from before 'shards enable' was restored over this database, so throughline.routes does not describe its rows."
                            + " Restore the dump into an empty database (docs/operations/backup.md)",
                    "XX001");
        }
    }

    private static Optional<ShardIdentity> identity(Statement statement) throws SQLException {
        try (ResultSet rows = statement.executeQuery(READ_IDENTITY)) {
            return rows.next()
                    ? Optional.of(new ShardIdentity(
                            rows.getObject(1, UUID.class),
                            rows.getString(2).replace(RoutesTable.UPGRADE_NOTICE, ""),
                            rows.getBoolean(3)))
                    : Optional.empty();
        }
    }

    /** @return false if the shard had an identity already; then nothing is changed */
    public static boolean write(Connection connection, UUID gridId, String shard, ShardMap shardMap)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(WRITE)) {
            statement.setObject(1, gridId);
            statement.setString(2, shard);
            statement.setInt(3, shardMap.partitionCount());
            statement.setArray(4, texts(connection, shardMap.shards()));
            statement.setArray(5, texts(connection, partitions(shardMap)));
            return statement.executeUpdate() > 0;
        }
    }

    private static Array texts(Connection connection, List<String> texts) throws SQLException {
        return connection.createArrayOf("text", texts.toArray());
    }

    /** Each shard's partitions as PostgreSQL writes an array, as {@code unnest} would flatten arrays of arrays. */
    private static List<String> partitions(ShardMap shardMap) {
        return shardMap.shards().stream()
                .map(shard -> shardMap.partitionsOf(shard).stream()
                        .map(String::valueOf)
                        .collect(joining(",", "{", "}")))
                .toList();
    }

    /** On the shard that decides, once every other has its row. Returns false if that was noted already. */
    public static boolean markMade(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.executeUpdate(MARK_MADE) > 0;
        }
    }

    /** Returns the records as they were at one moment, although a mover may be changing the routes. */
    public static Map<String, GridRecord> readAll(ShardSessions sessions) {
        Map<String, GridRecord> before;
        Map<String, GridRecord> records = Map.of();
        do {
            before = records;
            records = sessions.onEach("reading throughline.grid", GridTables::read);
        } while (GridRecord.newest(records.values()).isPresent() && !records.equals(before));
        return records;
    }
}
