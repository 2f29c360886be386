package io.throughline.mapstore.batch;

import java.util.concurrent.locks.AbstractQueuedSynchronizer;

/**
 * Limits how many operations wait in a lane's queue. A single operation is admitted at once or refused. The operations of a bulk call,
 * such as {@code putAll}, wait for a place in the order of their arrival. They take at most half of the places, so that they cannot
 * crowd out single operations.
 *
 * <p>Thread-safe. The lane's own thread must not wait here, because it is the thread that frees places.
 */
// Never serialized, though its parent can be.
@SuppressWarnings("serial")
final class QueueCapacity extends AbstractQueuedSynchronizer {

    private final int places;
    private final int placesOfMany;

    QueueCapacity(LaneLimits limits) {
        this.places = limits.queueLimit();
        this.placesOfMany = limits.queueLimitOfMany();
    }

    /** Returns false if all places are taken. */
    boolean take() {
        return take(1, places);
    }

    /** Returns false if more than {@code most} places would be taken afterwards. */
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

    /** Waits for a place for an operation of a bulk call. An interrupt does not end the wait, and is kept for the caller. */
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

    /** Takes places for operations that return to the queue, even beyond the limit. */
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
