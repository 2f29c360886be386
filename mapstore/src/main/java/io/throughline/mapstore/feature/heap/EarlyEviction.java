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
import io.throughline.mapstore.hazelcast.correction.GridRecordStore;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evicts entries and backup copies before they expire, when they take too much of the heap. Their rows are on the shards. Locked entries
 * stay.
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

    private record Candidate(Data key, long order) {}

    private final NodeEngineImpl engine;
    private final PartitionContainer[] partitions;
    private final Predicate<String> maps;
    private final HeapLimits limits;
    private final Counter evicted;
    /** Is 1 for each partition whose eviction has not run yet. */
    private final AtomicIntegerArray queued;

    EarlyEviction(NodeEngineImpl engine, Predicate<String> maps, HeapLimits limits, Counter evicted) {
        MapService service = engine.getService(MapService.SERVICE_NAME);
        this.engine = engine;
        this.partitions = service.getMapServiceContext().getPartitionContainers();
        this.maps = maps;
        this.limits = limits;
        this.evicted = evicted;
        this.queued = new AtomicIntegerArray(partitions.length);
    }

    /** The bytes that the entries and backup copies of our maps take. */
    long held() {
        long bytes = 0;
        for (PartitionContainer partition : partitions) {
            for (RecordStore<?> store : partition.getAllRecordStores()) {
                long estimate = store.getOwnedEntryCost();
                if (estimate > 0 && maps.test(store.getName())) {
                    bytes += limits.weightOfEntries(estimate, store.getStorage().size());
                }
            }
        }
        return bytes;
    }

    /** Whether entries that nobody has asked for would only push others out. */
    static boolean isNearLimit(long held, long limit) {
        return held >= limit * SHARE_OF_LIMIT_LEFT;
    }

    /** Has each partition evict the same share of its entries, and does not wait for that. */
    void shrink(long held, long limit) {
        double share = 1 - limit * SHARE_OF_LIMIT_LEFT / held;
        for (PartitionContainer partition : partitions) {
            int id = partition.getPartitionId();
            if (queued.compareAndSet(id, 0, 1)) {
                engine.getOperationService().execute(new PartitionTask(id, () -> evict(partition, share)));
            }
        }
    }

    private void evict(PartitionContainer container, double share) {
        try {
            IPartition partition = engine.getPartitionService().getPartition(container.getPartitionId(), false);
            for (RecordStore<?> store : container.getAllRecordStores()) {
                if (maps.test(store.getName()) && !partition.isMigrating()) {
                    evict(store, partition, share);
                }
            }
        } finally {
            queued.set(container.getPartitionId(), 0);
        }
    }

    private void evict(RecordStore<?> store, IPartition partition, double share) {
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

    private static List<Data> firstToLeave(RecordStore<?> store, int count) {
        List<Candidate> unlocked = new ArrayList<>(store.size());
        Storage<?, ?> storage = store.getStorage();
        storage.mutationTolerantIterator().forEachRemaining(entry -> {
            Data key = entry.getKey();
            if (!store.isLocked(key)) {
                unlocked.add(new Candidate(
                        key,
                        store instanceof GridRecordStore ours
                                ? ours.evictionRank(key)
                                : store.getExpirySystem().getExpiryMetadata(key).getExpirationTime()));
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
                log.warn("a backup keeps evicted entries of {} until they expire", store.getName(), notSent);
            }
        }
    }
}
