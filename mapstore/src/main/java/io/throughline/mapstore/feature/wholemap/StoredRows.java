package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.internal.namespace.impl.NodeEngineThreadLocalContext;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import com.hazelcast.query.impl.QueryableEntry;
import com.hazelcast.query.impl.getters.Extractors;
import com.hazelcast.query.impl.predicates.TruePredicate;
import com.hazelcast.spi.impl.NodeEngine;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.index.GridIndexes;
import io.throughline.mapstore.hazelcast.correction.index.TypedPredicates;
import io.throughline.mapstore.hazelcast.correction.record.LargeIntegers;
import io.throughline.mapstore.hazelcast.shared.MissingInterceptors;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.row.Comparison;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.ComparisonSql;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.ScannedRow;
import io.throughline.mapstore.table.Selection;
import io.throughline.mapstore.table.Table;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The rows of one map, as the entries that Hazelcast's predicates and aggregators take. It serves one call, on several threads. */
@SuppressWarnings({"rawtypes", "unchecked"}) // Hazelcast's query classes use raw types.
final class StoredRows {

    /**
     * What a call looks for.
     *
     * @param partitions null for all partitions
     * @param wantsValues whether the caller needs values even if the predicate does not
     */
    record Search(Predicate predicate, @Nullable Set<Integer> partitions, boolean wantsValues) {

        static Search ofAll(boolean wantsValues) {
            return new Search(Predicates.alwaysTrue(), null, wantsValues);
        }
    }

    /** Takes the matching entries of one shard. */
    interface Sink {
        /** Returns false if no shard needs to be read any further. */
        boolean take(QueryableEntry entry);

        /** The scan has failed, and what this sink holds will not be used. */
        default void discard() {}
    }

    /**
     * Some matching entries, in the order of their keys.
     *
     * @param last where the next page begins, or null if there is no further entry
     */
    record Page(List<QueryableEntry> entries, @Nullable Key last) {

        Map<Integer, Set<Data>> keysByPartition(NodeEngine engine) {
            return entries.stream()
                    .<Data>map(QueryableEntry::getKeyData)
                    .collect(Collectors.groupingBy(engine.getPartitionService()::getPartitionId, Collectors.toSet()));
        }
    }

    /** An ordered query is repeated until it has found enough matches. With a predicate, each one reads at least this many rows. */
    private static final int FEWEST_ROWS_TO_FILTER = 500;

    private final Table table;
    private final Table.Scans scans;
    private final Scanners scanners;
    private final MapServiceContext context;
    private final InternalSerializationService serialization;
    private final Extractors extractors;
    private final int pieceBytes;

    /** @param pieceBytes how many bytes of values a scan holds at a time */
    StoredRows(Table table, Scanners scanners, MapServiceContext context, int pieceBytes) {
        this.table = table;
        this.scans = table.scans(pieceBytes);
        this.scanners = scanners;
        this.context = context;
        this.serialization =
                (InternalSerializationService) context.getNodeEngine().getSerializationService();
        this.extractors = context.getExtractors(table.map());
        this.pieceBytes = pieceBytes;
    }

    Table table() {
        return table;
    }

    MapServiceContext context() {
        return context;
    }

    /** Returns the predicate that a query applies to the rows. */
    Predicate optimized(Predicate predicate) {
        return typed(listed(asMember(() -> GridIndexes.flattened(predicate, context))));
    }

    /** Lets PostgreSQL make the comparisons that members cannot make. The result can be sent to other members. */
    Predicate listed(Predicate predicate) {
        return TypedPredicates.of(context.getMapContainer(table.map())).listed(predicate, this::matchingTexts);
    }

    /** The result is for this member only. */
    Predicate typed(Predicate listed) {
        return TypedPredicates.of(context.getMapContainer(table.map())).typed(listed);
    }

