package io.throughline.bench.load.generator;

import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/** What became of one kind of operation in one phase. Thread-safe. */
public final class PhaseTally {

    private final Latencies latencies = new Latencies();
    private final LongAdder direct = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder answers = new LongAdder();
    private final LongAccumulator slowestFailureNanos = new LongAccumulator(Math::max, 0);

    void success(long nanos, boolean wentDirect) {
        latencies.record(nanos);
        if (wentDirect) {
            direct.increment();
        }
    }

    void failure(long nanos) {
        slowestFailureNanos.accumulate(nanos);
        failed.increment();
    }

    void answerArrived() {
        answers.increment();
    }

    public LatencySummary latency() {
        return latencies.all();
    }

    public long direct() {
        return direct.sum();
    }

    public long failed() {
        return failed.sum();
    }

    public double slowestFailureMillis() {
        return slowestFailureNanos.get() / 1e6;
    }

    /** Counts the successes that arrived in this phase, whenever they were due. A rate of those that were due would hide a stall. */
    public long answers() {
        return answers.sum();
    }
}
