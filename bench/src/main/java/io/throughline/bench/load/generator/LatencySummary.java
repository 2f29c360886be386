package io.throughline.bench.load.generator;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Of operations that succeeded, in milliseconds. */
public record LatencySummary(long count, double p50, double p99, double p999, double max) {

    static LatencySummary of(Histogram histogram, TimeUnit unit) {
        double perMilli = (double) unit.convert(Duration.ofMillis(1));
        return new LatencySummary(
                histogram.getTotalCount(),
                histogram.getValueAtPercentile(50) / perMilli,
                histogram.getValueAtPercentile(99) / perMilli,
                histogram.getValueAtPercentile(99.9) / perMilli,
                histogram.getMaxValue() / perMilli);
    }
}
