package io.throughline.client;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the timeouts of calls, at most one sweep late. Nearly all are cancelled first. A scheduled executor takes a lock for each and
 * another to cancel it, and often wakes its thread. Here a timeout costs an entry in a queue that one thread looks through. Thread-safe.
 */
final class Timeouts {

    static final Duration SWEEP = Duration.ofMillis(10);

    private static final class Timeout extends FutureTask<Boolean> {
        private final long dueNanos;

        Timeout(Runnable task, long dueNanos) {
            super(task, true);
            this.dueNanos = dueNanos;
        }
    }

    private final Queue<Timeout> added = new ConcurrentLinkedQueue<>();
    private final PeriodicTask sweeps = new PeriodicTask("times out calls");
    private final Thread sweeper = Daemons.unstarted("throughline-client-timeouts", this::sweepUntilClosed);
    private volatile boolean asleep;
    private volatile boolean closed;

    Timeouts() {
        sweeper.start();
    }

    /** After {@link #close}, the task runs at once. */
    Future<?> after(Duration delay, Runnable task) {
        Timeout timeout = new Timeout(() -> sweeps.run(task::run), System.nanoTime() + delay.toNanos());
        // The sweeper sets or reads these flags before it looks into the queue, so one of the two sees the other.
        added.add(timeout);
        if (closed) {
            timeout.run();
        } else if (asleep) {
            LockSupport.unpark(sweeper);
        }
        return timeout;
    }

    private void sweepUntilClosed() {
        List<Timeout> waiting = new ArrayList<>();
        while (true) {
            boolean closing = closed;
            boolean busy = sweep(waiting);
            if (closing && waiting.isEmpty()) {
                return;
            }
            if (busy) {
                LockSupport.parkNanos(SWEEP.toNanos());
            } else {
                asleep = true;
                if (added.isEmpty() && !closed) {
                    LockSupport.park();
                }
                asleep = false;
            }
        }
    }

    /** Returns whether there was any timeout, even a cancelled one. */
    private boolean sweep(List<Timeout> waiting) {
        for (Timeout next = added.poll(); next != null; next = added.poll()) {
            waiting.add(next);
        }
        boolean any = !waiting.isEmpty();
        long now = System.nanoTime();
        for (Timeout timeout : waiting) {
            if (now - timeout.dueNanos >= 0) {
                timeout.run();
            }
        }
        waiting.removeIf(Timeout::isDone);
        return any;
    }

    /** Waits, for at most this long, until the earlier timeouts have run at their time or have been cancelled. */
    void close(Duration atMost) throws InterruptedException {
        closed = true;
        LockSupport.unpark(sweeper);
        sweeper.join(atMost.toMillis());
    }
}
