package io.throughline.bench.load.generator;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * How long operations took, from when they were due, to three digits. Recording is thread-safe and doesn't wait; reading is
 * too.
 */
public final class Latencies {

    private static final int DIGITS = 3;

    private final TimeUnit unit;
    private final long longest;
    private final Recorder recorder;
    private final Histogram total;
    private final Histogram unseen;
    private final Histogram thisSecond;
    private @Nullable Histogram interval;
    private int second = 1;
    private Second slowest = new Second(1, 0);

    /**
     * @param number 1 for the first
     * @param p99 of what was answered in it, in milliseconds
     */
    public record Second(int number, double p99) {}

    /** Counts whole microseconds. */
    public Latencies() {
        this(TimeUnit.MICROSECONDS);
    }

    /** @param unit the resolution, which is a millisecond or less */
    public Latencies(TimeUnit unit) {
        this.unit = unit;
        this.longest = unit.convert(Duration.ofHours(1));
        this.recorder = new Recorder(longest, DIGITS);
        this.total = new Histogram(longest, DIGITS);
        this.unseen = new Histogram(longest, DIGITS);
        this.thisSecond = new Histogram(longest, DIGITS);
    }

    public void record(long nanos) {
        recorder.recordValue(Math.max(0, Math.min(longest, unit.convert(nanos, TimeUnit.NANOSECONDS))));
    }

    /** Those since the last call. */
    public synchronized LatencySummary lately() {
        takeInterval();
        LatencySummary lately = LatencySummary.of(unseen, unit);
        unseen.reset();
        return lately;
    }

    /** To be told many times a second how long the load has run. */
    public synchronized void tick(double seconds) {
        if (seconds >= second) {
            slowest = slowestSecond();
            thisSecond.reset();
            second = (int) seconds + 1;
        }
    }

    /** What was answered after the last tick belongs to that second. */
    public synchronized Second slowestSecond() {
        takeInterval();
        double p99 = LatencySummary.of(thisSecond, unit).p99();
        return p99 > slowest.p99() ? new Second(second, p99) : slowest;
    }

    /** All of them so far. */
    public synchronized LatencySummary all() {
        takeInterval();
        return LatencySummary.of(total, unit);
    }

    private void takeInterval() {
        Histogram taken = recorder.getIntervalHistogram(interval);
        total.add(taken);
        unseen.add(taken);
        thisSecond.add(taken);
        interval = taken;
    }
}
