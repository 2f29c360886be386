package io.throughline.bench.compare.cost;

import java.util.Locale;

/**
 * How much of the CPU time of a peer's members and load generator went to their JIT compilers.
 *
 * @param seconds the CPU time of the compiler threads
 * @param allSeconds the CPU time of all threads, or 0 if the system does not tell it
 */
public record Compiling(double seconds, double allSeconds) {

    public static final Compiling NONE = new Compiling(0, 0);

    private static final double WARM_BELOW = 0.05;

    public Compiling plus(Compiling other) {
        return new Compiling(seconds + other.seconds, allSeconds + other.allSeconds);
    }

    public Compiling since(Compiling before) {
        return new Compiling(seconds - before.seconds, allSeconds - before.allSeconds);
    }

    public boolean warm() {
        return seconds < WARM_BELOW * allSeconds;
    }

    /** Returns the words for a report. */
    public String text() {
        if (allSeconds == 0) {
            return "compiling unknown";
        }
        return String.format(
                Locale.ROOT, "%scompiling %.1f %%", warm() ? "" : "NOT WARM: ", 100 * seconds / allSeconds);
    }
}
