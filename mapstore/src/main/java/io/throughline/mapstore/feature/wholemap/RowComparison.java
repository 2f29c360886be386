package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.querycache.publisher.PartitionAccumulatorRegistry;
import com.hazelcast.query.impl.QueryableEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One scan of a shard, which finds the keys whose rows differ from what the query caches were sent. Writes go on meanwhile, so these keys
 * are only suspects, which {@link RepublishOperation} checks again.
 */
@SuppressWarnings("rawtypes") // Hazelcast's query classes use raw types.
final class RowComparison {

    /** One partition of one query cache. */
    private record Part(SentEntries sent, Predicate<QueryableEntry> filter, boolean populated) {}

    private final StoredRows rows;
    private final Map<Integer, List<Part>> parts = new HashMap<>();
    private final Map<Integer, Set<Data>> suspects = new HashMap<>();
    private long freeBytes;
    private boolean empties;

    /** @param mostBytes bounds the suspects' heap; the next scan finds the others */
    RowComparison(
            StoredRows rows, Collection<PartitionAccumulatorRegistry> caches, Set<Integer> partitions, long mostBytes) {
        this.rows = rows;
        this.freeBytes = mostBytes;
        for (PartitionAccumulatorRegistry cache : caches) {
            Predicate<QueryableEntry> filter = RepublishOperation.filterOf(cache, rows.context(), failure -> {});
            for (int partition : partitions) {
                SentEntries sent = SentEntries.follow(cache, partition);
                sent.beginScan();
                parts.computeIfAbsent(partition, absent -> new ArrayList<>())
                        .add(new Part(sent, filter, cache.getInfo().isPopulate()));
            }
        }
    }

    synchronized void compare(QueryableEntry row) {
        Data key = row.getKeyData();
        Data value = row.getValueData();
        int partition = rows.context().getNodeEngine().getPartitionService().getPartitionId(key);
        for (Part part : parts.getOrDefault(partition, List.of())) {
            if (part.sent.differs(key, value, () -> part.filter.test(row)) && (part.populated || part.sent.has(key))) {
                suspect(partition, key);
            }
        }
    }

    private void suspect(int partition, Data key) {
        if (freeBytes > 0
                && suspects.computeIfAbsent(partition, absent -> new HashSet<>())
                        .add(key)) {
            freeBytes -= AnswerBudget.bytesOf(key, null);
        }
    }

    /** Returns the suspects by partition, after the scan. A partition that has a new owner is listed even if it has no rows. */
    Map<Integer, Set<Data>> suspects() {
        // A row that has expired gets time for its own event.
        int scans = rows.table().config().rowsExpire() ? 2 : 1;
        parts.forEach((partition, ofCaches) -> ofCaches.forEach(part -> {
            part.sent.missedBy(scans).forEach(key -> suspect(partition, key));
            if (part.populated && !part.sent.isComplete()) {
                suspects.putIfAbsent(partition, new HashSet<>());
                empties = true;
            }
        }));
        return suspects;
    }

    /** Tells whether a query cache may lack entries even after the {@link #suspects} have been sent. */
    boolean leavesGaps() {
        return empties || freeBytes <= 0;
    }
}
