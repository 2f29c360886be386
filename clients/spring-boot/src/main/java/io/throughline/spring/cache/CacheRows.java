package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.client.Decision;
import io.throughline.client.Reading;
import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.util.ReflectionUtils;

/** The rows of one cache, as they are outside any transaction. Thread-safe. */
final class CacheRows {

    private final ResilientKeyedMap<Object, Object> map;

    /** The same map, whose reads fail for a serialized object of an older class. */
    private final ResilientKeyedMap<Object, Object> checked;

    private final @Nullable Duration ttl;
    private final CacheValue values;

    /** @param ttl null if results are permanent */
    @SuppressWarnings("unchecked") // The cache passes only keys of the map's type.
    CacheRows(
            ResilientGrid grid,
            GridMapConfig config,
            @Nullable Duration ttl,
            CacheValue values,
            Supplier<HazelcastInstance> hazelcast) {
        Class<?> keyType = KeyType.of(config.keyFormat()).javaType();
        // Applications may cast the native cache of a map with text keys to ResilientMap.
        ResilientKeyedMap<?, Object> opened =
                keyType == String.class ? grid.map(config.name()) : grid.map(config.name(), keyType);
        this.map = (ResilientKeyedMap<Object, Object>) opened;
        this.checked = ValueType.of(config.valueFormat()).isSerialized()
                ? (ResilientKeyedMap<Object, Object>)
                        checkedMap(grid, config.name(), keyType, new SerializedFit(hazelcast))
                : map;
        this.ttl = ttl;
        this.values = values;
    }

    /** That method is not public, because whatever applications can call must stay for good. */
    private static Object checkedMap(ResilientGrid grid, String name, Class<?> keyType, SerializedFit fit) {
        Method open = Objects.requireNonNull(ReflectionUtils.findMethod(
                ResilientGrid.class, "checkedMap", String.class, Class.class, BiPredicate.class));
        ReflectionUtils.makeAccessible(open);
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(open, grid, name, keyType, fit));
    }

    ResilientKeyedMap<Object, Object> map() {
        return map;
    }

    @Nullable
    ValueWrapper read(Object key, Caller caller) {
        return found(() -> checked.get(key), caller);
    }

    CompletableFuture<@Nullable ValueWrapper> readAsync(Object key, Caller caller) {
        // On a thread of its own, as the method may run in what follows, and the map's threads must not block.
        CompletableFuture<Reading<Object>> reading = checked.getAsync(key).toCompletableFuture();
        return reading.handleAsync((done, failure) -> found(reading::join, caller), Thread::startVirtualThread);
    }

    private @Nullable ValueWrapper found(Supplier<Reading<Object>> reading, Caller caller) {
        try {
            return values.found(reading.get().value(), caller);
        } catch (RuntimeException failure) {
            return values.notFound(failure, caller);
        }
    }

    /** Returns the result that was there, or null if the value was stored. */
    @Nullable
    ValueWrapper putIfAbsent(Object key, Object value, Caller caller) {
        ValueWrapper present;
        try {
            Decision<Object> decision =
                    ttl == null ? checked.putIfAbsent(key, value) : checked.putIfAbsent(key, value, ttl);
            if (decision.applied()) {
                return null;
            }
            present = values.found(decision.current(), caller);
        } catch (RuntimeException failure) {
            present = values.notFound(failure, caller);
        }
        if (present == null) {
            // A row that cannot be read counts as absent.
            put(key, value);
        }
        return present;
    }

    void put(Object key, Object value) {
        var unused = ttl == null ? map.put(key, value) : map.put(key, value, ttl);
    }

    void remove(Object key) {
        map.remove(key);
    }
}
