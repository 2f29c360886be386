package io.throughline.mapstore.batch;

import io.throughline.mapstore.table.RowAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What waits for the {@link SideLanes}, and whose turn it is.
 *
 * <p><b>Invariant.</b> Only the oldest operation of a row is handed out. The next one follows after {@link #release}, which a lane calls
 * when nothing of the former is on its way any more. That a caller has given up is not enough.
 *
 * <p>Thread-safe.
 */
final class SideQueue<T extends Pending> {

    /**
     * Operations of one table that are sent together.
     *
     * @param last what happened when its only operation was last sent alone
     * @param since when that first happened
     */
    record Group<T>(List<T> operations, Setback.@Nullable Kind last, long since) {

        Group(List<T> operations) {
            this(operations, null, 0);
        }
    }

    private record Due<T>(Group<T> group, long at) {}

    /** Most parts of a split group are healthy, so they go before the retries that are not yet this late. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    /** A lock of the other lane ends with that lane's commit, so this many failures after a commit point to a stranger's lock. */
    private static final int LOCKED_TRIES_BEFORE_HELP = 3;

    private final int batchLimit;
    private final Map<RowAddress, Deque<T>> byRow = new ConcurrentHashMap<>();
    private final Map<String, Deque<T>> arrivedByTable = new LinkedHashMap<>();
    private final Queue<Due<T>> again = new PriorityQueue<>((one, other) -> Long.signum(one.at() - other.at()));
    private final Queue<Group<T>> slow = new ArrayDeque<>();
    private long lockedTriesInARow;
    private boolean turnOfArrived;
    private boolean closed;

    SideQueue(int batchLimit) {
        this.batchLimit = batchLimit;
    }

    boolean has(RowAddress row) {
        return byRow.containsKey(row);
    }

    int rows() {
        return byRow.size();
    }

    synchronized void add(List<T> operations) {
        for (T operation : operations) {
            Deque<T> ofRow = byRow.computeIfAbsent(operation.address(), row -> new ArrayDeque<>());
            ofRow.add(operation);
            if (ofRow.size() == 1) {
                arrive(operation);
            }
        }
    }

    synchronized void release(T operation) {
        byRow.computeIfPresent(operation.address(), (row, ofRow) -> {
            ofRow.remove();
            if (ofRow.isEmpty()) {
                return null;
            }
            arrive(ofRow.element());
            return ofRow;
        });
    }

    private void arrive(T operation) {
        arrivedByTable
                .computeIfAbsent(operation.address().table().name(), table -> new ArrayDeque<>())
                .add(operation);
        notifyAll();
    }

    void addPart(List<T> part) {
        retry(new Group<>(part), HEAD_START.negated());
    }

    synchronized void retry(Group<T> group, Duration after) {
        again.add(new Due<>(group, System.nanoTime() + after.toNanos()));
        notifyAll();
    }

    synchronized void addSlow(Group<T> group) {
        slow.add(group);
        notifyAll();
    }

    /** New arrivals take turns with what is sent again, so that neither waits for all of the other. Returns null once closed. */
    synchronized @Nullable Group<T> nextToSort() throws InterruptedException {
        while (!closed) {
            long untilDue = again.isEmpty() ? Long.MAX_VALUE : again.element().at() - System.nanoTime();
            turnOfArrived = !turnOfArrived;
            if (!arrivedByTable.isEmpty() && (turnOfArrived || untilDue > 0)) {
                return gather();
            }
            if (untilDue <= 0) {
                return again.remove().group();
            }
            TimeUnit.NANOSECONDS.timedWait(this, untilDue);
        }
        return null;
    }

    private Group<T> gather() {
        Map.Entry<String, Deque<T>> first = arrivedByTable.entrySet().iterator().next();
        String table = first.getKey();
        Deque<T> arrived = first.getValue();
        List<T> group = new ArrayList<>();
        long bytes = 0;
        while (!arrived.isEmpty() && group.size() < batchLimit && bytes < LaneQueue.BATCH_BYTES) {
            bytes += arrived.element().bytes();
            group.add(arrived.remove());
        }
        arrivedByTable.remove(table);
        if (!arrived.isEmpty()) {
            arrivedByTable.put(table, arrived);
        }
        return new Group<>(group);
    }

    /** Notes how a try of either lane has ended. */
    synchronized void tried(boolean lockedAtOnce) {
        lockedTriesInARow = lockedAtOnce ? lockedTriesInARow + 1 : 0;
    }

    /**
     * Returns a slow row, or else a part to sort, or null once closed.
     *
     * <p>Each locked row costs a try, and a healthy row among them waits for those tries. Much of a try is spent waiting, because
     * {@code lock_timeout} cannot be below 1 ms, so two lanes halve that time. The slow lane helps only while all tries meet a lock at
     * once. Tries that commit could lock each other through a trigger, and long ones would overlap and keep a fence waiting.
     */
    synchronized @Nullable Group<T> nextForSlowLane() throws InterruptedException {
        while (!closed) {
            if (!slow.isEmpty()) {
                return slow.remove();
            }
            if (lockedTriesInARow >= LOCKED_TRIES_BEFORE_HELP && aPartIsDue()) {
                return again.remove().group();
            }
            wait();
        }
        return null;
    }

    private boolean aPartIsDue() {
        Due<T> next = again.peek();
        return next != null && next.group().last() == null && next.at() - System.nanoTime() <= 0;
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
