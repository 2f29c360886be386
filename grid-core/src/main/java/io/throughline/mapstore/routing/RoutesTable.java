package io.throughline.mapstore.routing;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads and writes the tables of sql/routes/routes.sql. */
public final class RoutesTable {

    /** The SQLState with which a shard rejects a partition that it does not serve. Nothing is stored. */
    public static final String NOT_SERVED = "55TL1";

    /** Follows the name in {@code throughline.grid} after {@code shards enable}. It tells a resilient client to read the routes. */
    public static final String UPGRADE_NOTICE = " (upgrade this program)";

    /**
     * The advisory lock that a resilient client shares on a primary before it looks for routes. {@code shards enable} finds the session by it,
     * even if a proxy replaces {@code application_name}. The numbers spell "thro" and "clnt".
     */
    public static final String CLIENT_LOCK = "1953002095, 1668050548";

    private static final String COLUMNS =
            "version, id, decided_by, shards, hosts, changed_in, removed, owners, leaders";

    private static final String PREPARE = """
            DELETE FROM throughline.next_routes;
            INSERT INTO throughline.next_routes (%s, served) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""".formatted(COLUMNS);

    private RoutesTable() {}

    /** Returns the shard's own routes, or nothing before {@code shards enable}. */
    public static Optional<Placement> read(Connection connection) throws SQLException {
        return read(connection, "throughline.routes");
    }

    private static Optional<Placement> read(Connection connection, String table) throws SQLException {
        if (!Queries.plain(connection, "SELECT WHERE to_regclass('" + table + "') IS NOT NULL")
                .hasRows()) {
            return Optional.empty();
        }
        try {
            return Queries.plain(connection, "SELECT " + COLUMNS + " FROM " + table)
                    .first(RoutesTable::placement);
        } catch (IllegalArgumentException | IndexOutOfBoundsException damaged) {
            throw new SQLException(table + " is damaged: " + damaged.getMessage(), "XX001", damaged);
        }
    }

    /** Returns the version that is prepared on the shard. It may never be decided. */
    public static Optional<Placement> readPrepared(Connection connection) throws SQLException {
        return read(connection, "throughline.next_routes");
    }

    private static Placement placement(ResultSet row) throws SQLException {
        String[] names = (String[]) row.getArray("shards").getArray();
        String[] hosts = (String[]) row.getArray("hosts").getArray();
        Long[] changes = (Long[]) row.getArray("changed_in").getArray();
        Short[] owners = (Short[]) row.getArray("owners").getArray();
        List<ShardConfig> shards = new ArrayList<>();
        Map<String, Long> changedIn = new HashMap<>();
        for (int place = 0; place < names.length; place++) {
            shards.add(new ShardConfig(
                    names[place],
                    Stream.of(hosts[place].split(",")).map(HostAndPort::parse).toList()));
            if (changes[place] > 0) {
                changedIn.put(names[place], changes[place]);
            }
        }
        return new Placement(
                row.getLong("version"),
                row.getObject("id", UUID.class),
                row.getString("decided_by"),
                shards,
                ShardMap.of(owners.length, List.of(names), partition -> names[owners[partition] - 1]),
                changedIn,
                List.of((String[]) row.getArray("removed").getArray()),
                Stream.of((Short[]) row.getArray("leaders").getArray())
                        .map(Short::intValue)
                        .toList());
    }

    /** Prepares a version on a shard, in place of any other. Only the owner of the tables may do that. */
    public static void prepare(Connection owner, String shard, Placement next) throws SQLException {
        List<String> names = next.shards().stream().map(ShardConfig::name).toList();
        List<String> owners = IntStream.range(0, next.shardMap().partitionCount())
                .mapToObj(next.shardMap()::shardOf)
                .toList();
        try (PreparedStatement statement = owner.prepareStatement(PREPARE)) {
            statement.setLong(1, next.version());
            statement.setObject(2, next.id());
            statement.setString(3, next.decidedBy());
            statement.setArray(4, owner.createArrayOf("text", names.toArray()));
            statement.setArray(
                    5,
                    owner.createArrayOf(
                            "text",
                            next.shards().stream().map(RoutesTable::hostsOf).toArray()));
            statement.setArray(
                    6,
                    owner.createArrayOf(
                            "int8",
                            names.stream()
                                    .map(name -> next.changedIn().getOrDefault(name, 0L))
                                    .toArray()));
            statement.setArray(7, owner.createArrayOf("text", next.removed().toArray()));
            statement.setArray(
                    8,
                    owner.createArrayOf(
                            "int2",
                            owners.stream().map(name -> names.indexOf(name) + 1).toArray()));
            statement.setArray(9, owner.createArrayOf("int2", next.leaders().toArray()));
            statement.setArray(
                    10,
                    owner.createArrayOf(
                            "bool", owners.stream().map(shard::equals).toArray()));
            statement.execute();
        }
    }

    private static String hostsOf(ShardConfig shard) {
        return shard.hosts().stream().map(HostAndPort::toString).collect(Collectors.joining(","));
    }

    /**
     * Makes a prepared version the shard's own. On the deciding shard only the mover may call this, and on the others anybody who knows
     * that the decision is durable.
     *
     * @return false if the shard has that version neither as its own nor prepared
     */
    public static boolean adopt(Connection connection, Placement next) throws SQLException {
        return Queries.prepared(connection, "SELECT throughline.adopt_routes(?)", next.id())
                .result(row -> row.next() && row.getBoolean(1));
    }
}
