package io.throughline.mapstore.feature.heap;

import com.hazelcast.internal.eviction.ExpiredKey;
import com.hazelcast.internal.partition.IPartition;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.Clock;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.PartitionContainer;
import com.hazelcast.map.impl.operation.EvictBatchBackupOperation;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.map.impl.recordstore.Storage;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryReason;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.micrometer.core.instrument.Counter;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evicts entries and backup copies before they expire, when they take too much of the heap. Their rows are on the shards. Locked entries
 * stay. The record stores count too, because for a small map they take far more than its entries.
 *
 * <p>Hazelcast's own eviction does not do this job. It adds up all partitions at every put, takes one entry for each new one whatever
 * their sizes, looks only at the partition that was written, and has a separate limit for each map.
 *
 * <p>One thread measures and starts evictions, and the partitions' threads carry them out.
 */
final class EarlyEviction {

    private static final Logger log = LoggerFactory.getLogger(EarlyEviction.class);

    /** An eviction looks at all entries, so it frees enough to last a while. */
    private static final double SHARE_OF_LIMIT_LEFT = 0.85;

    /**
     * The bytes that our maps take in their partitions.
     *
     * @param entries includes the backup copies
     * @param stores the record stores that go when they are empty
     * @param neededStores those that {@linkplain EmptyStores#areNeededBy stay}
     */
    record Held(long entries, long stores, long neededStores) {

        static final Held NOTHING = new Held(0, 0, 0);

        long evictable() {
            return entries + stores;
        }

        Held plus(Held other) {
            return new Held(entries + other.entries, stores + other.stores, neededStores + other.neededStores);
        }
    }

    private record Candidate(Data key, long order) {}

    private final NodeEngineImpl engine;
    private final PartitionContainer[] partitions;
    private final HeapLimits limits;
    private final Counter evicted;
    private final IntConsumer dropEmptyStores;
    /** Is 1 for each partition whose eviction has not run yet. */
    private final AtomicIntegerArray queued;

    EarlyEviction(NodeEngineImpl engine, HeapLimits limits, Counter evicted, IntConsumer dropEmptyStores) {
        MapService service = engine.getService(MapService.SERVICE_NAME);
        this.engine = engine;
        this.partitions = service.getMapServiceContext().getPartitionContainers();
        this.limits = limits;
        this.evicted = evicted;
        this.dropEmptyStores = dropEmptyStores;
        this.queued = new AtomicIntegerArray(partitions.length);
    }

    Held held() {
        return Arrays.stream(partitions).map(this::heldIn).reduce(Held.NOTHING, Held::plus);
    }

    private Held heldIn(PartitionContainer partition) {
        long entries = 0;
        long stores = 0;
        long neededStores = 0;
        for (RecordStore<?> store : partition.getAllRecordStores()) {
            if (!(store instanceof GridRecordStore)) {
                continue;
            }
            long estimate = store.getOwnedEntryCost();
            if (estimate > 0) {
                entries += limits.weightOfEntries(estimate, store.getStorage().size());
            }
            if (EmptyStores.areNeededBy(store.getMapContainer())) {
                neededStores += HeapLimits.BYTES_OF_RECORD_STORE;
            } else {
                stores += HeapLimits.BYTES_OF_RECORD_STORE;
            }
        }
        return new Held(entries, stores, neededStores);
    }

    /** Whether entries that nobody has asked for would only push others out. */
    static boolean isNearLimit(long held, long limit) {
        return held >= limit * SHARE_OF_LIMIT_LEFT;
    }

    /** Has each partition free the same share of what it holds, and does not wait for that. */
    void shrink(Held held, long limit) {
        double excess = held.evictable() - limit * SHARE_OF_LIMIT_LEFT;
        if (held.stores() > limits.spareRecordStores()) {
            inEachPartition(partition -> evictWithStores(partition, excess / held.evictable()));
        } else {
            inEachPartition(partition -> evict(partition, excess / held.entries()));
        }
    }

