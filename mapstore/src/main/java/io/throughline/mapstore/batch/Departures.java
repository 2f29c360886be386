package io.throughline.mapstore.batch;

import io.throughline.mapstore.writer.ShardRoutes;
import java.util.function.BiPredicate;

/**
 * Passes on the operations whose partitions have moved to another shard. An operation keeps its deadline. A write that may be
 * stored stays until the old shard has told what became of it. Thread-safe.
 *
 * @param offer queues an operation on another shard's lanes without waiting, and tells whether there was room
 */
record Departures<T extends Pending>(ShardRoutes routes, MapLanes lanes, BiPredicate<ShardLanes, T> offer) {

    boolean arePossible() {
        return routes.version() > 0;
    }

    private boolean hasLeft(T operation) {
        return !operation.mayBeStored() && routes.hasLeft(operation.map(), operation.partition());
    }

    /** Returns true if another lane has the operation now. The caller must then not touch it again. */
    boolean passOn(T operation) {
        if (!hasLeft(operation)) {
            return false;
        }
        ShardLanes other = lanes.of(operation.map(), operation.partition());
        if (other.shard().equals(routes.shard())) {
            return false;
        }
        operation.movedTo(other.shard());
        return offer.test(other, operation);
    }
}
