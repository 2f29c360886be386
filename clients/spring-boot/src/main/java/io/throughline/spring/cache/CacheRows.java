package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.client.Decision;
import io.throughline.client.Reading;
import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.internal.CacheStore;
import io.throughline.mapstore.internal.CacheStore.Intent;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.util.ReflectionUtils;

/** The rows of one cache, as they are outside any transaction. Thread-safe. */
final class CacheRows {

    private static final Logger LOG = LoggerFactory.getLogger(CacheRows.class);

    private final ResilientKeyedMap<Object, Object> map;

    /** The same map, whose reads fail for a serialized object of an older class. */
    private final ResilientKeyedMap<Object, Object> checked;

    private final CacheStore.Rows guarded;
    private final String name;
    private final AtomicBoolean warnedOfInterceptor = new AtomicBoolean();
    private final @Nullable Duration ttl;
    private final CacheValue values;
    private final Supplier<HazelcastInstance> hazelcast;

    /** @param ttl null if results are permanent */
    @SuppressWarnings("unchecked") // The cache passes only keys of the map's type.
    CacheRows(
            ResilientGrid grid,
            CacheStore store,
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
                        callHidden(grid, "checkedMap", config.name(), keyType, new SerializedFit(hazelcast))
                : map;
        this.guarded = store.open(config.name());
        this.name = config.name();
        this.ttl = ttl;
        this.values = values;
        this.hazelcast = hazelcast;
    }

    static CacheStore storeOf(ResilientGrid grid, Predicate<String> isCache) {
        return (CacheStore) callHidden(grid, "cacheStore", isCache);
    }

    /** Those methods are not public, because whatever applications can call must stay for good. */
    private static Object callHidden(ResilientGrid grid, String name, Object... arguments) {
        Method method =
                Objects.requireNonNull(ReflectionUtils.findMethod(ResilientGrid.class, name, (Class<?>[]) null));
        ReflectionUtils.makeAccessible(method);
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(method, grid, arguments));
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

    /** See {@link CacheStore.Rows#fill}. */
    CompletableFuture<Boolean> fill(Object key, Object value, long since, boolean replaces) {
        return guarded.fill(key, value, ttl, since, replaces).exceptionally(failure -> {
            if (!(failure.getCause() instanceof RefusedException refused)
                    || refused.code() != ErrorCode.MAP_INTERCEPTED) {
                throw new CompletionException(failure.getCause());
            }
            if (!warnedOfInterceptor.getAndSet(true)) {
                LOG.warn(
                        "cache '{}' stores no results of methods, because its map has an interceptor. Only a shard can tell that a"
                                + " result is outdated, and only a member can run the interceptor. Use a map without one.",
                        name);
            }
            return false;
        });
    }

    boolean isUnchanged(Object key, long since) {
        return guarded.isUnchanged(key, since);
    }

    /** @param key null for all keys. The result is null if no row can have the key. */
    @Nullable
    Intent intend(@Nullable Object key) {
        try {
            return guarded.intend(key);
        } catch (RefusedException refused) {
            if (refused.code() == ErrorCode.KEY_INVALID) {
                return null;
            }
            throw refused;
        }
    }

    void remove(Object key) {
        map.remove(key);
    }

    CompletableFuture<?> removeAsync(Object key) {
        return map.removeAsync(key).toCompletableFuture();
    }

    void clear() {
        guarded.markCleared();
        hazelcast.get().getMap(name).clear();
    }
}
