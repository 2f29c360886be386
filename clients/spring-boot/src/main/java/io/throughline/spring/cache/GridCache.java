package io.throughline.spring.cache;

import io.throughline.client.Decision;
import io.throughline.client.ResilientMap;
import io.throughline.mapstore.config.ValueFormat;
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
    private final ResilientMap<Object> map;
    private final CacheValue values;
    private final ThreadLocal<@Nullable Caller> currentMethod;
    private final ConcurrentMap<String, Object> loading = new ConcurrentHashMap<>();

    GridCache(String name, ResilientMap<Object> map, ValueFormat format, ThreadLocal<@Nullable Caller> currentMethod) {
        this.name = name;
        this.map = map;
        this.values = new CacheValue(name, format);
        this.currentMethod = currentMethod;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public ResilientMap<Object> getNativeCache() {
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
        Object turn = loading.computeIfAbsent(text(key), text -> new Object());
        synchronized (turn) {
            try {
                return unwrapped(load(key, loader, caller));
            } finally {
                loading.remove(text(key), turn);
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
        return map.getAsync(text(key))
                .thenApplyAsync(reading -> values.found(reading.value(), caller))
                .toCompletableFuture();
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
                .map(value -> map.putAsync(text(key), value).thenApplyAsync(done -> result))
                .orElseGet(() -> CompletableFuture.completedFuture(result));
    }

    @Override
    public void put(Object key, @Nullable Object result) {
        write(key, result, writer(result));
    }

    private void write(Object key, @Nullable Object result, Caller caller) {
        Optional<Object> value = values.stored(result, caller);
        if (value.isPresent()) {
            map.put(text(key), value.get());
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
        Decision<Object> decision = map.putIfAbsent(text(key), value.get());
        if (decision.applied()) {
            return null;
        }
        ValueWrapper present = values.found(decision.current(), reader());
        if (present == null) {
            // A row that cannot be read counts as absent, and null tells the caller that its result was stored.
            map.put(text(key), value.get());
        }
        return present;
    }

    @Override
    public void evict(Object key) {
        map.remove(text(key));
    }

    /** There is no such thing: a map's {@code clear} leaves the rows of what isn't in memory. */
    @Override
    public void clear() {
        throw new UnsupportedOperationException(
                "cache '" + name + "' can't be cleared as a whole (allEntries = true). Evict"
                        + " the keys; or delete the rows by SQL on each shard, which is seen when the maps' time to live has passed.");
    }

    private String text(Object key) {
        return CacheKey.text(name, key);
    }

    private @Nullable ValueWrapper read(Object key, Caller caller) {
        return values.found(map.get(text(key)).value(), caller);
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
