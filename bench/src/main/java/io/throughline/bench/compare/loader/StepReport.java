package io.throughline.bench.compare.loader;

import java.util.List;

/**
 * What a step came to. Latencies in milliseconds: of the writes, or of the reads where there is nothing else; of the reads
 * beside writes, readsP50 and readsP99.
 *
 * @param operations that succeeded; of putAll and getAll, entries
 * @param seconds of the callers' work, on average over them and up to the last answer of each: one that waits long for it
 *     weighs as one. Where operations are due at a rate, the time that they were due in, whenever they were answered
 * @param failed operations whose outcome is unknown, also those that weren't answered in the end
 * @param firstFailure empty where there is none
 * @param wrongReads gets that returned less than what was acknowledged when they began
 * @param emptyReads gets that found nothing though every key was there
 * @param neverStarted operations that were due at the end and had to wait for others until then
 * @param puts every answered put of {@link Workload#FREEZE}; empty for other workloads
 */
public record StepReport(
        long operations,
        double seconds,
        double p50,
        double p99,
        double p999,
        double max,
        double readsP50,
        double readsP99,
        long failed,
        String firstFailure,
        long wrongReads,
        long emptyReads,
        long neverStarted,
        List<Put> puts) {

    /**
     * One put that has succeeded or failed.
     *
     * @param second when it was due, counted from the beginning of the step
     * @param millis how long its caller waited from then on
     */
    public record Put(double second, double millis, boolean failed) {}

    public double perSecond() {
        return operations / seconds;
    }
}
