package io.throughline.mapstore.hazelcast.lease;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeaseClockTest {

    private long nanos = Long.MAX_VALUE - 5;
    private long wall = 1_000_000;
    private final LeaseClock clock = new LeaseClock(() -> nanos, () -> wall);

    @Test
    void it_begins_above_zero_and_follows_the_steady_clock_through_an_overflow() {
        assertThat(clock.millis()).isPositive();
        assertThat(advance(700, 700)).isEqualTo(700);
    }

    @Test
    void a_suspension_of_the_machine_counts_once() {
        assertThat(advance(0, 60_000)).isEqualTo(60_000);
        assertThat(advance(100, 100)).isEqualTo(100);
    }

    @Test
    void a_wall_clock_that_is_set_back_neither_slows_it_nor_hides_a_later_suspension() {
        assertThat(advance(100, -60_000)).isEqualTo(100);
        assertThat(advance(0, 3_000)).isEqualTo(3_000);
    }

    private long advance(long steadyMillis, long wallMillis) {
        long before = clock.millis();
        nanos += steadyMillis * 1_000_000;
        wall += wallMillis;
        return clock.millis() - before;
    }
}
