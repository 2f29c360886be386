package io.throughline.mapstore.feature.heap;

import com.hazelcast.internal.locksupport.LockSupportService;
import com.hazelcast.internal.partition.IPartition;
import com.hazelcast.internal.services.ObjectNamespace;
import com.hazelcast.internal.services.ServiceNamespace;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Drops record stores that hold nothing. Hazelcast keeps one for each partition that a map has ever used, and creates it again when an
 * operation needs it. Listeners, interceptors and event journals are not part of a record store, so they stay.
 *
 * <p><b>Invariant.</b> A partition's owner has a record store for each map that has a {@linkplain ReplicaVersions replica version} there.
 * A migration carries only the versions of maps with a record store. The next owner would count the others from zero, and the backups
 * would ignore its writes as stale.
 *
 * <p>Each method runs on the thread of its partition.
 */
final class EmptyStores {

    private final NodeEngineImpl engine;
    private final MapServiceContext context;
    private final Predicate<String> maps;
    private final RetainedStatistics statistics;
    private final ReplicaVersions versions;

    EmptyStores(NodeEngineImpl engine, Predicate<String> maps, RetainedStatistics statistics) {
        this.engine = engine;
        this.context = engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
        this.maps = maps;
        this.statistics = statistics;
        this.versions = new ReplicaVersions(engine);
    }

    /**
     * Whether a map needs even its empty record stores. Indexes and the sequence numbers of Near Caches migrate only with a record store,
     * and the change feed tells Near Caches only of partitions that have one. Any thread may ask.
     */
    static boolean areNeededBy(MapContainer map) {
        return map.hasInvalidationListener() || map.getGlobalIndexRegistry().haveAtLeastOneIndexOrDefinition();
    }

    void drop(int partition) {
        drop(partition, map -> !areNeededBy(map));
    }

    void drop(int partitionId, Predicate<MapContainer> ofMaps) {
        IPartition partition = engine.getPartitionService().getPartition(partitionId, false);
        if (partition.isMigrating()) {
            return;
        }
        boolean owner = partition.isLocal();
        Collection<ServiceNamespace> versioned = versions.namespacesIn(partitionId);
        Set<ServiceNamespace> dropped = new HashSet<>();
        for (RecordStore<?> any : context.getPartitionContainer(partitionId).getAllRecordStores()) {
            ObjectNamespace namespace = any.getMapContainer().getObjectNamespace();
            // A backup without a version holds only copies that its owner has dropped.
            boolean empty = any.size() == 0 || (!owner && !versioned.contains(namespace));
            if (empty
                    && any instanceof GridRecordStore store
                    && isIdle(store)
                    && ofMaps.test(store.getMapContainer())) {
                Runnable removal = () -> {
                    remove(store, namespace);
                    dropped.add(namespace);
                };
                if (owner) {
                    statistics.retain(store, removal);
                } else {
                    removal.run();
                }
            }
        }
        if (owner) {
            versions.forget(partitionId, dropped);
        }
    }

    private static boolean isIdle(GridRecordStore store) {
        return store.getOffloadedOperations().isEmpty()
                && store.getLockedEntryCount() == 0
                && store.isLoaded()
                && store.getExpiredKeysQueue().size() == 0
                && !(store.waitingOperations() instanceof CountedOperations counted && counted.expectsRepetition());
    }

    /** {@code RecordStore.destroy} would also delete the event journal. */
    private void remove(GridRecordStore store, ObjectNamespace namespace) {
        context.getPartitionContainer(store.getPartitionId()).getMaps().remove(store.getName(), store);
        engine.<LockSupportService>getService(LockSupportService.SERVICE_NAME)
                .clearLockStore(store.getPartitionId(), namespace);
    }

    /** Restores the invariant when a backup, which drops record stores and keeps their versions, has become the owner. */
    void partitionGained(int partition) {
        for (ServiceNamespace namespace : versions.namespacesIn(partition)) {
            if (namespace instanceof ObjectNamespace map
                    && map.getServiceName().equals(MapService.SERVICE_NAME)
                    && context.getExistingMapContainer(map.getObjectName()) != null
                    && maps.test(map.getObjectName())) {
                context.getRecordStore(partition, map.getObjectName());
            }
        }
    }
}
