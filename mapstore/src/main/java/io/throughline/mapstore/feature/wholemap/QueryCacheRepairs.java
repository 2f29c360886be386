package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.EvictAllOperationFactory;
import com.hazelcast.map.impl.querycache.publisher.PartitionAccumulatorRegistry;
import com.hazelcast.query.Predicates;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.feature.wholemap.StoredRows.Page;
import io.throughline.mapstore.feature.wholemap.StoredRows.Search;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.hazelcast.node.Evictions;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MemberCore;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Corrects query caches after rows have changed without an event: by a fallback, by a write with an unknown outcome, or by
 * SQL that the change feed has seen. Dropping the copy is enough for a get, but a query cache never asks again.
 *
 * <p>A repair that fails is repeated for as long as the map has a query cache. Thread-safe.
 */
final class QueryCacheRepairs implements MapFeature, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(QueryCacheRepairs.class);

    /** Changes are gathered for this long, so that many partitions share one scan. */
    private static final long PAUSE_MILLIS = 250;

    /** A partition's writes wait for one query with this many keys. */
    private static final int KEYS_EACH_OPERATION = 32;

    /** More waiting keys than this are replaced by their whole partition, which bounds the heap. It is also the size of a scan's page. */
    static final int MOST_KEYS = 1_000;

    private record Place(String map, int partition) {}

    /** The keys that wait in one place. They change only inside {@code waiting.compute}. */
    private static final class Doubt {
        private final Set<Data> keys = new HashSet<>();
        private boolean mayLackAnyRow;
        private boolean mayHaveAnyKeyTooMany;
    }

    private final MemberCore core;
    private final StoredCalls calls;
    private final NodeEngineImpl engine;
    private final MapServiceContext context;
    private final Map<Place, Doubt> waiting = new ConcurrentHashMap<>();
    private final Set<Place> running = ConcurrentHashMap.newKeySet();
    private final Map<Object, ChangesDuringFill> fills = new ConcurrentHashMap<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final ScheduledExecutorService thread =
            new ScheduledThreadPoolExecutor(1, Scanners.THREADS, new ThreadPoolExecutor.DiscardPolicy());
    private final PeriodicTask repairs = new PeriodicTask("repairs query caches", thread::isShutdown);
    private volatile Deadline nextWarning = Deadline.now();

    QueryCacheRepairs(MemberCore core, StoredCalls calls, MapServiceContext context) {
        this.core = core;
        this.calls = calls;
        this.engine = core.member().engine();
        this.context = context;
    }

    @Override
    public void prepare(EntryRecordStore records) {
        records.onChangedRows(keys -> rowsChanged(records.getName(), records.getPartitionId(), keys));
        records.onClearedRows(keys -> tellFills(records.getName(), records.getPartitionId(), keys));
    }

    /** @param keys null if any row of the partition may have changed */
    void rowsChanged(String map, int partition, @Nullable Collection<Data> keys) {
        note(new Place(map, partition), doubt -> {
            if (keys == null || doubt.keys.size() + keys.size() > MOST_KEYS) {
                doubt.mayLackAnyRow = true;
                doubt.mayHaveAnyKeyTooMany = true;
            } else {
                doubt.keys.addAll(keys);
            }
        });
    }

    /** Sends all rows of these partitions, to query caches that have no wrong ones. */
    void fill(String map, Collection<Integer> partitions) {
        partitions.forEach(partition -> note(new Place(map, partition), doubt -> doubt.mayLackAnyRow = true));
    }

    /** Must be called before the rows for a new query cache are read. */
    void followFills(String map) {
        for (var cache : RepublishOperation.publishersOf(map, context)) {
            ChangesDuringFill changes = new ChangesDuringFill(map, cache, this, context);
            if (!cache.getInfo().isPublishable() && fills.putIfAbsent(cache, changes) == null) {
                changes.begin(this::later, () -> fills.remove(cache));
            }
        }
    }

    /** Returns whether the rows of a new query cache may still overwrite newer events, or those keys are not yet marked for repair. */
    boolean isFilling(PartitionAccumulatorRegistry cache) {
        return !cache.getInfo().isPublishable() || fills.containsKey(cache);
    }

    private void tellFills(String map, int partition, List<Data> keys) {
        fills.values().forEach(fill -> fill.note(map, partition, keys));
    }

    private void note(Place place, Consumer<Doubt> change) {
        if (RepublishOperation.publishersOf(place.map(), context).isEmpty()) {
            return;
        }
        waiting.compute(place, (same, earlier) -> {
            Doubt doubt = earlier == null ? new Doubt() : earlier;
            change.accept(doubt);
            return doubt;
        });
        schedule();
    }

    private void schedule() {
        if (!scheduled.getAndSet(true)) {
            later(this::repairAll);
        }
    }

    private void later(Runnable work) {
        var unused = thread.schedule(repairs.around(work), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void repairAll() {
        scheduled.set(false);
        Map<String, Set<Integer>> whole = new HashMap<>();
        Map<String, Set<Integer>> stale = new HashMap<>();
        for (Place place : List.copyOf(waiting.keySet())) {
            if (running.contains(place)) {
                schedule();
                continue;
            }
            Doubt doubt = Objects.requireNonNull(waiting.remove(place));
            if (doubt.mayLackAnyRow) {
                whole.computeIfAbsent(place.map(), map -> new HashSet<>()).add(place.partition());
            }
            if (doubt.mayHaveAnyKeyTooMany) {
                stale.computeIfAbsent(place.map(), map -> new HashSet<>()).add(place.partition());
            } else if (!doubt.keys.isEmpty()) {
                repair(place, List.copyOf(doubt.keys));
            }
        }
        whole.forEach((map, partitions) -> repair(map, partitions, stale.getOrDefault(map, new HashSet<>())));
    }

    private void repair(Place place, List<Data> keys) {
        running.add(place);
        var unused = settled(place).thenCompose(done -> republish(place, keys)).whenComplete((done, failure) -> {
            running.remove(place);
            repeatIfFailed(place, keys, failure);
        });
    }

    private void repeatIfFailed(Place place, List<Data> keys, @Nullable Throwable failure) {
        if (failure != null) {
            warn(place.map(), failure);
            rowsChanged(place.map(), place.partition(), keys);
        }
    }

    /**
     * No scan finds the keys that are gone, so the keys that were sent are read again. Where those are unknown, the query caches first
     * forget the partition. Hazelcast's own evictAll makes them do that. For each partition, a client then walks through all entries of each
     * cache, and its listeners wait meanwhile (5.7.0, {@code SubscriberAccumulatorHandler}). So only what has failed is repeated.
     */
    private void repair(String map, Set<Integer> partitions, Set<Integer> stale) {
        if (!calls.seesRows(map)) {
            var unused = CompletableFuture.runAsync(() -> forget(map, stale), thread)
                    .exceptionally(failure -> {
                        warn(map, failure);
                        stale.forEach(partition -> rowsChanged(map, partition, null));
                        return null;
                    });
            return;
        }
        Set<Integer> unfilled = ConcurrentHashMap.newKeySet();
        unfilled.addAll(partitions);
        var unused = all(partitions.stream().map(partition -> settled(new Place(map, partition))))
                .thenRunAsync(
                        () -> calls.call(map, rows -> {
                            stale.removeIf(partition -> republishSentKeys(new Place(map, partition)));
                            forget(map, stale);
                            return rows.onShards(partitions, share -> {
                                republishAll(rows, share.partitions());
                                return unfilled.removeAll(share.partitions());
                            });
                        }),
                        thread)
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        warn(map, failure);
                        stale.forEach(partition -> rowsChanged(map, partition, null));
                        fill(map, unfilled);
                    }
                });
    }

    /** Returns false if it is unknown which keys a query cache has. {@link QueryCacheChecks} sees to one that is still being filled. */
    private boolean republishSentKeys(Place place) {
        Set<Data> keys = new HashSet<>();
        for (var cache : RepublishOperation.publishersOf(place.map(), context)) {
            SentEntries sent = SentEntries.behind(cache.getOrNull(place.partition()));
            if (sent != null && sent.isExact()) {
                keys.addAll(sent.keys());
            } else if (cache.getInfo().isPublishable()) {
                return false;
            }
        }
        if (!keys.isEmpty()) {
            republishOrNote(place, List.copyOf(keys)).join();
        }
        return true;
    }

    /** Empties the set if it succeeds. */
    private void forget(String map, Set<Integer> stale) {
        if (!stale.isEmpty()) {
            engine.getOperationService()
                    .invokeOnPartitionsAsync(MapService.SERVICE_NAME, new EvictAllOperationFactory(map), stale)
                    .join();
            stale.clear();
        }
    }

    /** Completes when the batches that are under way have ended. The caller of a write may give up before its batch commits. */
    private CompletableFuture<?> settled(Place place) {
        return settled(core.lanes().of(place.map(), place.partition()), System.nanoTime());
    }

    private CompletableFuture<?> settled(ShardLanes lanes, long nanos) {
        CompletableFuture<Boolean> now = CompletableFuture.completedFuture(true);
        return lanes.isWritingSince(nanos) ? now.thenComposeAsync(same -> settled(lanes, nanos), this::later) : now;
    }

    private void republishAll(StoredRows rows, Set<Integer> partitions) {
        Key after = null;
        do {
            Page page = rows.page(partitions, new Search(Predicates.alwaysTrue(), partitions, false), after, MOST_KEYS);
            all(page.keysByPartition(engine).entrySet().stream()
                            .map(keys -> republishOrNote(
                                    new Place(rows.table().map(), keys.getKey()), List.copyOf(keys.getValue()))))
                    .join();
            after = page.last();
        } while (after != null);
    }

    /** One partition that migrates must not make the whole scan begin again. */
    private CompletableFuture<?> republishOrNote(Place place, List<Data> keys) {
        return republish(place, keys).handle((done, failure) -> {
            repeatIfFailed(place, keys, failure);
            return true;
        });
    }

    /** If the partition has moved, its new owner takes over when it is told to drop the copies. */
    private CompletableFuture<?> republish(Place place, List<Data> keys) {
        if (!engine.getPartitionService().isPartitionOwner(place.partition())) {
            Evictions evictions = new Evictions(core.member());
            keys.forEach(key -> evictions.evict(place.map(), key, place.partition()));
            return CompletableFuture.completedFuture(true);
        }
        return send(place, keys, false);
    }

    /** Sends those of the keys whose rows still differ from the {@link SentEntries}. A failure is not repeated. */
    CompletableFuture<?> sendDifferences(String map, int partition, List<Data> keys) {
        return send(new Place(map, partition), keys, true);
    }

    private CompletableFuture<?> send(Place place, List<Data> keys, boolean onlyDifferences) {
        int next = Math.min(KEYS_EACH_OPERATION, keys.size());
        List<Data> some = keys.subList(0, next);
        CompletableFuture<?> first = new RepublishOperation(
                        place.map(), some, onlyDifferences, () -> tellFills(place.map(), place.partition(), some))
                .start(engine, place.partition());
        return next == keys.size()
                ? first
                : first.thenCompose(done -> send(place, keys.subList(next, keys.size()), onlyDifferences));
    }

    private static CompletableFuture<?> all(Stream<CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    void warn(String map, Throwable failure) {
        if (!thread.isShutdown() && nextWarning.hasPassed()) {
            nextWarning = Deadline.after(Duration.ofMinutes(1));
            log.warn(
                    "The query caches of map {} may differ from its rows. This member keeps trying to correct them: {}",
                    map,
                    failure.getMessage());
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
