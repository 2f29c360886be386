package io.throughline.client;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.FallbackConfig;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of one call, each on its own way. Only so many are under way at a time: more would wait for each other for longer than
 * the cache is waited for, and then fill their shard's {@link DirectLane} by themselves.
 *
 * <p>Each shard has its own row of them. One that gives no sign of life for {@code fallback.direct-timeout} gets none of the others, as
 * each would wait for as long again.
 *
 * <p>For one thread, until it is started.
 */
final class SideBySide<K, T> {

    /** An operation that says why it wasn't sent. */
    @FunctionalInterface
    interface Refusal {
        RefusedException of(ErrorCode code, String what, String wayOut, @Nullable Throwable cause);
    }

    private record Waiting<T>(
            Supplier<CompletableFuture<T>> operation,
            Refusal refusal,
            CompletableFuture<T> result,
            boolean inProgress,
            int places) {}

    /** At each shard. */
    private static final int AT_ONCE = 64;

    private final Fallbacks fallbacks;
    private final int scale;
    private final Map<K, CompletableFuture<T>> results = new LinkedHashMap<>();
    private final Map<String, Row> rows = new ConcurrentHashMap<>();

    SideBySide(Fallbacks fallbacks) {
        this(fallbacks, 1);
    }

    /** @param scale multiplies the places, for operations that take several */
    SideBySide(Fallbacks fallbacks, int scale) {
        this.fallbacks = fallbacks;
        this.scale = scale;
    }

    /** @param operation begins it */
    void add(K key, String shard, Supplier<CompletableFuture<T>> operation, Refusal refusal) {
        add(key, shard, operation, refusal, 1);
    }

    void add(K key, String shard, Supplier<CompletableFuture<T>> operation, Refusal refusal, int places) {
        CompletableFuture<T> result = new CompletableFuture<>();
        if (results.putIfAbsent(key, result) == null) {
            rows.computeIfAbsent(shard, name -> new Row())
                    .waiting
                    .add(new Waiting<>(operation, refusal, result, false, places));
        }
    }

    /** Returns the key's result, which the caller must complete or pass to {@link #startLater}, or null if the key was added before. */
    @Nullable
    CompletableFuture<T> addForLater(K key) {
        CompletableFuture<T> result = new CompletableFuture<>();
        return results.putIfAbsent(key, result) == null ? result : null;
    }

    /**
     * Any thread may call this, after {@link #start}.
     *
     * @param inProgress whether a member has been asked already, so that a client which is closing must still finish the operation
     */
    void startLater(
            CompletableFuture<T> result,
            String shard,
            Supplier<CompletableFuture<T>> operation,
            Refusal refusal,
            boolean inProgress) {
        rows.computeIfAbsent(shard, name -> new Row()).join(new Waiting<>(operation, refusal, result, inProgress, 1));
    }

    /** One that need not be sent. */
    void addAnswered(K key, T answer) {
        results.putIfAbsent(key, CompletableFuture.completedFuture(answer));
    }

    /** One that can't be sent. */
    void add(K key, RefusedException refused) {
        results.put(key, CompletableFuture.failedFuture(refused));
    }

    /** To be called once. What comes back is in the order in which it was added. */
    Map<K, CompletableFuture<T>> start() {
        rows.values().forEach(Row::start);
        return results;
    }

    /** Those of one shard. Thread-safe once it has started. */
    private final class Row {

        private final FallbackConfig config = fallbacks.config();
        private final Queue<Waiting<T>> waiting = new ArrayDeque<>();
        /** Half of the lane's queue is left to others. */
        private final int places = scale * Math.min(AT_ONCE, config.connections() + config.queueLimit() / 2);

        private int free = places;
        private boolean starting;
        private volatile long signOfLifeNanos;

        void start() {
            signOfLifeNanos = System.nanoTime(); // to check many takes its time
            startMore();
        }

        void join(Waiting<T> late) {
            synchronized (this) {
                if (free == places && waiting.isEmpty()) {
                    signOfLifeNanos = System.nanoTime(); // A shard that was not asked has not been silent.
                }
                waiting.add(late);
            }
            startMore();
        }

        /** By one thread at a time, in a loop: those that end at once must not pile up on the stack. */
        private void startMore() {
            synchronized (this) {
                if (starting) {
                    return;
                }
                starting = true;
            }
            for (Waiting<T> next = next(); next != null; next = next()) {
                start(next);
            }
        }

        private synchronized @Nullable Waiting<T> next() {
            Waiting<T> next = free > 0 ? waiting.poll() : null;
            if (next == null) {
                starting = false;
            } else {
                free -= next.places;
            }
            return next;
        }

        private void start(Waiting<T> next) {
            if (isTooLong(signOfLifeNanos)) {
                end(next, null, silent(next));
                return;
            }
            long begun = System.nanoTime();
            Stages.whenDone(begin(next), (result, failure) -> {
                if (failure == null || !isTooLong(begun)) {
                    signOfLifeNanos = System.nanoTime();
                }
                end(next, result, failure);
                startMore();
            });
        }

        private CompletableFuture<T> begin(Waiting<T> next) {
            try {
                if (!next.inProgress) {
                    fallbacks.refuseIfClosed();
                }
                return next.operation.get();
            } catch (RuntimeException notBegun) {
                return CompletableFuture.failedFuture(notBegun);
            }
        }

        private void end(Waiting<T> ended, @Nullable T result, @Nullable Throwable failure) {
            synchronized (this) {
                free += ended.places;
            }
            if (failure == null) {
                ended.result.complete(result);
            } else {
                ended.result.completeExceptionally(failure);
            }
        }

        private boolean isTooLong(long sinceNanos) {
            return System.nanoTime() - sinceNanos >= config.directTimeout().toNanos();
        }

        private RefusedException silent(Waiting<T> next) {
            return next.refusal.of(
                    ErrorCode.SHARD_UNAVAILABLE,
                    "not sent, as the shard has answered nothing else of this call for "
                            + config.directTimeout().toMillis() + " ms (fallback.direct-timeout)",
                    "Try again when the shard has a primary and a quorum.",
                    null);
        }
    }
}
