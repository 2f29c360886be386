package io.throughline.torture.clients;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.row.KeyType;
import io.throughline.torture.format.KeyTexts;
import io.throughline.torture.format.OrderRows;
import io.throughline.torture.format.ValueTexts;
import io.throughline.torture.grid.OrdersTable;
import io.throughline.torture.grid.OwnerConnections;
import io.throughline.torture.grid.TortureGrid;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Request;
import io.throughline.torture.workload.KeyGroups;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Puts, removes and counts with plain SQL, as docs/guides/sql.md describes it. Only the triggers tell the members about these writes. */
public final class SqlClient implements TortureClient {

    /** The error of a remove that has found no row. */
    public static final String NO_ROW = "REFUSED NO_ROW";

    private static final String PUT_ENTRY = """
            INSERT INTO kv.entries (key, partition, value, written_at) VALUES (?, ?, ?, clock_timestamp())
            ON CONFLICT (key) DO UPDATE SET value = excluded.value, written_at = excluded.written_at""";
    private static final String REMOVE_ENTRY =
            "UPDATE kv.entries SET value = NULL, written_at = clock_timestamp() WHERE key = ? AND value IS NOT NULL";

    // In the statements on orders, KEY stands for the key's columns, and PARTS for a parameter for each.
    private static final String PUT_ORDER = """
            INSERT INTO shop.orders (KEY, note, amount, due)
            SELECT PARTS, note, amount, due FROM json_populate_record(NULL::shop.orders, ?)
            ON CONFLICT (KEY) DO UPDATE SET note = excluded.note, amount = excluded.amount""";
    private static final String REMOVE_ORDER = "DELETE FROM shop.orders WHERE (KEY) = (PARTS)";

    private static final String COUNT_ORDER = """
            INSERT INTO shop.orders (KEY, note, amount, due) VALUES (PARTS, 1, 1.01, '2030-01-31')
            ON CONFLICT (KEY) DO UPDATE SET note = orders.note::bigint + 1, amount = orders.amount + 1 RETURNING note""";

    private static final int NO_PARTITION = -1;

    /** Between a switch and its publication, no shard serves a partition. */
    private static final Duration SEARCH = Duration.ofSeconds(10);

    private record Write(int partition, String sql, List<Object> parameters) {}

    private final int number;
    private final TortureGrid grid;
    private final GridConfig config;
    private final OwnerConnections connections;
    private final RunClock clock;
    private final Map<Integer, String> shardsByPartition = new ConcurrentHashMap<>();

    public SqlClient(int number, TortureGrid grid, RunClock clock) {
        this.number = number;
        this.grid = grid;
        this.config = grid.config();
        this.connections = grid.owner();
        this.clock = clock;
        try (Connection connection = connections.primary(config.shards().get(0))) {
            readShardMap(connection);
        } catch (SQLException e) {
            throw new IllegalStateException("The SQL client cannot read the shard map: " + e.getMessage(), e);
        }
    }

    private void readShardMap(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT unnest(partitions), shard FROM throughline.shard_map")) {
            while (rows.next()) {
                shardsByPartition.put(rows.getInt(1), rows.getString(2));
            }
        }
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public ClientKind kind() {
        return ClientKind.SQL;
    }

    @Override
    public Answer perform(Request request) {
        Object key = KeyTexts.key(request.key());
        Write write = request.map() == MapName.ORDERS ? ofOrder(key, request.action()) : ofEntry(key, request.action());

        long invoked = clock.now();
        AnswerKind failure = AnswerKind.REFUSED;
        try (Connection connection = connect(write.partition());
                PreparedStatement statement = connection.prepareStatement(write.sql())) {
            for (int index = 0; index < write.parameters().size(); index++) {
                statement.setObject(index + 1, write.parameters().get(index).toString(), Types.OTHER);
            }
            failure = AnswerKind.UNKNOWN;
            Request done = request;
            if (statement.execute()) {
                try (ResultSet counted = statement.getResultSet()) {
                    counted.next();
                    done = new Request(
                            request.map(),
                            request.call(),
                            Map.of(request.key(), new Action.Increment(counted.getLong(1))));
                }
            } else if (statement.getUpdateCount() == 0) {
                // A statement that writes nothing waits for no standby, so a replaced primary may have answered it.
                return answer(request, invoked, AnswerKind.REFUSED, NO_ROW);
            }
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            // PostgreSQL only warns if a commit's wait for the standbys is cancelled.
            SQLWarning warning = connection.getAutoCommit() ? statement.getWarnings() : connection.getWarnings();
            return warning == null
                    ? answer(done, invoked, AnswerKind.OK, "")
                    : answer(request, invoked, failure, "UNKNOWN SQL warning: " + warning);
        } catch (SQLException e) {
            return answer(request, invoked, failure, failure + " SQL " + e.getSQLState() + ": " + e.getMessage());
        }
    }

    /** Connects to the partition's shard. If partitions can move, the connection has a transaction that holds it there. */
    private Connection connect(int partition) throws SQLException {
        long deadline = System.nanoTime() + SEARCH.toNanos();
        while (true) {
            Connection connection = connections.primary(presumedShard(partition));
            try {
                if (partition != NO_PARTITION && RoutesTable.read(connection).isPresent()) {
                    connection.setAutoCommit(false);
                    try (PreparedStatement hold = connection.prepareStatement("SELECT throughline.hold_partition(?)")) {
                        hold.setInt(1, partition);
                        hold.execute();
                    }
                }
                return connection;
            } catch (SQLException e) {
                try (connection) {
                    if (!RoutesTable.NOT_SERVED.equals(e.getSQLState()) || System.nanoTime() - deadline > 0) {
                        throw e;
                    }
                    connection.rollback();
                    readShardMap(connection);
                }
            }
        }
    }

    /** In place of a shard that has been removed, any other can tell where the partition is. */
    private ShardConfig presumedShard(int partition) {
        String name = shardsByPartition.getOrDefault(partition, OrdersTable.SHARD);
        List<ShardConfig> shards = grid.shards();
        return shards.stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .orElse(shards.get(0));
    }

    private Answer answer(Request request, long invoked, AnswerKind outcome, String error) {
        return new Answer(request.actions(), invoked, clock.now(), outcome, true, error);
    }

    private static Write ofOrder(Object key, Action action) {
        List<Object> parameters = new ArrayList<>(OrderRows.parts(key));
        boolean composite = parameters.size() > 1;
        String sql = action instanceof Action.Increment ? COUNT_ORDER : REMOVE_ORDER;
        if (action instanceof Action.Put put) {
            sql = PUT_ORDER;
            parameters.add(ValueTexts.ORDER.value(put.value()));
        }
        return new Write(
                NO_PARTITION,
                sql.replace("KEY", composite ? "id, day" : "id").replace("PARTS", composite ? "?, ?" : "?"),
                parameters);
    }

    private Write ofEntry(Object key, Action action) {
        GridMapConfig map = config.map(MapName.KV.text()).orElseThrow();
        int partition = KeyPartition.of(KeyType.of(map.keyFormat()), key, KeyGroups.PARTITIONS);

        if (action instanceof Action.Put put) {
            // PostgreSQL reads the same ASCII text as text or as bytea.
            Object value = map.valueFormat() == ValueFormat.JSON ? ValueTexts.JSON.value(put.value()) : put.value();
            return new Write(partition, PUT_ENTRY, List.of(key, partition, value));
        }
        return new Write(partition, REMOVE_ENTRY, List.of(key));
    }

    @Override
    public void close() {
        // Each write closes its own connection.
    }
}
