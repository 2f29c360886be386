package io.throughline.mapstore.feature.wholemap;

import static io.throughline.mapstore.feature.wholemap.ScanPacer.SLICE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scans run on a simulated clock. */
class ScanPacerTest {

    private static final int SLICES = 10_000;

    private record Running(ScanPacer pacer, long sliceEnds) {}

    private static double coresUsed(int cores, int scans, LongSupplier operations) {
        ScanPacer.Turns turns = new ScanPacer.Turns(cores, new AtomicLong());
        PriorityQueue<Running> running = new PriorityQueue<>(Comparator.comparingLong(Running::sliceEnds));
        for (int scan = 0; scan < scans; scan++) {
            running.add(new Running(new ScanPacer(turns, operations, 0), SLICE_NANOS));
        }
        long now = 0;
        for (int slice = 0; slice < SLICES; slice++) {
            Running next = running.remove();
            now = next.sliceEnds();
            running.add(new Running(next.pacer(), now + next.pacer().pauseAt(now) + SLICE_NANOS));
        }
        return (double) SLICES * SLICE_NANOS / now;
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 0.25", "2, 6, 0.25", "8, 2, 1", "32, 2, 2", "32, 12, 4"})
    void the_scans_of_a_busy_member_share_an_eighth_of_its_cores(int cores, int scans, double expected) {
        assertThat(coresUsed(cores, scans, new AtomicLong()::incrementAndGet)).isCloseTo(expected, within(0.05));
    }

    @Test
    void the_scans_of_an_idle_member_never_pause() {
        assertThat(coresUsed(2, 2, () -> 0)).isEqualTo(2);
    }
}
