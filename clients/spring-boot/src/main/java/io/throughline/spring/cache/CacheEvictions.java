package io.throughline.spring.cache;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.internal.CacheStore.Intent;
import io.throughline.spring.cache.Changes.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evicts from one cache, and sees to it that each eviction is repeated when its method or transaction ends. Until then the change has an
 * intent on a shard. A row is a key as the cache's map takes it, or null for the whole cache. Thread-safe.
 */
record CacheEvictions(GridCache cache, GridMapConfig config, CacheRows rows, CacheMeters meters, CacheContext context) {

    private static final Logger LOG = LoggerFactory.getLogger(CacheEvictions.class);
    private static final Duration PATIENCE_IN_TRANSACTION = Duration.ofSeconds(2);

    /** @param guaranteed whether the caller relies on the result being gone at once, which is how Spring evicts before a method runs */
    void evict(@Nullable Object row, Invocation call, boolean guaranteed) {
        CacheTransaction transaction = call.transaction();
        Change change = transaction == null && call.caller().isDirect() ? null : changeOf(row, call);
        boolean repeats = transaction != null && (change == null || transaction.note(change));
        if (repeats && change != null) {
            change.intent().record();
        }
        if (repeats && !guaranteed) {
            evictForNow(row);
            return;
        }
        try {
            evictNow(row);
        } catch (RuntimeException failure) {
            if (!repeats && change != null) {
                // The method's change stands, and the error handler may hide the failure.
                change.intent().carryOut();
            }
            throw failure;
        }
        if (repeats || change == null) {
            return;
        }
        if (guaranteed) {
            call.changes().evictedBefore(change.place());
        } else if (call.run().hasAnnounced()) {
            call.changes().evictedAfter(change);
        }
    }

    /** A transaction holds its locks meanwhile, and evicts again at its end. So it does not wait long for a shard that fails. */
    private void evictForNow(@Nullable Object row) {
        CompletableFuture.completedFuture(row)
                .thenCompose(this::evictAsync)
                .orTimeout(PATIENCE_IN_TRANSACTION.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.debug(
                            "cache '{}': an eviction is left to the end of its transaction", cache.getName(), failure);
                    return null;
                })
                .join();
    }

    /** Returns the change that was announced or made earlier, or else a new one. */
    private @Nullable Change changeOf(@Nullable Object row, Invocation call) {
        Change announced = call.changes().take(cache.place(row));
        Change known = announced == null ? ofTransaction(row, call) : announced;
        return known == null ? change(row) : known;
    }

    private @Nullable Change ofTransaction(@Nullable Object row, Invocation call) {
        CacheTransaction transaction = call.transaction();
        return transaction == null ? null : transaction.changeOf(cache.place(row));
    }

    /** Returns null if no row can have the key. */
    private @Nullable Change change(@Nullable Object row) {
        Intent intent = rows.intend(row);
        return intent == null ? null : new Change(cache.place(row), row, intent);
    }

    /** Has a key evicted when the method or its transaction ends, even if this application dies before that. */
    void announce(@Nullable Object row, Invocation call) {
        Change change = ofTransaction(row, call) == null ? change(row) : null;
        if (change != null && call.changes().announce(change)) {
            change.intent().record();
        }
    }

    /** @param all false if the method changes only a key that is still unknown */
    void announceAll(Invocation call, boolean all) {
        if (!all) {
            Intent intent = Objects.requireNonNull(rows.intend(null));
            call.changes().announceUnknownKey(intent);
            intent.record();
        } else if (canClear()) {
            announce(null, call);
        }
    }

    private void evictNow(@Nullable Object row) {
        if (row == null) {
            rows.clear();
        } else {
            rows.remove(row);
            meters.evictions().increment();
        }
    }

    /** Otherwise the map's clear would leave the rows of all results that are not in memory. */
    boolean canClear() {
        return config.wholeMapCalls() == WholeMapCalls.STORED;
    }

    /** Returns the changes that are evicted. The others are left to the background. */
    List<Change> evictAtEnd(List<Change> changes) {
        List<Change> evicted = new ArrayList<>();
        SharedCommits.write(changes, change -> evictAsync(change.key()), (change, failure) -> {
            Object key = change.key();
            if (failure == null) {
                evicted.add(change);
                return;
            }
            change.intent().carryOut();
            context.report(cache.getName(), "an eviction has failed, and is repeated in the background", handler -> {
                if (key == null) {
                    handler.handleCacheClearError(failure, cache);
                } else {
                    handler.handleCacheEvictError(failure, cache, key);
                }
            });
        });
        return evicted;
    }

    private CompletableFuture<Void> evictAsync(@Nullable Object row) {
        return row == null
                ? CompletableFuture.runAsync(rows::clear, Thread::startVirtualThread)
                : rows.removeAsync(row).thenRun(meters.evictions()::increment);
    }
}
