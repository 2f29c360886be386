package io.throughline.conformance;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.hazelcast.config.IndexType;
import com.hazelcast.core.EntryView;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import io.throughline.localpostgres.Shard;
import io.throughline.mapstore.ErrorCode;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import javax.transaction.xa.XAException;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** Runs one seed of the differential test on a map of its own, and fails at the first difference. */
final class Scenario {

    private static final int CALLS = 80;
    private static final int MOST_BURSTS = 100;
    private static final String CACHE = "standing";

    private record Side(HazelcastInstance hazelcast, IMap<Object, Object> map, EventLog events) {}

    private final long seed;
    private final RandomGenerator random;
    private final Setup setup;
    private final List<Object> keys;
    private final DropInGrid servers;
    private final Side stock;
    private final Side grid;
    private final List<RandomCalls.Call<?>> history = new CopyOnWriteArrayList<>();

    /** The keys of what is being compared, whose calls a report lists. Empty means all keys. */
    private volatile List<Object> compared = List.of();

    Scenario(long seed, Cluster stockMembers, DropInGrid servers) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.setup = Setup.pickedBy(random, Setup.isPlain(seed));
        this.keys = setup.keys();
        this.servers = servers;
        this.stock = sideOf(stockMembers);
        this.grid = sideOf(servers.cluster());
    }

    private Side sideOf(Cluster cluster) {
        HazelcastInstance hazelcast = setup.embedded() ? cluster.member(0) : cluster.client();
        return new Side(hazelcast, hazelcast.getMap(setup.mapName(seed)), new EventLog());
    }

    void run() {
        try {
            assertTimeoutPreemptively(PATIENCE.multipliedBy(3), () -> {
                prepare(stock, IntendedDifference.INDEXED_INTERCEPTORS.appliesTo(setup) ? null : setup.index());
                prepare(grid, setup.index());
                if (hasQueryCache()) {
                    List.of(stock, grid)
                            .forEach(side -> side.map().getQueryCache(CACHE, Predicates.alwaysTrue(), true));
                }
                compareAnswers();
                if (setup.combinesLifetimes()) {
                    compareBursts();
                }
                compareRows();
                if (hasQueryCache()) {
                    compareQueryCaches();
                }
                compareEvents();
                if (!IntendedDifference.ROWS_STAY.appliesTo(setup)) {
                    compareDestruction();
                }
            });
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(report(failure), failure);
        } finally {
            stock.map().destroy();
            grid.map().destroy();
        }
    }

    private void prepare(Side side, @Nullable IndexType index) {
        setup.interceptor().addTo(side.map(), setup.values());
        if (index != null) {
            side.map().addIndex(index, setup.values().attribute());
        }
        side.map().addEntryListener(side.events(), true);
    }

    private void compareAnswers() throws XAException {
        RandomCalls calls = new RandomCalls(random, setup, keys, stock.map());
        for (int made = 0; made < CALLS; made++) {
            if (random.nextBoolean()) {
                noted(calls.eviction(servers.cluster())).action().on(grid.map());
            }
            if (IntendedDifference.NO_LIFETIMES.appliesTo(setup) && random.nextInt(8) == 0) {
                expectRefusal(noted(calls.withLifetime()));
            }
            RandomCalls.Call<HazelcastInstance> call = noted(calls.next());
            compare("answers to " + call.text(), call.answerOf(stock.hazelcast()), call.answerOf(grid.hazelcast()));
        }
    }

    /** Only the grid gets the call, so whatever it changes there shows as a difference later. */
    private void expectRefusal(RandomCalls.Call<HazelcastInstance> call) {
        assertThat(call.answerOf(grid.hazelcast())).as(call.text()).contains(ErrorCode.EXPIRY_UNSUPPORTED.name());
    }

    /** Each key gets a burst. A member combines only after it has looked for a table's triggers, so it may take more than that. */
    private void compareBursts() {
        double before = servers.combinedWrites();
        for (int sent = 0; sent < keys.size() || servers.combinedWrites() == before; sent++) {
            if (sent == MOST_BURSTS) {
                throw new AssertionError("No writes have shared a commit.");
            }
            Burst burst = new Burst(random, setup, keys.get(sent % keys.size()));
            RandomCalls.Call<IMap<Object, Object>> queued = noted(burst.queued());
            compare("answers to " + queued.text(), burst.oneByOne().answerOf(stock.map()), queued.answerOf(grid.map()));
        }
    }

    private <T> RandomCalls.Call<T> noted(RandomCalls.Call<T> call) {
        history.add(call);
        compared = call.keys();
        return call;
    }

    private void compareRows() throws SQLException {
        Map<String, String> rows = readRows();
        for (Object key : keys) {
            compared = List.of(key);
            EntryView<Object, Object> entry = stock.map().getEntryView(key);
            compare(
                    "final entries",
                    entry == null ? null : describeRow(entry.getValue(), entry.getExpirationTime()),
                    rows.remove(Values.describe(key)));
        }
        compared = List.of();
        compare("entries of other keys", Map.of(), rows);
    }

    /** Reads the rows with SQL of its own, so that a mistake in the grid's reading cannot hide one in its writing. */
    private Map<String, String> readRows() throws SQLException {
        Map<String, String> rows = new HashMap<>();
        String sql = "SELECT * FROM " + setup.table().schema() + ".entries WHERE map = ? AND value IS NOT NULL"
                + (setup.table().rowsExpire() ? " AND (expires_at <= now()) IS NOT TRUE" : "");
        for (Shard shard : servers.shards().shards()) {
            try (Connection connection = servers.shards().connect(shard.primary());
                    PreparedStatement query = connection.prepareStatement(sql)) {
                query.setString(1, grid.map().getName());
                ResultSet row = query.executeQuery();
                while (row.next()) {
                    Object key = row.getObject("key");
                    rows.merge(
                            Values.describe(key instanceof byte[] bytes ? deserialize(bytes) : key),
                            describeRow(valueOf(row), endOf(row)),
                            (one, other) -> one + " and " + other);
                }
            }
        }
        return rows;
    }

    private Object valueOf(ResultSet row) throws SQLException {
        if (!setup.table().valueFormat().equals("any")) {
            return row.getObject("value");
        }
        // The column has a version byte in front and a checksum behind. Hazelcast expects a partition hash in front.
        byte[] column = row.getBytes("value");
        return deserialize(ByteBuffer.allocate(column.length - 1)
                .putInt(0)
                .put(column, 1, column.length - 5)
                .array());
    }

    private Object deserialize(byte[] bytes) {
        return ((SerializationServiceSupport) grid.hazelcast())
                .getSerializationService()
                .toObject(new HeapData(bytes));
    }

    private long endOf(ResultSet row) throws SQLException {
        OffsetDateTime end = setup.table().rowsExpire() ? row.getObject("expires_at", OffsetDateTime.class) : null;
        return end == null ? Long.MAX_VALUE : end.toInstant().toEpochMilli();
    }

    private String describeRow(Object value, long end) {
        return Values.describe(value) + (setup.table().rowsExpire() ? ", " + RandomCalls.describeEnd(end) : "");
    }

    /** Hazelcast's query cache does not recognize a key that is an array. */
    private boolean hasQueryCache() {
        return !setup.table().keyFormat().equals("any");
    }

    /** A query cache loses even the locked entries in a clear. The grid's gets them back when their copies are dropped. */
    private void compareQueryCaches() {
        for (Object key : keys) {
            compared = List.of(key);
            EntryView<Object, Object> entry = stock.map().getEntryView(key);
            patiently().untilAsserted(() -> {
                String cached = Values.describe(grid.map().getQueryCache(CACHE).get(key));
                if (entry == null || !cached.equals(Values.describe(entry.getValue()))) {
                    compare(
                            "query caches",
                            Values.describe(stock.map().getQueryCache(CACHE).get(key)),
                            cached);
                }
            });
        }
    }

    private void compareDestruction() throws SQLException {
        String name = stock.map().getName();
        RandomCalls.Call<HazelcastInstance> call =
                noted(new RandomCalls.Call<>("destroy with a lock, and getAll", List.of(), hazelcast -> {
                    hazelcast.getMap(name).lock(keys.get(0));
                    hazelcast.getMap(name).destroy();
                    return hazelcast.getMap(name).getAll(Set.copyOf(keys));
                }));
        compare("entries after destroy", call.answerOf(stock.hazelcast()), call.answerOf(grid.hazelcast()));
        compare("rows after destroy", Map.of(), readRows());
    }

    private static ConditionFactory patiently() {
        return await().pollInSameThread().pollInterval(Duration.ofMillis(1));
    }

    private void compareEvents() {
        for (Object key : keys) {
            compared = List.of(key);
            stock.map().put(key, setup.values().of(EventLog.LAST));
            grid.map().put(key, setup.values().of(EventLog.LAST));
            patiently()
                    .alias("the last event")
                    .until(() -> stock.events().isComplete(key) && grid.events().isComplete(key));
            compareEventsOf(key);
        }
        compared = List.of();
        patiently()
                .untilAsserted(() -> compare(
                        "sums of the events on the whole map",
                        stock.events().sumsOfMapEvents(),
                        grid.events().sumsOfMapEvents()));
    }

    /** Both lists end with the last event, so they differ before the shorter one ends. */
    private void compareEventsOf(Object key) {
        int next = 0;
        for (EventLog.Event expected : stock.events().of(key)) {
            EventLog.Event heard = grid.events().of(key).get(next++);
            if (IntendedDifference.TRY_PUT.appliesTo(setup) && expected.isMarked(EventLog.BY_TRY_PUT)) {
                compare("values of event " + next, expected.value(), heard.value());
            } else {
                compare("contents of event " + next, expected, heard);
            }
        }
    }

    /** Only the first lines count, because the wording of an exception may differ. */
    private static void compare(String what, @Nullable Object onStock, @Nullable Object onGrid) {
        if (!String.valueOf(onStock)
                .lines()
                .findFirst()
                .equals(String.valueOf(onGrid).lines().findFirst())) {
            throw new AssertionError("The " + what + " differ.\n  stock: " + onStock + "\n  grid:  " + onGrid);
        }
    }

    private String report(Throwable failure) {
        String calls = history.stream()
                .filter(call ->
                        compared.isEmpty() || call.keys().isEmpty() || !Collections.disjoint(call.keys(), compared))
                .map(RandomCalls.Call::text)
                .collect(joining("\n  "));
        return """
                Seed %1$d: %2$s
                %3$s
                To repeat it: mvn test -Pslow -pl conformance -am -Dtest=DifferentialTest \
                -Dsurefire.failIfNoSpecifiedTests=false -Ddifferential.seed=%1$d
                The calls on %4$s, of which only the grid got those that drop copies or must be refused:
                  %5$s
                """.formatted(
                seed, failure.getMessage(), setup, compared.isEmpty() ? "all keys" : Values.describe(compared), calls);
    }
}
