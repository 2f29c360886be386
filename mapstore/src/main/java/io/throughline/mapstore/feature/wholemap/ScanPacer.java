package io.throughline.mapstore.feature.wholemap;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Slows one scan down while its member has other work. Scans then work in short slices and take turns, so that together they use an
 * eighth of the cores at most. A scan on an idle member runs at full speed. For one thread.
 */
final class ScanPacer {

    /** A get that has to wait for a core waits about this long. */
    static final long SLICE_NANOS = 500_000;

    private static final int CORES_FOR_EACH_SCAN = 8;

    /** A longer time between two rows was spent waiting for PostgreSQL. */
    private static final long LONGEST_SLICE_NANOS = 5_000_000;

    /** How long after its last operation a member still counts as busy. Heartbeats alone are rarer. */
    private static final long BUSY_NANOS = 30_000_000;

    /** The members in one JVM share their cores. */
    private static final Turns OF_THIS_JVM =
            new Turns(Runtime.getRuntime().availableProcessors(), new AtomicLong(System.nanoTime()));

    /** @param next the earliest time at which the next slice of any scan may begin */
    record Turns(int cores, AtomicLong next) {

        /** Pays for a slice that has just ended, and returns when the scan may begin its next one. */
        long after(long began, long worked) {
            long share = worked * CORES_FOR_EACH_SCAN / cores;
            return next.updateAndGet(free -> (free - began > 0 ? free : began) + share);
        }
    }

    private final Turns turns;
    private final LongSupplier operations;
    private long operationsSeen;
    private long sliceBegan;
    private long busyUntil;

    /** @param operations how many operations the member has run */
    ScanPacer(LongSupplier operations) {
        this(OF_THIS_JVM, operations, System.nanoTime());
    }

    ScanPacer(Turns turns, LongSupplier operations, long now) {
        this.turns = turns;
        this.operations = operations;
        this.operationsSeen = operations.getAsLong();
        this.sliceBegan = now;
        this.busyUntil = now;
    }

    void afterRow() {
        LockSupport.parkNanos(this, pauseAt(System.nanoTime()));
    }

    /** Returns how many nanoseconds the scan has to pause. */
    long pauseAt(long now) {
        long worked = Math.min(now - sliceBegan, LONGEST_SLICE_NANOS);
        if (worked < SLICE_NANOS) {
            return 0;
        }
        long count = operations.getAsLong();
        if (count != operationsSeen) {
            operationsSeen = count;
            busyUntil = now + BUSY_NANOS;
        }
        long pause = busyUntil - now > 0 ? Math.max(0, turns.after(now - worked, worked) - now) : 0;
        sliceBegan = now + pause;
        return pause;
    }
}
