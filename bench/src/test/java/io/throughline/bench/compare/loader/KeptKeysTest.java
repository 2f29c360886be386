package io.throughline.bench.compare.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.throughline.bench.load.ledger.KeyLedger;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

final class KeptKeysTest {

    private static final int RATE = 100;
    private static final Duration KEEP_FOR = Duration.ofMinutes(10);

    @Test
    void the_drawn_keys_miss_as_often_as_a_simulated_map_that_has_run_for_long() {
        Keys keys = new Keys(new KeyLedger(50_000));

        double hitShare = Arrays.stream(KeptKeys.draw(keys, RATE, KEEP_FOR))
                .mapToDouble(keys::zipfShare)
                .sum();

        assertThat(1 - hitShare).isCloseTo(simulatedMissShare(keys), withinPercentage(5));
    }

    /** Time is counted in calls. */
    private static double simulatedMissShare(Keys keys) {
        long life = RATE * KEEP_FOR.toSeconds();
        long[] ends = new long[keys.count()];
        long gets = 0;
        long misses = 0;
        for (long now = 0; now < 25 * life; now++) {
            int key = keys.zipf();
            boolean put = ThreadLocalRandom.current().nextDouble() < Workload.ZIPF_PUTS;
            boolean absent = ends[key] <= now;
            if (put || absent) {
                ends[key] = now + life;
            }
            if (!put && now >= 5 * life) {
                gets++;
                misses += absent ? 1 : 0;
            }
        }
        return (double) misses / gets;
    }
}
