package io.throughline.mapstore.feature.heap;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.Counter;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.heap.HeapLimits;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A member drops copies for several reasons of its own. None of them deletes the row of a plain map. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class PlainCopiesTest {

    private EmbeddedGrid grid;
    private IMap<String, String> map;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                1,
                yaml -> "partitions: 2\n"
                        + yaml.replace(
                                database.maps(),
                                "maps:\n  notes: {value-format: text, semantics: plain, outside-writes: seen-at-once}\n"));
        map = grid.member(0).getMap("notes");
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    private void onShards(String sql) {
        grid.database().hosts().keySet().forEach(shard -> grid.database().execute(shard, sql));
    }

    @Test
    void the_heap_guard_keeps_the_row() {
        Counter evicted = grid.meters().counter("evicted by the test");
        EarlyEviction eviction = new EarlyEviction(
                MemberInternals.of(grid.member(0)).engine(), HeapLimits.ofThisJvm(1), evicted, partition -> {});
        await().until(() -> {
            double before = evicted.count();
            map.set("large", "value");
            eviction.shrink(new EarlyEviction.Held(2, 0, 0), 0);
            return evicted.count() > before;
        });
        assertThat(map.get("large")).isEqualTo("value");
    }

    @Test
    void the_change_feed_keeps_the_row() {
        map.set("changed", "old");
        onShards("UPDATE notes.entries SET value = 'new' WHERE key = 'changed'");
        await().until(() -> !"old".equals(map.get("changed")));
        assertThat(map.get("changed")).isEqualTo("new");
    }

    @Test
    void an_unknown_outcome_keeps_the_row() {
        map.set("doubtful", "old");
        onShards("""
                CREATE FUNCTION notes.skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
                CREATE TRIGGER skip BEFORE UPDATE ON notes.entries FOR EACH ROW WHEN (NEW.value = 'skipped') EXECUTE FUNCTION notes.skip()""");
        assertThatThrownBy(() -> map.set("doubtful", "skipped")).hasMessageContaining("[UNKNOWN");
        // Unlike a get, this call waits behind the eviction.
        assertThat(map.putIfAbsent("doubtful", "other")).isEqualTo("old");
    }
}
