package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.core.ReadOnly;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.proxy.NearCachedMapProxyImpl;
import com.hazelcast.map.impl.query.QueryEngine;
import com.hazelcast.projection.Projection;
import com.hazelcast.query.Predicate;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import com.hazelcast.spi.impl.NodeEngineImpl;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A member's {@code IMap} with a Near Cache. It leaves the calls that need our changes to a {@link MemberCalls}, which it cannot extend. */
@SuppressWarnings("rawtypes") // Hazelcast's query classes use raw types.
final class NearCachedMemberCalls<K, V> extends NearCachedMapProxyImpl<K, V> {

    private final MemberCalls<K, V> wholeMap;

    NearCachedMemberCalls(MemberCalls<K, V> wholeMap, NodeEngineImpl engine) {
        super(
                wholeMap.getName(),
                wholeMap.getService(),
                engine,
                engine.getConfig().findMapConfig(wholeMap.getName()));
        this.wholeMap = wholeMap;
    }

    @Override
    protected V getInternal(Object key) {
        wholeMap.beforeGet.run();
        return super.getInternal(key);
    }

    @Override
    protected InternalCompletableFuture<Data> getAsyncInternal(Object key) {
        wholeMap.beforeGet.run();
        return super.getAsyncInternal(key);
    }

    @Override
    protected InternalCompletableFuture<Data> invokeOperationAsync(
            Object key, MapOperation operation, boolean deserializes) {
        return wholeMap.invokeOperationAsync(key, operation, deserializes);
    }

    @Override
    protected boolean setTtlInternal(Object key, long ttl, TimeUnit unit) {
        try {
            return wholeMap.setTtlInternal(key, ttl, unit);
        } finally {
            invalidateNearCache(getNearCache().isSerializeKeys() ? toDataWithStrategy(key) : key);
        }
    }

    @Override
    public int size() {
        return wholeMap.size();
    }

    @Override
    public boolean isEmpty() {
        return wholeMap.isEmpty();
    }

    @Override
    public boolean containsValueInternal(Data value) {
        return wholeMap.containsValueInternal(value);
    }

    @Override
    protected QueryEngine getMapQueryEngine() {
        return wholeMap.getMapQueryEngine();
    }

    @Override
    protected void putAllInternal(
            Map<? extends K, ? extends V> entries, @Nullable InternalCompletableFuture<Void> result, boolean load) {
        PartitionCalls.putAll(this, result, sent -> super.putAllInternal(entries, sent, load));
    }

    @Override
    public void clearInternal() {
        write(wholeMap::clearInternal);
    }

    @Override
    protected void evictAllInternal() {
        write(wholeMap::evictAllInternal);
    }

    @Override
    protected boolean preDestroy() {
        return wholeMap.preDestroy();
    }

    @Override
    protected void removeAllInternal(Predicate predicate) {
        write(() -> wholeMap.removeAllInternal(predicate));
    }

    @Override
    public void executeOnEntriesInternal(EntryProcessor processor, Predicate predicate, List<Data> keysAndResults) {
        Runnable call = () -> wholeMap.executeOnEntriesInternal(processor, predicate, keysAndResults);
        if (processor instanceof ReadOnly) {
            call.run();
        } else {
            write(call);
        }
    }

    private void write(Runnable call) {
        try {
            call.run();
        } finally {
            getNearCache().clear();
        }
    }

    @Override
    public Iterator<Map.Entry<K, V>> iterator(int size, int partition, boolean prefetchValues) {
        return wholeMap.iterator(size, partition, prefetchValues);
    }

    @Override
    public <R> Iterator<R> iterator(
            int size, int partition, Projection<? super Map.Entry<K, V>, R> projection, Predicate<K, V> predicate) {
        return wholeMap.iterator(size, partition, projection, predicate);
    }

    @Override
    protected UUID addEntryListenerInternal(
            Object listener, Predicate predicate, @Nullable Data key, boolean includeValue) {
        return wholeMap.addEntryListenerInternal(listener, predicate, key, includeValue);
    }

    @Override
    public UUID addLocalEntryListenerInternal(
            Object listener, Predicate predicate, @Nullable Data key, boolean includeValue) {
        return wholeMap.addLocalEntryListenerInternal(listener, predicate, key, includeValue);
    }
}
