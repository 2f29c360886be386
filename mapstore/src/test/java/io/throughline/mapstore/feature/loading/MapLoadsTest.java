package io.throughline.mapstore.feature.loading;

import static io.throughline.localpostgres.patience.Patience.BEYOND_PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.LoadProgress;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.LongTtl;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.routing.LiveRoutes;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.ShardMap;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
@Tag("gate")
class MapLoadsTest {

    private static final int ROWS = 3_000;

    private static GridDatabase database;
    private static EmbeddedGrid grid;
    private static IMap<String, String> kv;

    /** A grid that starts on rows that are there, while one shard doesn't let its table be read. */
    @BeforeAll
    static void start(GridDatabase gridDatabase) throws SQLException {
        database = gridDatabase;
        try (EmbeddedGrid before = start(1, "")) {
            before.kv().putAll(IntStream.range(0, ROWS).boxed().collect(toMap(row -> "key-" + row, row -> "first")));
        }
        try (Connection locks = database.connect("shard-2");
                Statement lock = locks.createStatement()) {
            locks.setAutoCommit(false);
            lock.execute("LOCK TABLE kv.entries IN ACCESS EXCLUSIVE MODE");
            grid = start(2, ", initial-load: all");
            kv = grid.kv();
            await().untilAsserted(() -> {
                assertThat(kv.size()).isEqualTo(rowsOn("shard-1"));
                assertThat(initialLoad().remark()).startsWith("shard-2: ");
            });
            assertThat(initialLoad().ended()).isFalse();
        }
        await().until(() -> initialLoad().ended());
    }

    private static EmbeddedGrid start(int members, String ofKv) {
        return LongTtl.start(
                database, members, yaml -> yaml.replace("kv: {value-format: text", "kv: {value-format: text" + ofKv));
    }

    @AfterAll
    static void end() {
        grid.close();
    }

    private static int rowsOn(String shard) {
        return Integer.parseInt(
                database.query(shard, "SELECT count(*) FROM kv.entries").get(0));
    }

    private static LoadProgress initialLoad() {
        return initialLoads(grid.member(0)).get(0);
    }

    private static List<LoadProgress> initialLoads(HazelcastInstance member) {
        Object throughline = member.getConfig().getUserContext().get(Throughline.class.getName());
        return ((Throughline) Objects.requireNonNull(throughline)).initialLoads();
    }

    private static void everywhere(String sql) {
        database.hosts().keySet().forEach(shard -> database.execute(shard, sql));
    }

    @Test
    void a_grid_that_starts_has_its_rows_in_memory_and_who_joins_loads_nothing() {
        assertThat(initialLoad()).isEqualTo(new LoadProgress("kv", ROWS, 100, true, ""));
        assertThat(initialLoads(grid.member(1))).isEmpty();
    }

    @Test
    void load_all_replaces_what_sql_has_changed() {
        everywhere("UPDATE kv.entries SET value = 'second'");
        HazelcastInstance client = grid.newClient();
        client.getMap("kv").loadAll(true);
        client.shutdown();
        assertThat(kv.values()).hasSize(ROWS).containsOnly("second");
    }

    @Test
    void a_put_wins_over_a_row_that_is_loaded_meanwhile() {
        AtomicBoolean ended = new AtomicBoolean();
        CompletableFuture<Void> loads = CompletableFuture.runAsync(() -> {
            while (!ended.get()) {
                kv.loadAll(Set.of("key-1"), true);
            }
        });
        try {
            for (int round = 0; round < 500; round++) {
                kv.set("key-1", "put-" + round);
                assertThat(kv.get("key-1")).isEqualTo("put-" + round);
            }
        } finally {
            ended.set(true);
            loads.join();
            kv.set("key-1", "second");
        }
    }

    @Test
    void what_was_written_last_comes_first_and_no_more_than_there_is_room_for() {
        everywhere("UPDATE kv.entries SET written_at = written_at - interval '1 day' WHERE key !~ '7$'");
        kv.evictAll();
        withLoads(BEYOND_PATIENCE, loads -> {
            loads.loadAtStart("kv", InitialLoad.RECENT);
            await().until(() -> loads.progress().get(0).ended());
        });
        assertThat(kv.keySet())
                .hasSizeLessThan(ROWS / 2)
                .containsAll(IntStream.range(0, ROWS / 10)
                        .mapToObj(tens -> "key-" + (10 * tens + 7))
                        .toList());
    }

    @Test
    void load_all_tells_of_a_shard_that_does_not_answer_and_leaves_memory_as_it_is() throws SQLException {
        kv.set("key-1", "there");
        try (Connection locks = database.connect("shard-1");
                Statement lock = locks.createStatement()) {
            locks.setAutoCommit(false);
            lock.execute("LOCK TABLE kv.entries IN ACCESS EXCLUSIVE MODE");
            withLoads(Duration.ofMillis(100), loads -> {
                loads.load("kv", true);
                await().untilAsserted(() -> assertThatThrownBy(() -> loads.isLoaded("kv"))
                        .hasMessageContaining("[REFUSED SHARD_UNAVAILABLE] load of map 'kv' (shard-1)"));
                assertThat(loads.isLoaded("kv")).as("told once").isTrue();
            });
            assertThat(kv.keySet()).contains("key-1");
        }
    }

    /** Of a member whose memory has room for some hundred entries. */
    private static void withLoads(Duration patience, Consumer<MapLoads> test) {
        GridConfig config = database.config();
        ShardConnections connections = new ShardConnections(
                config.database().name(), config.database().credentials(), config.connections(), "test");
        List<ShardPool> pools = config.shards().stream()
                .map(shard -> new ShardPool(
                        shard.name(), connections.primaryOf(shard), 1, 1, BEYOND_PATIENCE, new SimpleMeterRegistry()))
                .toList();
        var member = MemberInternals.of(grid.member(0));
        Function<String, Table> tables = map -> Tables.of(config.map(map).orElseThrow());
        Placement placement = Placement.fixed(
                UUID.randomUUID(), config.shards(), ShardMap.initial(config.partitions(), config.shardNames()));
        KeySources sources = new KeySources(pools, new LiveRoutes(placement, Map.of()), shard -> {});
        try (MapLoads loads =
                new MapLoads(member, tables, sources, patience, new SpareMemory(member, () -> false, 100_000))) {
            test.accept(loads);
        } finally {
            pools.forEach(ShardPool::close);
        }
    }
}
