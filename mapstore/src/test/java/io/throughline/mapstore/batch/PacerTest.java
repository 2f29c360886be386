package io.throughline.mapstore.batch;

import static io.throughline.mapstore.batch.Pacer.COMMITS_WAITED;
import static io.throughline.mapstore.batch.Pacer.LONGEST_PAUSE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Test;

class PacerTest {

    private static final long COMMIT = 1_000_000;
    private static final long STALL = 4_000_000_000L;

    private final Pacer pacer = new Pacer(256, COMMITS_WAITED);

    @Test
    void lone_rows_are_never_held_back_and_two_only_for_one_commit() {
        assertThat(pauseAfterMany(1, COMMIT)).isZero();
        assertThat(pauseAfterMany(0, COMMIT)).isZero();
        assertThat(pauseAfterMany(2, COMMIT)).isCloseTo(COMMIT, withinPercentage(1));
    }

    @Test
    void under_load_the_pause_is_in_proportion_to_the_commit() {
        assertThat(pauseAfterMany(8, COMMIT)).isCloseTo(COMMITS_WAITED * COMMIT, withinPercentage(1));
        assertThat(pauseAfterMany(8, 400_000)).isCloseTo(COMMITS_WAITED * 400_000L, withinPercentage(1));
    }

    @Test
    void slow_commits_do_not_make_a_long_pause() {
        assertThat(pauseAfterMany(100, STALL)).isEqualTo(LONGEST_PAUSE_NANOS);
    }

    @Test
    void one_stall_is_not_followed_by_another() {
        long usual = pauseAfterMany(8, COMMIT);

        pacer.wrote(8, STALL, 0);

        assertThat(pacer.nextNanos()).isBetween(usual, 3 * usual);
    }

    @Test
    void the_long_commits_of_a_put_all_do_not_hold_back_the_puts_after_it() {
        long usual = pauseAfterMany(8, COMMIT);
        pauseAfterMany(0, 20 * COMMIT);

        pacer.wrote(8, COMMIT, 0);

        assertThat(pacer.nextNanos()).isCloseTo(usual, withinPercentage(1));
    }

    @Test
    void a_pause_lasts_its_time_and_comes_once() {
        long pause = pauseAfterMany(8, COMMIT);
        long begin = System.nanoTime();

        pacer.pause(() -> false);

        assertThat(System.nanoTime() - begin).isGreaterThanOrEqualTo(pause);
        assertThat(pacer.nextNanos()).isZero();
    }

    @Test
    void a_batch_that_is_full_already_is_not_held_back() {
        pacer.wrote(256, COMMIT, 256);

        assertThat(pacer.nextNanos()).isZero();
    }

    private long pauseAfterMany(int rows, long commitNanos) {
        for (int batch = 0; batch < 100; batch++) {
            pacer.wrote(rows, commitNanos, 0);
        }
        return pacer.nextNanos();
    }
}
