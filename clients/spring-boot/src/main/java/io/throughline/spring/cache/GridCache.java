package io.throughline.spring.cache;

import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.row.KeyType;
import io.throughline.spring.cache.CacheContext.Invocation;
import io.throughline.spring.cache.Change.Kind;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.support.SimpleValueWrapper;

/** A map of the grid as one of Spring's caches. Inside a transaction, its changes wait for the commit. Thread-safe. */
final class GridCache implements Cache {

    private static final Logger LOG = LoggerFactory.getLogger(GridCache.class);

    private final String name;
    private final CacheRows rows;
    private final GridMapConfig config;
    private final KeyType keys;
    private final SerializedCopies copies;
    private final CacheValue values;
    private final CacheContext context;
    private final CacheMeters meters;
    private final RecentEvictions evictions = new RecentEvictions();

    /** A monitor would pin a virtual thread while the application's method runs. */
    private final ConcurrentMap<Object, Lock> loading = new ConcurrentHashMap<>();

    /** @param ttl null if results are permanent */
    GridCache(ResilientGrid grid, GridMapConfig config, @Nullable Duration ttl, CacheContext context) {
        if (config.hasUserTable()) {
            throw new GridConfigException("The cache '" + config.name()
                    + "' is a map on a table of yours, and evicting from it would delete your rows."
                    + " Take it out of throughline.cache.maps.");
        }
        this.name = config.name();
        this.config = config;
        this.context = context;
        this.keys = KeyType.of(config.keyFormat());
        this.copies = new SerializedCopies(context.hazelcast());
        this.values = new CacheValue(name, config.valueFormat(), copies);
        this.meters = CacheMeters.of(context.meters(), name);
        this.rows = new CacheRows(grid, config, ttl, values, context.hazelcast());
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public ResilientKeyedMap<Object, Object> getNativeCache() {
        return rows.map();
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        return meters.counted(read(keyOf(key), reader()));
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        Invocation call = reader();
        return unwrapped(meters.counted(
                read(keyOf(key), type == null ? call : new Invocation(Caller.reading(type), call.transaction()))));
    }

    /** Side by side, callers in this application wait for the first one's result. A transaction's result is not theirs to see. */
    @Override
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        Invocation call = reader();
        Object row = keyOf(key);
        ValueWrapper found = meters.counted(read(row, call));
        if (found != null || call.transaction() != null) {
            return unwrapped(found == null ? load(key, loader, call) : found);
        }
        // Not inside the map's compute, where a loader may not ask for other keys.
        Lock turn = loading.computeIfAbsent(row, absent -> new ReentrantLock());
        turn.lock();
        try {
            ValueWrapper meanwhile = read(row, call);
            return unwrapped(meanwhile == null ? load(key, loader, call) : meanwhile);
        } finally {
            loading.remove(row, turn);
            turn.unlock();
        }
    }

    private ValueWrapper load(Object key, Callable<?> loader, Invocation call) {
        Object result;
        try {
            result = loader.call();
        } catch (Exception e) {
            throw new ValueRetrievalException(key, loader, e);
        }
        write(key, result, call);
        return new SimpleValueWrapper(result);
    }

    @Override
    public CompletableFuture<@Nullable ValueWrapper> retrieve(Object key) {
        Invocation call = reader();
        Object row = keyOf(key);
        Change own = pending(row, call);
        return own == null
                ? rows.readAsync(row, call.caller()).thenApply(meters::counted)
                : CompletableFuture.completedFuture(meters.counted(seen(own, call)));
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        Invocation call = reader();
        return retrieve(key)
                .thenCompose(found -> found == null
                        ? loader.get().thenCompose(result -> writeAsync(key, result, call))
                        : CompletableFuture.completedFuture(GridCache.<T>unwrapped(found)));
    }

    private <T> CompletionStage<T> writeAsync(Object key, T result, Invocation call) {
        if (call.transaction() != null) {
            // The transaction may have committed already, and the write then blocks.
            return CompletableFuture.runAsync(() -> write(key, result, call), Thread::startVirtualThread)
                    .thenApply(done -> result);
        }
        return values.stored(result, call.caller())
                .map(value -> rows.putAsync(keyOf(key), value)
                        .thenApplyAsync(
                                done -> {
                                    meters.puts().increment();
                                    return result;
                                },
                                Thread::startVirtualThread))
                .orElseGet(() -> CompletableFuture.completedFuture(result));
    }

    @Override
    public void put(Object key, @Nullable Object result) {
        write(key, result, writer(result));
    }