    /** Has each partition drop its empty record stores, and does not wait for that. */
    void sweep() {
        inEachPartition(partition -> dropEmptyStores.accept(partition.getPartitionId()));
    }

    private void inEachPartition(Consumer<PartitionContainer> work) {
        for (PartitionContainer partition : partitions) {
            int id = partition.getPartitionId();
            if (queued.compareAndSet(id, 0, 1)) {
                engine.getOperationService().execute(new PartitionTask(id, () -> {
                    try {
                        work.accept(partition);
                    } finally {
                        queued.set(id, 0);
                    }
                }));
            }
        }
    }

    /** Entries leave only if dropping the empty record stores does not free enough. */
    private void evictWithStores(PartitionContainer partition, double share) {
        double goal = heldIn(partition).evictable() * (1 - share);
        dropEmptyStores.accept(partition.getPartitionId());
        long left = heldIn(partition).evictable();
        if (left > goal) {
            evict(partition, 1 - goal / left);
            dropEmptyStores.accept(partition.getPartitionId());
        }
    }

    private void evict(PartitionContainer container, double share) {
        IPartition partition = engine.getPartitionService().getPartition(container.getPartitionId(), false);
        for (RecordStore<?> store : container.getAllRecordStores()) {
            if (store instanceof GridRecordStore ours && !partition.isMigrating()) {
                evict(ours, partition, share);
            }
        }
    }

    private void evict(GridRecordStore store, IPartition partition, double share) {
        // Large values leave a partition with one or two entries, so the number is rounded up or down at random.
        int count = (int) (share * store.size() + ThreadLocalRandom.current().nextDouble());
        if (count == 0) {
            return;
        }
        boolean backup = !partition.isLocal();
        long now = Clock.currentTimeMillis();
        List<ExpiredKey> gone = new ArrayList<>();
        for (Data key : firstToLeave(store, count)) {
            ExpiryReason expired = store.hasExpired(key, now, backup);
            Object value = store.evict(key, backup);
            if (value != null && !backup) {
                store.doPostEvictionOperations(key, value, expired);
                if (expired == ExpiryReason.NOT_EXPIRED) {
                    gone.add(new ExpiredKey(key, value.hashCode()));
                }
            }
        }
        if (!gone.isEmpty()) {
            evicted.increment(gone.size());
            evictOnBackups(store, partition, gone);
        }
    }

    private static List<Data> firstToLeave(GridRecordStore store, int count) {
        List<Candidate> unlocked = new ArrayList<>(store.size());
        Storage<?, ?> storage = store.getStorage();
        storage.mutationTolerantIterator().forEachRemaining(entry -> {
            Data key = entry.getKey();
            if (!store.isLocked(key)) {
                unlocked.add(
                        new Candidate(key, ((EntryRecordStore) store).copies().evictionRank(key)));
            }
        });
        unlocked.sort(Comparator.comparingLong(Candidate::order));
        return unlocked.stream().limit(count).map(Candidate::key).toList();
    }

    /**
     * A backup must not keep what its owner has dropped: a later {@code evict} of the key would not reach it, and it would serve the old
     * value after a promotion. Hazelcast's operation for idle entries spares a copy that has been written anew. It also trims a backup to
     * the size that it is given, which is not wanted here.
     */
    private void evictOnBackups(RecordStore<?> store, IPartition partition, List<ExpiredKey> gone) {
        for (int replica = 1; replica <= store.getMapContainer().getTotalBackupCount(); replica++) {
            if (partition.getReplicaAddress(replica) == null) {
                continue;
            }
            try {
                Future<?> unused = engine.getOperationService()
                        .createInvocationBuilder(
                                MapService.SERVICE_NAME,
                                new EvictBatchBackupOperation(store.getName(), gone, Integer.MAX_VALUE),
                                partition.getPartitionId())
                        .setReplicaIndex(replica)
                        .setAsync()
                        .invoke();
            } catch (RuntimeException notSent) {
                log.warn("a backup replica keeps evicted entries of {} until they expire", store.getName(), notSent);
            }
        }
    }
}
