package io.throughline.mapstore.hazelcast.correction.index;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.impl.IndexProvider;
import com.hazelcast.query.impl.IndexRegistry;
import com.hazelcast.query.impl.predicates.FlatteningVisitor;
import com.hazelcast.query.impl.predicates.IndexAwarePredicate;
import com.hazelcast.query.impl.predicates.PagingPredicateImpl;
import com.hazelcast.query.impl.predicates.QueryOptimizer;
import com.hazelcast.query.impl.predicates.VisitablePredicate;
import com.hazelcast.spi.properties.ClusterProperty;
import io.throughline.mapstore.hazelcast.hook.Hooks;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Gives our maps {@link TolerantIndex}es, and has a query scan its map while one of them lacks an entry.
 *
 * <p>The optimizer makes this decision, because Hazelcast asks it once for each query. An index's marks of indexed partitions would not
 * do: Hazelcast skips them for the inner parts of an {@code and} or an {@code or} ({@code SKIP_PARTITIONS_COUNT_CHECK}, 5.7.0).
 *
 * <p>Thread-safe.
 */
public final class GridIndexes implements QueryOptimizer {

    private final QueryOptimizer hazelcasts;
    private final MapServiceContext context;
    private final SerializationService serialization;

    private GridIndexes(QueryOptimizer hazelcasts, MapServiceContext context) {
        this.hazelcasts = hazelcasts;
        this.context = context;
        this.serialization = context.getNodeEngine().getSerializationService();
    }

    /**
     * To be called before the first of the maps is used: a map keeps the index provider that it finds.
     *
     * @param others the maps that get such indexes and filters although they are not stored
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    public static void putInto(
            Hooks hooks,
            MapServiceContext context,
            java.util.function.Predicate<String> maps,
            java.util.function.Predicate<String> others,
            Consumer<String> beforeSqlScan)
            throws ReflectiveOperationException {
        // The optimizer comes first: without it, an index that leaves entries out would give wrong answers.
        hooks.queries().wrapOptimizer(hazelcasts -> new GridIndexes(hazelcasts, context));
        hooks.queries()
                .wrapIndexProvider(hazelcasts -> tolerant(hazelcasts, maps.or(others), map -> {
                    if (maps.test(map)) {
                        beforeSqlScan.accept(map);
                    }
                }));
        hooks.maps().wrapEventFilters(new TolerantFilters(context, others)::like);
    }

    private static IndexProvider tolerant(
            IndexProvider plain, java.util.function.Predicate<String> maps, Consumer<String> beforeSqlScan) {
        return (node, config, extractors, serialization, copying, stats, partitions, partition, map) -> maps.test(map)
                ? new TolerantIndex(
                        node,
                        config,
                        serialization,
                        extractors,
                        copying,
                        stats,
                        partitions,
                        map,
                        () -> beforeSqlScan.accept(map))
                : plain.createIndex(
                        node, config, extractors, serialization, copying, stats, partitions, partition, map);
    }

    @Override
    public <K, V> Predicate<K, V> optimize(Predicate<K, V> predicate, IndexRegistry indexes) {
        boolean entriesLack = Arrays.stream(indexes.getIndexes())
                .anyMatch(index -> index instanceof TolerantIndex tolerant && tolerant.lacksEntries());
        MapContainer map = context.getExistingMapContainer(indexes.getMapName());
        TypedPredicates types = map == null ? null : TypedPredicates.of(map);
        if (types == null || types.columns().isEmpty()) {
            return entriesLack ? scanning(predicate, copy -> copy) : hazelcasts.optimize(predicate, indexes);
        }
        return entriesLack
                ? scanning(predicate, types::typed)
                : hazelcasts.optimize(types.typed(flattened(predicate, context)), indexes);
    }

    /**
     * Hazelcast's optimizer turns {@code not(a > 1)} into {@code a <= 1}, which differs for an entry without {@code a} ({@code
     * RuleBasedQueryOptimizer}, 5.7.0). This applies that rule alone. The others serve indexes in memory, and change no result.
     */
    @SuppressWarnings("unchecked") // Hazelcast's visitors use raw types.
    public static <K, V> Predicate<K, V> flattened(Predicate<K, V> predicate, MapServiceContext context) {
        String optimizer = context.getNodeEngine().getProperties().getString(ClusterProperty.QUERY_OPTIMIZER_TYPE);
        return optimizer.equals("RULES") && predicate instanceof VisitablePredicate visitable
                ? visitable.accept(new FlatteningVisitor(), null)
                : predicate;
    }

    /**
     * Returns a predicate that uses no index. It applies a new copy of the given one to each entry, because Hazelcast's predicates
     * convert their argument for good to the type of the first value that they meet ({@code AbstractPredicate.convert}, 5.7.0): after
     * one text, {@code zip = 10115} would match no number.
     */
    private <K, V> Predicate<K, V> scanning(Predicate<K, V> predicate, UnaryOperator<Predicate<K, V>> typed) {
        if (predicate instanceof PagingPredicateImpl<K, V> paging) {
            // A scan finds the page only if the outermost predicate is of this class.
            return paging.getPredicate() == null
                    ? paging
                    : PredicateTrees.withInner(paging, scanning(paging.getPredicate(), typed));
        }
        if (!(predicate instanceof IndexAwarePredicate || predicate instanceof VisitablePredicate)) {
            return predicate;
        }
        Data serialized = serialization.toData(predicate);
        return entry -> typed.apply(serialization.toObject(serialized)).apply(entry);
    }
}
