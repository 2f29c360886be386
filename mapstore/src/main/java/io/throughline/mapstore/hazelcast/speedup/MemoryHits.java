package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeState;
import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.Clock;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionOn;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.lease.MemberLease;
import io.throughline.mapstore.hazelcast.shared.QueuedWrites;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads entries from memory without an operation.
 *
 * <p><b>Invariant.</b> It returns a value only if a get operation that ran at this moment would return the same value at once. So it
 * repeats the checks of {@code OperationRunnerImpl.metWithPreconditions} (5.7.0) and of the get. In any other case it changes nothing and
 * returns null, and the caller must run an operation, which loads, waits or reports the error.
 *
 * <p>Only a partition's thread may read it, but it may do so within a task for another of its partitions. The caller checks the client's
 * login and permissions.
 */
public final class MemoryHits {

    private final NodeEngineImpl engine;
    private final MapServiceContext maps;
    private final MemberLease lease;
    private final boolean passesQueue;

    /** @param passesQueue whether a read may overtake the queued operations that do not write its key */
    public MemoryHits(NodeEngineImpl engine, boolean passesQueue) {
        this.engine = engine;
        this.maps = engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
        this.lease = MemberLease.of(engine);
        this.passesQueue = passesQueue;
    }

    /** Returns the record store if it may be read now. The result must not be kept for a later task. */
    public @Nullable GridRecordStore readable(String map, int partition) {
        if (!serves(partition)
                || !(maps.getExistingRecordStore(partition, map) instanceof GridRecordStore records)
                || records.hasInterceptors()) {
            return null;
        }
        try {
            engine.getSplitBrainProtectionService()
                    .ensureNoSplitBrain(
                            records.getMapContainer().getSplitBrainProtectionName(), SplitBrainProtectionOn.READ);
            records.checkInService();
            return records;
        } catch (RuntimeException refusal) {
            return null;
        }
    }

    private boolean serves(int partition) {
        Node node = engine.getNode();
        InternalPartition replicas = engine.getPartitionService().getPartition(partition, false);
        return node.getState() == NodeState.ACTIVE
                && node.getNodeExtension().isStartCompleted()
                && lease.isHeld()
                && replicas.isLocal()
                && !replicas.isMigrating();
    }

    /** Returns a key's value, and records the use of its entry. */
    public @Nullable Data read(GridRecordStore records, Data key) {
        long now = Clock.currentTimeMillis();
        Record<?> record = find(records, key, now);
        return record == null ? null : use(records, key, record, now);
    }

    /** Reads all of the keys or none, so that the operation after a miss does not use an entry a second time. */
    public @Nullable List<Map.Entry<Data, Data>> readAll(GridRecordStore records, Collection<Data> keys) {
        long now = Clock.currentTimeMillis();
        List<Record<?>> found = new ArrayList<>(keys.size());
        for (Data key : keys) {
            Record<?> record = find(records, key, now);
            if (record == null) {
                return null;
            }
            found.add(record);
        }
        List<Map.Entry<Data, Data>> entries = new ArrayList<>(keys.size());
        for (Data key : keys) {
            entries.add(Map.entry(key, use(records, key, found.get(entries.size()), now)));
        }
        return entries;
    }

    /**
     * An expired entry is left to the operation, because its eviction may call the partition's backups. So is a value that memory holds as
     * an object, because serializing it runs the application's code, and a locked key, because its holder's read must be noted.
     */
    private @Nullable Record<?> find(GridRecordStore records, Data key, long now) {
        Record<?> record = records.getRecord(key);
        boolean hit = record != null
                && record.getValue() instanceof Data
                && !records.isExpired(key, now, false)
                && !records.isLocked(key)
                && (passesQueue
                        ? QueuedWrites.noneFor(records, key)
                        : records.getOffloadedOperations().isEmpty());
        return hit ? record : null;
    }

    /** Max-idle times, keep-for and refresh-ahead all learn of a read from {@code accessRecord}. */
    private static Data use(GridRecordStore records, Data key, Record<?> record, long now) {
        records.accessRecord(key, record, now);
        return (Data) record.getValue();
    }

    /** Adds answered keys to the map's statistics, as Hazelcast's tasks for a client's get and getAll do. */
    public void countInStatistics(GridRecordStore records, int keys, long nanos) {
        if (records.getMapContainer().getMapConfig().isStatisticsEnabled()) {
            maps.getLocalMapStatsProvider()
                    .getLocalMapStatsImpl(records.getName())
                    .incrementGetLatencyNanos(keys, nanos);
        }
    }
}
