package io.throughline.client.direct;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.internal.CacheStore;
import io.throughline.mapstore.table.IntentRows;
import io.throughline.mapstore.table.IntentRows.Row;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an application's intended evictions on the shards, and carries out those of applications that have died.
 *
 * <p><b>Invariant.</b> From {@link Intent#record} until its eviction has taken place, an intent is a durable row on some shard. This process
 * renews the row's {@linkplain IntentRows#LEASE lease} every second. Whoever finds it overdue takes it over, and evicts. A process that has
 * only stalled writes its row again, so a mistake about its death costs one needless eviction.
 *
 * <p>Concurrent callers share a commit, and the rows of finished evictions are deleted with the next one. Each shard has its own round, so a
 * silent shard holds up nothing on the others. Thread-safe.
 */
final class EvictionIntents implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EvictionIntents.class);
    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(1);

    /** Any shard can hold an intent, so nobody should wait for one that has just failed. */
    private static final Duration AVOIDED_AFTER_FAILURE = Duration.ofSeconds(30);

    private final CacheShards shards;
    private final Function<String, @Nullable DirectMap> caches;
    private final Function<Row, CompletableFuture<?>> evictor;
    private final Set<Intent> open = ConcurrentHashMap.newKeySet();
    private final Map<String, Lane> lanes = new ConcurrentHashMap<>();
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("throughline-cache-intents"));
    private final PeriodicTask rounds = new PeriodicTask("keeps the caches' evictions", timer::isShutdown);

    /**
     * @param caches returns null for a map that is no cache of this application
     * @param evictor starts an intent's eviction without blocking
     */
    EvictionIntents(
            CacheShards shards,
            Function<String, @Nullable DirectMap> caches,
            Function<Row, CompletableFuture<?>> evictor) {
        this.shards = shards;
        this.caches = caches;
        this.evictor = evictor;
    }

    /** Returns when the overdue evictions have been tried, so that a starting application reads none of their results. */
    void start() {
        shards.names().forEach(shard -> lane(shard).round());
        evictAbandoned().forEach(CompletableFuture::join);
        long millis = BETWEEN_ROUNDS.toMillis();
        var _ = timer.scheduleWithFixedDelay(rounds.around(this::round), millis, millis, TimeUnit.MILLISECONDS);
    }

    /** @param shard the one to try first, or null */
    CacheStore.Intent intend(Row row, @Nullable String shard) {
        return new Intent(row, shard);
    }

    private Lane lane(String shard) {
        return lanes.computeIfAbsent(shard, Lane::new);
    }

    private void round() {
        List<String> names = shards.names();
        lanes.keySet().retainAll(names);
        names.forEach(shard -> inBackground(shard, () -> {
            lane(shard).round();
            var _ = evictAbandoned();
        }));
        inBackground("", () -> recordTheRest(names));
    }

    /** These are the intents that no shard has accepted, and those of a shard that has been removed. */
    private void recordTheRest(List<String> names) {
        for (Intent intent : open) {
            if (intent.isRecordedNowhere(names) && intent.tryAllShards() != null) {
                return;
            }
        }
    }

    /** Does nothing while the previous task of that name is running. */
    private void inBackground(String name, Runnable task) {
        if (running.add(name)) {
            Thread.startVirtualThread(() -> {
                rounds.run(task::run);
                running.remove(name);
            });
        }
    }

    private List<CompletableFuture<?>> evictAbandoned() {
        List<CompletableFuture<?>> started = new ArrayList<>();
        for (Intent intent : open) {
            if (intent.takeIfAbandoned()) {
                started.add(intent.evict());
            }
        }
        return started;
    }

    /** Deletes the rows of finished evictions. The others stay, and another application carries them out. */
    @Override
    public void close() {
        timer.shutdownNow();
        lanes.values().forEach(lane -> lane.write(null, false));
    }

    private final class Intent implements CacheStore.Intent {

        private final Row row;
        private volatile @Nullable String shard;
        private volatile boolean recorded;
        private volatile boolean underWay = true;
        private volatile boolean withdrawn;
        private volatile boolean old;
        private boolean abandoned;

        Intent(Row row, @Nullable String shard) {
            this.row = row;
            this.shard = shard;
        }

        @Override
        public void record() {
            if (!open.add(this)) {
                return;
            }
            if (withdrawn) {
                open.remove(this);
                return;
            }
            SQLException failure = tryAllShards();
            if (failure != null) {
                throw new RefusedException(
                        ErrorCode.SHARD_UNAVAILABLE,
                        "no shard could record a change of the cache '"
                                + row.table().map() + "', so its eviction could be lost: " + failure.getMessage()
                                + ". Try again when a shard is back.",
                        failure);
            }
        }

        /** Returns the last failure if no shard has stored it. */
        @Nullable
        SQLException tryAllShards() {
            String first = shard;
            SQLException failure = null;
            recorded = false;
            underWay = true;
            // The flags are copied, because they may change during the sort.
            List<Lane> all = shards.names().stream()
                    .map(name -> Map.entry(lane(name), (lane(name).isAvoided() ? 2 : 0) + (name.equals(first) ? 0 : 1)))
                    .sorted(Comparator.comparingInt(Map.Entry::getValue))
                    .map(Map.Entry::getKey)
                    .toList();
            for (Lane lane : all) {
                shard = lane.shard;
                failure = lane.record(this);
                if (failure == null) {
                    recorded = true;
                    break;
                }
                // Only the answer may have been lost.
                lane.finished.add(row.id());
            }
            underWay = false;
            if (withdrawn) {
                withdraw();
            }
            return failure;
        }

        boolean isRecordedNowhere(List<String> names) {
            return !underWay && !(recorded && names.contains(shard));
        }

        @Override
        public void withdraw() {
            withdrawn = true;
            open.remove(this);
            String where = shard;
            if (where != null && recorded) {
                lane(where).finished.add(row.id());
            }
        }

        @Override
        public synchronized void carryOut() {
            abandoned = true;
            underWay = false;
            open.add(this);
        }

        @Override
        public void carryOutNow() {
            var _ = evict().join();
        }

        CompletableFuture<Boolean> evict() {
            return evictor.apply(row).handle((_, failure) -> {
                evicted(failure);
                return failure == null;
            });
        }

        synchronized boolean takeIfAbandoned() {
            boolean was = abandoned;
            abandoned = false;
            return was;
        }

        private void evicted(@Nullable Throwable failure) {
            if (failure == null) {
                withdraw();
            } else if ((failure instanceof CompletionException ? failure.getCause() : failure)
                            instanceof RefusedException refused
                    && refused.code() == ErrorCode.ACCESS_DENIED) {
                // The row stays, for an application that has the right.
                open.remove(this);
                log.warn(
                        "An eviction from the cache '{}' is left to others.",
                        row.table().map(),
                        refused);
            } else {
                log.debug(
                        "An eviction from the cache '{}' is tried again.",
                        row.table().map(),
                        failure);
                carryOut();
            }
        }
    }

    private record Waiting(Intent intent, CompletableFuture<@Nullable SQLException> failure) {}

    /** The writes of intents to one shard. Whoever has the lock commits all that wait. */
    private final class Lane {

        private final String shard;
        private final Lock writing = new ReentrantLock();
        private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
        private final Queue<UUID> finished = new ConcurrentLinkedQueue<>();
        private volatile Deadline avoided = Deadline.after(Duration.ZERO);

        Lane(String shard) {
            this.shard = shard;
        }

        @Nullable
        SQLException record(Intent intent) {
            Waiting own = new Waiting(intent, new CompletableFuture<>());
            waiting.add(own);
            write(own, false);
            return own.failure().join();
        }

        boolean isAvoided() {
            return !avoided.hasPassed();
        }

        void round() {
            write(null, true);
            try {
                List<Row> claimed = shards.claimOverdue(shard, caches);
                claimed.forEach(this::takeOver);
            } catch (SQLException failure) {
                avoided = Deadline.after(AVOIDED_AFTER_FAILURE);
                log.debug("The overdue evictions on {} could not be read.", shard, failure);
            }
        }

        private void takeOver(Row row) {
            log.info(
                    "An application has ended or stalled while it changed data, so {} of the cache '{}' is evicted.",
                    row.key() == null ? "every result" : "a result",
                    row.table().map());
            Intent intent = new Intent(row, shard);
            intent.recorded = true;
            intent.carryOut();
        }

        /** @param own the call is needless if another thread has written this one meanwhile */
        void write(@Nullable Waiting own, boolean renews) {
            writing.lock();
            try {
                if (own == null || !own.failure().isDone()) {
                    commit(drained(finished), drained(waiting), renews);
                }
            } finally {
                writing.unlock();
            }
        }

        private void commit(List<UUID> deleted, List<Waiting> added, boolean renews) {
            Map<UUID, Row> rows = new HashMap<>();
            added.forEach(each -> rows.put(each.intent().row.id(), each.intent().row));
            if (renews) {
                for (Intent intent : open) {
                    if (intent.recorded && shard.equals(intent.shard)) {
                        // Most intents end before their second round.
                        if (intent.old) {
                            rows.put(intent.row.id(), intent.row);
                        }
                        intent.old = true;
                    }
                }
            }
            SQLException failure =
                    rows.isEmpty() && deleted.isEmpty() ? null : send(List.copyOf(rows.values()), deleted);
            added.forEach(each -> each.failure().complete(failure));
        }

        private @Nullable SQLException send(List<Row> rows, List<UUID> deleted) {
            try {
                shards.writeIntents(shard, rows, deleted);
                return null;
            } catch (SQLException | RuntimeException failure) {
                avoided = Deadline.after(AVOIDED_AFTER_FAILURE);
                finished.addAll(deleted);
                return failure instanceof SQLException ofShard ? ofShard : new SQLException(failure);
            }
        }
    }

    private static <T> List<T> drained(Queue<T> queue) {
        List<T> items = new ArrayList<>();
        for (T item = queue.poll(); item != null; item = queue.poll()) {
            items.add(item);
        }
        return items;
    }
}
