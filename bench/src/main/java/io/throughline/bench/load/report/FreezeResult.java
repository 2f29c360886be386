package io.throughline.bench.load.report;

import io.throughline.bench.load.generator.LatencySummary;
import io.throughline.bench.load.generator.LoadStep;
import io.throughline.bench.load.generator.Phase;
import io.throughline.bench.load.generator.PhaseTally;
import io.throughline.bench.load.generator.Stream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A step before, during and after the freeze of a member.
 *
 * @param endedAfterSeconds how long after it was frozen the member's process ended; null if it outlived the step
 * @param restarted whether a new process had taken its place when the step was over
 */
public record FreezeResult(String member, @Nullable Double endedAfterSeconds, boolean restarted, List<Part> parts) {

    /** @param name {@code before}, {@code during} or {@code after} */
    public record Part(String name, double seconds, Calls puts, Calls gets) {}

    /**
     * One kind of operation in one phase.
     *
     * @param achieved the successes that arrived in each second of the phase
     * @param slowestFailureMillis the longest wait that ended in a failure; the latency has only the successes
     * @param direct null for a client that cannot go to the shards
     */
    public record Calls(
            double achieved,
            long failed,
            double slowestFailureMillis,
            LatencySummary latency,
            @Nullable DirectShare direct) {}

    public FreezeResult {
        parts = List.copyOf(parts);
    }

    public static FreezeResult of(String member, @Nullable Double endedAfterSeconds, boolean restarted, LoadStep step) {
        return new FreezeResult(
                member,
                endedAfterSeconds,
                restarted,
                Arrays.stream(Phase.values())
                        .map(phase -> new Part(
                                phase.name().toLowerCase(Locale.ROOT),
                                step.seconds(phase),
                                calls(step, step.puts(), phase),
                                calls(step, step.gets(), phase)))
                        .toList());
    }

    /** Returns the longest wait of a call that has succeeded or failed. */
    public double slowestMillis() {
        return parts.stream()
                .flatMap(part -> List.of(part.puts(), part.gets()).stream())
                .mapToDouble(calls -> Math.max(calls.latency().max(), calls.slowestFailureMillis()))
                .max()
                .orElse(0);
    }

    private static Calls calls(LoadStep step, Stream stream, Phase phase) {
        PhaseTally tally = stream.tally().in(phase);
        LatencySummary latency = tally.latency();
        double seconds = step.seconds(phase);
        return new Calls(
                seconds == 0 ? 0 : tally.answers() / seconds,
                tally.failed(),
                tally.slowestFailureMillis(),
                latency,
                step.canGoDirect() ? new DirectShare(tally.direct(), latency.count()) : null);
    }
}
