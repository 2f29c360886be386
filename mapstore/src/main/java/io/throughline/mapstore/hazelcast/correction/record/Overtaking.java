package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.KeyBasedMapOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.ReadonlyKeyBasedMapOperation;
import com.hazelcast.map.impl.operation.steps.engine.StepRunner;
import io.throughline.mapstore.hazelcast.shared.OwnEviction;
import java.util.concurrent.Future;

/**
 * Keeps memory right when an entry processor calls another map. Such a call does not enter that map's queue (5.7.0, {@code
 * MapOperation.isMapStoreOffloadEnabled}), so it overtakes the loads and stores that are on their way. Those then leave their own result in
 * memory and on the backups, although it may be older than the row.
 *
 * <p>So the call queues an eviction behind them, for which later operations on the key wait. Later calls of processors cannot wait, and do
 * not trust memory until then. Only the partition thread may call.
 */
final class Overtaking {

    private Overtaking() {}

    /** Called before such a call answers from memory. */
    static void beforeRead(GridRecordStore records, Data key) {
        if (!records.getOffloadedOperations().isEmpty()
                && records.getRecord(key) != null
                && records.getOffloadedOperations().stream().anyMatch(queued -> evicts(queued, key))) {
            records.evict(key, false);
        }
    }

    /** Called before such a call loads or stores. */
    static void beforeShard(GridRecordStore records, Data key) {
        beforeRead(records, key);
        boolean overtakes = false;
        for (MapOperation queued : records.getOffloadedOperations()) {
            overtakes = !evicts(queued, key) && (overtakes || mayUse(queued, key));
        }
        if (!overtakes) {
            return;
        }
        // Hazelcast would take the eviction for another call of the processor, and run it at once.
        boolean inStep = StepRunner.CURRENTLY_EXECUTING_ON_PARTITION_THREAD.get();
        StepRunner.CURRENTLY_EXECUTING_ON_PARTITION_THREAD.set(false);
        try {
            Future<?> unused = records.getMapContainer()
                    .getMapServiceContext()
                    .getNodeEngine()
                    .getOperationService()
                    .invokeOnPartition(
                            MapService.SERVICE_NAME, new OwnEviction(records.getName(), key), records.getPartitionId());
        } finally {
            StepRunner.CURRENTLY_EXECUTING_ON_PARTITION_THREAD.set(inStep);
        }
    }

    private static boolean evicts(MapOperation queued, Data key) {
        return queued instanceof OwnEviction eviction && eviction.getKey().equals(key);
    }

    private static boolean mayUse(MapOperation queued, Data key) {
        if (queued instanceof KeyBasedMapOperation write) {
            return write.getKey().equals(key);
        }
        return !(queued instanceof ReadonlyKeyBasedMapOperation)
                || queued.createState().getKey().equals(key);
    }
}
