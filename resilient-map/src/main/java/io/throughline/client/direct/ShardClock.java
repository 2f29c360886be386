package io.throughline.client.direct;

import java.util.concurrent.TimeUnit;

/**
 * A shard's clock as this client knows it: what it said when a connection was opened, and monotonic time since. Until then
 * this machine's own clock. Thread-safe.
 */
final class ShardClock {

    private static final long TOLERANCE_MILLIS = 20;

    /** Milliseconds since 1970 at the origin of {@link System#nanoTime}. */
    private volatile long origin = System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime());

    /** The true origin is not below this, however long the shard's answers took. */
    private volatile long lowestOrigin = origin;

    /** @param millis what the shard said between these two moments, taken for their middle */
    synchronized void set(long millis, long askedNanos, long answeredNanos) {
        origin = millis - TimeUnit.NANOSECONDS.toMillis(askedNanos + (answeredNanos - askedNanos) / 2);
        lowestOrigin = millis - TimeUnit.NANOSECONDS.toMillis(answeredNanos);
    }

    /** As {@link #set}, where it is off: after a failover to a machine with another clock, or when the shard's was set. */
    synchronized void correct(long millis, long askedNanos, long answeredNanos) {
        if (millis < at(askedNanos) - TOLERANCE_MILLIS || millis > at(answeredNanos) + TOLERANCE_MILLIS) {
            set(millis, askedNanos, answeredNanos);
        } else {
            lowestOrigin = Math.max(lowestOrigin, millis - TimeUnit.NANOSECONDS.toMillis(answeredNanos));
        }
    }

    /** Returns the {@link System#nanoTime} at which the shard's clock has certainly passed a time. */
    long nanosAfter(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis + Verdict.MARGIN_MILLIS - lowestOrigin);
    }

    long now() {
        return at(System.nanoTime());
    }

    ShardClock copy() {
        ShardClock copy = new ShardClock();
        copy.origin = origin;
        copy.lowestOrigin = lowestOrigin;
        return copy;
    }

    long aheadOf(ShardClock other) {
        return origin - other.origin;
    }

    long at(long nanos) {
        return origin + TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
