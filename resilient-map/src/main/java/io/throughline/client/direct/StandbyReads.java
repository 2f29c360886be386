package io.throughline.client.direct;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.shard.StandbyConnection;
import io.throughline.mapstore.shard.Standbys;
import io.throughline.mapstore.statement.PrimaryPosition;
import io.throughline.mapstore.statement.StandbyLoadStatement;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A client's reads on the standbys of one shard, which find what the primary would have found, as members' do. Thread-safe. */
final class StandbyReads implements AutoCloseable {

    /** A standby that has not replayed {@code shards enable} lacks the function, which is 42883. */
    private static final Set<String> LACKS_ROUTES = Set.of(RoutesTable.NOT_SERVED, "42883");

    private final Standbys standbys;
    private final Counter keysRead;
    private final Counter refusals;

    StandbyReads(Standbys standbys, String shard, MeterRegistry meters) {
        this.standbys = standbys;
        this.keysRead = Counter.builder("throughline.client.standby.loads")
                .description("keys that standbys have looked up")
                .tag("shard", shard)
                .register(meters);
        this.refusals = Counter.builder("throughline.client.standby.refusals")
                .description("queries that a standby left to the primary, as it had not replayed enough")
                .tag("shard", shard)
                .register(meters);
    }

    /**
     * The {@code value} column of each key that a standby has. Of all others the primary has to say whether they are there: their write
     * may wait for its commit.
     *
     * @throws SQLException if the primary fails
     */
    Map<Key, Object> read(Connection primary, Table table, List<Key> keys, List<Integer> partitions)
            throws SQLException {
        if (table.config().readFrom() == ReadFrom.PRIMARY) {
            return Map.of();
        }
        try (StandbyConnection standby = standbys.next(table.config().readFrom() == ReadFrom.ANY)) {
            return standby == null ? Map.of() : ask(standby, PrimaryPosition.of(primary), table, keys, partitions);
        }
    }

    private Map<Key, Object> ask(
            StandbyConnection standby,
            @Nullable PrimaryPosition position,
            Table table,
            List<Key> keys,
            List<Integer> partitions) {
        if (position == null) {
            standby.discard(PrimaryPosition.UNKNOWN);
            return Map.of();
        }
        StandbyLoadStatement.Reply<Map<Key, Object>> reply;
        try {
            reply = new StandbyLoadStatement(table).executeForClient(standby.jdbc(), position, keys, partitions);
        } catch (SQLException e) {
            if (LACKS_ROUTES.contains(String.valueOf(e.getSQLState()))) {
                refusals.increment();
                standby.behind();
            } else {
                standby.discard(String.valueOf(e.getMessage()));
            }
            return Map.of();
        }
        if (!reply.standby()) {
            standby.discard("it is no standby any more");
            return Map.of();
        }
        if (!reply.fresh()) {
            refusals.increment();
            standby.behind();
            return Map.of();
        }
        standby.upToDate();
        keysRead.increment(keys.size());
        return reply.rows();
    }

    void removeMeters(MeterRegistry meters) {
        meters.remove(keysRead);
        meters.remove(refusals);
    }

    @Override
    public void close() {
        standbys.close();
    }
}
