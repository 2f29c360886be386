package io.throughline.member.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.member.SharedGrid;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What each call makes the members send to the shards: the table of docs/guides/clients.md. */
@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
@Tag("gate")
class StoreCallsTest {

    /** Something done to a key. */
    @FunctionalInterface
    interface Call {
        @Nullable
        Object on(IMap<String, String> kv, String key);
    }

    private record Observed(@Nullable Object answer, long stores, long loads) {}

    /** What a call does to a key that has no row, one that is only on the shard, and one that is in memory. */
    private record Documented(String name, Call call, Observed absent, Observed cold, Observed warm) {

        @Override
        public String toString() {
            return name;
        }
    }

    private final SharedGrid grid;
    private final IMap<String, String> kv;
    private final Rows rows;

    StoreCallsTest(SharedGrid grid) {
        this.grid = grid;
        this.kv = grid.client().getMap("kv");
        this.rows = new Rows(grid);
    }

    private static Observed answers(@Nullable Object answer, long stores, long loads) {
        return new Observed(answer, stores, loads);
    }

    private static Call silent(BiConsumer<IMap<String, String>, String> call) {
        return (kv, key) -> {
            call.accept(kv, key);
            return null;
        };
    }

    static Stream<Documented> calls() {
        return Stream.of(reads(), writes(), removals(), memoryOnly()).flatMap(calls -> calls);
    }

    private static Stream<Documented> reads() {
        return Stream.of(
                new Documented("get", IMap::get, answers(null, 0, 1), answers("old", 0, 1), answers("old", 0, 0)),
                new Documented(
                        "getAll",
                        (kv, key) -> kv.getAll(Set.of(key)).size(),
                        answers(0, 0, 1),
                        answers(1, 0, 1),
                        answers(1, 0, 0)),
                new Documented(
                        "containsKey",
                        IMap::containsKey,
                        answers(false, 0, 1),
                        answers(true, 0, 1),
                        answers(true, 0, 0)));
    }

    private static Stream<Documented> writes() {
        return Stream.of(
                new Documented(
                        "set",
                        silent((kv, key) -> kv.set(key, "new")),
                        answers(null, 1, 0),
                        answers(null, 1, 0),
                        answers(null, 1, 0)),
                new Documented(
                        "put",
                        (kv, key) -> kv.put(key, "new"),
                        answers(null, 1, 1),
                        answers("old", 1, 1),
                        answers("old", 1, 0)),
                new Documented(
                        "putAll",
                        silent((kv, key) -> kv.putAll(Map.of(key, "new"))),
                        answers(null, 1, 0),
                        answers(null, 1, 0),
                        answers(null, 1, 0)),
                new Documented(
                        "putIfAbsent",
                        (kv, key) -> kv.putIfAbsent(key, "new"),
                        answers(null, 1, 1),
                        answers("old", 0, 1),
                        answers("old", 0, 1)),
                new Documented(
                        "replace",
                        (kv, key) -> kv.replace(key, "new"),
                        answers(null, 0, 1),
                        answers("old", 1, 1),
                        answers("old", 1, 0)),
                new Documented(
                        "replace if same",
                        (kv, key) -> kv.replace(key, "old", "new"),
                        answers(false, 0, 1),
                        answers(true, 1, 1),
                        answers(true, 1, 0)),
                new Documented(
                        "setTtl",
                        (kv, key) -> kv.setTtl(key, 0, TimeUnit.SECONDS),
                        answers(false, 0, 1),
                        answers(true, 0, 1),
                        answers(true, 0, 1)));
    }

    private static Stream<Documented> removals() {
        return Stream.of(
                new Documented("remove", IMap::remove, answers(null, 0, 1), answers("old", 1, 1), answers("old", 1, 0)),
                new Documented(
                        "remove if same",
                        (kv, key) -> kv.remove(key, "old"),
                        answers(false, 0, 1),
                        answers(true, 1, 1),
                        answers(true, 1, 0)),
                new Documented(
                        "remove if same, of another value",
                        (kv, key) -> kv.remove(key, "another"),
                        answers(false, 0, 1),
                        answers(false, 0, 1),
                        answers(false, 0, 1)),
                new Documented(
                        "delete", silent(IMap::delete), answers(null, 1, 0), answers(null, 1, 0), answers(null, 1, 0)));
    }

