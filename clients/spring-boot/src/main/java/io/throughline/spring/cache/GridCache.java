package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.client.Decision;
import io.throughline.client.Reading;
import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.client.ServedBy;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.row.KeyType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.support.SimpleValueWrapper;

/** A map of the grid as one of Spring's caches. Thread-safe. */
final class GridCache implements Cache {

    private final String name;
    private final ResilientKeyedMap<Object, Object> map;
    private final GridMapConfig config;
    private final @Nullable Duration ttl;
    private final Supplier<HazelcastInstance> hazelcast;
    private final KeyType keys;
    private final SerializedCopies copies;
    private final CacheValue values;
    private final ThreadLocal<@Nullable Caller> currentMethod;
    private final ConcurrentMap<Object, Object> loading = new ConcurrentHashMap<>();

    /** @param ttl null if results are permanent */
    GridCache(
            ResilientGrid grid,
            GridMapConfig config,
            @Nullable Duration ttl,
            Supplier<HazelcastInstance> hazelcast,
            SerializedCopies copies,
            ThreadLocal<@Nullable Caller> currentMethod) {
        if (config.hasUserTable()) {
            throw new GridConfigException("The cache '" + config.name()
                    + "' is a map on a table of yours, and evicting from it would delete your rows."
                    + " Take it out of throughline.cache.maps.");
        }
        this.name = config.name();
        this.config = config;
        this.ttl = ttl;
        this.hazelcast = hazelcast;
        this.keys = KeyType.of(config.keyFormat());
        this.map = open(grid, name, keys.javaType());
        this.copies = copies;
        this.values = new CacheValue(name, config.valueFormat(), copies);
        this.currentMethod = currentMethod;
    }

    /** Applications may cast the native cache of a map with text keys to {@code ResilientMap}. */
    @SuppressWarnings("unchecked") // keyOf returns only keys of that type
    private static ResilientKeyedMap<Object, Object> open(ResilientGrid grid, String name, Class<?> keyType) {
        ResilientKeyedMap<?, Object> map = keyType == String.class ? grid.map(name) : grid.map(name, keyType);
        return (ResilientKeyedMap<Object, Object>) map;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public ResilientKeyedMap<Object, Object> getNativeCache() {
        return map;
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        return read(key, reader());
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        return unwrapped(read(key, type == null ? reader() : Caller.reading(type)));
    }

    /** Side by side, callers in this application wait for the first one's result. */
    @Override
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        Caller caller = reader();
        ValueWrapper found = read(key, caller);
        if (found != null) {
            return unwrapped(found);
        }
        // Not inside the map's compute, where a loader may not ask for other keys.
        Object turn = loading.computeIfAbsent(keyOf(key), absent -> new Object());
        synchronized (turn) {
            try {
                return unwrapped(load(key, loader, caller));
            } finally {
                loading.remove(keyOf(key), turn);
            }
        }
    }

    private ValueWrapper load(Object key, Callable<?> loader, Caller caller) {
        ValueWrapper meanwhile = read(key, caller);
        if (meanwhile != null) {
            return meanwhile;
        }
        Object result;
        try {
            result = loader.call();
        } catch (Exception e) {
            throw new ValueRetrievalException(key, loader, e);
        }
        write(key, result, caller);
        return new SimpleValueWrapper(result);
    }

    @Override
    public CompletableFuture<@Nullable ValueWrapper> retrieve(Object key) {
        Caller caller = reader();
        // On a thread of its own, as the method may run in what follows, and the map's threads must not block.
        CompletableFuture<Reading<Object>> reading = map.getAsync(keyOf(key)).toCompletableFuture();
        return reading.handleAsync((done, failure) -> found(reading::join, caller));
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        Caller caller = reader();
        return retrieve(key)
                .thenCompose(found -> found == null
                        ? loader.get().thenCompose(result -> writeAsync(key, result, caller))
                        : CompletableFuture.completedFuture(GridCache.<T>unwrapped(found)));
    }

    private <T> CompletionStage<T> writeAsync(Object key, T result, Caller caller) {
        return values.stored(result, caller)
                .map(value -> storeAsync(keyOf(key), value).thenApplyAsync(done -> result))
                .orElseGet(() -> CompletableFuture.completedFuture(result));
    }

    @Override
    public void put(Object key, @Nullable Object result) {
        write(key, result, writer(result));
    }

    private void write(Object key, @Nullable Object result, Caller caller) {
        Optional<Object> value = values.stored(result, caller);
        if (value.isPresent()) {
            store(keyOf(key), value.get());
        } else if (caller.replaces()) {
            // Otherwise the result that this one should replace would be served for ever.
            evict(key);
        }
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object result) {
        Optional<Object> value = values.stored(result, writer(result));
        if (value.isEmpty()) {
            return get(key);
        }
        ValueWrapper present;
        try {
            Decision<Object> decision = ttl == null
                    ? map.putIfAbsent(keyOf(key), value.get())
                    : map.putIfAbsent(keyOf(key), value.get(), ttl);
            if (decision.applied()) {
                return null;
            }
            present = values.found(decision.current(), reader());
        } catch (RuntimeException failure) {
            present = values.notFound(failure, reader());
        }
        if (present == null) {
            // A row that cannot be read counts as absent, and null tells the caller that its result was stored.
            store(keyOf(key), value.get());
        }
        return present;
    }

    private ServedBy store(Object key, Object value) {
        return ttl == null ? map.put(key, value) : map.put(key, value, ttl);
    }

    private CompletionStage<ServedBy> storeAsync(Object key, Object value) {
        return ttl == null ? map.putAsync(key, value) : map.putAsync(key, value, ttl);
    }

    @Override
    public void evict(Object key) {
        map.remove(keyOf(key));
    }

    /** Needs the members, as it has no fallback. Spring's {@code invalidate} calls this too. */
    @Override
    public void clear() {
        // Otherwise the map's clear would leave the rows of all results that are not in memory.
        if (config.wholeMapCalls() != WholeMapCalls.STORED) {
            throw new UnsupportedOperationException("cache '" + name
                    + "' can't be cleared as a whole (allEntries = true). Set whole-map-calls: stored for its map in"
                    + " throughline.yaml, or evict the keys.");
        }
        hazelcast.get().getMap(name).clear();
    }

    private Object keyOf(Object key) {
        if (keys.isSerialized()) {
            return CacheKey.object(name, key, copies);
        }
        // Going through the text lets a method with an int parameter use a map with long keys.
        String text = CacheKey.text(name, key);
        try {
            Object parsed = keys.parse(text);
            if (!keys.print(parsed).equals(text)) {
                throw new IllegalArgumentException(
                        "the key '" + text + "' would share its entry with " + parsed + ". Use a map with text keys");
            }
            return parsed;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("cache '" + name + "': " + e.getMessage(), e);
        }
    }

    private @Nullable ValueWrapper read(Object key, Caller caller) {
        return found(() -> map.get(keyOf(key)), caller);
    }

    private @Nullable ValueWrapper found(Supplier<Reading<Object>> reading, Caller caller) {
        try {
            return values.found(reading.get().value(), caller);
        } catch (RuntimeException failure) {
            return values.notFound(failure, caller);
        }
    }

    private Caller reader() {
        Caller method = currentMethod.get();
        return method == null ? Caller.reading(Object.class) : method;
    }

    private Caller writer(@Nullable Object result) {
        Caller method = currentMethod.get();
        return method == null ? Caller.writing(result) : method;
    }

    // The method's own type, or the one that the caller has named.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T> @Nullable T unwrapped(@Nullable ValueWrapper found) {
        return found == null ? null : (T) found.get();
    }
}
