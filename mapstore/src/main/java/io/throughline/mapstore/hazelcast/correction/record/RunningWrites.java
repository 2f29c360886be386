package io.throughline.mapstore.hazelcast.correction.record;

import java.util.concurrent.TimeUnit;

/**
 * Counts the writes in the queues of one partition, and decides whether its migration must wait for them ({@link WaitingPartition}). Times
 * are those of {@link System#nanoTime}. Only the partition thread uses it.
 */
final class RunningWrites {

    /** It counts from the latest turn of a write. A shard that is down or a row that is locked must not keep a member from leaving. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The master asks again at least every 500 ms ({@code hazelcast.invocation.retry.pause.millis}), unless it has died or given up. */
    static final long CLOSED_FOR_NANOS = TimeUnit.SECONDS.toNanos(1);

    private int writes;
    private long lastTurn;
    private boolean closed;
    private long closedAt;

    void arrived() {
        writes++;
    }

    void turnBegins(long now) {
        lastTurn = now;
    }

    /** The time in which writes have waited for a removed member's lease does not count against the patience. */
    void waitedUntil(long time) {
        if (time - lastTurn > 0) {
            lastTurn = time;
        }
    }

    void ended() {
        writes--;
    }

    /** If the answer is no, the partition is closed, so that a hot key cannot put the migration off for ever. */
    boolean mayMigrate(long now) {
        closed = writes > 0 && now - lastTurn < PATIENCE_NANOS;
        closedAt = now;
        return !closed;
    }

    /** Tells whether no further write may begin. */
    boolean isClosed(long now) {
        return closed && now - closedAt < CLOSED_FOR_NANOS;
    }
}
