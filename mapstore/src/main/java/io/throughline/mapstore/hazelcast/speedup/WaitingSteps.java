package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.map.impl.operation.steps.engine.State;
import io.throughline.mapstore.batch.PendingWrite;
import io.throughline.mapstore.hazelcast.correction.record.StoreStep;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations whose next step waits for a lane without a thread. The partition thread has queued their loads or stores, and the lane's
 * thread takes the step when the last of those has ended.
 *
 * <p><b>Invariants.</b> (1) An operation goes on once, on the thread that takes it out of {@link #waiting}. (2) If its lane is slow, it
 * gets a thread after all, which waits for the same loads or stores and keeps their timeout.
 *
 * <p>Thread-safe.
 */
public final class WaitingSteps {

    private static final Logger log = LoggerFactory.getLogger(WaitingSteps.class);

    private final Set<Waiter> waiting = ConcurrentHashMap.newKeySet();
    private final Executor threads;

    public WaitingSteps(Executor threads) {
        this.threads = threads;
    }

    /** @param takesLong is asked when all has ended. A step that would hold its lane up gets a thread. */
    Waiter newWaiter(Runnable operation, BooleanSupplier takesLong) {
        return new Waiter(operation, takesLong);
    }

    /** Queues the rows of a store that is already its operation's next step. */
    public void send(StoreStep store, State state, Runnable operation) {
        Waiter waiter = new Waiter(operation, () -> false);
        waiter.writes = store.send(state, waiter::oneEnded);
        waiter.awaits(waiter.writes.size());
    }

    /**
     * Must be called several times a second, by one thread at a time. A load that it finds for the second time gets a thread. A commit
     * often takes longer than that, so a store gets a thread only when its time is up.
     */
    public void checkProgress() {
        for (Waiter waiter : waiting) {
            if (waiter.lacking.get() == 0) {
                waiter.goOnHere(); // The pool had no thread for it.
            } else if (waiter.seen && waiter.writes.stream().allMatch(PendingWrite::needsNoWait)) {
                waiter.goOnAlone();
            }
            waiter.seen = true;
        }
    }

    /** One of these operations. */
    final class Waiter {

        private static final int UNCOUNTED = Integer.MAX_VALUE;

        private final Runnable operation;
        private final BooleanSupplier takesLong;
        private final AtomicInteger lacking = new AtomicInteger(UNCOUNTED);
        private List<PendingWrite> writes = List.of();
        private boolean seen;

        private Waiter(Runnable operation, BooleanSupplier takesLong) {
            this.operation = operation;
            this.takesLong = takesLong;
        }

        /** Must be called once, when the step is in place. Some of the loads or stores may have ended already. */
        void awaits(int count) {
            waiting.add(this);
            if (lacking.addAndGet(count - UNCOUNTED) == 0) {
                goOnAlone(); // A partition thread takes no such step.
            }
        }

        void oneEnded() {
            if (lacking.decrementAndGet() != 0) {
                return;
            }
            if (takesLong.getAsBoolean()) {
                goOnAlone();
            } else {
                goOnHere();
            }
        }

        private void goOnHere() {
            if (waiting.remove(this)) {
                operation.run();
            }
        }

        private void goOnAlone() {
            if (waiting.remove(this)) {
                try {
                    threads.execute(operation);
                } catch (RuntimeException | OutOfMemoryError noThread) {
                    log.debug("no thread for a load or a store now", noThread);
                    waiting.add(this);
                }
            }
        }
    }
}
