package io.throughline.mapstore.hazelcast.correction.index;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.MapStoreWrapper;
import com.hazelcast.map.impl.event.DefaultEntryEventFilteringStrategy;
import com.hazelcast.map.impl.event.FilteringStrategy;
import com.hazelcast.map.impl.event.QueryCacheNaturalFilteringStrategy;
import com.hazelcast.map.impl.query.QueryEventFilter;
import com.hazelcast.query.Predicate;
import com.hazelcast.spi.impl.eventservice.EventFilter;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Treats an entry of our maps as not matching if the predicate of a query cache or a listener fails on it.
 *
 * <p>Hazelcast 5.7.0 applies these predicates inside the operation that has loaded or stored the entry. It catches only the exceptions of
 * a listener's predicate ({@code MapEventPublisherImpl.publishEventQuietly}). So one client's query cache could make the gets of all
 * others fail, and also their writes, whose rows are stored by then. Thread-safe.
 */
final class TolerantFilters {

    private static final Logger log = LoggerFactory.getLogger(TolerantFilters.class);

    private final MapServiceContext context;
    private final java.util.function.Predicate<String> others;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final Cache<QueryEventFilter, QueryEventFilter> typedFilters =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    /** @param others the maps that are treated like ours although they are not stored */
    TolerantFilters(MapServiceContext context, java.util.function.Predicate<String> others) {
        this.context = context;
        this.others = others;
    }

    /** Query caches look at the class of the strategy, so a wrapper would not do. */
    FilteringStrategy like(FilteringStrategy hazelcasts) {
        var serialization =
                (InternalSerializationService) context.getNodeEngine().getSerializationService();
        if (hazelcasts instanceof DefaultEntryEventFilteringStrategy) {
            return new DefaultEntryEventFilteringStrategy(serialization, context) {
                @Override
                protected boolean evaluateQueryEventFilter(EventFilter filter, Data key, Object value, String map) {
                    return super.evaluateQueryEventFilter(typed((QueryEventFilter) filter, map), key, value, map);
                }

                @Override
                public int doFilter(
                        EventFilter filter, Data key, Object old, Object value, EntryEventType type, String map) {
                    return tolerate(map, () -> super.doFilter(filter, key, old, value, type, map));
                }
            };
        }
        return new QueryCacheNaturalFilteringStrategy(serialization, context) {
            @Override
            protected boolean evaluateQueryEventFilter(EventFilter filter, Data key, Object value, String map) {
                return super.evaluateQueryEventFilter(typed((QueryEventFilter) filter, map), key, value, map);
            }

            @Override
            public int doFilter(
                    EventFilter filter, Data key, Object old, Object value, EntryEventType type, String map) {
                return tolerate(map, () -> super.doFilter(filter, key, old, value, type, map));
            }
        };
    }

    private QueryEventFilter typed(QueryEventFilter filter, @Nullable String map) {
        TypedPredicates types = map == null ? null : TypedPredicates.of(context.getMapContainer(map));
        return types == null || types.columns().isEmpty()
                ? filter
                : typedFilters.get(
                        filter,
                        given -> new QueryEventFilter(
                                given.getKey(),
                                types.typed((Predicate<?, ?>) given.getPredicate()),
                                given.isIncludeValue()));
    }

    private int tolerate(@Nullable String map, IntSupplier filter) {
        try {
            return filter.getAsInt();
        } catch (RuntimeException | LinkageError failure) {
            if (map == null || !(isOurs(map) || others.test(map))) {
                throw failure;
            }
            if (warned.add(map)) {
                log.warn(
                        "the predicate of a query cache or a listener of map {} has failed on an entry: {}. Such entries count as"
                                + " not matching. Reads and writes are not affected. Give the members the entry's classes, and"
                                + " the attribute one type in all values. This is logged once for each map",
                        map,
                        failure.toString());
            }
            return FilteringStrategy.FILTER_DOES_NOT_MATCH;
        }
    }

    private boolean isOurs(String name) {
        MapContainer map = context.getExistingMapContainer(name);
        MapStoreWrapper store = map == null ? null : map.getMapStoreContext().getMapStoreWrapper();
        return store != null && store.getImpl() instanceof StoreArguments.Source;
    }
}
