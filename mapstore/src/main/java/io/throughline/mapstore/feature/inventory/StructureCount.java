package io.throughline.mapstore.feature.inventory;

import com.hazelcast.cache.impl.ICacheService;
import com.hazelcast.cardinality.impl.CardinalityEstimatorService;
import com.hazelcast.collection.LocalQueueStats;
import com.hazelcast.collection.impl.collection.CollectionContainer;
import com.hazelcast.collection.impl.collection.CollectionService;
import com.hazelcast.collection.impl.list.ListContainer;
import com.hazelcast.collection.impl.list.ListService;
import com.hazelcast.collection.impl.queue.QueueContainer;
import com.hazelcast.collection.impl.queue.QueueService;
import com.hazelcast.collection.impl.set.SetContainer;
import com.hazelcast.collection.impl.set.SetService;
import com.hazelcast.durableexecutor.impl.DistributedDurableExecutorService;
import com.hazelcast.durableexecutor.impl.DurableExecutorContainer;
import com.hazelcast.durableexecutor.impl.DurableExecutorPartitionContainer;
import com.hazelcast.internal.crdt.pncounter.PNCounterImpl;
import com.hazelcast.internal.crdt.pncounter.PNCounterService;
import com.hazelcast.internal.serialization.Data;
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
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import com.hazelcast.replicatedmap.impl.ReplicatedMapService;
import com.hazelcast.ringbuffer.impl.RingbufferService;
import com.hazelcast.scheduledexecutor.impl.AbstractScheduledExecutorContainerHolder;
import com.hazelcast.scheduledexecutor.impl.DistributedScheduledExecutorService;
import com.hazelcast.scheduledexecutor.impl.ScheduledExecutorContainer;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import io.throughline.mapstore.hazelcast.shared.MapGets;
import io.throughline.mapstore.internal.Inventory;
import io.throughline.mapstore.internal.Structure;
import io.throughline.mapstore.internal.Structure.Calls;
import io.throughline.mapstore.internal.Structure.Kind;
import io.throughline.mapstore.internal.Structure.Storage;
import io.throughline.mapstore.store.GridMapStore;
import io.throughline.mapstore.store.MemberCore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pass over the structures in a member's memory. It counts the entries of the partitions that the member owns. For one thread.
 *
 * <p><b>Invariant.</b> It changes nothing, deserializes nothing, and waits for no partition thread. That rules out the proxies, which
 * create what they name, and miss what only a transaction has used. It also rules out the {@code size} of a queue's, list's or set's
 * container, which rebuilds a promoted backup and so may only run on the partition's thread (5.7.0, {@code QueueContainer.getItemQueue}).
 * This class reads their fields instead. A count can therefore be a moment old.
 */
final class StructureCount {

    private static final Logger log = LoggerFactory.getLogger(StructureCount.class);

    /** Libraries begin names with two underscores too, so that alone does not make a name Hazelcast's. */
    private static final Pattern INTERNAL = Pattern.compile("__(jet|sql|mc)[._]|hz:|_hz_");

    private final MemberCore core;
    private final NodeEngineImpl engine;
    private final BiPredicate<Structure.Id, Storage> wanted;
    private final int[] owned;
    private final Map<Structure.Id, Structure> found = new HashMap<>();
    private final List<String> gaps = new ArrayList<>();

    private StructureCount(MemberCore core, BiPredicate<Structure.Id, Storage> wanted) {
        this.core = core;
        this.engine = core.member().engine();
        this.wanted = wanted;
        this.owned = IntStream.range(0, core.member().partitionCount())
                .filter(this::owns)
                .toArray();
    }

    /** @param wanted is asked before a structure's entries are counted */
    static Inventory take(MemberCore core, BiPredicate<Structure.Id, Storage> wanted) {
        return new StructureCount(core, wanted).countAll();
    }

    private Inventory countAll() {
        for (Kind kind : Kind.values()) {
            try {
                count(kind);
            } catch (RuntimeException | LinkageError e) {
                log.debug("Each {} is left out of the inventory", kind.label(), e);
                gaps.add("a member cannot read any " + kind.label() + " (" + e + ")");
            }
        }
        return new Inventory(List.copyOf(found.values()), gaps);
    }

