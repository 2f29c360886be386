package io.throughline.client.direct;

import io.throughline.mapstore.row.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The writes of one kind and map that wait for a batch on one shard. One batch is due or under way at a time. Thread-safe. */
final class WriteQueue {

    /** A batch holds the locks on its rows until it commits, and must end well within its time limit. */
    private static final int MOST_BYTES = 1 << 20;

    private final int mostKeys;
    private final Deque<PendingWrite> single = new ArrayDeque<>();
    private final Deque<PendingWrite> ofMany = new ArrayDeque<>();
    private boolean busy;

    WriteQueue(int mostKeys) {
        this.mostKeys = mostKeys;
    }

    /** Returns whether the caller must see to the next batch. */
    synchronized boolean add(PendingWrite write) {
        queueOf(write).addLast(write);
        return claim();
    }

    /** As {@link #add}, for writes that have had a turn. They keep their order, and come before all others. */
    synchronized boolean putBack(List<PendingWrite> writes) {
        for (int index = writes.size() - 1; index >= 0; index--) {
            queueOf(writes.get(index)).addFirst(writes.get(index));
        }
        return !writes.isEmpty() && claim();
    }

    private Deque<PendingWrite> queueOf(PendingWrite write) {
        return write.isOfMany() ? ofMany : single;
    }

    private boolean claim() {
        boolean idle = !busy;
        busy = true;
        return idle;
    }

    /**
     * Takes the next batch. Single writes and those of calls with many keys each have room of their own, so neither starves the other. If the
     * result is empty, the next write finds the queue idle. Otherwise the caller must come back.
     */
    synchronized List<PendingWrite> next() {
        List<PendingWrite> batch = new ArrayList<>();
        take(single, batch);
        take(ofMany, batch);
        busy = !batch.isEmpty();
        return batch;
    }

    private void take(Deque<PendingWrite> queue, List<PendingWrite> batch) {
        Set<Key> keys = new HashSet<>();
        long bytes = 0;
        while (!queue.isEmpty() && keys.size() < mostKeys && bytes < MOST_BYTES) {
            PendingWrite write = queue.removeFirst();
            batch.add(write);
            bytes += keys.add(write.key()) ? write.write().bytes() : 0;
        }
    }

    /** Tells whether a pause could not make the next batch cheaper. */
    synchronized boolean hasFullBatch() {
        return single.size() >= mostKeys || !ofMany.isEmpty();
    }
}
