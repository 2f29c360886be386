package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.IterationType;
import com.hazelcast.internal.util.SortingUtil;
import com.hazelcast.internal.util.collection.PartitionIdSet;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.query.AggregationResult;
import com.hazelcast.map.impl.query.Query;
import com.hazelcast.map.impl.query.QueryResult;
import com.hazelcast.map.impl.query.QueryResultRow;
import com.hazelcast.map.impl.query.QueryResultSizeLimiter;
import com.hazelcast.map.impl.query.Result;
import com.hazelcast.query.impl.QueryableEntry;
import com.hazelcast.query.impl.predicates.PagingPredicateImpl;
import com.hazelcast.spi.impl.NodeEngine;
import io.throughline.mapstore.feature.wholemap.StoredRows.Search;
import io.throughline.mapstore.hazelcast.shared.RowComparator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Answers a query from a map's rows, with the result that Hazelcast's query engine would have gathered from the members. */
@SuppressWarnings({"rawtypes", "unchecked"}) // Hazelcast's query classes use raw types.
record StoredQueries(StoredRows rows, AnswerBudget budget, QueryResultSizeLimiter hazelcastsLimit) {

    /** @param partitions null for all partitions */
    Result run(Query asked, @Nullable PartitionIdSet partitions) {
        return rows.following(() -> runOnce(asked, partitions));
    }

    private Result runOnce(Query asked, @Nullable PartitionIdSet partitions) {
        Query query = forSorting(asked);
        NodeEngine engine = rows.context().getNodeEngine();
        PartitionIdSet covered = partitions == null ? allPartitions(engine) : partitions;
        Search search = new Search(
                rows.optimized(query.getPredicate()), partitions, query.getIterationType() != IterationType.KEY);
        try (AnswerBudget.Claim claim = budget.open(query.getMapName())) {
            Result all = query.createResult(engine.getSerializationService(), hazelcastsLimit, covered.size());
            all.setPartitionIds(covered);
            for (Part part : rows.scan(search, () -> new Part(query, all.createSubResult(), claim))) {
                all.combine(part.complete(covered));
            }
            return all;
        }
    }

    /** A page is sorted by keys or values that the caller may not have asked for, as in {@code QueryEngineImpl.adjustQuery}. */
    private static Query forSorting(Query query) {
        if (!(query.getPredicate() instanceof PagingPredicateImpl paging)) {
            return query;
        }
        PagingPredicateImpl own = new PagingPredicateImpl(paging);
        // A client names the type in the predicate. A member's own map names it in the query.
        if (query.getIterationType() != IterationType.ENTRY || own.getIterationType() == null) {
            own.setIterationType(query.getIterationType());
        }
        return Query.of(query).predicate(own).iterationType(IterationType.ENTRY).build();
    }

    /** As in Hazelcast, a plain map of objects compares with {@code equals}. */
    boolean containsValue(Data value) {
        MapContainer map = rows.context().getMapContainer(rows.table().map());
        InMemoryFormat format = map.getMapConfig().getInMemoryFormat();
        Predicate<Data> matches = new RowComparator(map).matching(value);
        Object object = rows.table().config().isPlain() && format == InMemoryFormat.OBJECT
                ? rows.context().toObject(value)
                : null;
        return rows.following(() -> {
            AtomicBoolean found = new AtomicBoolean();
            rows.scan(Search.ofAll(true), () -> entry -> {
                if (object == null ? matches.test(entry.getValueData()) : object.equals(entry.getValue())) {
                    found.set(true);
                }
                return !found.get();
            });
            return found.get();
        });
    }

    /** The result for one shard. */
    private static final class Part implements StoredRows.Sink {

        private final Result result;
        private final AnswerBudget.Claim claim;
        private final @Nullable PagingPredicateImpl paging;
        private List<QueryableEntry> candidates = new ArrayList<>();
        private long bytes;
        private long bytesAfterTrim;

        Part(Query query, Result result, AnswerBudget.Claim claim) {
            this.result = result;
            this.claim = claim;
            this.paging = query.getPredicate() instanceof PagingPredicateImpl given ? given : null;
        }

        @Override
        public boolean take(QueryableEntry entry) {
            if (paging != null) {
                consider(entry, paging);
                return true;
            }
            result.add(entry);
            if (result instanceof QueryResult list) {
                QueryResultRow added = list.getRows().get(list.size() - 1);
                count(AnswerBudget.bytesOf(added.getKey(), added.getValue()));
            }
            return true;
        }

        /** Only the entries up to the wanted page are kept. Trimming each time that they have doubled keeps the sorting cheap. */
        private void consider(QueryableEntry entry, PagingPredicateImpl pages) {
            if (SortingUtil.compareAnchor(pages, entry, pages.getNearestAnchorEntry())) {
                candidates.add(entry);
                count(bytesOf(entry));
                if (bytes > 2 * bytesAfterTrim) {
                    trim(pages);
                }
            }
        }

        private void trim(PagingPredicateImpl pages) {
            Map.Entry<Integer, Map.Entry> anchor = pages.getNearestAnchorEntry();
            candidates = new ArrayList<>(SortingUtil.getSortedSubList(candidates, pages, anchor));
            bytesAfterTrim = candidates.stream().mapToLong(Part::bytesOf).sum();
            claim.giveBack(bytes - bytesAfterTrim);
            bytes = bytesAfterTrim;
        }

        private static long bytesOf(QueryableEntry entry) {
            return AnswerBudget.bytesOf(entry.getKeyData(), entry.getValueData());
        }

        private void count(long more) {
            bytes += more;
            claim.take(more);
        }

        @Override
        public void discard() {
            claim.giveBack(bytes);
        }

        Result complete(PartitionIdSet partitions) {
            if (paging != null) {
                trim(paging);
                candidates.forEach(result::add);
            }
            if (result instanceof AggregationResult aggregation) {
                aggregation.getAggregator().onAccumulationFinished();
            }
            result.completeConstruction(partitions);
            return result;
        }
    }

    private static PartitionIdSet allPartitions(NodeEngine engine) {
        PartitionIdSet all = new PartitionIdSet(engine.getPartitionService().getPartitionCount());
        all.complement();
        return all;
    }
}