    private static Stream<Documented> memoryOnly() {
        return Stream.of(
                new Documented("evict", IMap::evict, answers(false, 0, 0), answers(false, 0, 0), answers(true, 0, 0)),
                new Documented(
                        "putTransient",
                        silent((kv, key) -> kv.putTransient(key, "new", 1, TimeUnit.SECONDS)),
                        answers(null, 0, 0),
                        answers(null, 0, 0),
                        answers(null, 0, 0)),
                new Documented(
                        "values by predicate",
                        (kv, key) -> kv.values(Predicates.equal("__key", key)).size(),
                        answers(0, 0, 0),
                        answers(0, 0, 0),
                        answers(1, 0, 0)));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void a_call_loads_and_stores_as_documented(Documented documented) {
        String cold = grid.freshKey();
        String warm = grid.freshKey();
        kv.set(cold, "old");
        kv.evict(cold);

        assertThat(outcome(documented.call(), grid.freshKey())).isEqualTo(documented.absent());
        assertThat(outcome(documented.call(), cold)).isEqualTo(documented.cold());
        CachedCopies.setLasting(kv, warm, "old");
        assertThat(outcome(documented.call(), warm)).isEqualTo(documented.warm());
    }

    private Observed outcome(Call call, String key) {
        AtomicReference<@Nullable Object> answer = new AtomicReference<>();
        Traffic traffic = Traffic.during(grid, () -> answer.set(call.on(kv, key)));
        return new Observed(answer.get(), traffic.stores(), traffic.loads());
    }

    /** It loads the rows of all entries in memory, so the loads depend on what other tests have left there. */
    @Test
    void remove_all_deletes_the_matching_rows_of_what_is_in_memory_and_no_others() {
        String cold = grid.freshKey();
        String warm = grid.freshKey();
        kv.set(cold, "stays");
        kv.evict(cold);
        CachedCopies.setLasting(kv, warm, "goes");

        Traffic traffic = Traffic.during(grid, () -> kv.removeAll(Predicates.in("__key", cold, warm)));

        assertThat(traffic.stores()).isEqualTo(1);
        assertThat(kv.getAll(Set.of(cold, warm))).isEqualTo(Map.of(cold, "stays"));
    }

    @Test
    void clear_deletes_the_rows_of_what_is_in_memory_and_no_others() {
        String cold = grid.freshKey();
        String warm = grid.freshKey();
        kv.set(cold, "stays");
        kv.evict(cold);
        CachedCopies.setLasting(kv, warm, "goes");

        kv.clear();

        rows.assertNoRow("kv", warm);
        rows.assertRow("kv", cold, "stays");
        assertThat(kv.getAll(Set.of(warm, cold))).isEqualTo(Map.of(cold, "stays"));
    }

    @Test
    void size_counts_what_is_in_memory() {
        String key = grid.freshKey();
        kv.clear();

        CachedCopies.setLasting(kv, key, "v");
        assertThat(kv.size()).isEqualTo(1);
        assertThat(kv.containsValue("v")).isTrue();
        kv.evict(key);
        assertThat(kv.size()).isZero();
        assertThat(kv.containsValue("v")).isFalse();
        assertThat(kv.containsKey(key)).isTrue();
    }

    @Test
    void evict_and_set_ttl_show_what_sql_has_changed() {
        String key = grid.freshKey();
        kv.set(key, "cached");
        rows.overwrite("kv", key, "changed by SQL");
        kv.evict(key);
        assertThat(kv.get(key)).isEqualTo("changed by SQL");

        rows.overwrite("kv", key, "changed again");
        kv.setTtl(key, 0, TimeUnit.SECONDS);
        rows.assertRow("kv", key, "changed again");
        assertThat(kv.get(key)).isEqualTo("changed again");
    }

    @Test
    void load_all_without_keys_loads_what_is_on_the_shards() {
        kv.set(grid.freshKey(), "v");

        Traffic traffic = Traffic.during(grid, () -> kv.loadAll(true));

        assertThat(traffic.stores()).isZero();
        assertThat(traffic.loads()).isPositive();
    }

    @Test
    void sql_through_a_client_is_off() {
        assertThatThrownBy(() -> grid.client().getSql().execute("SELECT * FROM kv"))
                .hasMessageContaining("Jet engine is disabled");
    }

    @Test
    void destroying_a_map_leaves_its_rows() {
        String key = grid.freshKey();
        IMap<String, byte[]> blobs = grid.client().getMap("blobs");
        blobs.set(key, new byte[] {1});

        blobs.destroy();

        rows.assertRow("blobs", key, new byte[] {1});
        assertThat(grid.client().<String, byte[]>getMap("blobs").get(key)).isEqualTo(new byte[] {1});
    }
}
