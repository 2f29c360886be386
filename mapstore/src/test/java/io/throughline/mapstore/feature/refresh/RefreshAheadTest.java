package io.throughline.mapstore.feature.refresh;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.fixture.LongTtl.TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.query.Predicates;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.throughline.localmembers.TcpProxy.Direction;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.LongTtl;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class RefreshAheadTest {

    private static final String SHARD = "shard-1";
    private static final int SHORT_TTL_SECONDS = 3;
    private static final String MAPS = "maps: {kv: {value-format: text, refresh-ahead: 0.5}}\nread: {batch-limit: 4}\n";

    private static GridDatabase database;
    private static EmbeddedGrid grid;
    private static HazelcastInstance owner;
    private static IMap<String, String> kv;

    @BeforeAll
    static void start(GridDatabase gridDatabase) {
        database = gridDatabase;
        grid = LongTtl.start(database, 2, yaml -> yaml.replace(database.maps(), MAPS));
        grid.awaitSafe();
        owner = grid.member(0);
        kv = grid.kv();
    }

    private static void withShortTtl(Config config) {
        config.addMapConfig(new MapConfig("kv").setBackupCount(2).setTimeToLiveSeconds(SHORT_TTL_SECONDS));
    }

    @AfterAll
    static void end() {
        grid.close();
    }

    private static String newKey(String name) {
        return grid.keysOn(owner, SHARD, name + "-", 1).get(0);
    }

    /** Keys for which a reader waited. */
    private static double loads() {
        return grid.meters().find("throughline.load.keys").summaries().stream()
                .mapToDouble(DistributionSummary::totalAmount)
                .sum();
    }

    private static double refreshes() {
        return refreshes("sent");
    }

    private static double refreshes(String outcome) {
        return grid.meters().find("throughline.refreshes").tag("outcome", outcome).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    @Test
    void nobody_waits_for_what_is_read_all_the_time() {
        String key = newKey("hot");
        kv.set(key, "v");
        double loaded = loads();
        double refreshed = refreshes();
        for (int round = 0; round < 4; round++) {
            age(key, TTL.dividedBy(10));
            assertThat(kv.get(key)).isEqualTo("v");
            assertThat(refreshes()).as("a young entry is not refreshed").isEqualTo(refreshed + round);
            refreshByRead(key, "v");
        }
        assertThat(refreshes()).isEqualTo(refreshed + 4);
        assertThat(loads()).isEqualTo(loaded);
    }

    private static void refreshByRead(String key, String value) {
        age(key, TTL.dividedBy(2));
        long end = endOf(key);
        assertThat(kv.get(key)).isEqualTo(value);
        await().until(() -> endOf(key) > end);
    }

    /** Makes the owner's entry older, as if this time had passed. */
    private static void age(String key, Duration time) {
        long written = endOf(key) - TTL.plus(time).toMillis();
        Partitions.onPartitionThread(owner, key, store -> {
            store.getExpirySystem().add(engine(owner).toData(key), written, written);
            return true;
        });
    }

    private static long endOf(String key) {
        Data data = engine(owner).toData(key);
        return Partitions.onPartitionThread(
                owner,
                key,
                store -> store.getExpirySystem().getExpiryMetadata(data).getExpirationTime());
    }

    @Test
    void what_nobody_reads_expires() {
        String key = newKey("cold");
        kv.set(key, "v");
        double refreshed = refreshes();
        age(key, TTL.minusSeconds(2));
        await().until(() -> !CachedCopies.inMemory(kv, key));
        assertThat(refreshes()).isEqualTo(refreshed);
    }

    @Test
    void a_row_that_sql_changes_is_seen_within_one_time_to_live() {
        String key = newKey("changed");
        kv.set(key, "before");
        refreshByRead(key, "before");
        database.execute(SHARD, "UPDATE kv.entries SET value = 'after' WHERE key = '" + key + "'");
        assertThat(endOf(key)).isLessThanOrEqualTo(System.currentTimeMillis() + TTL.toMillis());

        refreshByRead(key, "before");

        assertThat(kv.get(key)).isEqualTo("after");
    }

    @Test
    void where_many_loads_wait_none_is_added() throws SQLException {
        String key = newKey("crowded");
        kv.set(key, "v");
        double sent = refreshes();
        List<CompletableFuture<String>> gets;
        try (Connection holder = database.connect(SHARD)) {
            holder.setAutoCommit(false);
            holder.createStatement().execute("LOCK TABLE kv.entries");
            gets = grid.keysOn(owner, SHARD, "absent-", 40).stream()
                    .map(absent -> kv.getAsync(absent).toCompletableFuture())
                    .toList();
            await().until(() -> grid.meters()
                            .get("throughline.queue.waiting")
                            .tags("shard", SHARD, "lane", "load")
                            .gauge()
                            .value()
                    > 16);
            Data data = engine(owner).toData(key);
            readNearItsEnd(store(owner, data), data);
            assertThat(refreshes("dropped")).isEqualTo(1);
            assertThat(refreshes()).isEqualTo(sent);
        }
        gets.forEach(CompletableFuture::join);
    }

    private static <R extends Record<?>> void readNearItsEnd(RecordStore<R> store, Data key) {
        long end = store.getExpirySystem().getExpiryMetadata(key).getExpirationTime();
        store.accessRecord(key, store.getRecord(key), end - 1);
    }

    /** One refresh, whose row is found as the test says. */
    private static void refresh(String key, RefreshAhead.Rows rows) {
        NodeEngineImpl engine = engine(owner);
        Data data = engine.toData(key);
        RecordStore<?> store = store(owner, data);
        new RefreshAhead(MemberInternals.of(owner), "kv", 0, rows)
                .read((GridRecordStore) store, data, store.getRecord(data), System.currentTimeMillis());
    }

    private static NodeEngineImpl engine(HazelcastInstance member) {
        return ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine();
    }

    private static RecordStore<?> store(HazelcastInstance member, Data key) {
        MapService maps = engine(member).getService(MapService.SERVICE_NAME);
        int partition = engine(member).getPartitionService().getPartitionId(key);
        return maps.getMapServiceContext().getPartitionContainer(partition).getExistingRecordStore("kv");
    }

    private static Map<String, Runnable> whatComesBetween(String key) {
        Map<String, Runnable> between = new LinkedHashMap<>();
        between.put("a put", () -> kv.set(key, "put"));
        between.put("a put of the same value", () -> kv.set(key, "first"));
        between.put("a removal", () -> kv.delete(key));
        between.put("an eviction", () -> kv.evict(key));
        between.put("an eviction and a load", () -> {
            kv.evict(key);
            kv.get(key);
        });
        between.put("a lock", () -> kv.lock(key));
        return between;
    }

    @Test
    void what_has_changed_meanwhile_is_left_alone() {
        String key = newKey("meanwhile");
        whatComesBetween(key).forEach((name, change) -> {
            kv.set(key, "first");
            List<@Nullable Object> left = new ArrayList<>();
            refresh(key, (asked, answer) -> {
                change.run();
                left.addAll(inMemory(owner, key));
                answer.accept("as loaded before", null);
                return true;
            });
            var unused = kv.size(); // comes after it, in each partition
            assertThat(inMemory(owner, key)).as(name).isEqualTo(left);
            kv.forceUnlock(key);
        });
    }

    /** Its value and its end; nothing where it isn't there. */
    private static List<Object> inMemory(HazelcastInstance member, String key) {
        Data data = engine(member).toData(key);
        RecordStore<?> store = store(member, data);
        Record<?> record = store.getRecord(data);
        return record == null
                ? List.of()
                : List.of(
                        engine(member).toObject(record.getValue()),
                        store.getExpirySystem().getExpiryMetadata(data).getExpirationTime());
    }

    @Test
    void a_put_or_removal_wins_whenever_it_comes() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        String key = newKey("raced");
        for (int round = 0; round < 300; round++) {
            kv.set(key, "before-" + round);
            CompletableFuture<Void> refreshed = new CompletableFuture<>();
            int loadMicros = random.nextInt(2_000);
            refresh(key, (asked, answer) -> {
                refreshed.completeAsync(() -> {
                    String row = kv.get(key);
                    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(loadMicros));
                    answer.accept(row, null);
                    return null;
                });
                return true;
            });
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(1_000)));
            String expected = random.nextBoolean() ? "after-" + round : null;
            if (expected == null) {
                kv.delete(key);
            } else {
                kv.set(key, expected);
            }
            refreshed.join();
            assertThat(kv.get(key)).as("round %d of seed %d", round, seed).isEqualTo(expected);
        }
    }

    @Test
    void another_row_reaches_query_caches_and_leaves_no_backup_behind() {
        String key = newKey("other");
        kv.set(key, "before");
        HazelcastInstance backup = grid.member(1);
        await().until(() -> !inMemory(backup, key).isEmpty());
        QueryCache<String, String> cache = kv.getQueryCache(key, Predicates.equal("__key", key), true);
        database.execute(SHARD, "UPDATE kv.entries SET value = 'after' WHERE key = '" + key + "'");

        refresh(key, (asked, answer) -> {
            answer.accept("before", null);
            return true;
        });
        assertThat(kv.get(key)).isEqualTo("before");
        assertThat(inMemory(backup, key)).isNotEmpty();
        refresh(key, (asked, answer) -> {
            answer.accept("after", null);
            return true;
        });

        assertThat(kv.get(key)).isEqualTo("after");
        await().until(() -> "after".equals(cache.get(key)));
        await().until(() -> inMemory(backup, key).isEmpty());
        cache.destroy();
    }

    @Test
    void a_row_that_is_gone_takes_its_entry_along() {
        String key = newKey("gone");
        kv.set(key, "v");
        database.execute(SHARD, "DELETE FROM kv.entries WHERE key = '" + key + "'");
        refresh(key, (asked, answer) -> {
            answer.accept(null, null);
            return true;
        });
        assertThat(kv.get(key)).isNull();
    }

    @Test
    @Tag("soak")
    void while_its_shard_is_down_a_value_is_there_until_it_expires(GridDatabase other) throws IOException {
        Node primary = other.shards().shard(SHARD).primary();
        Map<String, List<String>> hosts = new TreeMap<>(other.hosts());
        try (FaultProxy proxy = FaultProxy.to(() -> new InetSocketAddress(primary.host(), primary.port()))) {
            hosts.put(SHARD, List.of(proxy.address()));
            String limits = "connections: {socket-timeout: 1s}\n";
            try (EmbeddedGrid alone = EmbeddedGrid.start(
                    other,
                    1,
                    yaml -> "members: 1\n" + other.yaml(hosts) + limits
                            + MAPS.replace("read: {", "read: {timeout: 2s, "),
                    RefreshAheadTest::withShortTtl)) {
                String key = alone.keyOn(alone.member(0), SHARD);
                alone.kv().set(key, "v");
                proxy.refuseNew(true);
                proxy.cutAfter(Direction.TO_SERVER, 0);

                assertThat(alone.kv().get(key)).isEqualTo("v");
                assertThatThrownBy(
                                () -> await().until(() -> !"v".equals(alone.kv().get(key))))
                        .hasMessageContaining("[REFUSED SHARD_UNAVAILABLE] load of key '" + key + "'");
                proxy.refuseNew(false); // so that the member can leave
            }
        }
    }
}
