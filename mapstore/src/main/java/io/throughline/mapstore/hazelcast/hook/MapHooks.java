package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.core.DistributedObject;
import com.hazelcast.internal.nearcache.impl.invalidation.Invalidator;
import com.hazelcast.internal.services.RemoteService;
import com.hazelcast.internal.services.TransactionalService;
import com.hazelcast.internal.util.ConstructorFunction;
import com.hazelcast.internal.util.comparators.ValueComparator;
import com.hazelcast.map.impl.InterceptorRegistry;
import com.hazelcast.map.impl.LocalMapStatsProvider;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapContainerImpl;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.event.FilteringStrategy;
import com.hazelcast.map.impl.event.MapEventPublisherImpl;
import com.hazelcast.map.impl.event.QueryCacheEventPublisher;
import com.hazelcast.map.impl.mapstore.writethrough.WriteThroughStore;
import com.hazelcast.map.impl.nearcache.MapNearCacheManager;
import com.hazelcast.map.impl.operation.MapOperationProviders;
import com.hazelcast.map.impl.query.QueryEngine;
import com.hazelcast.map.impl.querycache.accumulator.Accumulator;
import com.hazelcast.map.impl.querycache.publisher.PartitionAccumulatorRegistry;
import com.hazelcast.map.impl.recordstore.DefaultRecordStore;
import com.hazelcast.spi.impl.proxyservice.impl.DistributedObjectFuture;
import com.hazelcast.spi.impl.proxyservice.impl.ProxyRegistry;
import com.hazelcast.spi.impl.proxyservice.impl.ProxyServiceImpl;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Constructor;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The hooks into a member's map service. */
public final class MapHooks {

    /** Hazelcast reads this field directly, so overriding its getter is not enough. */
    private static final String DATA_STORE = "mapDataStore";

    private static final String COMPARATOR = "valueComparator";
    private static final String INTERCEPTORS = "interceptorRegistry";
    private static final String ACCUMULATORS = "accumulators";
    private static final String FILTERS = "filteringStrategy";

    private final MapService service;
    private final MapServiceContext context;
    private volatile ObjLongConsumer<UUID> lockListener = (_, _) -> {};

    MapHooks(MapService service) {
        this.service = service;
        this.context = service.getMapServiceContext();
    }

    /** Sets who hears a transaction's id, and the bytes that it keeps of each key that it locks. */
    public void onTransactionLock(ObjLongConsumer<UUID> listener) {
        lockListener = listener;
    }

    public void transactionHasLocked(UUID transaction, long bytes) {
        lockListener.accept(transaction, bytes);
    }

    /** A map keeps the providers that it finds when it is first used. */
    public void replaceOperations(MapOperationProviders providers) throws ReflectiveOperationException {
        PrivateFields.set(context.getClass(), "operationProviders", context, providers);
    }

    /** Calls a listener with each map that the member creates from now on, before any operation or record store has seen it. */
    public void onNewMap(Consumer<MapContainer> listener) throws ReflectiveOperationException {
        PrivateFields.<ConstructorFunction<String, MapContainer>>wrap(
                context.getClass(), "mapConstructor", context, earlier -> name -> {
                    MapContainer map = earlier.createNew(name);
                    listener.accept(map);
                    return map;
                });
    }

    /**
     * Gives the entry processors of some maps a copy of an object in memory. Otherwise a change whose store fails would stay there. This
     * must come before {@link #onNewMap}, because it creates those maps itself.
     */
    public void cloneForProcessors(Predicate<String> maps) throws ReflectiveOperationException {
        PrivateFields.<ConstructorFunction<String, MapContainer>>wrap(
                context.getClass(), "mapConstructor", context, hazelcasts -> name -> {
                    if (!maps.test(name)) {
                        return hazelcasts.createNew(name);
                    }
                    MapContainer map =
                            new MapContainerImpl(name, context.getNodeEngine().getConfig(), context) {
                                @Override
                                public boolean shouldCloneOnEntryProcessing(int partition) {
                                    return true;
                                }
                            };
                    map.init();
                    return map;
                });
    }

    /** @param registries is given the name of each new map, and returns null to leave it Hazelcast's own registry */
    public void replaceInterceptors(Function<String, @Nullable InterceptorRegistry> registries)
            throws ReflectiveOperationException {
        PrivateFields.require(MapContainerImpl.class, INTERCEPTORS);
        onNewMap(map -> {
            InterceptorRegistry registry = registries.apply(map.getName());
            try {
                if (registry != null) {
                    PrivateFields.set(MapContainerImpl.class, INTERCEPTORS, map, registry);
                }
            } catch (ReflectiveOperationException missing) {
                throw new LinkageError(missing.toString(), missing);
            }
        });
    }

    /** Wraps the service that creates and destroys the member's own {@code IMap}s. */
    public void wrapProxies(UnaryOperator<RemoteService> wrapper) throws ReflectiveOperationException {
        PrivateFields.wrap(MapService.class, "remoteService", service, wrapper);
    }

    /** Wraps the member's query engine, which also fills query caches. */
    public void wrapQueries(UnaryOperator<QueryEngine> wrapper) throws ReflectiveOperationException {
        PrivateFields.wrap(context.getClass(), "queryEngine", context, wrapper);
    }

