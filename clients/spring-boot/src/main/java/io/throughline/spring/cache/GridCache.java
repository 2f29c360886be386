package io.throughline.spring.cache;

import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.row.KeyType;
import io.throughline.spring.cache.CacheTransaction.Place;
import io.throughline.spring.cache.CacheTransaction.Result;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * A map of the grid as one of Spring's caches. It keeps two rules. Thread-safe.
 *
 * <ol>
 *   <li>A computed result is stored only if this application has not changed its key since the method, or its transaction, began.
 *   <li>An eviction takes place at once, and again when its transaction ends. A put in a transaction is such an eviction.
 * </ol>
 */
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
    private final RecentChanges changes = new RecentChanges();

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
        return unwrapped(meters.counted(read(keyOf(key), type == null ? call : call.as(Caller.reading(type)))));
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
        return isPrivate(row, call)
                ? CompletableFuture.completedFuture(meters.counted(seen(row, call)))
                : rows.readAsync(row, call.caller()).thenApply(meters::counted);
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
        return CompletableFuture.runAsync(() -> write(key, result, call), Thread::startVirtualThread)
                .thenApply(_ -> result);
    }

    @Override
    public void put(Object key, @Nullable Object result) {
        write(key, result, writer(result));
    }

    private void write(Object key, @Nullable Object result, Invocation call) {
        Optional<Object> value = values.stored(result, call.caller());
        if (call.caller().replaces()) {
            replace(keyOf(key), value.orElse(null), call);
        } else if (value.isPresent() && !call.run().hasRolledBackWrites()) {
            fill(keyOf(key), value.get(), call);
        }
    }

    /** @param value null for a result that cannot be cached. The one that it should replace must go all the same. */
    private void replace(Object row, @Nullable Object value, Invocation call) {
        if (value == null || call.involvesTransaction()) {
            evict(row, call, false);
            if (value != null && !call.run().hasRolledBackWrites()) {
                var _ = keep(row, value, call, System.nanoTime());
            }
            return;
        }
        boolean stored = false;
        try {
            stored = store(row, changes.noteAfter(identity(row), call.run().since()), () -> putRow(row, value));
        } finally {
            // The grid may also refuse a result, for example for its size.
            if (!stored) {
                remove(row);
            }
        }
    }

    private void fill(Object row, Object value, Invocation call) {
        CacheTransaction transaction = call.transaction();
        if (transaction == null) {
            var _ = store(row, call.run().since(), () -> putRow(row, value));
            return;
        }
        // The method may have read outside the transaction, and so have missed the transaction's change.
        boolean missesChange = !call.caller().isDirect() && transaction.hasChanged(place(row));
        if (!missesChange && keep(row, value, call, call.run().since())) {
            fillAfterTransaction(
                    new Result(row, value, call.caller(), call.run().since()), transaction.begun());
        }
    }

    /** Returns true if the call's transaction has committed already. */
    private boolean keep(Object row, Object value, Invocation call, long since) {
        CacheTransaction transaction = call.transaction();
        return transaction != null
                && transaction.keep(place(row), new Result(row, values.copy(value), call.caller(), since));
    }

    /**
     * Writes a result unless its key has changed since a time. A change is noted before it is sent. So one that is noted after the
     * second look reaches the row after this write.
     *
     * @return false if nothing was written
     */
    private boolean store(Object row, long since, Runnable write) {
        Object identity = identity(row);
        if (changes.includes(identity, since)) {
            return false;
        }
        try {
            write.run();
        } finally {
            if (changes.includes(identity, since)) {
                remove(row);
            }
        }
        return true;
    }

    private void putRow(Object row, Object value) {
        rows.put(row, value);
        meters.puts().increment();
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object result) {
        Invocation call = reader();
        Object row = keyOf(key);
        Optional<Object> value = values.stored(result, writer(result).caller());
        if (value.isPresent() && call.transaction() == null) {
            return putRowIfAbsent(row, value.get(), call.caller());
        }
        ValueWrapper present = read(row, call);
        if (present == null && value.isPresent()) {
            fill(row, value.get(), call);
        }
        return present;
    }

    private @Nullable ValueWrapper putRowIfAbsent(Object row, Object value, Caller caller) {
        ValueWrapper present = rows.putIfAbsent(row, value, caller);
        if (present == null) {
            meters.puts().increment();
        }
        return present;
    }

    @Override
    public void evict(Object key) {
        evict(keyOf(key), reader(), false);
    }

    /** Spring calls this for {@code beforeInvocation}. The answer false means that it is unknown whether there was a result. */
    @Override
    public boolean evictIfPresent(Object key) {
        evict(keyOf(key), reader(), true);
        return false;
    }

    /**
     * @param row null for the whole cache
     * @param guaranteed whether the caller relies on the result being gone at once, which is how Spring evicts before a method runs
     */
    private void evict(@Nullable Object row, Invocation call, boolean guaranteed) {
        CacheTransaction transaction = call.transaction();
        boolean repeats = transaction != null && transaction.noteChange(place(row), row);
        if (guaranteed) {
            call.run().afterOwnTransactions(() -> evictAfterTransaction(row));
        }
        try {
            evictNow(row);
        } catch (RuntimeException failure) {
            if (guaranteed || !repeats) {
                throw failure;
            }
            LOG.debug("cache '{}': an eviction has failed, and is repeated when its transaction ends", name, failure);
        }
    }

    private void evictNow(@Nullable Object row) {
        changes.note(row == null ? null : identity(row));
        if (row == null) {
            context.hazelcast().get().getMap(name).clear();
        } else {
            remove(row);
        }
    }

    private void remove(Object row) {
        rows.remove(row);
        meters.evictions().increment();
    }

    /** Needs the members, as it has no fallback. */
    @Override
    public void clear() {
        clear(false);
    }

    @Override
    public boolean invalidate() {
        clear(true);
        return false;
    }

    private void clear(boolean guaranteed) {
        // Otherwise the map's clear would leave the rows of all results that are not in memory.
        if (config.wholeMapCalls() != WholeMapCalls.STORED) {
            throw new UnsupportedOperationException("cache '" + name
                    + "' can't be cleared as a whole (allEntries = true). Set whole-map-calls: stored for its map in"
                    + " throughline.yaml, or evict the keys.");
        }
        evict(null, reader(), guaranteed);
    }

    /** @param row null for the whole cache */
    void evictAfterTransaction(@Nullable Object row) {
        afterTransaction(row, () -> evictNow(row), (handler, failure) -> {
            if (row == null) {
                handler.handleCacheClearError(failure, this);
            } else {
                handler.handleCacheEvictError(failure, this, row);
            }
        });
    }

    /** The result is older by the commit, so it does not replace what another application has put meanwhile. */
    void fillAfterTransaction(Result result, long begun) {
        afterTransaction(
                result.key(),
                () -> store(result.key(), begun, () -> putRowIfAbsent(result.key(), result.value(), result.caller())),
                (handler, failure) -> handler.handleCachePutError(failure, this, result.key(), result.value()));
    }

    /** The interceptor's call has long returned, so this passes a failure to the application's handler itself. */
    private void afterTransaction(
            @Nullable Object row, Runnable change, BiConsumer<CacheErrorHandler, RuntimeException> onFailure) {
        try {
            try {
                change.run();
            } catch (RuntimeException failure) {
                onFailure.accept(context.errors().get(), failure);
            }
        } catch (RuntimeException unhandled) {
            LOG.error(
                    "cache '{}': a transaction has ended, but its change of {} has failed. The cache may keep an older result until"
                            + " you evict it.",
                    name,
                    row == null ? "all keys" : "the key '" + row + "'",
                    unhandled);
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

    private Place place(@Nullable Object row) {
        return new Place(this, row == null ? null : identity(row));
    }

    private @Nullable ValueWrapper read(Object row, Invocation call) {
        return isPrivate(row, call) ? seen(row, call) : rows.read(row, call.caller());
    }

    /** Tells whether the call's transaction sees another result than others do. */
    private boolean isPrivate(Object row, Invocation call) {
        CacheTransaction transaction = call.transaction();
        if (transaction == null) {
            return false;
        }
        Place place = place(row);
        return transaction.hasChanged(place) || transaction.resultOf(place) != null;
    }

    private @Nullable ValueWrapper seen(Object row, Invocation call) {
        Result own = Objects.requireNonNull(call.transaction()).resultOf(place(row));
        return own == null || changes.includes(identity(row), own.since())
                ? null
                : values.found(values.copy(own.value()), call.caller());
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
