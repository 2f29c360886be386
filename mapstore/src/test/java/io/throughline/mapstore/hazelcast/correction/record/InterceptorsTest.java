package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.fixture.Brackets;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Interceptors see each value once and in the right form, whether or not its entry is in memory. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("gate")
class InterceptorsTest {

    private EmbeddedGrid grid;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml.replace(database.maps(), """
                maps:
                  kv: {value-format: text, whole-map-calls: stored}
                  objects: {value-format: any, whole-map-calls: stored, entry-ttl: row}
                  destroyed: {value-format: text, whole-map-calls: stored}
                  plain: {value-format: text, semantics: plain}
                """));
        maps().forEach(map -> map.addInterceptor(new Brackets()));
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    Stream<IMap<String, Object>> maps() {
        return Stream.of("kv", "objects").map(grid.member(0)::getMap);
    }

    /** Makes a call on the entry k=v, once in memory and once not. */
    private void check(Consumer<IMap<String, Object>> call, Object... rowsAfterwards) {
        maps().forEach(map -> Stream.of(false, true).forEach(evicted -> {
            map.clear();
            map.set("k", "v");
            if (evicted) {
                map.evictAll();
            }
            call.accept(map);
            assertThat(map.values())
                    .as("%s, evicted: %s", map.getName(), evicted)
                    .containsExactlyInAnyOrder(rowsAfterwards);
        }));
    }

    @Test
    void a_load_is_not_intercepted_as_a_put() {
        check(map -> assertThat(map.getAll(Set.of("k")).get("k")).isEqualTo("v").isEqualTo(map.get("k")), "(v)");
    }

    @Test
    void a_put_of_many_entries_is_intercepted() {
        check(map -> map.putAll(Map.of("k", "~+", "other", "~new")), "(v+)", "(new)");
        check(map -> map.setAll(Map.of("k", "~+")), "(v+)");
    }

    @Test
    void a_set_shows_the_old_value() {
        check(map -> map.set("k", "~+"), "(v+)");
    }

    @Test
    void a_processor_sees_the_plain_value_and_the_interceptor_the_stored_one() {
        EntryProcessor<String, Object, Object> doubles = entry -> entry.setValue("~" + entry.getValue());
        check(map -> assertThat(map.executeOnKey("k", doubles)).isEqualTo("v"), "(vv)");
        check(map -> assertThat(map.executeOnKeys(Set.of("k"), doubles)).isEqualTo(Map.of("k", "v")), "(vv)");
        check(map -> assertThat(map.executeOnEntries(doubles)).isEqualTo(Map.of("k", "v")), "(vv)");
    }

    @Test
    void the_predicate_of_a_write_sees_the_plain_value() {
        check(map -> map.removeAll(Predicates.equal("this", "v")));
        check(map -> map.removeAll(Predicates.equal("this", "(v)")), "(v)");
    }

    @Test
    void a_remove_is_intercepted_once() {
        check(map -> assertThat(map.remove("k")).isEqualTo("v"));
        check(map -> assertThat(map.remove("k", "(v)")).isTrue());
    }

    @Test
    void a_veto_stops_a_delete_but_not_an_expiry() {
        IMap<String, String> kv = grid.kv();
        kv.set("vetoed", "kept");
        CachedCopies.endIn(kv, "vetoed", Duration.ZERO);
        await().until(() -> !CachedCopies.inMemory(kv, "vetoed"));

        assertThatThrownBy(() -> kv.delete("vetoed")).hasMessageContaining("must be kept");
        assertThat(kv.get("vetoed")).isEqualTo("kept");
    }

    @Test
    void an_attempt_keeps_its_deadline() {
        check(map -> map.set("k", envelope(map, 30_000)), "(v+)");
        check(map -> map.putAll(Map.of("k", envelope(map, 30_000))), "(v+)");
        check(
                map -> assertThatThrownBy(() -> map.set("k", envelope(map, -1)))
                        .hasMessageContaining("ATTEMPT_OVERTAKEN"),
                "(v)");
        check(
                map -> assertThatThrownBy(() -> map.putAll(Map.of("k", envelope(map, -1))))
                        .hasMessageContaining("ATTEMPT_OVERTAKEN"),
                "(v)");
    }

    @Test
    @Tag("slow")
    void a_joining_member_gets_its_interceptors_while_a_shard_cannot_record_them() throws SQLException {
        try (Connection other = grid.database().connect("shard-1");
                Statement statement = other.createStatement()) {
            statement.execute("BEGIN; SELECT FROM throughline.intercepted_map FOR UPDATE");
            HazelcastInstance joined = grid.join();
            grid.awaitSafe();
            String key = grid.keyOn(joined, "shard-2");
            maps().forEach(map -> {
                map.set(key, "new");
                assertThat(map.values()).contains("(new)");
            });
            grid.shutDown(joined);
        }
    }

    @Test
    void a_destroyed_map_is_refused_until_its_interceptor_is_added_again() {
        IMap<String, String> map = destroyedWithInterceptor("destroyed");

        assertThatThrownBy(() -> map.set("k", "clear")).hasMessageContaining("addInterceptor");
        map.addInterceptor(new Brackets());

        assertThat(map.get("k")).isEqualTo("v");
    }

    @Test
    void a_plain_map_loses_its_interceptor_together_with_its_rows() {
        IMap<String, String> map = destroyedWithInterceptor("plain");

        map.set("k", "w");

        assertThat(map.values()).containsExactly("w");
    }

    private IMap<String, String> destroyedWithInterceptor(String name) {
        IMap<String, String> map = grid.member(0).getMap(name);
        map.addInterceptor(new Brackets());
        map.set("k", "v");
        map.destroy();
        return grid.member(0).getMap(name);
    }

    private AttemptEnvelope envelope(IMap<String, Object> map, long millisLeft) {
        Object value = map.getName().equals("kv")
                ? "~+"
                : Serialization.fromHazelcast(
                        MemberInternals.of(grid.member(0)).engine().toData("~+"));
        return new AttemptEnvelope(new Attempt(System.currentTimeMillis() + millisLeft, System.nanoTime()), value);
    }
}
