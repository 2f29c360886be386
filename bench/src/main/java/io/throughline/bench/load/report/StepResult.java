package io.throughline.bench.load.report;

import io.throughline.bench.load.generator.LoadShape;
import io.throughline.bench.load.generator.LoadStep;
import io.throughline.bench.load.search.StepVerdict;
import org.jspecify.annotations.Nullable;

/**
 * One rate, for one while.
 *
 * @param seconds that the load lasted
 * @param freeze null if no member was frozen
 */
public record StepResult(
        LoadShape asked,
        double seconds,
        StreamResult puts,
        StreamResult gets,
        StepVerdict verdict,
        @Nullable FreezeResult freeze) {

    public static StepResult of(LoadStep step, StepVerdict verdict, @Nullable FreezeResult freeze) {
        // The last operation may have started a little after the end.
        double seconds = Math.min(step.seconds(), step.shape().duration().toNanos() / 1e9);
        double toLastAnswer = step.secondsToLastAnswer();
        return new StepResult(
                step.shape(),
                seconds,
                StreamResult.of(step.puts(), seconds, toLastAnswer, step.canGoDirect()),
                StreamResult.of(step.gets(), seconds, toLastAnswer, step.canGoDirect()),
                verdict,
                freeze);
    }
}