    private void count(Kind kind) {
        switch (kind) {
            case MAP -> maps();
            case QUEUE -> queues();
            case LIST -> collections(kind, ListService.SERVICE_NAME, ListContainer.class, "itemList");
            case SET -> collections(kind, SetService.SERVICE_NAME, SetContainer.class, "itemSet");
            case MULTIMAP -> multimaps();
            case REPLICATED_MAP -> replicatedMaps();
            case JCACHE -> caches();
            case RINGBUFFER -> ringbuffers(kind, "");
            case RELIABLE_TOPIC -> ringbuffers(kind, RingbufferService.TOPIC_RB_PREFIX);
            case PN_COUNTER -> counters();
            case CARDINALITY_ESTIMATOR -> estimators();
            case SCHEDULED_EXECUTOR -> scheduledExecutors();
            case DURABLE_EXECUTOR -> durableExecutors();
        }
    }

    private void maps() {
        MapServiceContext context =
                engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
        LocalMapStatsProvider statistics = context.getLocalMapStatsProvider();
        MapGets gets = core.patches().mapGets();
        context.getMapContainers().forEach((name, map) -> {
            add(Kind.MAP, name, storageOf(map), () -> entriesOf(context, name));
            if (found.containsKey(new Structure.Id(Kind.MAP, name)) && statistics.hasLocalMapStatsImpl(name)) {
                addCalls(Kind.MAP, name, callsOf(statistics.getLocalMapStatsImpl(name)));
                addCalls(Kind.MAP, name, new Calls(0, 0, gets.counted(name, true), gets.counted(name, false)));
            }
        });
    }

    /** The store that a map really has decides, whatever pattern matches its name. A mere loader keeps no writes. */
    private Storage storageOf(MapContainer map) {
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
        for (int partition : owned) {
            RecordStore<?> store = context.getExistingRecordStore(partition, map);
            entries += store == null ? 0 : store.size();
        }
        return entries;
    }

    private void queues() {
        Object service = engine.getService(QueueService.SERVICE_NAME);
        Map<String, QueueContainer> queues = byName(QueueService.class, "containerMap", service);
        queues.forEach((name, queue) -> add(
                Kind.QUEUE,
                name,
                queue.getStore() != null && queue.getStore().isEnabled() ? Storage.OWN_STORE : Storage.MEMORY,
                () -> owns(name)
                        ? Math.max(
                                sizeOf(QueueContainer.class, "itemQueue", queue),
                                sizeOf(QueueContainer.class, "backupMap", queue))
                        : 0));
        Map<String, LocalQueueStats> statistics = byName(QueueService.class, "statsMap", service);
        statistics.forEach((name, calls) -> addCalls(
                Kind.QUEUE, name, new Calls(calls.getPollOperationCount(), calls.getOfferOperationCount(), 0, 0)));
    }

    private void collections(Kind kind, String service, Class<?> container, String items) {
        engine.<CollectionService>getService(service)
                .getContainerMap()
                .forEach((name, collection) -> add(
                        kind,
                        name,
                        () -> owns(name)
                                ? Math.max(
                                        sizeOf(container, items, collection),
                                        sizeOf(CollectionContainer.class, "itemMap", collection))
                                : 0));
    }

    private void multimaps() {
        MultiMapService service = engine.getService(MultiMapService.SERVICE_NAME);
        for (int partition : owned) {
            Map<String, MultiMapContainer> parts =
                    byName(MultiMapPartitionContainer.class, "containerMap", service.getPartitionContainer(partition));
            parts.forEach((name, part) -> add(Kind.MULTIMAP, name, part::size));
        }
        Map<String, LocalMapStats> statistics = byName(MultiMapService.class, "statsMap", service);
        statistics.forEach((name, calls) -> addCalls(Kind.MULTIMAP, name, callsOf(calls)));
    }

    private void replicatedMaps() {
        ReplicatedMapService service = engine.getService(ReplicatedMapService.SERVICE_NAME);
        for (int partition : owned) {
            service.getPartitionContainer(partition)
                    .getStores()
                    .forEach((name, part) -> add(
                            Kind.REPLICATED_MAP, name, () -> part.getStorage().size()));
        }
    }

