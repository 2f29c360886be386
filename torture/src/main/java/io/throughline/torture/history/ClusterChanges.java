package io.throughline.torture.history;

import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * When a client heard that partitions had moved or that members had left, in ns since the run began. The times of the faults do not tell all
 * of it, because the embedded member joins again at its own pace. Thread-safe.
 */
public final class ClusterChanges {

    /** Clients and members hear of a change at different times. */
    private static final long MARGIN = 5_000_000_000L;

    private final NavigableSet<Long> moves = new ConcurrentSkipListSet<>();
    private final NavigableSet<Long> losses = new ConcurrentSkipListSet<>();

    public void moved(long at) {
        moves.add(at);
    }

    public void lostMember(long at) {
        moves.add(at);
        losses.add(at);
    }

    public boolean movedDuring(Operation operation) {
        return near(moves, operation);
    }

    public boolean lostMemberDuring(Operation operation) {
        return near(losses, operation);
    }

    private static boolean near(NavigableSet<Long> moments, Operation operation) {
        Long next = moments.ceiling(operation.invoked() - MARGIN);
        return next != null && next - MARGIN <= operation.completed();
    }
}
