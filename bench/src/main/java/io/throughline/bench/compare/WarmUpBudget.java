package io.throughline.bench.compare;

import io.throughline.bench.compare.loader.Workload;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** Shares the time that {@code --finish-in} leaves among the warm-ups. What one does not use goes to the later ones. For one thread. */
final class WarmUpBudget {

    private static final Duration AROUND_A_STEP = Duration.ofSeconds(1);
    private static final Duration PROOF_AND_END = Duration.ofSeconds(8);

    private final Plan plan;
    private Duration measuring = Duration.ZERO;
    private int steps;

    WarmUpBudget(Plan plan) {
        this.plan = plan;
    }

    /** Notes how long all rounds of a workload took. */
    void measured(Workload workload, Duration took) {
        measuring = measuring.plus(took);
        steps += plan.stepsOf(workload);
    }

    /** Returns how long all peers together may warm up on this workload. It is negative if the run is late. */
    Duration of(Workload workload, Duration elapsed) {
        if (plan.finishIn().isZero()) {
            return ChronoUnit.FOREVER.getDuration();
        }
        Duration step = steps == 0 ? plan.step().plus(AROUND_A_STEP) : measuring.dividedBy(steps);
        Duration spare = plan.finishIn()
                .minus(elapsed)
                .minus(step.multipliedBy((long) plan.steps() - steps))
                .minus(PROOF_AND_END.multipliedBy(plan.peers().size()));
        int index = plan.workloads().indexOf(workload);
        int left = plan.workloads().size() - index;
        // The first workload gets half, because it also compiles the code that all of them use.
        return spare.dividedBy(index == 0 ? Math.min(2, left) : left);
    }
}
