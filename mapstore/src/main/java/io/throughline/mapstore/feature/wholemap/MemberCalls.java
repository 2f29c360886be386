package io.throughline.mapstore.feature.wholemap;

import static com.hazelcast.map.impl.EntryRemovingProcessor.ENTRY_REMOVING_PROCESSOR;

import com.hazelcast.core.DistributedObject;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.services.RemoteService;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.iterator.AbstractMapPartitionIterator;
import com.hazelcast.map.impl.iterator.AbstractMapQueryPartitionIterator;
import com.hazelcast.map.impl.iterator.MapEntriesWithCursor;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.proxy.MapProxyImpl;
import com.hazelcast.map.impl.proxy.NearCachedMapProxyImpl;
import com.hazelcast.map.impl.query.QueryEngine;
import com.hazelcast.map.impl.query.QueryResult;
import com.hazelcast.map.impl.query.QueryResultRow;
import com.hazelcast.map.impl.query.ResultSegment;
import com.hazelcast.projection.Projection;
import com.hazelcast.query.PartitionPredicate;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.impl.predicates.PredicateUtils;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.feature.wholemap.StoredRows.Search;
import io.throughline.mapstore.hazelcast.hook.MapHooks;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@code IMap} that a member gives to the application in which it is embedded, for a map that is written through. */
@SuppressWarnings({"rawtypes", "unchecked"}) // Hazelcast's query classes use raw types.
final class MemberCalls<K, V> extends MapProxyImpl<K, V> {

    final Runnable beforeGet;
    private final StoredCalls calls;

