package io.throughline.client;

import io.throughline.client.MemberBreakers.Permit;
import io.throughline.client.MemberBreakers.Work;
import io.throughline.client.direct.DirectRead;
import io.throughline.client.direct.Sending;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.hazelcast.access.CacheReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One get: from the cache, or from the shard where the cache is slow or may be behind. What was once read directly is read
 * directly for one time to live. Thread-safe.
 */
final class ResilientRead<V> {

    private final String map;
    private final CacheReader cache;
    private final DirectRead read;
    private final RowObjects objects;
    private final Fallbacks fallbacks;
    private final CompletableFuture<Reading<V>> result = new CompletableFuture<>();
    private final AtomicBoolean decided = new AtomicBoolean();
    private final Sending sending;

    ResilientRead(String map, CacheReader cache, DirectRead read, RowObjects objects, Fallbacks fallbacks) {
        this.map = map;
        this.cache = cache;
        this.read = read;
        this.objects = objects;
        this.fallbacks = fallbacks;
        this.sending = new Sending(fallbacks.config().directTimeout());
    }

    /** @param waited for how long a read message has waited for the key's member already */
    CompletableFuture<Reading<V>> start(Duration waited) {
        if (fallbacks.overlay().has(map, read.key())) {
            fromTheShard(null, true);
            return result;
        }
        MemberBreakers breakers = fallbacks.breakers();
        Duration patience = fallbacks.config().cacheTimeout().minus(waited);
        if (patience.toNanos() <= 0) {
            fallbacks.meters().timedOut();
            fromTheShard(breakers.askIfWell(breakers.ownerOf(read.key()), read.shard(), Work.READ), false);
            return result;
        }
        Permit permit = breakers.ask(read.key(), read.shard(), Work.READ);
        if (permit == null) {
            fromTheShard(null, false);
        } else {
            fromTheCache(permit, patience);
        }
        return result;
    }

    DirectRead row() {
        return read;
    }

    CompletableFuture<Reading<V>> result() {
        return result;
    }

    /** Skips the cache, and reads with one query. All must be of one map and shard. */
    static <V> void startDirectly(List<ResilientRead<V>> reads) {
        ResilientRead<V> first = reads.get(0);
        DirectLane lane = first.fallbacks.lane(first.read.shard());
        List<CompletableFuture<DirectRead.Found>> rows = DirectRead.startTogether(
                reads.stream().map(ResilientRead::row).toList(),
                new Sending(first.fallbacks.config().directTimeout()),
                lane);
        for (int index = 0; index < reads.size(); index++) {
            reads.get(index).follow(rows == null ? null : rows.get(index), lane, null, false);
        }
    }

    private void fromTheCache(Permit permit, Duration patience) {
        CompletableFuture<Object> answer = send();
        Future<?> timeout = fallbacks.after(patience, () -> timedOut(permit));
        Stages.whenDone(answer, (value, failure) -> {
            timeout.cancel(false);
            if (failure == null) {
                found(permit, value);
            } else {
                failed(permit, failure);
            }
        });
    }

    private CompletableFuture<Object> send() {
        try {
            Runnable evicted = fallbacks.overlay().owedEviction(map, read.key());
            return evicted == null
                    ? cache.get(read.key())
                    : fallbacks
                            .invalidations()
                            .evict(map, read.key())
                            .thenComposeAsync(
                                    answer -> {
                                        evicted.run();
                                        return cache.get(read.key());
                                    },
                                    fallbacks.completions());
        } catch (RuntimeException notSent) {
            return CompletableFuture.failedFuture(notSent);
        }
    }

    private void found(Permit permit, @Nullable Object value) {
        if (decided.compareAndSet(false, true)) {
            permit.answered();
            complete(value, ServedBy.CACHE);
        }
    }

    private void failed(Permit permit, Throwable failure) {
        if (!decided.compareAndSet(false, true)) {
            return;
        }
        MemberAnswer answer = MemberAnswer.of(failure);
        switch (answer.kind()) {
            case REFUSED, REFUSED_BY_THIS_MEMBER -> {
                permit.answered();
                result.completeExceptionally(answer.refusal(failure));
            }
            case WRITTEN, LATE, LOCKED, AHEAD, ALTERED, ASK_THE_SHARD -> fromTheShard(permit, false);
        }
    }

    private void timedOut(Permit permit) {
        if (decided.compareAndSet(false, true)) {
            fallbacks.meters().timedOut();
            fromTheShard(permit, false);
        }
    }

    /**
     * @param permit null where the cache was not asked
     * @param again whether the overlay has the key: it must leave it one day, however often it is read
     */
    private void fromTheShard(@Nullable Permit permit, boolean again) {
        DirectLane lane = fallbacks.lane(read.shard());
        follow(read.start(sending, lane), lane, permit, again);
    }

    private void follow(
            @Nullable CompletableFuture<DirectRead.Found> row,
            DirectLane lane,
            @Nullable Permit permit,
            boolean again) {
        if (row == null) {
            Permit.giveBack(permit, false);
            result.completeExceptionally(
                    read.refused(ErrorCode.OVERLOADED, lane.overloaded(), "Slow down and try again.", null));
            return;
        }
        Stages.whenDone(row, (found, failure) -> {
            if (failure == null) {
                Permit.giveBack(permit, fallbacks.quick(found.begunNanos()));
                if (again) {
                    fallbacks.overlay().readAgain(map, read.key());
                } else {
                    fallbacks.overlay().add(map, read.key());
                }
                complete(found.value(), ServedBy.SHARD);
                if (permit == null && found.idles()) {
                    fallbacks.readReports().send(map, read.key(), cache);
                }
            } else {
                Permit.giveBack(permit, false);
                result.completeExceptionally(failure);
            }
        });
    }

    private void complete(@Nullable Object value, ServedBy servedBy) {
        Stages.whenDone(
                objects.<V, Reading<V>>fromRow(value, object -> new Reading<>(object, servedBy)),
                (reading, unreadable) -> {
                    if (unreadable == null) {
                        result.complete(reading);
                    } else {
                        result.completeExceptionally(unreadable);
                    }
                });
    }
}
