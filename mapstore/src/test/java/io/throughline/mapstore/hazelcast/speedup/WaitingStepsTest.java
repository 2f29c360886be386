package io.throughline.mapstore.hazelcast.speedup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WaitingStepsTest {

    private final List<Runnable> pool = new ArrayList<>();
    private final AtomicInteger runs = new AtomicInteger();
    private final Runnable operation = runs::incrementAndGet;
    private final WaitingSteps steps = new WaitingSteps(pool::add);

    @Test
    void the_thread_that_ends_the_last_load_takes_the_step() {
        WaitingSteps.Waiter waiter = steps.newWaiter(operation, () -> false);
        waiter.awaits(2);

        waiter.oneEnded();
        assertThat(runs).hasValue(0);
        waiter.oneEnded();
        steps.checkProgress();

        assertThat(runs).hasValue(1);
        assertThat(pool).isEmpty();
    }

    @Test
    void a_step_that_takes_long_leaves_its_lane() {
        WaitingSteps.Waiter waiter = steps.newWaiter(operation, () -> true);
        waiter.awaits(1);

        waiter.oneEnded();

        assertThat(runs).hasValue(0);
        assertThat(pool).containsExactly(operation);
    }

    @Test
    void the_partition_thread_takes_no_step_whose_loads_have_ended_already() {
        WaitingSteps.Waiter waiter = steps.newWaiter(operation, () -> false);

        waiter.oneEnded();
        waiter.awaits(1);

        assertThat(runs).hasValue(0);
        assertThat(pool).containsExactly(operation);
    }

    @Test
    void a_late_load_gets_a_thread_and_its_step_runs_only_there() {
        WaitingSteps.Waiter waiter = steps.newWaiter(operation, () -> false);
        waiter.awaits(1);

        steps.checkProgress();
        assertThat(pool).isEmpty();
        steps.checkProgress();
        waiter.oneEnded();

        assertThat(runs).hasValue(0);
        assertThat(pool).containsExactly(operation);
    }

    @Test
    void a_step_for_which_the_pool_has_no_thread_is_not_lost() {
        WaitingSteps withoutThreads = new WaitingSteps(_ -> {
            throw new RejectedExecutionException();
        });
        WaitingSteps.Waiter waiter = withoutThreads.newWaiter(operation, () -> true);
        waiter.awaits(1);

        waiter.oneEnded();
        withoutThreads.checkProgress();
        withoutThreads.checkProgress();

        assertThat(runs).hasValue(1);
    }
}
