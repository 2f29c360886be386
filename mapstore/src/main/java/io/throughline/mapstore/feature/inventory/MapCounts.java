package io.throughline.mapstore.feature.inventory;

import com.hazelcast.cache.impl.ICacheService;
import com.hazelcast.map.LocalMapStats;
import com.hazelcast.map.impl.LocalMapStatsProvider;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.MapStoreWrapper;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.multimap.impl.MultiMapContainer;
import com.hazelcast.multimap.impl.MultiMapPartitionContainer;
import com.hazelcast.multimap.impl.MultiMapService;
import com.hazelcast.replicatedmap.impl.ReplicatedMapService;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.shared.MapGets;
import io.throughline.mapstore.inventory.Structure;
import io.throughline.mapstore.inventory.Structure.Calls;
import io.throughline.mapstore.inventory.Structure.Kind;
import io.throughline.mapstore.inventory.Structure.Storage;
import io.throughline.mapstore.store.GridMapStore;
import io.throughline.mapstore.store.MemberCore;
import java.util.Map;

/** The part of a {@link StructureCount} for the structures whose keys are spread over all partitions. For one thread. */
record MapCounts(NodeEngineImpl engine, OwnedPartitions owned, Tally tally) {

    void maps(MemberCore core) {
        MapServiceContext context =
                engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
        LocalMapStatsProvider statistics = context.getLocalMapStatsProvider();
        MapGets gets = core.patches().mapGets();
        context.getMapContainers().forEach((name, map) -> {
            tally.add(Kind.MAP, name, storageOf(map, core), () -> entriesOf(context, name));
            if (tally.has(new Structure.Id(Kind.MAP, name)) && statistics.hasLocalMapStatsImpl(name)) {
                tally.addCalls(Kind.MAP, name, callsOf(statistics.getLocalMapStatsImpl(name)));
                tally.addCalls(Kind.MAP, name, new Calls(0, 0, gets.counted(name, true), gets.counted(name, false)));
            }
        });
    }

    /** The store that a map really has decides, whatever pattern matches its name. A mere loader keeps no writes. */
    private static Storage storageOf(MapContainer map, MemberCore core) {
        MapStoreWrapper store = map.getMapStoreContext().getMapStoreWrapper();
        if (store == null || store.getMapStore() == null) {
            return Storage.MEMORY;
        }
        return store.getImpl() instanceof GridMapStore
                ? core.config().map(map.getName()).map(Storage::of).orElse(Storage.MEMORY)
                : Storage.OWN_STORE;
    }

    private long entriesOf(MapServiceContext context, String map) {
        long entries = 0;
        for (int partition : owned.ids()) {
            RecordStore<?> store = context.getExistingRecordStore(partition, map);
            entries += store == null ? 0 : store.size();
        }
        return entries;
    }

    void multimaps() {
        MultiMapService service = engine.getService(MultiMapService.SERVICE_NAME);
        for (int partition : owned.ids()) {
            Map<String, MultiMapContainer> parts = ServiceFields.byName(
                    MultiMapPartitionContainer.class, "containerMap", service.getPartitionContainer(partition));
            parts.forEach((name, part) -> tally.add(Kind.MULTIMAP, name, part::size));
        }
        Map<String, LocalMapStats> statistics = ServiceFields.byName(MultiMapService.class, "statsMap", service);
        statistics.forEach((name, calls) -> tally.addCalls(Kind.MULTIMAP, name, callsOf(calls)));
    }

    void replicatedMaps() {
        ReplicatedMapService service = engine.getService(ReplicatedMapService.SERVICE_NAME);
        for (int partition : owned.ids()) {
            service.getPartitionContainer(partition)
                    .getStores()
                    .forEach((name, part) -> tally.add(
                            Kind.REPLICATED_MAP, name, () -> part.getStorage().size()));
        }
    }

    /** A member without the JCache jar has no such service. */
    void caches() {
        ICacheService service = engine.getServiceOrNull(ICacheService.SERVICE_NAME);
        if (service == null) {
            return;
        }
        for (int partition : owned.ids()) {
            service.getSegment(partition)
                    .recordStoreIterator()
                    .forEachRemaining(part -> tally.add(Kind.JCACHE, cacheName(part.getName()), () -> part.size()));
        }
        if (tally.hasAny(Kind.JCACHE)) {
            service.getStats()
                    .forEach((name, calls) -> tally.addCalls(
                            Kind.JCACHE,
                            cacheName(name),
                            new Calls(
                                    calls.getCacheGets(),
                                    calls.getCachePuts() + calls.getCacheRemovals(),
                                    calls.getCacheHits(),
                                    calls.getCacheMisses())));
        }
    }

    private static String cacheName(String full) {
        return full.startsWith("/hz/") ? full.substring("/hz/".length()) : full;
    }

    private static Calls callsOf(LocalMapStats map) {
        return new Calls(
                map.getGetOperationCount(),
                map.getPutOperationCount() + map.getSetOperationCount() + map.getRemoveOperationCount(),
                0,
                0);
    }
}
