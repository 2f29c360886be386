package io.throughline.mapstore.hazelcast;

import io.throughline.mapstore.PatchStatus.Kind;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.SideBySide.Side;
import io.throughline.mapstore.hazelcast.SideBySide.Workload;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures what each speed-up brings. The build does not run it; docs/reference/performance.md has the command and the results.
 *
 * <p>Two grids run side by side in this JVM, one with the speed-up and one without. They take turns under the same load, so both meet the
 * same compiled code and the same noise. {@code -DspeedUps=a,b} selects speed-ups, and {@code -Drounds} sets the number of turns.
 */
@ExtendWith(SharedShards.class)
class SpeedUpsBenchmark {

    /** Compares two equal grids, which shows the noise. */
    private static final String CONTROL = "none";

    private static final String VALUE = "v".repeat(200);
    private static final int KEYS = 100_000;

    static Stream<String> speedUps() {
        String chosen = System.getProperty("speedUps");
        return chosen != null
                ? Stream.of(chosen.split(",", -1))
                : Stream.concat(
                        Stream.of(CONTROL), Patch.of(Kind.SPEED_UP).stream().map(Patch::key));
    }

    private static Workload workloadOf(String speedUp) {
        return switch (speedUp) {
            case CONTROL, "stacked-stores", "coalesced-writes", "inline-backup-acks" ->
                new Workload(256, 1, map -> map.setAsync(key(KEYS), VALUE));
            case "early-loads" -> new Workload(256, 1, map -> map.getAsync(key(KEYS)));
            case "direct-hits" ->
                new Workload(
                        256, 1, map -> random(20) == 0 ? map.setAsync(key(1_000), VALUE) : map.getAsync(key(1_000)));
            case "shared-commits" -> new Workload(1, 2_000, map -> map.putAllAsync(entries(2_000)));
            case "store-pool" -> new Workload(256, 1, map -> map.removeAsync(key(KEYS)));
            case "prompt-migrations" -> new Workload(16, 1, map -> map.setAsync(key(KEYS), VALUE));
            default -> throw new IllegalArgumentException("there is no workload for " + speedUp);
        };
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    private static String key(int keys) {
        return "key-" + random(keys);
    }

    private static Map<String, String> entries(int count) {
        Map<String, String> entries = new HashMap<>();
        while (entries.size() < count) {
            entries.put(key(KEYS), VALUE);
        }
        return entries;
    }

    @ParameterizedTest
    @MethodSource("speedUps")
    void compare(String speedUp, GridDatabase first, GridDatabase second) throws Exception {
        String setting = speedUp.equals(CONTROL) ? "" : "speed-ups: {" + speedUp + ": false}\n";
        Workload workload = workloadOf(speedUp);
        boolean migrates = speedUp.equals(Patch.PROMPT_MIGRATIONS.key());
        try (Side on = new Side(first, yaml -> yaml);
                Side off = new Side(second, yaml -> setting + yaml)) {
            SideBySide.compare(
                    "speed-up " + speedUp,
                    () -> on.takeTurn("kv", workload, migrates),
                    () -> off.takeTurn("kv", workload, migrates));
        }
    }
}
