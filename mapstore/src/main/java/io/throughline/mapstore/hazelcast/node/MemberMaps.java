package io.throughline.mapstore.hazelcast.node;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.monitor.impl.LocalMapStatsImpl;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.LocalMapStats;
import com.hazelcast.map.impl.EventListenerFilter;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.PartitionContainer;
import com.hazelcast.map.impl.operation.IsPartitionLoadedOperationFactory;
import com.hazelcast.map.impl.operation.LoadAllOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.eventservice.EventRegistration;
import io.throughline.mapstore.hazelcast.access.CopyEviction;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Tells which maps a member holds, and sends the operations that load a map partition by partition. Thread-safe. */
public final class MemberMaps {

    private final NodeEngineImpl engine;

    public MemberMaps(MemberInternals member) {
        this.engine = member.engine();
    }

    private MapServiceContext context() {
        return engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
    }

    /** Includes the maps that were only used in transactions, which Hazelcast's public API leaves out. */
    public Set<String> names() {
        return Set.copyOf(context().getMapContainers().keySet());
    }

    /** Tells whether any listener or query cache may want to hear of a map's expired entries. */
    public boolean hasExpiryListener(String map) {
        for (EventRegistration listener : engine.getEventService().getRegistrations(MapService.SERVICE_NAME, map)) {
            if (!(listener.getFilter() instanceof EventListenerFilter filter)
                    || filter.eval(EntryEventType.EXPIRED.getType())) {
                return true;
            }
        }
        return false;
    }

    /** Returns this member's statistics of a map. Unlike {@code getMap}, it does not create the map on the whole cluster. */
    public LocalMapStats statistics(String map) {
        // Hazelcast's sum would make a new cluster arrange its partitions, before the other members have joined.
        return context().getNodeEngine().getPartitionService().isPartitionAssignmentDone()
                ? context().getLocalMapStatsProvider().createLocalMapStats(map)
                : new LocalMapStatsImpl();
    }

    /** Hazelcast's estimate for the entries and backup copies of all maps on this member. */
    public long entryBytes() {
        long bytes = 0;
        for (PartitionContainer partition : context().getPartitionContainers()) {
            for (RecordStore<?> entries : partition.getAllRecordStores()) {
                bytes += entries.getOwnedEntryCost();
            }
        }
        return bytes;
    }

    public int partitionOf(Object key) {
        return engine.getPartitionService().getPartitionId(engine.toData(Serialization.forHazelcast(key)));
    }

    /** Asks the key's owner, and waits for the answer. {@code IMap.getEntryView} would load the row and deserialize the value. */
    public boolean isInMemory(String map, Object key) {
        Data data = engine.toData(key);
        MapOperation view = context().getMapOperationProvider(map).createGetEntryViewOperation(map, data);
        view.setThreadId(CopyEviction.THREAD_ID);
        return engine.getOperationService()
                        .invokeOnPartition(MapService.SERVICE_NAME, view, partitionOf(data))
                        .joinInternal()
                != null;
    }

    /** Drops a map's unlocked copies on all members, and waits for that. {@code IMap.evictAll} would delete the rows of a plain map. */
    public void dropCopies(String map) {
        engine.getOperationService()
                .invokeOnAllPartitionsAsync(
                        MapService.SERVICE_NAME,
                        context().getMapOperationProvider(map).createEvictAllOperationFactory(map))
                .join();
    }

    /** Asks a partition's owner to load the keys that it lacks. The future completes when the load has begun. */
    public CompletableFuture<?> beginLoad(String map, int partition, List<?> keys) {
        List<Data> serialized = new ArrayList<>(keys.size());
        keys.forEach(key -> serialized.add(engine.toData(Serialization.forHazelcast(key))));
        return engine.getOperationService()
                .invokeOnPartitionAsync(
                        MapService.SERVICE_NAME, new LoadAllOperation(map, serialized, false), partition);
    }

    /** Asks the owners of some partitions whether their loads have ended, and waits for the answers. */
    public Map<Integer, Boolean> areLoaded(String map, Collection<Integer> partitions) throws Exception {
        return engine.getOperationService()
                .invokeOnPartitions(MapService.SERVICE_NAME, new IsPartitionLoadedOperationFactory(map), partitions);
    }
}