    /**
     * Adds maps to the answer of {@code getDistributedObjects}, for the member and its clients. They get a registry of their own, because
     * Hazelcast casts whatever is in that of the map service.
     */
    @SuppressWarnings("unchecked") // Reflection loses the map's types.
    public void listAlso(Supplier<List<DistributedObject>> maps) throws ReflectiveOperationException {
        Object proxies = context.getNodeEngine().getProxyService();
        Constructor<ProxyRegistry> constructor =
                ProxyRegistry.class.getDeclaredConstructor(ProxyServiceImpl.class, String.class);
        constructor.setAccessible(true);
        ProxyRegistry registry = constructor.newInstance(proxies, MapService.SERVICE_NAME);
        VarHandle result = PrivateFields.handle(DistributedObjectFuture.class, "proxy", DistributedObject.class);
        PrivateFields.set(
                ProxyRegistry.class, "proxies", registry, new ConcurrentHashMap<String, DistributedObjectFuture>() {
                    @Override
                    public Collection<DistributedObjectFuture> values() {
                        return maps.get().stream()
                                .map(map -> {
                                    DistributedObjectFuture done = new DistributedObjectFuture(null);
                                    result.set(done, map);
                                    return done;
                                })
                                .toList();
                    }
                });
        ((Map<String, ProxyRegistry>) PrivateFields.get(ProxyServiceImpl.class, "registries", proxies))
                .put("throughline:listed", registry);
    }

    /** Wraps the service that creates the maps of transactions. */
    public void wrapTransactions(UnaryOperator<TransactionalService> wrapper) throws ReflectiveOperationException {
        PrivateFields.wrap(MapService.class, "transactionalService", service, wrapper);
    }

    /** The new provider shares the counters of Hazelcast's own, to which the query runner goes on adding. */
    public void replaceStatistics(LocalMapStatsProvider provider) throws ReflectiveOperationException {
        Object counters =
                PrivateFields.get(LocalMapStatsProvider.class, "statsMap", context.getLocalMapStatsProvider());
        PrivateFields.set(LocalMapStatsProvider.class, "statsMap", provider, counters);
        PrivateFields.set(context.getClass(), "localMapStatsProvider", context, provider);
    }

    /** Wraps the sender of Near Cache invalidations. */
    public void wrapInvalidator(UnaryOperator<Invalidator> wrapper) throws ReflectiveOperationException {
        PrivateFields.wrap(MapNearCacheManager.class, "invalidator", context.getMapNearCacheManager(), wrapper);
    }

    /** Wraps the strategy that applies the predicates of listeners and of query caches. */
    public void wrapEventFilters(UnaryOperator<FilteringStrategy> wrapper) throws ReflectiveOperationException {
        Object events = context.getMapEventPublisher();
        Object caches = PrivateFields.get(MapEventPublisherImpl.class, "queryCacheEventPublisher", events);
        PrivateFields.wrap(MapEventPublisherImpl.class, FILTERS, events, wrapper);
        PrivateFields.set(
                QueryCacheEventPublisher.class,
                FILTERS,
                caches,
                PrivateFields.get(MapEventPublisherImpl.class, FILTERS, events));
    }

    /** Checks at the member's start that {@link #wrapAccumulator} will work. */
    public static void linkAccumulators() throws ReflectiveOperationException {
        PrivateFields.require(PartitionAccumulatorRegistry.class, ACCUMULATORS);
    }

    /** Wraps what takes one partition's events for a query cache, and returns the wrapper. */
    @SuppressWarnings("unchecked") // The field has this type.
    public static Accumulator<?> wrapAccumulator(
            PartitionAccumulatorRegistry cache, int partition, UnaryOperator<Accumulator<?>> wrapper) {
        try {
            var all = (Map<Integer, Accumulator<?>>)
                    PrivateFields.get(PartitionAccumulatorRegistry.class, ACCUMULATORS, cache);
            Accumulator<?> wrapped = null;
            while (wrapped == null) { // A migration may remove it in between.
                cache.getOrCreate(partition);
                wrapped = all.computeIfPresent(partition, (same, found) -> wrapper.apply(found));
            }
            return wrapped;
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Checks at the member's start that {@link #replaceDataStore} will work. */
    public static void linkDataStore() throws ReflectiveOperationException {
        PrivateFields.require(abstractRecordStore(), DATA_STORE);
        PrivateFields.require(abstractRecordStore(), COMPARATOR);
    }

    /** Replaces the object through which a new record store calls its map's store. */
    public static void replaceDataStore(DefaultRecordStore records, WriteThroughStore store) {
        replace(records, DATA_STORE, store);
    }

    /** Replaces what compares values for {@code replace}, {@code remove} and {@code containsValue}. Not all of them use its getter. */
    public static void replaceComparator(DefaultRecordStore records, ValueComparator comparator) {
        replace(records, COMPARATOR, comparator);
    }

    private static void replace(DefaultRecordStore records, String field, Object value) {
        try {
            PrivateFields.set(abstractRecordStore(), field, records, value);
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError(missing.toString(), missing);
        }
    }

    /** That class is not public. */
    private static Class<?> abstractRecordStore() {
        return DefaultRecordStore.class.getSuperclass().getSuperclass();
    }
}
