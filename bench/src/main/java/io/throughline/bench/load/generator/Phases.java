package io.throughline.bench.load.generator;

/** Knows in which phase a step is. Times are those of {@link System#nanoTime}. One thread moves it on, and any may read it. */
public final class Phases {

    private volatile Phase current = Phase.BEFORE;
    private volatile long frozenAt;
    private volatile long resumedAt;

    public void frozen(long now) {
        frozenAt = now;
        current = Phase.DURING;
    }

    public void resumed(long now) {
        resumedAt = now;
        current = Phase.AFTER;
    }

    public Phase current() {
        return current;
    }

    /** Returns the phase of an operation that ends now. It is {@code DURING} if the member was frozen for any part of its wait. */
    Phase ofOperationDueAt(long dueNanos) {
        Phase now = current;
        return now == Phase.AFTER && dueNanos - resumedAt < 0 ? Phase.DURING : now;
    }

    /** Returns the length of a phase, in a step whose member has been frozen and resumed. */
    double seconds(Phase phase, long beginNanos, double stepSeconds) {
        return switch (phase) {
            case BEFORE -> (frozenAt - beginNanos) / 1e9;
            case DURING -> (resumedAt - frozenAt) / 1e9;
            case AFTER -> Math.max(0, stepSeconds - (resumedAt - beginNanos) / 1e9);
        };
    }
}
