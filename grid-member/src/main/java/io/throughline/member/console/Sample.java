package io.throughline.member.console;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member did in the few seconds before {@code time}, in milliseconds since 1970 by its own clock. Its names are those of
 * {@code /console/grid.json} (docs/operations/monitoring.md#the-data).
 *
 * @param puts a second, and so are gets, removes and rows
 * @param fromMemory share of the gets that no shard was asked for; null without any
 * @param rowsPerBatch null without any batch, and so are the commits' percentiles
 * @param waitingLocked operations whose row another session has locked
 * @param retries batches that were sent again
 * @param refusals only the codes that there were
 * @param fallbacks operations that resilient clients took to the shards, past the members: each member hears of all of them, and so of
 *     the breakers that are open
 * @param processor of one processor's time, so above 1 on several
 */
record Sample(
        long time,
        double puts,
        double gets,
        double removes,
        @Nullable Double fromMemory,
        double rows,
        @Nullable Double rowsPerBatch,
        @Nullable Double commitP50Millis,
        @Nullable Double commitP95Millis,
        @Nullable Double commitP99Millis,
        long waitingWrites,
        long waitingLoads,
        long waitingLocked,
        long retries,
        List<Refusals> refusals,
        long fallbacks,
        long breakersOpen,
        double processor,
        long heapBytes) {

    Sample {
        refusals = List.copyOf(refusals);
    }

    /** How often operations were answered with this {@link io.throughline.mapstore.ErrorCode}. */
    record Refusals(String code, long count) {}
}
