package io.throughline.mapstore.hazelcast.correction.record;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A member's queues of operations.
 *
 * <p><b>Invariant.</b> A member has one queue for each map and partition, however often the record store is replaced.
 *
 * <p>Hazelcast 5.7.0 gives each record store its own queue. When a map is destroyed, or a partition leaves and comes back, the operations
 * in the old queue go on in the new record store, beside those of the new queue ({@code StepSupplier.refreshState}). Two processors can
 * then read the same value. Here a new record store takes over the queue of the one before it.
 *
 * <p>Thread-safe, because queries create record stores on their own threads.
 */
public final class OperationQueues {

    private record Place(String map, int partition) {}

    /** A queue lasts while a record store or a running operation refers to it. */
    private final Cache<Place, OperationQueue> queues =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

    private final AtomicInteger[] gains;
    private final RunningWrites[] writes;

    public OperationQueues(int partitions) {
        this.gains = Stream.generate(AtomicInteger::new).limit(partitions).toArray(AtomicInteger[]::new);
        this.writes = Stream.generate(RunningWrites::new).limit(partitions).toArray(RunningWrites[]::new);
    }

    /** Gives a new record store the queue of its map and partition. */
    public void attach(GridRecordStore store) {
        int partition = store.getPartitionId();
        store.use(queues.get(
                new Place(store.getName(), partition), place -> store.newQueue(gains[partition], writes[partition])));
    }

    RunningWrites writesOf(int partition) {
        return writes[partition];
    }

    /** Called on the thread of a partition that another member has owned until now. */
    public void partitionGained(int partition) {
        gains[partition].incrementAndGet();
    }
}
