package io.throughline.mapstore.store;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.DirectMap;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.DirectOutcome;
import io.throughline.client.direct.Sending;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Maps that no file names, used through a plain Hazelcast client. Members use the role that has no right to DDL. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MapsByPatternTest {

    private static final String PATTERNS = """
              "orders-*": {key-format: long, value-format: text}
              "hot-*": {value-format: text, refresh-ahead: 0.5}
            undeclared-maps: store
            excluded-maps: [sessions]
            """;

    private EmbeddedGrid grid;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml + PATTERNS);
        client = grid.newClient();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    private List<String> query(String sql) {
        return grid.database().hosts().keySet().stream()
                .flatMap(shard -> grid.database().query(shard, sql).stream())
                .toList();
    }

    private List<String> orders(String map) {
        return query(
                "SELECT key || '=' || value FROM orders_any.entries WHERE value IS NOT NULL AND map = '" + map + "'");
    }

    @Test
    void maps_that_share_a_table_and_a_batch_keep_the_same_key_apart() {
        List<IMap<Long, String>> maps = IntStream.range(0, 20)
                .mapToObj(number -> client.<Long, String>getMap("orders-" + number))
                .toList();

        inParallel(20, number -> maps.get(number).setAsync(1L, "v" + number).toCompletableFuture());
        inParallel(10, number -> maps.get(2 * number).deleteAsync(1L).toCompletableFuture());

        for (int number = 0; number < maps.size(); number++) {
            maps.get(number).evict(1L);
            assertThat(maps.get(number).get(1L)).isEqualTo(number % 2 == 0 ? null : "v" + number);
        }
        assertThat(orders("orders-7")).containsExactly("1=v7");
    }

    private static void inParallel(int count, IntFunction<CompletableFuture<?>> call) {
        IntStream.range(0, count).mapToObj(call).toList().forEach(CompletableFuture::join);
    }

    @Test
    void an_undeclared_map_of_any_name_keeps_keys_and_values_of_any_type() {
        // Random text does not shrink in the index, so the longest name and key really fill an index entry.
        Random random = new Random(1);
        String longest = random.ints(512, 'A', 'z')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        byte[] key = new byte[2_036];
        random.nextBytes(key);

        for (String name : List.of("default", "kv@eu", "it's \"süß\" \\ {a,b}", "NULL", longest)) {
            IMap<Object, Object> map = client.getMap(name);
            map.set(key, Map.of("in", name));
            map.evict(key);

            assertThat(map.get(key)).isEqualTo(Map.of("in", name));
            assertThat(query("SELECT map FROM undeclared_maps.entries")).contains(name);
        }
        assertThatThrownBy(() -> client.getMap(longest + "x").set(1, 1))
                .hasMessageContainingAll("[REFUSED MAP_UNDECLARED]", "1 to 512 bytes");
    }

    @Test
    void excluded_maps_and_hazelcasts_own_stay_in_memory() {
        for (String name : List.of("sessions", "__mc.anything")) {
            grid.member(0).getMap(name).set("k", "v");

            assertThat(grid.member(1).getMap(name).get("k")).isEqualTo("v");
            assertThat(query("SELECT map FROM undeclared_maps.entries")).doesNotContain(name);
        }
    }

    @Test
    void settings_that_are_added_at_run_time_do_not_take_the_store_away() {
        client.getConfig().addMapConfig(new MapConfig("orders-added"));

        client.getMap("orders-added").set(1L, "v");

        assertThat(orders("orders-added")).containsExactly("1=v");
    }

    /** Without our corrections, a transaction does not load the row, and overwrites it. */
    @Test
    void the_corrections_of_hazelcast_apply() {
        client.getMap("orders-corrected").set(1L, "first");
        client.getMap("orders-corrected").evict(1L);

        Object before = client.executeTransaction(
                context -> context.getMap("orders-corrected").putIfAbsent(1L, "second"));

        assertThat(before).isEqualTo("first");
        assertThat(orders("orders-corrected")).containsExactly("1=first");
    }

    @Test
    void load_all_loads_the_rows_of_its_own_map() {
        IMap<Long, String> map = client.getMap("orders-loaded");
        map.set(1L, "mine");
        client.getMap("orders-beside").set(2L, "other");
        map.evictAll();

        // The entry may expire before the look at it.
        await().untilAsserted(() -> {
            map.loadAll(false);
            assertThat(map.keySet()).containsExactly(1L);
        });
    }

    @Test
    void an_entry_that_is_read_all_the_time_is_refreshed() {
        IMap<String, String> map = client.getMap("hot-1");
        map.set("k", "v");

        await().until(() -> {
            map.get("k");
            return grid.meters().find("throughline.refreshes").tag("outcome", "sent").counters().stream()
                    .anyMatch(sent -> sent.count() > 0);
        });
    }

    @Test
    void attempts_and_direct_writes_reach_the_row_of_their_own_map() {
        client.getMap("orders-neighbour").set(5L, "untouched");
        IMap<Long, Object> map = client.getMap("orders-direct");
        Duration patience = Duration.ofSeconds(30);

        map.set(5L, new AttemptEnvelope(new Attempt(System.currentTimeMillis() + patience.toMillis(), 2), "attempt"));
        assertThat(orders("orders-direct")).containsExactly("5=attempt");

        var config = grid.database().config(grid.database().yaml() + PATTERNS);
        try (DirectGrid shards = DirectGrid.open(config, new SimpleMeterRegistry())) {
            DirectMap direct = shards.map("orders-direct", Long.class);
            assertThat(run(direct.putIfAbsent(5L, "late"), patience).current()).isEqualTo("attempt");
            assertThat(run(direct.replace(5L, "untouched", "wrong"), patience).applied())
                    .isFalse();
            assertThat(run(direct.replace(5L, "attempt", "replaced"), patience).applied())
                    .isTrue();
            run(direct.put(6L, "put"), patience);
        }
        assertThat(orders("orders-direct")).containsExactlyInAnyOrder("5=replaced", "6=put");

        map.delete(5L); // leaves a tombstone
        assertThat(orders("orders-direct")).containsExactly("6=put");
        assertThat(orders("orders-neighbour")).containsExactly("5=untouched");
    }

    private static DirectOutcome run(DirectOperation operation, Duration patience) {
        return operation.run(null, new Sending(patience));
    }
}
