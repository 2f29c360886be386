package io.throughline.bench.compare;

import io.throughline.bench.compare.cost.Compiling;
import java.time.Duration;

/** Decides when one peer has run one workload for long enough. It is told of each slice of load. For one thread. */
final class WarmUp {

    private static final Duration SLICE = Duration.ofSeconds(2);

    private final Duration limit;
    private Duration spent = Duration.ZERO;
    private Compiling last = Compiling.NONE;
    private Compiling lately = Compiling.NONE;

    WarmUp(Duration limit) {
        this.limit = limit;
    }

    Duration slice() {
        return limit.compareTo(SLICE) < 0 ? limit : SLICE;
    }

    void add(Duration took, Compiling slice) {
        spent = spent.plus(took);
        lately = last.plus(slice);
        last = slice;
    }

    /** Returns the last two slices together, because compilers work in bursts. */
    Compiling lately() {
        return lately;
    }

    Duration spent() {
        return spent;
    }

    boolean isOver() {
        return lately.warm() || spent.compareTo(limit) >= 0;
    }
}