    /** A table with typed columns is on one shard. */
    private List<String> matchingTexts(Comparison comparison) {
        Share share = shares(null).get(0);
        return following(() ->
                        inTurn(share, connection -> new ComparisonSql(comparison).matchingTexts(connection, table)))
                .orElseThrow(() -> new RefusedException(
                        ErrorCode.ANSWER_TOO_LARGE,
                        "predicate on map '" + table.map() + "': the comparison on '"
                                + comparison.column().field()
                                + "' matches too many different values of the type "
                                + comparison.column().type().name() + ". The limit is "
                                + ComparisonSql.MOST_TEXTS
                                + ", and less for long values. Ask for a narrower range with between, or use SQL.",
                        null));
    }

    /** Refuses a call whose result depends on interceptors that are missing. */
    void checkInterceptors() {
        MissingInterceptors.check(context.getMapContainer(table.map()));
    }

    boolean hasInterceptors() {
        checkInterceptors();
        return !context.getMapContainer(table.map())
                .getInterceptorRegistry()
                .getInterceptors()
                .isEmpty();
    }

    long count() {
        return following(() -> onShards(null, share -> inTurn(share, within(share, scans)::count))).stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** As {@link java.util.Map#size}, which stops at the largest int. */
    int size() {
        return (int) Math.min(count(), Integer.MAX_VALUE);
    }

    boolean hasAny() {
        return following(() -> onShards(
                        null,
                        share -> scanners.of(share)
                                .run(
                                        table.config(),
                                        share,
                                        connection -> within(share, scans).hasMoreThan(connection, 0))))
                .contains(true);
    }

    <T> T following(Supplier<T> reading) {
        return scanners.following(table.config(), reading);
    }

    static Table.Scans within(Share share, Table.Scans all) {
        return share.needsFilter() ? all.within(share.partitions()) : all;
    }

    /** A scan also reads the copies of a move, so they count for its turn. */
    private <T> T inTurn(Share share, Share.Query<T> scan) {
        return scanners.of(share).runInTurn(table.config(), share, scans, scan);
    }

    /** Reads each shard once, and returns a sink for each. The caller must be {@link #following} the routes. */
    <S extends Sink> List<S> scan(Search search, Supplier<S> sinks) {
        AtomicBoolean stop = new AtomicBoolean();
        return onShards(search.partitions(), share -> {
            try {
                return inTurn(share, connection -> {
                    S sink = sinks.get();
                    ScanPacer pacer =
                            new ScanPacer(context.getNodeEngine().getOperationService()::getExecutedOperationCount);
                    try {
                        within(share, scans).readAll(connection, selection(search, share), row -> {
                            QueryableEntry entry = entryOf(row, share);
                            if (matches(search, row, entry) && !sink.take(entry)) {
                                stop.set(true);
                            }
                            pacer.afterRow();
                            return !stop.get();
                        });
                    } catch (SQLException failure) {
                        sink.discard();
                        throw failure;
                    }
                    return sink;
                });
            } catch (RuntimeException failure) {
                stop.set(true); // The call fails, so the other shards' results are of no use.
                throw failure;
            }
        });
    }

    /**
     * Returns at most {@code size} entries, from whichever shards have them now. A page is empty only if it is the last one.
     *
     * @param group the partitions of a share, or those {@linkplain #groupLedBy led by} one partition
     */
    Page page(Set<Integer> group, Search search, @Nullable Key after, int size) {
        OrderedPage<QueryableEntry> page = OrderedPage.merge(
                following(() -> onShards(group, share -> {
                    // With parts of these sizes, all shards get about equally far, and little is read twice.
                    double part = (double) share.partitions().size() / group.size();
                    return partOfPage(
                            share, search, after, (int) Math.ceil(part * size), (int) Math.ceil(part * pieceBytes));
                })),
                size);
        return new Page(page.entries().stream().map(Map.Entry::getValue).toList(), page.last());
    }

    private OrderedPage<QueryableEntry> partOfPage(
            Share share, Search search, @Nullable Key after, int size, int mostBytes) {
        int expected = search.predicate() instanceof TruePredicate ? size : Math.max(size, FEWEST_ROWS_TO_FILTER);
        return inTurn(share, connection -> {
            PageFiller page = new PageFiller(share, search, size, mostBytes);
            within(share, scans).readInOrder(connection, selection(search, share), after, page::take, expected);
            return new OrderedPage<>(page.entries, page.last);
        });
    }

    private final class PageFiller {

        private final Share share;
        private final Search search;
        private final int size;
        private final int mostBytes;
        private final List<Map.Entry<Key, QueryableEntry>> entries = new ArrayList<>();
        private long bytes;
        private @Nullable Key last;

        PageFiller(Share share, Search search, int size, int mostBytes) {
            this.share = share;
            this.search = search;
            this.size = size;
            this.mostBytes = mostBytes;
        }

        boolean take(ScannedRow row) {
            QueryableEntry entry = entryOf(row, share);
            if (matches(search, row, entry)) {
                entries.add(Map.entry(row.key(), entry));
                bytes += row.key().estimatedBytes() + row.bytes() + AnswerBudget.BYTES_OF_ROW;
            }
            if (entries.size() >= size || bytes >= mostBytes) {
                last = row.key();
            }
            return last == null;
        }
    }

    private boolean matches(Search search, ScannedRow row, QueryableEntry entry) {
        Set<Integer> partitions = search.partitions();
        return (partitions == null || partitions.contains(partitionOf(row)))
                && search.predicate().apply(entry);
    }

    private int partitionOf(ScannedRow row) {
        return row.partition() == ScannedRow.NO_PARTITION
                ? context.getNodeEngine()
                        .getPartitionService()
                        .getPartitionId(row.key().toObject())
                : row.partition();
    }

    private Selection selection(Search search, Share share) {
        return new Selection(
                search.wantsValues() || !(search.predicate() instanceof TruePredicate),
                search.partitions(),
                JsonFilters.of(
                        search.predicate(), context.getMapContainer(table.map()).getMapConfig()),
                scanners.of(share).jsonIndexes());
    }

    private QueryableEntry entryOf(ScannedRow row, Share share) {
        Object column = row.column();
        Object value = column == null
                ? null
                : data(new RowAddress(table, row.key(), partitionOf(row), share.shard()).value(column));
        return new LargeIntegers.CheckedEntry(data(row.key().toObject()), value, serialization, extractors);
    }

    private Data data(Object object) {
        return serialization.toData(Serialization.forHazelcast(object));
    }

    /** @param partitions limits the work to their shards; null for all shards */
    <T> List<T> onShards(@Nullable Set<Integer> partitions, Function<Share, T> work) {
        return scanners.sideBySide(shares(partitions), share -> asMember(() -> work.apply(share)));
    }

    private List<Share> shares(@Nullable Set<Integer> partitions) {
        return Share.of(scanners.placement(), table.config(), partitions);
    }

    /** Some of Hazelcast's classes, such as the paging predicate, look for their member in the current thread. */
    <T extends @Nullable Object> T asMember(Supplier<T> work) {
        NodeEngine before = NodeEngineThreadLocalContext.getNodeEngineThreadLocalContextOrNull();
        NodeEngineThreadLocalContext.declareNodeEngineReference(context.getNodeEngine());
        try {
            return work.get();
        } finally {
            NodeEngineThreadLocalContext.destroyNodeEngineReference();
            NodeEngineThreadLocalContext.declareNodeEngineReference(before);
        }
    }

    /**
     * Iterators and {@code replaceAll} ask each partition in turn. No index leads to a partition's rows, so each request would read the
     * whole table. Instead the partitions that shared a shard when the grid was made form a group, whose first partition stands for all
     * its rows. The others are empty. No move changes the groups, so the requests of one iteration always fit together.
     *
     * @return the partitions that this one stands for, which may be none
     */
    Set<Integer> groupLedBy(int partition) {
        List<Integer> leaders = scanners.placement().leaders();
        boolean onOneShard = table.config().hasUserTable();
        return IntStream.range(0, leaders.size())
                .filter(other -> partition == (onOneShard ? 0 : leaders.get(other)))
                .boxed()
                .collect(Collectors.toSet());
    }
}
