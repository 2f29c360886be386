package io.throughline.mapstore.feature.wholemap;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Measures {@code IMap.iterator()}, in turns with one get for each key. The build does not run it. docs/internals/contributing.md has the command. */
@ExtendWith(SharedShards.class)
class IteratorCost {

    private static final int ROWS = 6_000;
    private static final int WARM_UP = 2;
    private static final int MEASURED = 5;

    @Test
    void measure(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 2, yaml -> "whole-map-calls: stored\n" + yaml)) {
            grid.awaitSafe();
            HazelcastInstance client = grid.newClient();
            try {
                compare(client.getMap("kv"), grid.kv());
            } finally {
                client.shutdown();
            }
        }
    }

    private static void compare(IMap<String, String> ofClient, IMap<String, String> ofMember) {
        Map<String, String> rows = new HashMap<>();
        IntStream.range(0, ROWS).forEach(row -> rows.put("key" + row, "v".repeat(200)));
        ofClient.putAll(rows);
        Map<String, List<Long>> rates = new LinkedHashMap<>();
        BiConsumer<String, Runnable> time = (title, read) -> {
            long start = System.nanoTime();
            read.run();
            rates.computeIfAbsent(title, first -> new ArrayList<>())
                    .add(ROWS * 1_000_000_000L / (System.nanoTime() - start));
        };
        for (int round = 0; round < WARM_UP + MEASURED; round++) {
            ofClient.evictAll();
            time.accept("a member's iterator", () -> iterate(ofMember));
            time.accept("a client's gets that miss", () -> rows.keySet().forEach(ofClient::get));
            ofClient.evictAll();
            time.accept("a client's iterator", () -> iterate(ofClient));
            time.accept("a client's gets that hit", () -> rows.keySet().forEach(ofClient::get));
        }
        rates.forEach((title, all) -> {
            List<Long> sorted = all.stream().skip(WARM_UP).sorted().toList();
            System.out.printf(
                    "%s: median %d rows/s (%d to %d)%n",
                    title, sorted.get(MEASURED / 2), sorted.get(0), sorted.get(MEASURED - 1));
        });
    }

    private static void iterate(IMap<String, String> map) {
        List<String> values = new ArrayList<>();
        map.iterator().forEachRemaining(entry -> values.add(entry.getValue()));
        assertThat(values).hasSize(ROWS).doesNotContainNull();
    }
}