    private void write(Object key, @Nullable Object result, Invocation call) {
        boolean replaces = call.caller().replaces();
        Optional<Object> value = values.stored(result, call.caller());
        if (value.isPresent()) {
            // A transaction's result is older by its commit, so it must not replace what others have put meanwhile.
            change(replaces || call.transaction() == null ? Kind.PUT : Kind.FILL, keyOf(key), value.get(), call);
        } else if (replaces) {
            // Otherwise the result that this one should replace would be served for ever.
            change(Kind.EVICT, keyOf(key), null, call);
        }
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object result) {
        Invocation call = reader();
        Object row = keyOf(key);
        Optional<Object> value = values.stored(result, writer(result).caller());
        if (value.isPresent() && call.transaction() == null) {
            return fill(row, value.get(), call.caller());
        }
        ValueWrapper present = read(row, call);
        if (present == null && value.isPresent()) {
            change(Kind.FILL, row, value.get(), call);
        }
        return present;
    }

    private @Nullable ValueWrapper fill(Object row, Object value, Caller caller) {
        ValueWrapper present = rows.putIfAbsent(row, value, caller);
        if (present == null) {
            meters.puts().increment();
        }
        return present;
    }

    /** Spring's {@code evictIfPresent} calls this too. */
    @Override
    public void evict(Object key) {
        change(Kind.EVICT, keyOf(key), null, reader());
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
        change(Kind.CLEAR, null, null, reader());
    }

    private void change(Kind kind, @Nullable Object row, @Nullable Object value, Invocation call) {
        CacheTransaction transaction = call.transaction();
        if (transaction == null) {
            apply(new Change(this, kind, row, value, call.caller()));
        } else {
            transaction.add(
                    row == null ? null : identity(row),
                    new Change(this, kind, row, value == null ? null : values.copy(value), call.caller()));
        }
    }

    @SuppressWarnings("NullAway") // Each kind has the parts that it needs.
    void apply(Change change) {
        switch (change.kind()) {
            case FILL -> fill(change.key(), change.value(), change.caller());
            case PUT, REFILL -> {
                if (change.caller().replaces()) {
                    evictions.note(identity(change.key()));
                }
                rows.put(change.key(), change.value());
                meters.puts().increment();
            }
            case EVICT -> {
                evictions.note(identity(change.key()));
                rows.remove(change.key());
                meters.evictions().increment();
            }
            case CLEAR -> {
                evictions.note(null);
                context.hazelcast().get().getMap(name).clear();
            }
        }
    }

    /** Tells whether this change would bring back a result that was evicted or replaced after that time of {@link RecentEvictions#now}. */
    boolean isOutdated(Change change, long since) {
        return (change.kind() == Kind.FILL || change.kind() == Kind.REFILL)
                && change.key() != null
                && evictions.includes(identity(change.key()), since);
    }

    /** The interceptor's call has long returned, so this passes a failure to the application's handler itself. */
    @SuppressWarnings("NullAway") // Each kind has the parts that it needs.
    void applyAfterTransaction(Change change) {
        try {
            try {
                apply(change);
            } catch (RuntimeException failure) {
                evictInstead(change);
                CacheErrorHandler handler = context.errors().get();
                switch (change.kind()) {
                    case FILL, REFILL, PUT -> handler.handleCachePutError(failure, this, change.key(), change.value());
                    case EVICT -> handler.handleCacheEvictError(failure, this, change.key());
                    case CLEAR -> handler.handleCacheClearError(failure, this);
                }
            }
        } catch (RuntimeException unhandled) {
            LOG.error(
                    "cache '{}': a transaction has ended, but its change of {} has failed. The cache may keep an older result until"
                            + " you evict it.",
                    name,
                    change.key() == null ? "all keys" : "the key '" + change.key() + "'",
                    unhandled);
        }
    }

    /** The grid may refuse a result, for example for its size, and the one that it should replace would then be served for ever. */
    private void evictInstead(Change change) {
        if (change.kind() == Kind.PUT || change.kind() == Kind.REFILL) {
            try {
                apply(change.as(Kind.EVICT));
            } catch (RuntimeException too) {
                LOG.debug("cache '{}': the eviction after a failed put has failed too", name, too);
            }
        }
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

    /** Keys of the format {@code any} need not have an {@code equals}. */
    private Object identity(Object row) {
        return keys.isSerialized() ? copies.bytes(row) : row;
    }

    private @Nullable ValueWrapper read(Object row, Invocation call) {
        Change own = pending(row, call);
        return own == null ? rows.read(row, call.caller()) : seen(own, call);
    }

    private @Nullable Change pending(Object row, Invocation call) {
        CacheTransaction transaction = call.transaction();
        return transaction != null && transaction.isOpen() ? transaction.seen(this, identity(row)) : null;
    }

    private @Nullable ValueWrapper seen(Change own, Invocation call) {
        Object value = own.value();
        return value == null ? null : values.found(values.copy(value), call.caller());
    }

    private Invocation reader() {
        return context.invocation(() -> Caller.reading(Object.class));
    }

    private Invocation writer(@Nullable Object result) {
        return context.invocation(() -> Caller.writing(result));
    }

    // The method's own type, or the one that the caller has named.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T> @Nullable T unwrapped(@Nullable ValueWrapper found) {
        return found == null ? null : (T) found.get();
    }
}
