package io.throughline.mapstore.hazelcast.lease;

import java.util.function.LongSupplier;

/**
 * The clock by which a member's own lease runs out. It may run fast, which only makes the member wait for the next echo, but never slow.
 *
 * <p>{@code System.nanoTime} stands still while Linux is suspended (CLOCK_MONOTONIC in clock_gettime(2)), and the wall clock can be set back.
 * So this clock follows the first, and adds each forward jump of the second. Thread-safe.
 */
final class LeaseClock {

    private static final long JUMP_MILLIS = 50;

    private final LongSupplier nanoTime;
    private final LongSupplier wallMillis;
    private final long origin;
    private volatile long jumps = 1;
    private volatile long wallAhead;

    LeaseClock(LongSupplier nanoTime, LongSupplier wallMillis) {
        this.nanoTime = nanoTime;
        this.wallMillis = wallMillis;
        this.origin = nanoTime.getAsLong();
        this.wallAhead = wallMillis.getAsLong();
    }

    /** The result is above zero. */
    long millis() {
        long steady = steadyMillis();
        if (Math.abs(wallMillis.getAsLong() - steady - wallAhead) > JUMP_MILLIS) {
            noteJump();
        }
        return steady + jumps;
    }

    /** Reads both clocks again, because the thread may only have waited between them. */
    private synchronized void noteJump() {
        long ahead = wallMillis.getAsLong() - steadyMillis();
        jumps += Math.max(0, ahead - wallAhead);
        wallAhead = ahead;
    }

    private long steadyMillis() {
        return (nanoTime.getAsLong() - origin) / 1_000_000;
    }
}
