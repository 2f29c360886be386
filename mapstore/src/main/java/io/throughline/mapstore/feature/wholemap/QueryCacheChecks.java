package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.query.Query;
import com.hazelcast.map.impl.query.QueryResult;
import com.hazelcast.map.impl.querycache.publisher.PartitionAccumulatorRegistry;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.feature.wholemap.StoredRows.Search;
import io.throughline.mapstore.heap.HeapLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the changes that nobody has told the members of. While a map has a query cache, each member regularly compares the rows of its
 * partitions with the {@link SentEntries}, and has the differences sent. Thread-safe.
 */
final class QueryCacheChecks implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(QueryCacheChecks.class);

    private static final long PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

    /** The pause is at least this many times as long as the scans before it, which bounds their load on the shards. */
    private static final int PAUSE_FOR_EACH_SCAN = 10;

    /** A scan that leaves gaps is repeated at once, so many times at most. */
    private static final int MOST_SCANS = 20;

    private final StoredCalls calls;
    private final QueryCacheRepairs repairs;
    private final MapServiceContext context;
    private final HeapLimits limits;
    private final Set<PartitionAccumulatorRegistry> filling = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService thread =
            new ScheduledThreadPoolExecutor(1, Scanners.THREADS, new ThreadPoolExecutor.DiscardPolicy());
    private final PeriodicTask checks = new PeriodicTask("checks query caches", thread::isShutdown);

    QueryCacheChecks(StoredCalls calls, QueryCacheRepairs repairs, MapServiceContext context, HeapLimits limits) {
        this.calls = calls;
        this.repairs = repairs;
        this.context = context;
        this.limits = limits;
    }

    void start() {
        checkAfter(PAUSE_NANOS);
    }

    /** Must be called before the rows for a new query cache are read. Returns what takes those rows. */
    synchronized Consumer<QueryResult> followFill(Query query) {
        @SuppressWarnings("ReferenceEquality") // Hazelcast's query has the query cache's own predicate object.
        List<PartitionAccumulatorRegistry> candidates =
                RepublishOperation.publishersOf(query.getMapName(), context).stream()
                        .filter(cache -> !cache.getInfo().isPublishable()
                                && cache.getInfo().isPopulate()
                                && cache.getInfo().getPredicate() == query.getPredicate())
                        .filter(cache -> !filling.contains(cache))
                        .toList();
        if (candidates.size() != 1) {
            return rows -> {}; // The first check sends all rows again.
        }
        PartitionAccumulatorRegistry cache = candidates.get(0);
        filling.add(cache);
        Map<Integer, SentEntries> sent = new HashMap<>();
        calls.ownPartitions().forEach(partition -> sent.put(partition, SentEntries.follow(cache, partition)));
        sent.values().forEach(entries -> entries.reset(true));
        return rows -> rows.forEach(row -> {
            SentEntries entries =
                    sent.get(context.getNodeEngine().getPartitionService().getPartitionId(row.getKey()));
            if (entries != null) {
                entries.put(row.getKey(), row.getValue());
            }
        });
    }

    private void checkAfter(long nanos) {
        var unused = thread.schedule(checks.around(this::checkAll), nanos, TimeUnit.NANOSECONDS);
    }

    private void checkAll() {
        long scanning = 0;
        try {
            List<String> maps = RepublishOperation.mapsWithQueryCaches(context).stream()
                    .filter(calls::seesRows)
                    .toList();
            filling.removeIf(cache -> cache.getInfo().isPublishable()
                    || !RepublishOperation.publishersOf(cache.getInfo().getMapName(), context)
                            .contains(cache));
            boundHeap(maps);
            for (String map : maps) {
                scanning += check(map);
            }
        } finally {
            checkAfter(Math.max(PAUSE_NANOS, PAUSE_FOR_EACH_SCAN * scanning));
        }
    }

    /** The smallest partitions keep their keys. */
    private void boundHeap(List<String> maps) {
        List<Map.Entry<SentEntries, Long>> sizes = new ArrayList<>();
        for (String map : maps) {
            for (PartitionAccumulatorRegistry cache : RepublishOperation.publishersOf(map, context)) {
                cache.getAll().forEach((partition, accumulator) -> {
                    SentEntries sent = SentEntries.behind(accumulator);
                    if (sent == null) {
                        return;
                    }
                    if (!context.getNodeEngine().getPartitionService().isPartitionOwner(partition)) {
                        sent.reset(false); // The partition was leaving when this member began to follow it.
                    }
                    sizes.add(Map.entry(sent, sent.bytes()));
                });
            }
        }
        sizes.sort(Comparator.comparingLong(Map.Entry::getValue));
        long bytes = 0;
        for (Map.Entry<SentEntries, Long> size : sizes) {
            bytes += size.getValue();
            if (bytes > limits.keysOfQueryCaches()) {
                size.getKey().dropKeys();
            }
        }
        if (bytes > limits.keysOfQueryCaches()) {
            log.warn(
                    "The keys of the query caches of {} need more than {} MiB, so some partitions of those caches no longer follow SQL."
                            + " Give the members more heap, or narrow the predicates, and create the query caches again.",
                    maps,
                    limits.keysOfQueryCaches() >> 20);
        }
    }

    /** Returns how many nanoseconds the longest scan took. A shard that fails does not stop the others. */
    private long check(String map) {
        List<PartitionAccumulatorRegistry> caches = RepublishOperation.publishersOf(map, context).stream()
                .filter(cache -> cache.getInfo().isPublishable())
                .toList();
        AtomicLong slowest = new AtomicLong();
        try {
            if (!caches.isEmpty()) {
                calls.call(
                        map,
                        rows -> rows.onShards(calls.ownPartitions(), share -> {
                            int scans = 1;
                            while (check(rows, caches, share.partitions(), slowest) && scans < MOST_SCANS) {
                                scans++;
                            }
                            return scans;
                        }));
            }
        } catch (RuntimeException failure) {
            repairs.warn(map, failure);
        }
        return slowest.get();
    }

    /** Returns whether another scan should follow at once. */
    private boolean check(
            StoredRows rows, List<PartitionAccumulatorRegistry> caches, Set<Integer> partitions, AtomicLong slowest) {
        RowComparison comparison = new RowComparison(rows, caches, partitions, limits.query());
        long began = System.nanoTime();
        try {
            rows.following(() -> rows.scan(new Search(Predicates.alwaysTrue(), partitions, true), () -> row -> {
                comparison.compare(row);
                return true;
            }));
        } finally {
            slowest.accumulateAndGet(System.nanoTime() - began, Math::max);
        }
        return CompletableFuture.allOf(comparison.suspects().entrySet().stream()
                        .map(keys -> repairs.sendDifferences(
                                rows.table().map(), keys.getKey(), List.copyOf(keys.getValue())))
                        .toArray(CompletableFuture<?>[]::new))
                // After a migration, the next check finds the same differences.
                .handle((sent, migrating) -> migrating == null && comparison.leavesGaps())
                .join();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
