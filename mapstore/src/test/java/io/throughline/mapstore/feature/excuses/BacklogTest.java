package io.throughline.mapstore.feature.excuses;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BacklogTest {

    private static final int PATIENCE = 3;
    private static final int FORGET_AFTER = 20;

    private final Backlog<Long> backlog = new Backlog<>(PATIENCE, FORGET_AFTER, 10_000);

    private boolean behindAfter(int ticks) {
        boolean behind = false;
        for (int tick = 0; tick < ticks; tick++) {
            behind = backlog.tick();
        }
        return behind;
    }

    @Test
    void callers_wait_for_an_excused_member_before_it_falls_behind_and_after_it_has_caught_up() {
        assertThat(backlog.add(1, 10, 1L, true)).isTrue();
        assertThat(behindAfter(PATIENCE)).isFalse();
        assertThat(backlog.release()).isEmpty();

        assertThat(behindAfter(1)).isTrue();
        assertThat(backlog.release()).containsExactly(1L);
        assertThat(backlog.add(2, 10, 2L, true)).isFalse();
        assertThat(backlog.add(3, 10, 3L, false)).as("the excuse has ended").isTrue();

        assertThat(backlog.acknowledge(1)).isNull();
        assertThat(behindAfter(1)).isFalse();
        assertThat(backlog.add(4, 10, 4L, true)).isTrue();
    }

    @Test
    void a_member_that_keeps_up_is_not_behind_for_one_backup_that_it_has_dropped() {
        backlog.add(1, 10, 1L, true);
        backlog.add(2, 10, 2L, true);
        backlog.acknowledge(2);

        assertThat(behindAfter(FORGET_AFTER)).isFalse();
        assertThat(backlog.isIdle()).isFalse();
        behindAfter(1);
        assertThat(backlog.isIdle()).isTrue();
    }

    @Test
    void callers_wait_again_while_too_much_is_queued() {
        backlog.add(1, 4_000, 1L, true);
        behindAfter(PATIENCE + 1);
        backlog.release();

        assertThat(backlog.add(2, 4_000, 2L, true)).isFalse();
        assertThat(backlog.add(3, 4_000, 3L, true)).isTrue();
        assertThat(backlog.release()).isEmpty();

        backlog.acknowledge(1);
        assertThat(backlog.release()).containsExactly(3L);
    }

    @Test
    void old_backups_of_a_slow_member_still_count_as_queued() {
        backlog.add(1, 6_000, 1L, true);
        assertThat(behindAfter(2 * FORGET_AFTER)).as("nobody waits any more").isFalse();

        backlog.add(2, 6_000, 2L, true);

        assertThat(behindAfter(1)).isTrue();
        assertThat(backlog.release()).isEmpty();
    }

    @Test
    void each_caller_is_answered_exactly_once() {
        Random random = new Random(7);
        Backlog<Long> unforgetting = new Backlog<>(PATIENCE, Long.MAX_VALUE, 10_000);
        List<Long> answered = new ArrayList<>();
        long sent = 0;
        for (int step = 0; step < 5_000; step++) {
            switch (random.nextInt(6)) {
                case 0 -> {
                    if (!unforgetting.add(++sent, 10, sent, random.nextBoolean())) {
                        answered.add(sent);
                    }
                }
                case 1 -> answered.addAll(unforgetting.release());
                case 2, 3 ->
                    Optional.ofNullable(unforgetting.acknowledge(sent - random.nextInt(6)))
                            .ifPresent(answered::add);
                default -> unforgetting.tick();
            }
        }
        for (long id = 1; id <= sent; id++) {
            Optional.ofNullable(unforgetting.acknowledge(id)).ifPresent(answered::add);
        }

        assertThat(answered).doesNotHaveDuplicates().hasSize((int) sent);
    }
}
