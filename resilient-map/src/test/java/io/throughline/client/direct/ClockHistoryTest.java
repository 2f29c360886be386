package io.throughline.client.direct;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.table.ReadTime;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ClockHistoryTest {

    private static final long SECOND = 1_000_000_000;

    private final ClockHistory history = new ClockHistory();

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_time_is_never_ahead_of_the_shards_clock_and_never_before_an_answered_reading(long seed) {
        Random random = new Random(seed);
        long origin = random.nextLong();
        double rate = 1 + random.nextDouble(-0.0009, 0.0009);
        LongUnaryOperator clock = nanos -> 1_800_000_000_000_000L + (long) ((nanos - origin) * rate / 1000);
        long now = origin;
        for (int reading = 0; reading < 5000; reading++) {
            long asked = now + random.nextLong(SECOND);
            long read = asked + random.nextLong(5_000_000);
            now = read + random.nextLong(5_000_000);
            history.note(clock.applyAsLong(read), asked, now);

            assertThat(history.timeOf(now, now).earliest()).isGreaterThanOrEqualTo(clock.applyAsLong(read));
            long earlier = origin + random.nextLong(now - origin);
            ReadTime time = history.timeOf(earlier, now);
            if (!time.equals(ReadTime.UNKNOWN)) {
                assertThat(time.earliest()).isLessThanOrEqualTo(clock.applyAsLong(earlier));
                assertThat(time.reached()).isLessThanOrEqualTo(clock.applyAsLong(now));
            }
        }
    }

    @Test
    void nothing_is_known_of_a_moment_before_the_first_reading() {
        history.note(5_000_000, SECOND, SECOND);

        assertThat(history.timeOf(SECOND - 1, SECOND)).isEqualTo(ReadTime.UNKNOWN);
    }

    @Test
    void a_clock_that_jumps_ahead_changes_no_earlier_time() {
        history.note(0, 0, 0);
        history.note(60_000_000, 2 * SECOND, 2 * SECOND);

        assertThat(history.timeOf(SECOND, 3 * SECOND).earliest()).isEqualTo(999_000);
    }

    @Test
    void a_clock_that_is_set_back_has_not_reached_what_an_earlier_read_expects_but_serves_later_ones() {
        history.note(60_000_000, 0, 0);
        history.note(2_000_000, 2 * SECOND, 2 * SECOND);

        assertThat(history.timeOf(SECOND, 3 * SECOND).reached()).isGreaterThan(3_000_000);
        assertThat(history.timeOf(2 * SECOND, 3 * SECOND)).isEqualTo(new ReadTime(2_000_000, 2_999_000));
    }
}
