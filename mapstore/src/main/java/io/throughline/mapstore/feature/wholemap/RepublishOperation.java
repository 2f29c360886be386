package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.querycache.event.QueryCacheEventDataBuilder;
import com.hazelcast.map.impl.querycache.publisher.PartitionAccumulatorRegistry;
import com.hazelcast.map.impl.querycache.publisher.PublisherRegistry;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.correction.record.InputCheck;
import io.throughline.mapstore.hazelcast.correction.record.LargeIntegers;
import io.throughline.mapstore.hazelcast.correction.record.LocalOperation;
import io.throughline.mapstore.hazelcast.shared.EndingValue;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads some rows of a map, and tells its query caches what they hold. It waits in the queue of its map and partition, so its events
 * keep their order among those of writes. Memory and the map's own listeners are not involved.
 */
final class RepublishOperation extends LocalOperation {

    private final List<Data> doubted;
    private final Runnable beforeEvents;
    private final Map<Data, Data> values = new HashMap<>();

    RepublishOperation(String map, List<Data> doubted, Runnable beforeEvents) {
        super(map);
        this.beforeEvents = beforeEvents;
        this.doubted = doubted;
    }

    /** Returns one publisher for each query cache of a map. */
    static Collection<PartitionAccumulatorRegistry> publishersOf(String map, MapServiceContext context) {
        PublisherRegistry registry = context.getQueryCacheContext()
                .getPublisherContext()
                .getMapPublisherRegistry()
                .getOrNull(map);
        return registry == null ? List.of() : registry.getAll().values();
    }

    @Override
    protected List<Data> keys() {
        return List.of();
    }

    @Override
    public Step<?> getStartingStep() {
        return RoutedStep.waiting(this::read, () -> RoutedStep.step(state -> publish(), UtilSteps.FINAL_STEP));
    }

    private void read() {
        StoreArguments arguments = StoreArguments.of(mapContainer);
        // A call that was refused for its key may have left that key in doubt.
        List<Object> keys = doubted.stream()
                .filter(key -> InputCheck.accepts(key, (GridRecordStore) recordStore))
                .map(arguments::key)
                .filter(arguments.store()::acceptsKey)
                .toList();
        arguments.store().read(keys).forEach((key, row) -> {
            Object loaded = row.loaded();
            if (loaded != null) {
                values.put(data(key), data(EndingValue.of(loaded).value()));
            }
        });
    }

    private Data data(Object object) {
        return mapServiceContext.toData(Serialization.forHazelcast(object));
    }

    /** Nobody knows which value a query cache has. It takes an update of a key that it lacks, and ignores the removal of one. */
    @SuppressWarnings("unchecked") // Hazelcast returns the raw type.
    private void publish() {
        beforeEvents.run();
        for (PartitionAccumulatorRegistry cache : publishersOf(name, mapServiceContext)) {
            for (Data key : doubted) {
                Data value = values.get(key);
                boolean belongs = value != null && matches(cache, key, value);
                cache.getOrCreate(getPartitionId())
                        .accumulate(QueryCacheEventDataBuilder.newQueryCacheEventDataBuilder(
                                        belongs && cache.getInfo().isIncludeValue())
                                .withMapName(name)
                                .withPartitionId(getPartitionId())
                                .withSerializationService(serialization())
                                .withEventType((belongs ? EntryEventType.UPDATED : EntryEventType.REMOVED).getType())
                                .withDataKey(key)
                                .withDataNewValue(value)
                                .build());
            }
        }
    }

    private boolean matches(PartitionAccumulatorRegistry cache, Data key, Data value) {
        try {
            return cache.getEventFilter()
                    .eval(new LargeIntegers.CheckedEntry(key, value, serialization(), mapContainer.getExtractors()));
        } catch (RuntimeException failure) {
            getLogger()
                    .warning("A query cache of map " + name + " leaves out an entry on which its predicate fails: "
                            + failure);
            return false;
        }
    }

    private InternalSerializationService serialization() {
        return (InternalSerializationService) getNodeEngine().getSerializationService();
    }
}
