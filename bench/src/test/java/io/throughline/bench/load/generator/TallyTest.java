package io.throughline.bench.load.generator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

final class TallyTest {

    private final Phases phases = new Phases();
    private final Tally tally = new Tally(phases);

    private List<Long> byPhase(ToLongFunction<PhaseTally> count) {
        return Arrays.stream(Phase.values())
                .map(phase -> count.applyAsLong(tally.in(phase)))
                .toList();
    }

    @Test
    void the_wait_of_an_operation_that_failed_is_not_hidden() {
        tally.failure(System.nanoTime() - 60_000_000_000L, Failure.of(new IllegalStateException("no answer")));

        assertThat(tally.in(Phase.BEFORE).slowestFailureMillis()).isGreaterThanOrEqualTo(60_000);
    }

    @Test
    void
            an_operation_belongs_to_the_freeze_if_it_waited_through_any_of_it_and_to_the_rate_of_the_phase_that_answered_it() {
        Failure failure = Failure.of(new IllegalStateException("no answer"));
        tally.success(10, false);
        phases.frozen(100);
        tally.success(90, true);
        tally.failure(110, failure);
        phases.resumed(200);
        tally.success(95, true);
        tally.success(199, false);
        tally.failure(199, failure);
        tally.success(200, true);

        assertThat(byPhase(phase -> phase.latency().count())).containsExactly(1L, 3L, 1L);
        assertThat(byPhase(PhaseTally::direct)).containsExactly(0L, 2L, 1L);
        assertThat(byPhase(PhaseTally::failed)).containsExactly(0L, 2L, 0L);
        assertThat(byPhase(PhaseTally::answers)).containsExactly(1L, 1L, 3L);
        assertThat(tally.direct()).isEqualTo(3);
    }
}
