package io.throughline.mapstore.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.writer.WaitingSender.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StallsTest {

    private static final long SECOND = 1_000_000_000;

    private final Stalls stalls = new Stalls();

    private static WaitingSender writer(String mark, Duration waited) {
        return new WaitingSender(mark, "", true, true, waited, Outcome.WAITING);
    }

    @Test
    void a_look_falls_two_seconds_after_a_freeze_whenever_that_began() {
        for (long freeze = 0; freeze < SECOND; freeze += SECOND / 10) {
            long now = SECOND;
            stalls.saw(List.of(), 0);
            while (stalls.overdue(now).length == 0) {
                stalls.saw(List.of(writer("frozen", Duration.ofNanos(now - freeze))), now);
                now += stalls.untilNextLook(now).toNanos();
            }
            assertThat(now - freeze).isEqualTo(2 * SECOND);
        }
    }

    @Test
    void neither_a_slow_statement_nor_a_sender_that_moves_on_is_overdue() {
        for (long now = 0; now < 100 * SECOND; now += SECOND) {
            stalls.saw(List.of(writer("message " + now, Duration.ofHours(1))), now);
            assertThat(stalls.overdue(now)).isEmpty();
        }
    }

    @Test
    void commands_get_more_time_and_only_writers_that_retry_count_as_abandoned() {
        stalls.saw(
                List.of(
                        writer("writer", Duration.ZERO),
                        new WaitingSender("scan", "", true, false, Duration.ZERO, Outcome.WAITING),
                        new WaitingSender("command", "", false, true, Duration.ZERO, Outcome.WAITING)),
                0);

        assertThat(stalls.overdue(9 * SECOND)).containsExactlyInAnyOrder("writer", "scan");
        assertThat(stalls.overdue(10 * SECOND)).hasSize(3);
        assertThat(stalls.abandoned(59 * SECOND)).isEmpty();
        assertThat(stalls.abandoned(60 * SECOND)).containsExactly("writer");
    }
}
