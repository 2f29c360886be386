package io.throughline.mapstore.feature.heap;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class KeptEvictionTest {

    @Test
    void the_kept_entries_that_were_read_last_stay_when_memory_is_short(GridDatabase database) {
        String kept = "  kept: {value-format: text, outside-writes: seen-at-once, keep-for: 1h}\n";
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> "partitions: 2\n" + yaml + kept)) {
            HazelcastInstance member = grid.member(0);
            IMap<String, String> map = member.getMap("kept");
            EarlyEviction eviction = new EarlyEviction(
                    ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine(),
                    HeapLimits.ofThisJvm(1),
                    grid.meters().counter("evicted by the test"),
                    partition -> {});
            List<String> keys =
                    IntStream.range(0, 200).mapToObj(Integer::toString).toList();
            List<String> writtenFirst = keys.subList(0, 20);

            // A lease that begins meanwhile drops all entries, so the test may need a second try.
            await().untilAsserted(() -> {
                keys.forEach(key -> map.set(key, "value"));
                writtenFirst.forEach(map::get);

                eviction.shrink(new EarlyEviction.Held(2, 0, 0), 1);

                assertThat(writtenFirst).allMatch(key -> CachedCopies.inMemory(map, key));
                assertThat(keys.stream().filter(key -> CachedCopies.inMemory(map, key)))
                        .hasSizeLessThan(100);
            });
        }
    }
}
