package io.throughline.mapstore.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a grid refuses whose file has neither {@code undeclared-maps} nor {@code whole-map-calls}. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RefusedMapsTest {

    private EmbeddedGrid grid;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                2,
                yaml -> GridDatabase.DEFAULTS + yaml + "  orders@eu: {value-format: text, schema: orders_eu}\n"
                        + "excluded-maps: [scratch, 'carts-*', '__library.*']\n",
                config -> config.addMapConfig(new MapConfig("invoices")).addMapConfig(new MapConfig("carts-*")));
        client = grid.newClient();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    static Set<Arguments> operations() {
        return Set.of(
                operation("put", map -> map.put("k", "v")),
                operation("set", map -> map.set("k", "v")),
                operation("putAll", map -> map.putAll(Map.of("k", "v", "l", "w"))),
                operation("putIfAbsent", map -> map.putIfAbsent("k", "v")),
                operation("get", map -> map.get("k")),
                operation("getAll", map -> map.getAll(Set.of("k", "l"))),
                operation("containsKey", map -> assertThat(map.containsKey("k")).isFalse()),
                operation("remove", map -> map.remove("k")),
                operation("delete", map -> map.delete("k")),
                operation("replace", map -> map.replace("k", "v")),
                operation("putTransient", map -> map.putTransient("k", "v", 1, TimeUnit.HOURS)),
                operation("tryPut", map -> map.tryPut("k", "v", 1, TimeUnit.SECONDS)),
                operation("setTtl", map -> map.setTtl("k", 1, TimeUnit.HOURS)),
                operation("computeIfAbsent", map -> map.computeIfAbsent("k", key -> "v")),
                operation("executeOnKey", map -> map.executeOnKey("k", entry -> entry.setValue("v"))));
    }

    private static Arguments operation(String name, Consumer<IMap<String, String>> operation) {
        return Arguments.of(name, operation);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("operations")
    void what_would_read_or_write_an_entry_of_a_misspelt_map_names_the_maps_that_there_are(
            String name, Consumer<IMap<String, String>> operation) {
        for (HazelcastInstance caller : Set.of(client, grid.member(0))) {
            assertThatThrownBy(() -> operation.accept(caller.getMap("KV")))
                    .isInstanceOf(HazelcastException.class)
                    .hasMessageContaining("[REFUSED MAP_UNDECLARED] nothing was stored, as throughline.yaml has no"
                            + " map 'KV'; did you mean kv? known there: kv, documents, blobs, orders@eu.")
                    .hasMessageContaining("\"KV\": {value-format: text, schema: map_kv}");
        }
    }

    @Test
    void a_transaction_on_a_misspelt_map_is_refused() {
        assertThatThrownBy(() -> client.executeTransaction(context -> {
                    context.getMap("KV").set("k", "v");
                    return null;
                }))
                .hasStackTraceContaining("[REFUSED MAP_UNDECLARED]");
    }

    /** Hazelcast has the same settings for all of them. */
    @Test
    void of_maps_that_differ_after_an_at_those_that_are_declared_are_stored() {
        IMap<String, String> orders = client.getMap("orders@eu");
        orders.set("k", "v");
        orders.evict("k");
        assertThat(orders.get("k")).isEqualTo("v");
        assertThatThrownBy(() -> client.getMap("orders@us").set("k", "v"))
                .hasMessageContaining("[REFUSED MAP_UNDECLARED]")
                .hasMessageContaining("did you mean orders@eu?");
    }

    @Test
    void neither_an_entry_of_hazelcast_nor_two_underscores_keep_a_map_in_memory() {
        grid.member(0).getConfig().addMapConfig(new MapConfig("sessions-*"));
        grid.awaitSafe();

        for (String name : List.of("invoices", "sessions-eu", "__orders")) {
            for (HazelcastInstance member : grid.members()) {
                assertThatThrownBy(() -> client.getMap(name).set(grid.keyOn(member, "shard-1"), "v"))
                        .hasMessageContainingAll("[REFUSED MAP_UNDECLARED]", "list it under excluded-maps");
            }
        }
        assertThat(Throughline.of(grid.member(0)).orElseThrow().undeclaredMaps())
                .containsExactly("invoices", "__orders", "sessions-eu");
    }

    @ParameterizedTest
    @ValueSource(strings = {"__mc.anything", "scratch", "scratch@eu", "carts-eu", "__library.nodes"})
    void hazelcasts_own_maps_and_excluded_maps_work(String name) {
        IMap<String, String> own = grid.member(0).getMap(name);
        own.set("k", "v");
        assertThat(own.get("k")).isEqualTo("v");
    }

    /** Hazelcast sends only a named class to the members. It applies a lambda to each entry in the caller. */
    private record Look() implements BiConsumer<String, String>, Serializable {
        @Override
        public void accept(String key, String value) {
            assertThat(value).isIn("1", "2");
        }
    }

    private record Three() implements BiFunction<String, String, String>, Serializable {
        @Override
        public String apply(String key, String value) {
            return "3";
        }
    }

    @Test
    void calls_on_a_whole_map_read_the_rows_and_change_none() {
        IMap<String, String> kv = grid.kv();
        kv.putAll(Map.of("a", "1", "b", "2"));
        kv.evictAll();

        for (IMap<String, String> map : List.of(kv, client.<String, String>getMap("kv"))) {
            assertThat(map.size()).isEqualTo(2);
            assertThat(map.keySet(Predicates.equal("this", "2"))).containsExactly("b");
            assertThat(map.iterator()).toIterable().hasSize(2);
            assertThat(map.executeOnEntries((EntryProcessor<String, String, String> & ReadOnly) Map.Entry::getValue))
                    .isEqualTo(Map.of("a", "1", "b", "2"));
            map.forEach(new Look());

            for (Runnable call : List.<Runnable>of(
                    map::clear,
                    () -> map.removeAll(Predicates.alwaysTrue()),
                    () -> map.replaceAll(new Three()),
                    () -> map.executeOnEntries(entry -> entry.setValue("3")))) {
                assertThatThrownBy(call::run)
                        .hasMessageContainingAll("[REFUSED WHOLE_MAP_REFUSED]", "'whole-map-calls: stored'");
            }
            assertThatThrownBy(() -> map.executeOnEntries(
                            (EntryProcessor<String, String, String> & ReadOnly) entry -> entry.setValue("3")))
                    .isInstanceOf(UnsupportedOperationException.class);
        }
        kv.evictAll();
        assertThat(kv.getAll(Set.of("a", "b"))).isEqualTo(Map.of("a", "1", "b", "2"));
    }

    /** As when the choice is made in a grid that runs, one member after the other. */
    @Test
    void a_member_takes_over_what_others_have_of_a_map_that_it_refuses(GridDatabase database) {
        try (EmbeddedGrid mixed = EmbeddedGrid.start(database, 1)) {
            IMap<String, String> orders = mixed.member(0).getMap("orders");
            IntStream.range(0, 1_000).forEach(key -> orders.set("" + key, "v"));
            mixed.kv().set("declared", "v");

            mixed.join("undeclared-maps: refuse\n");
            mixed.awaitSafe();
            mixed.kill(mixed.member(0));

            IMap<String, String> takenOver = mixed.member(0).getMap("orders");
            assertThat(takenOver.size()).isEqualTo(1_000);
            assertThat(takenOver.get("1")).isEqualTo("v");
            assertThat(mixed.kv().get("declared")).isEqualTo("v");
            assertThatThrownBy(() -> takenOver.set("1", "w")).hasMessageContaining("[REFUSED MAP_UNDECLARED]");
        }
    }
}
