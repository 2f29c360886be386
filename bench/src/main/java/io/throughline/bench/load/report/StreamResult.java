package io.throughline.bench.load.report;

import io.throughline.bench.load.generator.Failures;
import io.throughline.bench.load.generator.Latencies;
import io.throughline.bench.load.generator.LatencySummary;
import io.throughline.bench.load.generator.Stream;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One kind of operation over one step.
 *
 * @param offered fell due in a second
 * @param achieved succeeded in a second, up to the last answer
 * @param unanswered had no answer when the wait for it ended
 * @param neverStarted fell due and found no place in flight before the end
 * @param failures by their code
 * @param direct null for a client that cannot go to the shards
 */
public record StreamResult(
        double offered,
        double achieved,
        long succeeded,
        long unanswered,
        long neverStarted,
        LatencySummary latency,
        Latencies.Second slowestSecond,
        Map<String, Failures.Count> failures,
        @Nullable DirectShare direct) {

    static StreamResult of(Stream stream, double seconds, double secondsToLastAnswer, boolean canGoDirect) {
        return new StreamResult(
                (stream.started() + stream.neverStarted()) / seconds,
                stream.tally().succeeded() / secondsToLastAnswer,
                stream.tally().succeeded(),
                stream.inFlight(),
                stream.neverStarted(),
                stream.tally().latencies().all(),
                stream.tally().latencies().slowestSecond(),
                stream.tally().failures().counts(),
                canGoDirect
                        ? new DirectShare(
                                stream.tally().direct(), stream.tally().succeeded())
                        : null);
    }

    public long failed() {
        return failures.values().stream().mapToLong(Failures.Count::count).sum();
    }
}
