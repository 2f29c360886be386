package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.locksupport.LockSupportService;
import com.hazelcast.internal.partition.ChunkedMigrationAwareService;
import com.hazelcast.internal.partition.PartitionReplicationEvent;
import com.hazelcast.internal.partition.operation.MigrationRequestOperation;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.hook.NodeHooks;
import java.util.function.Consumer;

/**
 * Lets a small partition migrate in one message. Hazelcast (5.7.0, {@code MigrationRequestOperation}) sends one for each map and awaits its
 * answer, while the partition serves no calls. Its property {@code hazelcast.partition.migration.fragments.enabled} would end that for all
 * partitions, but a large one must travel in chunks to fit into the heap.
 *
 * <p>The destination only logs a failure to take such a message ({@code MapReplicationOperation.run}). So it carries nothing but copies of
 * rows, and goes only to a member without older copies, which a failure would leave in place. Thread-safe.
 */
public final class SmallMigrations {

    /** For more than this, copying takes longer than the round trips. */
    private static final long MOST_BYTES = 4 << 20;

    private final NodeEngineImpl engine;
    private final Consumer<MigrationRequestOperation> sendWhole;

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public SmallMigrations(NodeEngineImpl engine) throws ReflectiveOperationException {
        this.engine = engine;
        this.sendWhole = NodeHooks.linkWholeMigrations();
    }

    /** To be called on the partition thread of the owner, before the migration begins. */
    public void sendWholeIfSmall(MigrationRequestOperation request) {
        if (request.getMigrationInfo().getDestinationCurrentReplicaIndex() < 0
                && hasFewCopiesOnly(request.getPartitionId())
                && !hasOtherStructures(request.getPartitionId())) {
            sendWhole.accept(request);
        }
    }

    private boolean hasFewCopiesOnly(int partition) {
        long bytes = 0;
        for (RecordStore<?> store : engine.<MapService>getService(MapService.SERVICE_NAME)
                .getMapServiceContext()
                .getPartitionContainer(partition)
                .getAllRecordStores()) {
            // Hazelcast does not know the size of entries with the in-memory format OBJECT.
            boolean isMeasured = store.size() == 0 || store.getOwnedEntryCost() > 0;
            boolean isUnused = store.size() == 0
                    && !store.getMapContainer()
                            .getMapConfig()
                            .getMapStoreConfig()
                            .isEnabled();
            if (!(store instanceof GridRecordStore ? isMeasured : isUnused)) {
                return false;
            }
            bytes += store.getOwnedEntryCost();
        }
        return bytes <= MOST_BYTES;
    }

    /** Their sizes are not known. */
    private boolean hasOtherStructures(int partition) {
        PartitionReplicationEvent all = new PartitionReplicationEvent(null, partition, 0);
        return engine.getServices(ChunkedMigrationAwareService.class).stream()
                .anyMatch(service -> !(service instanceof MapService || service instanceof LockSupportService)
                        && !service.getAllServiceNamespaces(all).isEmpty());
    }
}
