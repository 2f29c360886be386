package io.throughline.bench.load.generator;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** What became of one kind of operation. Thread-safe. */
public final class Tally {

    private final Latencies latencies = new Latencies();
    private final Failures failures = new Failures();
    private final LongAdder succeeded = new LongAdder();
    private final AtomicLong lastAnswer = new AtomicLong();
    private final Map<Phase, PhaseTally> byPhase = new EnumMap<>(Phase.class);
    private final Phases phases;

    Tally(Phases phases) {
        this.phases = phases;
        for (Phase phase : Phase.values()) {
            byPhase.put(phase, new PhaseTally());
        }
    }

    void success(long dueNanos, boolean wentDirect) {
        long now = System.nanoTime();
        latencies.record(now - dueNanos);
        lastAnswer.lazySet(now);
        succeeded.increment();
        in(phases.ofOperationDueAt(dueNanos)).success(now - dueNanos, wentDirect);
        in(phases.current()).answerArrived();
    }

    void failure(long dueNanos, Failure failure) {
        failures.add(failure);
        in(phases.ofOperationDueAt(dueNanos)).failure(System.nanoTime() - dueNanos);
    }

    public PhaseTally in(Phase phase) {
        return Objects.requireNonNull(byPhase.get(phase));
    }

    /** Counts the successes for which the client went to a shard itself. */
    public long direct() {
        return byPhase.values().stream().mapToLong(PhaseTally::direct).sum();
    }

    public Latencies latencies() {
        return latencies;
    }

    public Failures failures() {
        return failures;
    }

    public long succeeded() {
        return succeeded.sum();
    }

    /** When the last success came, on {@link System#nanoTime}'s scale. */
    public long lastAnswer() {
        return lastAnswer.get();
    }
}
