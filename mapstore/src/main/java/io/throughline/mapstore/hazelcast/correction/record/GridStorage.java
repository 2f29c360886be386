package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.internal.iteration.IterationPointer;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.util.Clock;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.iterator.AbstractCursor;
import com.hazelcast.map.impl.iterator.MapEntriesWithCursor;
import com.hazelcast.map.impl.iterator.MapKeysWithCursor;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MapPartitionDestroyOperation;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.operation.steps.engine.StepSupplier;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.CustomStepAwareStorage;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.map.impl.recordstore.StorageImpl;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryReason;
import com.hazelcast.map.impl.recordstore.expiry.ExpirySystem;
import io.throughline.mapstore.hazelcast.hook.StepFields;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Hazelcast's storage for entries, with a hook for {@link Corrections}. Hazelcast asks the storage for additional steps when an
 * operation reaches the head of its queue. That is the one place that every operation passes, whichever client or member made it.
 */
@SuppressWarnings({"rawtypes", "unchecked"}) // as Hazelcast's
final class GridStorage extends StorageImpl<Record> implements CustomStepAwareStorage {

    private final ExpirySystem expiry;

    GridStorage(InMemoryFormat format, ExpirySystem expiry, SerializationService serialization) {
        super(format, expiry, serialization);
        this.expiry = expiry;
    }

    @Override
    public MapKeysWithCursor fetchKeys(IterationPointer[] pointers, int size) {
        return livePage(pointers, from -> super.fetchKeys(from, size), (Data key) -> key);
    }

    @Override
    public MapEntriesWithCursor fetchEntries(IterationPointer[] pointers, int size) {
        return livePage(pointers, from -> super.fetchEntries(from, size), Map.Entry<Data, Data>::getKey);
    }

    /**
     * Hazelcast's iterators return expired entries until a sweep finds them, and a promoted member has such entries that are ten seconds
     * overdue. An iterator takes an empty page for the partition's end, so only the last page may be empty.
     */
    private <T, P extends AbstractCursor<T>> P livePage(
            IterationPointer[] start, Function<IterationPointer[], P> fetch, Function<T, Data> keyOf) {
        long now = Clock.currentTimeMillis();
        IterationPointer[] pointers = start;
        P page;
        do {
            page = fetch.apply(pointers);
            page.getBatch()
                    .removeIf(item -> expiry.hasExpired(keyOf.apply(item), now, false) != ExpiryReason.NOT_EXPIRED);
            pointers = page.getIterationPointers();
        } while (page.getBatch().isEmpty() && pointers[pointers.length - 1].getIndex() >= 0);
        return page;
    }

    @Override
    public void collectCustomSteps(Consumer<Step> steps) {
        // Some operations ask again before their last step, with another consumer.
        if (steps instanceof StepSupplier supplier) {
            StepFields.setStep(supplier, firstStep(StepFields.step(supplier), StepFields.state(supplier)));
        }
    }

    /**
     * An operation that has waited behind a destroy belongs to the new map. Hazelcast would leave it the old map's interceptors and Near
     * Caches, and would let an evictAll or a second destroy run without a record store.
     */
    private static Step<?> firstStep(Step<?> hazelcasts, State state) {
        MapOperation operation = state.getOperation();
        MapServiceContext maps = operation.getMapContainer().getMapServiceContext();
        if (operation instanceof MapPartitionDestroyOperation) {
            return maps.getExistingRecordStore(state.getPartitionId(), operation.getName()) == null
                    ? UtilSteps.FINAL_STEP
                    : hazelcasts;
        }
        RecordStore current = maps.getRecordStore(state.getPartitionId(), operation.getName());
        operation.setMapContainer(current.getMapContainer());
        if (current != state.getRecordStore()) {
            operation.checkMapExists(); // This sets the operation's record store.
            state.init(current, operation);
        }
        return Corrections.firstStep(hazelcasts, state);
    }
}