    private MemberCalls(String name, MapService service, NodeEngineImpl engine, StoredCalls calls, Runnable beforeGet) {
        super(name, service, engine, engine.getConfig().findMapConfig(name));
        this.calls = calls;
        this.beforeGet = beforeGet;
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    static void putInto(
            MapHooks hooks,
            NodeEngineImpl engine,
            java.util.function.Predicate<String> maps,
            StoredCalls calls,
            PartitionCalls partitions,
            Function<String, Runnable> beforeGets)
            throws ReflectiveOperationException {
        MapService service = engine.getService(MapService.SERVICE_NAME);
        hooks.wrapProxies(hazelcasts -> new RemoteService() {
            @Override
            public DistributedObject createDistributedObject(String name, UUID source, boolean local) {
                DistributedObject checked = hazelcasts.createDistributedObject(name, source, local);
                if (!maps.test(name)) {
                    return checked;
                }
                MemberCalls<?, ?> own =
                        partitions.watch(new MemberCalls<>(name, service, engine, calls, beforeGets.apply(name)));
                return checked instanceof NearCachedMapProxyImpl
                        ? partitions.watch(new NearCachedMemberCalls<>(own, engine))
                        : own;
            }

            @Override
            public void destroyDistributedObject(String name, boolean local) {
                // Hazelcast would go on passing invalidations to the destroyed Near Cache, and none to its successor.
                service.getMapServiceContext().getMapNearCacheManager().deregisterRepairingHandler(name);
                calls.destroyed(name);
                hazelcasts.destroyDistributedObject(name, local);
            }
        });
    }

    private <T> T answer(Supplier<T> fromMemory, Function<StoredRows, T> fromRows) {
        if (calls.isForMemory(name)) {
            return fromMemory.get();
        }
        incrementOtherOperationsStat();
        return calls.call(name, fromRows);
    }

    @Override
    protected Object getInternal(Object key) {
        beforeGet.run();
        return super.getInternal(key);
    }

    @Override
    protected InternalCompletableFuture<Data> getAsyncInternal(Object key) {
        beforeGet.run();
        return super.getAsyncInternal(key);
    }

    /** Hazelcast chooses the partition without the map's strategy, unless the key is serialized (5.7.0). */
    @Override
    protected InternalCompletableFuture<Data> invokeOperationAsync(
            Object key, MapOperation operation, boolean deserializes) {
        return super.invokeOperationAsync(toDataWithStrategy(key), operation, deserializes);
    }

    /** As in {@link #invokeOperationAsync}. */
    @Override
    protected boolean setTtlInternal(Object key, long ttl, TimeUnit unit) {
        return super.setTtlInternal(toDataWithStrategy(key), ttl, unit);
    }

    @Override
    public int size() {
        return answer(super::size, StoredRows::size);
    }

    @Override
    public boolean isEmpty() {
        return answer(super::isEmpty, rows -> !rows.hasAny());
    }

    @Override
    public boolean containsValueInternal(Data value) {
        return answer(
                () -> super.containsValueInternal(value),
                rows -> calls.queries(rows).containsValue(value));
    }

    @Override
    protected QueryEngine getMapQueryEngine() {
        return new StoredQueryEngine(calls, super.getMapQueryEngine());
    }

    @Override
    protected void putAllInternal(
            Map<? extends K, ? extends V> entries, @Nullable InternalCompletableFuture<Void> result, boolean load) {
        PartitionCalls.putAll(this, result, sent -> super.putAllInternal(entries, sent, load));
    }

    @Override
    public void clearInternal() {
        calls.checkClear(name);
        if (calls.isForMemory(name)) {
            super.clearInternal();
            return;
        }
        incrementOtherOperationsStat();
        calls.call(name, rows -> calls.writes(rows, null).clear());
    }

    @Override
    protected void evictAllInternal() {
        if (calls.isPlain(name)) {
            calls.call(name, rows -> calls.writes(rows, null).evictAll());
        } else {
            super.evictAllInternal();
        }
    }

    @Override
    protected boolean preDestroy() {
        calls.beforeDestroy(name, null);
        return super.preDestroy();
    }

    @Override
    protected void removeAllInternal(Predicate predicate) {
        if (calls.isForMemory(name)) {
            super.removeAllInternal(predicate);
        } else {
            executeOnEntriesInternal(ENTRY_REMOVING_PROCESSOR, predicate, new ArrayList<>());
        }
    }

    @Override
    public void executeOnEntriesInternal(EntryProcessor processor, Predicate predicate, List<Data> keysAndResults) {
        if (calls.isForMemory(name)) {
            super.executeOnEntriesInternal(processor, predicate, keysAndResults);
            return;
        }
        Search search = searchOf(predicate);
        for (Map.Entry<Data, Data> result :
                calls.call(name, rows -> calls.writes(rows, null).execute(processor, search))) {
            keysAndResults.add(result.getKey());
            keysAndResults.add(result.getValue());
        }
    }

    private Search searchOf(Predicate predicate) {
        if (!(predicate instanceof PartitionPredicate<?, ?> limited)) {
            return new Search(predicate, null, false);
        }
        handleHazelcastInstanceAwareParams(limited.getTarget());
        var keys = limited.getPartitionKeys().stream().map(this::toDataWithStrategy);
        return new Search(limited.getTarget(), partitionService.getPartitionIdSet(keys), false);
    }

    /**
     * The values come with their keys. Hazelcast would get each one, and so load the whole map into memory. A map with interceptors needs
     * those gets.
     */
    @Override
    public Iterator<Map.Entry<K, V>> iterator(int size, int partition, boolean prefetchValues) {
        if (calls.isForMemory(name)) {
            return super.iterator(size, partition, prefetchValues);
        }
        boolean withValues = prefetchValues || !calls.call(name, StoredRows::hasInterceptors);
        return new AbstractMapPartitionIterator<>(this, size, partition, withValues) {
            @Override
            protected List fetch() {
                MapEntriesWithCursor page =
                        calls.call(name, rows -> new StoredPages(rows).entries(partition, pointers, size));
                setIterationPointers(page.getBatch(), page.getIterationPointers());
                return withValues
                        ? page.getBatch()
                        : page.getBatch().stream().map(Map.Entry::getKey).toList();
            }

            @Override
            protected SerializationService getSerializationService() {
                return serializationService;
            }
        };
    }

    @Override
    public <R> Iterator<R> iterator(
            int size, int partition, Projection<? super Map.Entry<K, V>, R> projection, Predicate<K, V> predicate) {
        if (calls.isForMemory(name)) {
            return super.iterator(size, partition, projection, predicate);
        }
        PredicateUtils.checkDoesNotContainPagingPredicate(predicate, "iterator");
        handleHazelcastInstanceAwareParams(Objects.requireNonNull(projection), Objects.requireNonNull(predicate));
        return new AbstractMapQueryPartitionIterator<>(this, size, partition, predicate, projection) {
            @Override
            protected List<Data> fetch() {
                ResultSegment page = calls.call(
                        name,
                        rows -> new StoredPages(rows).projected(partition, pointers, size, predicate, projection));
                List<Data> values = ((QueryResult) page.getResult())
                        .getRows().stream().map(QueryResultRow::getValue).toList();
                setLastTableIndex(values, page.getPointers());
                return values;
            }

            @Override
            protected SerializationService getSerializationService() {
                return serializationService;
            }
        };
    }

    @Override
    protected UUID addEntryListenerInternal(
            Object listener, Predicate predicate, @Nullable Data key, boolean includeValue) {
        calls.checkListener(name, predicate);
        return super.addEntryListenerInternal(listener, predicate, key, includeValue);
    }

    @Override
    public UUID addLocalEntryListenerInternal(
            Object listener, Predicate predicate, @Nullable Data key, boolean includeValue) {
        calls.checkListener(name, predicate);
        return super.addLocalEntryListenerInternal(listener, predicate, key, includeValue);
    }
}
