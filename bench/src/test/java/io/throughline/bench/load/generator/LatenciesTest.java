package io.throughline.bench.load.generator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LatenciesTest {

    private final Latencies latencies = new Latencies();

    private void answer(int count, long millis) {
        for (int each = 0; each < count; each++) {
            latencies.record(TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    @Test
    void the_slowest_second_shows_what_the_whole_run_hides() {
        answer(10_000, 1);
        latencies.tick(1.02);
        answer(5, 2);
        latencies.tick(1.5);
        assertThat(latencies.lately().count()).isEqualTo(10_005);
        answer(95, 1);
        latencies.tick(2.01);
        answer(100, 1);

        assertThat(latencies.slowestSecond()).isEqualTo(new Latencies.Second(2, 2));
        assertThat(latencies.all().p99()).isEqualTo(1);
        assertThat(latencies.lately().count()).isEqualTo(195);
    }

    @Test
    void less_than_a_microsecond_can_be_measured() {
        Latencies fine = new Latencies(TimeUnit.NANOSECONDS);
        fine.record(420);

        assertThat(fine.all().p50()).isEqualTo(0.00042);
    }

    @Test
    void answers_after_the_last_tick_count() {
        answer(100, 1);
        latencies.tick(3.4);
        answer(1, 2);

        assertThat(latencies.slowestSecond()).isEqualTo(new Latencies.Second(4, 2));
    }
}
