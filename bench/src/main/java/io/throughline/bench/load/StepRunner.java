package io.throughline.bench.load;

import io.throughline.bench.load.generator.Load;
import io.throughline.bench.load.generator.LoadShape;
import io.throughline.bench.load.generator.LoadStep;
import io.throughline.bench.load.generator.Phase;
import io.throughline.bench.load.generator.Stream;
import io.throughline.bench.load.grid.LoadedKeys;
import io.throughline.bench.load.report.Progress;
import io.throughline.bench.load.report.StepResult;
import io.throughline.bench.load.search.StepJudge;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs one step after another: watches each, shows how it goes, and judges whether its rate was held. */
final class StepRunner {

    private static final long SAMPLE_MILLIS = 50;
    private static final long LOOK_SECONDS = 5;

    private final Load load;
    private final LoadedKeys loaded;
    private final Progress progress;
    private final BooleanSupplier stopped;

    StepRunner(Load load, LoadedKeys loaded, Progress progress, BooleanSupplier stopped) {
        this.load = load;
        this.loaded = loaded;
        this.progress = progress;
        this.stopped = stopped;
    }

    StepResult run(LoadShape shape) throws InterruptedException {
        return run(shape, null);
    }

    StepResult run(LoadShape shape, @Nullable Freeze freeze) throws InterruptedException {
        LoadStep step = load.step(shape);
        StepJudge judge = new StepJudge(shape.putsPerSecond() + shape.getsPerSecond());
        // In a thread of its own, as a member that hangs takes seconds to ask.
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        Future<?> looks = thread.scheduleWithFixedDelay(loaded::sample, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
        try {
            progress.begin();
            step.begin();
            watch(step, judge, freeze);
            step.await();
        } finally {
            looks.cancel(false);
            thread.shutdown();
            step.stop();
            progress.end();
        }
        return StepResult.of(
                step,
                judge.verdict(failures(step), neverStarted(step)),
                freeze != null && step.phases().current() == Phase.AFTER ? freeze.result(step) : null);
    }

    private void watch(LoadStep step, StepJudge judge, @Nullable Freeze freeze) throws InterruptedException {
        try {
            while (!step.ended()) {
                if (stopped()) {
                    step.stop();
                } else if (freeze != null) {
                    freeze.update(step);
                }
                Thread.sleep(SAMPLE_MILLIS);
                long outstanding = outstanding(step.puts()) + outstanding(step.gets());
                judge.sample(outstanding);
                if (step.phases().current() == Phase.DURING) {
                    judge.sampleWhileFrozen(outstanding);
                }
                step.puts().tally().latencies().tick(step.seconds());
                step.gets().tally().latencies().tick(step.seconds());
                progress.update(step);
            }
        } finally {
            if (freeze != null) {
                freeze.end(step);
            }
        }
    }

    boolean stopped() {
        return stopped.getAsBoolean();
    }

    private static long outstanding(Stream stream) {
        return stream.inFlight() + stream.backlog();
    }

    private static long neverStarted(LoadStep step) {
        return step.puts().neverStarted() + step.gets().neverStarted();
    }

    /** An operation that is still in flight after the wait for answers has failed too. */
    private static long failures(LoadStep step) {
        return step.puts().tally().failures().total()
                + step.gets().tally().failures().total()
                + step.puts().inFlight()
                + step.gets().inFlight();
    }
}
