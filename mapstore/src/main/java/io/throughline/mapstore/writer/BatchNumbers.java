package io.throughline.mapstore.writer;

import java.util.HashMap;
import java.util.Map;

/** Numbers a member's batches on one shard, and knows which of them it may still have to look up. Thread-safe. */
public final class BatchNumbers {

    /** The time at which the last write of each batch gives up. */
    private final Map<Long, Long> open = new HashMap<>();

    private long next = 1;
    private long forgottenBelow = 1;

    public synchronized long open(long deadlineNanos) {
        open.put(next, deadlineNanos);
        return next++;
    }

    /** The batch has had its answer, or was looked up. */
    public synchronized void close(long number) {
        open.remove(number);
    }

    /** Returns the number below which the shard's entries may be purged from now on. */
    synchronized long forget(long nowNanos) {
        open.values().removeIf(deadline -> nowNanos - deadline > 0);
        forgottenBelow = open.keySet().stream().min(Long::compare).orElse(next);
        return forgottenBelow;
    }

    /** Tells whether a missing entry proves nothing. To be asked after the shard has answered. */
    public synchronized boolean isForgotten(long number) {
        return number < forgottenBelow;
    }
}
