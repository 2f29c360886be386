package io.throughline.mapstore.batch;

import java.util.concurrent.locks.AbstractQueuedSynchronizer;

/**
 * Counts what waits before a lane, and lets more in: a lone operation at once or not at all, one of a call that has many when there is
 * room for it. Those wait in the order in which they came. They fill half of the places and no more, so that there is always room for
 * lone ones.
 *
 * <p>Thread-safe. The lane's own thread must not wait here: it is the one that makes room.
 */
// Never serialized, though its parent can be.
@SuppressWarnings("serial")
final class Room extends AbstractQueuedSynchronizer {

    private final int places;
    private final int placesOfMany;

    Room(LaneLimits limits) {
        this.places = limits.queueLimit();
        this.placesOfMany = limits.queueLimitOfMany();
    }

    /** False where all places are taken. */
    boolean take() {
        return take(1, places);
    }

    /** False where more than {@code most} would be taken then. */
    boolean take(int count, int most) {
        int taken;
        do {
            taken = getState();
            if (taken + count > most) {
                return false;
            }
        } while (!compareAndSetState(taken, taken + count));
        return true;
    }

    /** As {@link #take}, of one of many. An interrupt doesn't end the wait; it is kept for the caller. */
    boolean takeBefore(long deadlineNanos) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return tryAcquireSharedNanos(1, deadlineNanos - System.nanoTime());
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Of what had a place before. */
    void takeAgain(int count) {
        int taken;
        do {
            taken = getState();
        } while (!compareAndSetState(taken, taken + count));
    }

    void leave(int count) {
        releaseShared(count);
    }

    int taken() {
        return getState();
    }

    @Override
    protected int tryAcquireShared(int one) {
        while (!hasQueuedPredecessors()) {
            int taken = getState();
            if (taken >= placesOfMany) {
                return -1;
            }
            if (compareAndSetState(taken, taken + one)) {
                return placesOfMany - taken - one;
            }
        }
        return -1;
    }

    @Override
    protected boolean tryReleaseShared(int count) {
        int taken;
        do {
            taken = getState();
        } while (!compareAndSetState(taken, taken - count));
        return true;
    }
}
