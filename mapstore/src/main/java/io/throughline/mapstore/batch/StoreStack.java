package io.throughline.mapstore.batch;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores of one batch on their lane's own thread, each begun inside the one before, at the place where that would wait. The
 * innermost has the lane write the batch, and when it returns so do all the others: nobody has to be woken.
 *
 * <p>These rules keep a stack safe:
 *
 * <ul>
 *   <li>A store joins only if its key and value have types that the map store accepts. Deserializing others would run foreign code on the
 *       lane's thread.
 *   <li>A store that would have to wait stays out, because the whole stack would wait with it.
 *   <li>A putAll that leaves a stack keeps what it has stored, so that no trigger sees a committed row twice.
 *   <li>When the most urgent store exceeds {@code write.timeout}, the member closes the connection, because the store's own thread is
 *       blocked on that socket. If the lane has to find a new connection, the caller's answer can be about 3 s late.
 * </ul>
 *
 * <p>For the lane's thread alone.
 */
final class StoreStack {

    /** Each takes some 4 KiB of the thread's stack. */
    private static final int DEEPEST = 256;

    /** What the lane's thread needs for the deepest, and as much again. */
    static final long THREAD_STACK_BYTES = 2L << 20;

    private static final Logger log = LoggerFactory.getLogger(StoreStack.class);

    private final WaitingStores waiting;
    private final int batchLimit;
    private int height;
    private int rows;
    private int rowsOfInnermost;
    private int rowsOfLargest;
    private long bytes;
    private boolean complete;

    /** @param batchLimit rows in a batch */
    StoreStack(WaitingStores waiting, int batchLimit) {
        this.waiting = waiting;
        this.batchLimit = batchLimit;
    }

    /**
     * Begins what waits, and returns when that has ended.
     *
     * @return how many stores it was
     */
    int run() {
        rows = 0;
        rowsOfLargest = 0;
        bytes = 0;
        complete = false;
        try {
            beginOthers();
            return height;
        } finally {
            height = 0;
        }
    }

    boolean isRunning() {
        return height > 0;
    }

    /**
     * A store of this stack has queued a row.
     *
     * @param weight what it weighs in a batch, in bytes
     */
    void offered(int weight) {
        rows++;
        rowsOfInnermost++;
        rowsOfLargest = Math.max(rowsOfLargest, rowsOfInnermost);
        bytes += weight;
    }

    /** A store of this stack is about to wait: the others begin. */
    void beforeWaiting() {
        beginOthers();
    }

    /** Expects the next store to be as large as the largest so far. If it is larger, its last rows may take a further batch. */
    private boolean hasRoom() {
        return height < DEEPEST && rows + rowsOfLargest <= batchLimit && bytes < LaneQueue.BATCH_BYTES;
    }

    /** Once one has waited, those around it begin no more: the batch that it was in has been written. */
    private void beginOthers() {
        while (!complete) {
            Runnable store = hasRoom() ? waiting.pollReady() : null;
            if (store == null) {
                complete = true;
            } else {
                height++;
                rowsOfInnermost = 0;
                begin(store);
            }
        }
    }

    /**
     * What one store throws, such as a stack overflow, must not end the wait of those around it. Nor must an interrupt that it
     * leaves behind, as a value's own reading may: Hazelcast's runner of those around would end without an answer.
     */
    private static void begin(Runnable store) {
        try {
            store.run();
        } catch (Throwable e) {
            log.error("a store ended without an answer", e);
        } finally {
            Thread.interrupted();
        }
    }
}
