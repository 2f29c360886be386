package io.throughline.spring.cache;

import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.internal.CacheStore;
import io.throughline.mapstore.row.KeyType;
import io.throughline.spring.cache.CacheTransaction.Result;
import io.throughline.spring.cache.Changes.Change;
import io.throughline.spring.cache.Changes.Place;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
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
import org.springframework.cache.Cache;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * A map of the grid as one of Spring's caches. It keeps two rules. Thread-safe.
 *
 * <ol>
 *   <li>A computed result is stored only if nobody has changed its key since the method, or its transaction, began. The row decides that.
 *   <li>An eviction takes place at once, and again when its transaction ends. A put in a transaction is such an eviction. Its intent is
 *       stored before the data changes, so it is not lost if this application dies.
 * </ol>
 */
final class GridCache implements Cache {

    private final String name;
    private final CacheRows rows;
    private final CacheEvictions evictions;
    private final KeyType keys;
    private final SerializedCopies copies;
    private final CacheValue values;
    private final CacheContext context;
    private final CacheMeters meters;

    /** A monitor would pin a virtual thread while the application's method runs. */
    private final ConcurrentMap<Object, Lock> loading = new ConcurrentHashMap<>();

    /** @param ttl null if results are permanent */
    GridCache(
            ResilientGrid grid, CacheStore store, GridMapConfig config, @Nullable Duration ttl, CacheContext context) {
        if (config.hasUserTable()) {
            throw new GridConfigException("The cache '" + config.name()
                    + "' is a map on a table of yours, and evicting from it would delete your rows."
                    + " Take it out of throughline.cache.maps.");
        }
        this.name = config.name();
        this.context = context;
        this.keys = KeyType.of(config.keyFormat());
        this.copies = new SerializedCopies(context.hazelcast());
        this.values = new CacheValue(name, config.valueFormat(), copies);
        this.meters = CacheMeters.of(context.meters(), name);
        this.rows = new CacheRows(grid, store, config, ttl, values, context.hazelcast());
        this.evictions = new CacheEvictions(this, config, rows, meters, context);
    }

    CacheEvictions evictions() {
        return evictions;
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
        if (call.caller().replaces()) {
            Object row = keyOf(key);
            Object value = null;
            try {
                value = values.stored(result, call.caller()).orElse(null);
            } finally {
                replace(row, value, call);
            }
            return;
        }
        Optional<Object> value = values.stored(result, call.caller());
        if (value.isPresent() && !call.run().hasRolledBackWrites()) {
            fill(keyOf(key), value.get(), call);
        }
    }

    /** @param value null for a result that cannot be cached. The one that it should replace must go all the same. */
    private void replace(Object row, @Nullable Object value, Invocation call) {
        CacheTransaction transaction = call.transaction();
        if (value == null || call.involvesTransaction()) {
            evictions.evict(row, call, false);
            if (transaction != null && value != null && !call.run().hasRolledBackWrites()) {
                transaction.keep(result(row, value, System.nanoTime()));
            }
            return;
        }
        boolean stored = false;
        try {
            if (call.caller().isDirect()) {
                putRow(row, value);
                stored = true;
            } else {
                stored = store(row, value, call);
            }
        } finally {
            // The grid may also refuse a result, for example for its size.
            if (!stored) {
                evictions.evict(row, call, false);
            }
        }
    }

    private void fill(Object row, Object value, Invocation call) {
        CacheTransaction transaction = call.transaction();
        if (transaction == null) {
            var _ = store(row, value, call);
        } else if (call.caller().isDirect() || !transaction.hasChanged(place(row))) {
            // A method may have read outside the transaction, and so have missed the transaction's change.
            transaction.keep(result(row, value, call.run().since()));
        }
    }

    private Result result(Object row, Object value, long since) {
        return new Result(place(row), row, values.copy(value), since);
    }

    /** Returns false if the row has changed since the method began. */
    private boolean store(Object row, Object value, Invocation call) {
        boolean stored = SharedCommits.join(
                counted(rows.fill(row, value, call.run().since(), call.caller().replaces())));
        Change announced = stored ? call.changes().take(place(row)) : null;
        if (announced != null) {
            announced.intent().withdraw();
        }
        return stored;
    }

    private CompletableFuture<Boolean> counted(CompletableFuture<Boolean> fill) {
        return fill.thenApply(stored -> {
            meters.puts().increment(stored ? 1 : 0);
            return stored;
        });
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
        evictKey(key, false);
    }

    /** Spring calls this for {@code beforeInvocation}. The answer false means that it is unknown whether there was a result. */
    @Override
    public boolean evictIfPresent(Object key) {
        evictKey(key, true);
        return false;
    }

    private void evictKey(Object key, boolean guaranteed) {
        Invocation call = reader();
        if (!call.announces()) {
            evictions.evict(keyOf(key), call, guaranteed);
            return;
        }
        Object row;
        try {
            row = keyOf(key);
        } catch (IllegalArgumentException _) {
            // The eviction itself reports that, unless the method mends the key.
            evictions.announceAll(call, false);
            return;
        }
        evictions.announce(row, call);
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
        if (!evictions.canClear()) {
            throw new UnsupportedOperationException("cache '" + name
                    + "' can't be cleared as a whole (allEntries = true). Set whole-map-calls: stored for its map in"
                    + " throughline.yaml, or evict the keys.");
        }
        evictions.evict(null, reader(), guaranteed);
    }

    /** @param begun the {@link System#nanoTime} of the transaction's start */
    void fillAtEnd(List<Result> results, long begun) {
        SharedCommits.write(
                results,
                result -> counted(rows.fill(result.key(), result.value(), begun, false)),
                (result, failure) -> {
                    if (failure != null) {
                        context.report(
                                name,
                                "a transaction's result is not stored",
                                handler -> handler.handleCachePutError(failure, this, result.key(), result.value()));
                    }
                });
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

    Place place(@Nullable Object row) {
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
        return own == null || !rows.isUnchanged(row, own.since())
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
