package io.throughline.mapstore.batch;

import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.internal.Lists;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread and the queue before it. While the thread works on one batch, the next one gathers; an idle lane starts at
 * once, so that a lone operation never waits for company.
 *
 * <p><b>Invariant.</b> No operation is left in the queue, or among the waiting stores, of a lane that has gone to sleep: the
 * sleeper says so first and looks at both once more, the arrival adds first and looks at the sleeper after, and both are
 * volatile.
 *
 * @param <T> {@link PendingWrite} or {@link PendingLoad}
 */
public final class Lane<T extends Pending> implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Lane.class);

    /** Before it is looked again at what has to wait, where there is nothing else. */
    private static final long NOTHING_TO_DO_NANOS = 20_000_000;

    /** Between two looks at how much of a call with many keys has come. A commit takes several times as long. */
    private static final long COMING_NANOS = 500_000;

    /** Several round trips, also between zones. */
    private static final long SLOW_NANOS = 10_000_000;

    /** Looks, at most. */
    private static final int MOST_LOOKS = 10;

    private final LaneQueue<T> queue;
    private final LaneLimits limits;
    private final LaneWork<T> work;
    private final WaitingStores waitingStores;
    private final StoreStack stack;
    private final IntConsumer stackHeight;
    private final Pacer pacer;
    private final Thread thread;
    private int batches;
    private volatile long batchBegan;
    private volatile boolean inBatch;
    private volatile boolean postponed;
    private volatile boolean asleep;
    /** Something has come that no others come with. */
    private volatile boolean loneCame;

    private volatile boolean awaitsMany;

    private volatile boolean held;
    /** The operation in the stack that gives up first. */
    private volatile @Nullable Pending mostUrgent;

    private volatile boolean closed;

    /**
     * @param threads for stores that had better not begin on the lane's own
     * @param stackHeight told how many stores began together
     */
    Lane(String name, LaneLimits limits, LaneWork<T> work, Executor threads, IntConsumer stackHeight) {
        this.queue = new LaneQueue<>(limits);
        this.limits = limits;
        this.work = work;
        this.waitingStores = new WaitingStores(threads);
        this.stack = new StoreStack(waitingStores, limits.batchLimit());
        this.stackHeight = stackHeight;
        this.pacer = new Pacer(limits.batchLimit(), limits.batchesWaited());
        this.thread = new Thread(null, this::run, name, StoreStack.THREAD_STACK_BYTES);
        thread.setDaemon(true);
        thread.start();
    }

    /** As {@link LaneQueue#offer}. */
    public boolean offer(T operation) {
        boolean queued = queue.offer(operation, !isOnItsThread());
        if (queued) {
            if (isOnItsThread() && stack.isRunning() && !inBatch) {
                joinStack(operation);
            }
            came(operation.isOneOfMany());
        }
        return queued;
    }

    /** Queues an operation for the lane of another shard, which must not wait for room. False if there is none. */
    boolean takeOver(T operation) {
        boolean queued = queue.offer(operation, false);
        if (queued) {
            came(false);
        }
        return queued;
    }

    /** A store may offer several rows before it awaits the first. The lane's thread will wait for each, so none may go to a side lane. */
    private void joinStack(T operation) {
        operation.givesUpOnItsLane();
        Pending urgent = mostUrgent;
        if (urgent == null || operation.isMoreUrgentThan(urgent)) {
            mostUrgent = operation;
        }
        stack.offered(operation.bytes());
    }

    /** Queues all, or none where they wouldn't all be in the next batch. */
    boolean offerAll(List<T> operations) {
        boolean queued = queue.offerAll(operations);
        if (queued) {
            came(operations.get(0).isOneOfMany());
        }
        return queued;
    }

    /**
     * Has an operation begun by the lane's own thread, together with others, when the next batch gathers. False, and nothing
     * is done, where those that the lane has begun still wait: this one would wait with them.
     *
     * @param operation offers a few rows, and then awaits every one of them
     * @param oneOfMany whether its call has more of them, which come by themselves
     * @param alone asked then: whether it must begin without others
     */
    boolean begin(Runnable operation, boolean oneOfMany, BooleanSupplier alone) {
        if (held) {
            return false;
        }
        waitingStores.add(operation, alone);
        came(oneOfMany);
        return true;
    }

    /**
     * Waits for what was offered. On the lane's own thread that means: begin others, and work until it is done.
     *
     * @throws ThroughlineException if it did not succeed
     * @throws BeginAgainException on the lane's own thread, which must not wait for a side lane
     */
    void await(T operation) {
        if (isOnItsThread()) {
            workUntilDone(operation);
            if (operation.beginsAgain()) {
                throw new BeginAgainException();
            }
        }
        operation.await();
    }

    boolean isOnItsThread() {
        return Thread.currentThread() == thread;
    }

    /** Ends the wait for more operations of a call with many keys. */
    void allCame() {
        if (waiting() > 0) {
            came(false);
        }
    }

    private void came(boolean oneOfMany) {
        if (!oneOfMany) {
            loneCame = true;
        }
        if (asleep || (awaitsMany && !oneOfMany)) {
            LockSupport.unpark(thread);
        }
    }

    /** Operations that wait for a batch, now. */
    public int waiting() {
        return queue.size() + waitingStores.size();
    }

    /** Whether one more that comes with many would be in the next batch. */
    boolean takesMoreOfMany() {
        return waiting() < limits.mostOfMany();
    }

    /** Whether another lane had better be asked: this one's batch takes long, or it rests between looks at what has to wait. */
    boolean isSlow() {
        return postponed || (inBatch && System.nanoTime() - batchBegan > SLOW_NANOS);
    }

    /** Tells whether the lane is still at a batch that it began before this time. */
    boolean isAtBatchFrom(long nanos) {
        return inBatch && batchBegan - nanos <= 0;
    }

    /** Whatever is thrown must not end the thread, for which all that comes would wait. */
    private void run() {
        boolean open = true;
        while (open) {
            try {
                open = turn();
            } catch (RuntimeException | Error fault) {
                log.error("a batch has no outcome because of an unexpected failure", fault);
                held = false;
                LockSupport.parkNanos(this, NOTHING_TO_DO_NANOS);
            }
        }
    }

    /** False once the lane is closed and has nothing left. */
    private boolean turn() {
        int before = batches;
        awaitMany();
        beginStacked();
        if (batches > before || work()) {
            waitingStores.turn(); // a long commit and a pause together are no hanging
            pacer.pause(() -> closed);
        } else if (closed) {
            return false;
        } else if (!waitingStores.isEmpty()) {
            LockSupport.parkNanos(this, NOTHING_TO_DO_NANOS);
        } else {
            sleepUntilOffered();
        }
        return true;
    }

    /**
     * A call with many keys comes as an operation for each partition. While nothing else waits, and more of them keep coming, the batch
     * that they are to share waits too.
     */
    private void awaitMany() {
        awaitsMany = true;
        int before = 0;
        int now = waiting();
        for (int look = 0; look < MOST_LOOKS && !loneCame && now > before && takesMoreOfMany(); look++) {
            before = now;
            Pacer.rest(COMING_NANOS, () -> loneCame || closed);
            now = waiting();
        }
        awaitsMany = false;
        loneCame = false;
    }

    private void beginStacked() {
        waitingStores.turn();
        int height = stack.run();
        mostUrgent = null;
        if (height > 0) {
            stackHeight.accept(height);
        }
    }

    private void workUntilDone(T operation) {
        Thread.interrupted(); // nobody interrupts a lane, and its connections would fail
        stack.beforeWaiting();
        for (int tries = 1; operation.wanted(); tries++) {
            if (!work()) {
                LockSupport.parkNanos(this, NOTHING_TO_DO_NANOS); // what was to be done failed in an unforeseen way
            }
            // A row that has only missed a full batch is in the next one.
            held = operation.wanted() && (postponed || tries > 1);
            if (held) {
                waitingStores.beginAlone();
            }
        }
        held = false;
    }

    /** False if there is nothing to do. */
    private boolean work() {
        List<T> batch = queue.gather();
        if (batch.isEmpty()) {
            return false;
        }
        batches++;
        long begin = System.nanoTime();
        batchBegan = begin;
        inBatch = true;
        List<T> later = apply(batch);
        inBatch = false;
        queue.postpone(later);
        postponed = !later.isEmpty();
        boolean allLater = later.size() == batch.size();
        int callers = Lists.count(batch, Pending::isWorthAPause);
        pacer.wrote(allLater ? 0 : callers, System.nanoTime() - begin, waiting());
        if (allLater) {
            LockSupport.parkNanos(this, NOTHING_TO_DO_NANOS);
        }
        return true;
    }

    /** What was in a batch that ended in an unforeseen way gives up in time. */
    private List<T> apply(List<T> batch) {
        try {
            return work.apply(batch);
        } catch (RuntimeException | Error fault) {
            log.error("{} operations have no outcome", batch.size(), fault);
            return List.of();
        }
    }

    private void sleepUntilOffered() {
        asleep = true;
        while (queue.isEmpty() && waitingStores.isEmpty() && !closed) {
            LockSupport.park(this);
        }
        asleep = false;
    }

    /** To be called some times a second, by one thread at a time: ends what hangs, in as far as others wait with it. */
    void checkProgress() {
        waitingStores.beginOverdue();
        Pending urgent = mostUrgent;
        if (urgent != null && urgent.isOverdue()) {
            work.cutOff();
        }
    }

    /** Ends the lane when its queue is empty. What is offered from now on may be left undone: stop offering first. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(limits.closeTimeout().toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
