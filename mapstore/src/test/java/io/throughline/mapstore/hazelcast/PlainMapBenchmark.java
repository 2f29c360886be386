package io.throughline.mapstore.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryExpiredListener;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.SideBySide.Side;
import io.throughline.mapstore.hazelcast.SideBySide.Turn;
import io.throughline.mapstore.hazelcast.SideBySide.Workload;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Compares a map of {@code any} with {@code semantics: plain} and one without, in the same grid. The build does not run it;
 * docs/internals/contributing.md has the command. {@code -Dkeys} sets the number of rows in each map.
 */
@ExtendWith(SharedShards.class)
class PlainMapBenchmark {

    private static final String MAPS = """
              "plain*": {key-format: any, value-format: any, semantics: plain}
              "cache*": {key-format: any, value-format: any}
            """;

    private static final int KEYS = Integer.getInteger("keys", 50_000);
    private static final int HOT_KEYS = 1_000;
    private static final int CALLERS = 256;
    private static final String VALUE = "v".repeat(200);

    private static final Workload SETS = new Workload(CALLERS, 1, map -> map.setAsync(anyKey(KEYS), VALUE));
    private static final Workload PUTS = new Workload(CALLERS, 1, map -> map.putAsync(anyKey(KEYS), VALUE));

    @Test
    void compare(GridDatabase database) throws Exception {
        try (Side grid = new Side(database, yaml -> yaml + MAPS)) {
            for (int first = 0; first < KEYS; first += HOT_KEYS) {
                fill(grid.map("plain"), first);
                fill(grid.map("cache"), first);
            }
            compareWrites(grid, "sets", SETS);
            compareWrites(grid, "puts", PUTS);
            SideBySide.compare("plain: gets from memory", () -> hits(grid, "plain"), () -> hits(grid, "cache"));
            SideBySide.compare("plain: misses", () -> misses(grid, "plain"), () -> misses(grid, "cache"));

            // With this listener, each batch of the plain map also looks for expired rows. The cache gets none, as it
            // would hear of each copy.
            grid.map("plain").addEntryListener((EntryExpiredListener<String, String>) event -> {}, false);
            compareWrites(grid, "sets with a listener", SETS);
        }
    }

    private static void compareWrites(Side grid, String name, Workload writes) throws Exception {
        SideBySide.compare("plain: " + name, () -> cold(grid, "plain", writes), () -> cold(grid, "cache", writes));
    }

    /** Neither map keeps its copies, whose expiry would take time from the other's turn. */
    private static Turn cold(Side grid, String name, Workload workload) throws InterruptedException {
        grid.dropCopies("plain");
        grid.dropCopies("cache");
        return grid.takeTurn(name, workload, false);
    }

    private static Turn hits(Side grid, String name) throws InterruptedException {
        fill(grid.map(name), 0);
        return grid.takeTurn(name, new Workload(CALLERS, 1, map -> map.getAsync(anyKey(HOT_KEYS))), false);
    }

    private static Turn misses(Side grid, String name) throws InterruptedException {
        AtomicInteger next = new AtomicInteger();
        Turn turn = cold(grid, name, new Workload(CALLERS, 1, map -> map.getAsync(key(next.getAndIncrement()))));
        assertThat(next).as("a turn has run out of rows; raise -Dkeys").hasValueLessThanOrEqualTo(KEYS);
        return turn;
    }

    private static void fill(IMap<String, String> map, int first) {
        map.setAll(IntStream.range(first, first + HOT_KEYS)
                .boxed()
                .collect(Collectors.toMap(PlainMapBenchmark::key, number -> VALUE)));
    }

    private static String anyKey(int keys) {
        return key(ThreadLocalRandom.current().nextInt(keys));
    }

    private static String key(int number) {
        return "key-" + number;
    }
}
