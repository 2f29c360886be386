package io.throughline.mapstore.shard;

import java.util.concurrent.locks.LockSupport;

/** The pause before rows are sent again: 20 ms, doubling, at most half a second. A failover takes seconds. */
public final class Backoff {

    private static final long FIRST_NANOS = 20_000_000;
    private static final long LONGEST_NANOS = 500_000_000;
    private long next = FIRST_NANOS;

    public void pause() {
        long nanos = nextNanos();
        long until = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = until - System.nanoTime()) {
            LockSupport.parkNanos(this, left);
        }
    }

    /** Returns the length of the next pause, for a caller that waits without a thread. */
    public long nextNanos() {
        long nanos = next;
        next = Math.min(2 * next, LONGEST_NANOS);
        return nanos;
    }
}