    /** A member without the JCache jar has no such service. */
    private void caches() {
        ICacheService service = engine.getServiceOrNull(ICacheService.SERVICE_NAME);
        if (service == null) {
            return;
        }
        for (int partition : owned) {
            service.getSegment(partition)
                    .recordStoreIterator()
                    .forEachRemaining(part -> add(Kind.JCACHE, cacheName(part.getName()), () -> part.size()));
        }
        if (found.keySet().stream().anyMatch(id -> id.kind() == Kind.JCACHE)) {
            service.getStats()
                    .forEach((name, calls) -> addCalls(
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

    /** The event journals of maps are ringbuffers too, in another namespace. */
    @SuppressWarnings("rawtypes") // Hazelcast declares the containers so.
    private void ringbuffers(Kind kind, String prefix) {
        engine.<RingbufferService>getService(RingbufferService.SERVICE_NAME)
                .getContainers()
                .forEach((partition, buffers) -> buffers.forEach((namespace, buffer) -> {
                    String name = namespace.getObjectName();
                    if (owns(partition)
                            && namespace.getServiceName().equals(RingbufferService.SERVICE_NAME)
                            && name.startsWith(prefix)) {
                        boolean stored =
                                buffer.getStore() != null && buffer.getStore().isEnabled();
                        add(
                                kind,
                                name.substring(prefix.length()),
                                stored ? Storage.OWN_STORE : Storage.MEMORY,
                                buffer::size);
                    }
                }));
    }

    private void counters() {
        Map<String, PNCounterImpl> counters =
                byName(PNCounterService.class, "counters", engine.getService(PNCounterService.SERVICE_NAME));
        counters.forEach((name, counter) ->
                add(Kind.PN_COUNTER, name, () -> Math.min(1, sizeOf(PNCounterImpl.class, "state", counter))));
    }

    /** Asking for the estimate would change the estimator, so each one counts as holding data. */
    private void estimators() {
        byName(
                        CardinalityEstimatorService.class,
                        "containers",
                        engine.getService(CardinalityEstimatorService.SERVICE_NAME))
                .keySet()
                .forEach(name -> add(Kind.CARDINALITY_ESTIMATOR, name, () -> owns(name) ? 1 : 0));
    }

    private void scheduledExecutors() {
        DistributedScheduledExecutorService service =
                engine.getService(DistributedScheduledExecutorService.SERVICE_NAME);
        IntStream.concat(IntStream.of(owned), IntStream.of(DistributedScheduledExecutorService.MEMBER_BIN))
                .forEach(place -> ((AbstractScheduledExecutorContainerHolder) service.getPartitionOrMemberBin(place))
                        .getContainers()
                        .forEach(part -> add(
                                Kind.SCHEDULED_EXECUTOR,
                                part.getName(),
                                () -> sizeOf(ScheduledExecutorContainer.class, "tasks", part))));
    }

    private void durableExecutors() {
        DistributedDurableExecutorService service = engine.getService(DistributedDurableExecutorService.SERVICE_NAME);
        for (int partition : owned) {
            Map<String, DurableExecutorContainer> parts = byName(
                    DurableExecutorPartitionContainer.class,
                    "executorContainerMap",
                    service.getPartitionContainer(partition));
            parts.forEach((name, part) ->
                    add(Kind.DURABLE_EXECUTOR, name, () -> part.getRingBuffer().getTaskSize()));
        }
    }

    private void add(Kind kind, String name, LongSupplier entries) {
        add(kind, name, Storage.MEMORY, entries);
    }

    private void add(Kind kind, String name, Storage storage, LongSupplier entries) {
        Structure.Id id = new Structure.Id(kind, name);
        if (wanted.test(id, storage) && !INTERNAL.matcher(name).lookingAt()) {
            found.merge(
                    id, new Structure(kind, name, storage, Math.max(0, entries.getAsLong()), null), Structure::plus);
        }
    }

    private void addCalls(Kind kind, String name, Calls calls) {
        found.computeIfPresent(
                new Structure.Id(kind, name),
                (id, known) -> known.plus(new Structure(kind, name, known.storage(), 0, calls)));
    }

    private static Calls callsOf(LocalMapStats map) {
        return new Calls(
                map.getGetOperationCount(),
                map.getPutOperationCount() + map.getSetOperationCount() + map.getRemoveOperationCount(),
                0,
                0);
    }

    private boolean owns(int partition) {
        return engine.getPartitionService().getPartition(partition, false).isLocal();
    }

    /** For a structure that lives in the one partition of its name. */
    private boolean owns(String name) {
        Data key = engine.getSerializationService().toData(name, StringPartitioningStrategy.INSTANCE);
        return owns(engine.getPartitionService().getPartitionId(key));
    }

    private static int sizeOf(Class<?> declaring, String field, Object owner) {
        Object items = read(declaring, field, owner);
        return items == null ? 0 : items instanceof Map<?, ?> map ? map.size() : ((Collection<?>) items).size();
    }

    @SuppressWarnings("unchecked") // The caller's use of the values checks their type.
    private static <T> Map<String, T> byName(Class<?> declaring, String field, Object owner) {
        return (Map<String, T>) Objects.requireNonNull(read(declaring, field, owner));
    }

    private static @Nullable Object read(Class<?> declaring, String field, Object owner) {
        try {
            return PrivateFields.get(declaring, field, owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Hazelcast has no " + declaring.getSimpleName() + "." + field, e);
        }
    }
}
