package io.throughline.mapstore.feature.feed;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares one kept entry after the other with its row. An entry that differs may only be waiting for the feed, so it counts as a mismatch
 * if it is still served when the feed has proven a later moment. That takes a write which fired no trigger. For the feed's thread.
 */
final class Sampler {

    private static final Logger log = LoggerFactory.getLogger(Sampler.class);

    /** A comparison whose partition has moved may never get its proof. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final TableLeases leases;
    private final FeedMember member;
    private final FeedMeters meters;
    private int turn;
    private int partition;
    private long begunNanos;
    private long comparedMillis;
    private @Nullable CompletableFuture<FeedMember.Comparison> comparison;
    private @Nullable CompletableFuture<Boolean> stillServed;

    Sampler(TableLeases leases, FeedMember member, FeedMeters meters) {
        this.leases = leases;
        this.member = member;
        this.meters = meters;
    }

    /** Does not wait for anything. */
    void step() {
        if (comparison == null
                || comparison.isCompletedExceptionally()
                || System.nanoTime() - begunNanos > PATIENCE_NANOS
                || (comparison.isDone() && isJudged(comparison.join()))) {
            begin();
        }
    }

    private boolean isJudged(FeedMember.Comparison found) {
        if (found.differs()) {
            comparedMillis = comparedMillis == 0 ? System.currentTimeMillis() : comparedMillis;
            if (stillServed == null && leases.provenMillis(partition) > comparedMillis) {
                stillServed = found.isStillServed();
            }
            if (stillServed == null || !stillServed.isDone()) {
                return false;
            }
            if (stillServed.join()) {
                log.warn(
                        "Memory and PostgreSQL differed for {}, so this member drops the map's entries of that shard. A write has fired no"
                                + " trigger, for example with session_replication_role = replica (docs/guides/sql.md)",
                        found.entry());
                leases.endAll();
                meters.mismatches().increment();
            }
        }
        meters.samples().increment();
        return true;
    }

    private void begin() {
        comparison = null;
        stillServed = null;
        comparedMillis = 0;
        begunNanos = System.nanoTime();
        List<Integer> leased = leases.leased();
        for (int tried = 0; tried < leased.size() && comparison == null; tried++) {
            turn = (turn + 1) % leased.size();
            partition = leased.get(turn);
            comparison = member.compare(leases.table(), partition);
        }
    }
}
