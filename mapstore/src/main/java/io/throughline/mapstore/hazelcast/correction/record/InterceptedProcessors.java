package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapEntries;
import com.hazelcast.map.impl.operation.EntryOperator;
import com.hazelcast.map.impl.operation.steps.EntryOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.PartitionWideEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The route of one entry processor on a map with interceptors. Everywhere else, {@code interceptPut} gets the old value as it is stored.
 * {@code EntryOpSteps} of Hazelcast 5.7.0 passes what {@code interceptGet} has made of it, which an interceptor would decode twice.
 */
final class InterceptedProcessors implements RoutedStep.Route {

    private final State state;
    private @Nullable Object stored;

    InterceptedProcessors(State state) {
        this.state = state;
    }

    @Override
    public IMapOpStep inPlaceOf(IMapOpStep step) {
        if (step == EntryOpSteps.PROCESS || step == EntryOpSteps.RUN_OFFLOADED_ENTRY_PROCESSOR) {
            stored = state.getOldValue();
        } else if (step == EntryOpSteps.DO_POST_OPERATE_OPS) {
            return RoutedStep.instead(step, entry -> interceptResult(entry, stored));
        } else if (step == PartitionWideEntryOpSteps.PROCESS) {
            return RoutedStep.instead(step, call -> {
                List<Data> keys = new ArrayList<>();
                GridRecordStore.of(call).forEach((key, record) -> keys.add(key), false);
                processAll(call, keys);
            });
        }
        return step;
    }

    /** Runs the processor on some keys of the partition, and leaves the changes where the next step looks for them. */
    static void processAll(State call, Collection<Data> keys) {
        List<State> entries = keys.stream().map(key -> processed(call, key)).toList();
        call.setToStore(entries.stream().filter(InterceptedProcessors::isPut).toList());
        call.setToRemove(entries.stream()
                .filter(entry -> changeOf(entry) == EntryEventType.REMOVED)
                .toList());
        // Hazelcast adds the answers of the changed entries after their store.
        MapEntries answers = new MapEntries(entries.size());
        entries.stream()
                .filter(entry -> changeOf(entry) == null && entry.getOperator().getResult() != null)
                .forEach(
                        entry -> answers.add(entry.getKey(), entry.getOperator().getResult()));
        call.setResult(answers);
    }

    private static State processed(State call, Data key) {
        Record<?> record = call.getRecordStore().getRecord(key);
        Object stored = record == null ? null : record.getValue();
        State entry = new State(call).setKey(key).setOldValue(stored);
        entry.setEntryOperator(
                EntryOperator.operator(call.getOperation(), call.getEntryProcessor(), call.getPredicate()));
        EntryOpSteps.PROCESS.runStep(entry);
        interceptResult(entry, stored);
        return entry;
    }

    private static void interceptResult(State entry, @Nullable Object stored) {
        if (!isPut(entry)) {
            EntryOpSteps.DO_POST_OPERATE_OPS.runStep(entry);
            return;
        }
        EntryOperator operator = entry.getOperator();
        MapContainer map = entry.getRecordStore().getMapContainer();
        operator.onTouched();
        entry.setNewValue(map.getMapServiceContext()
                        .interceptPut(map.getInterceptorRegistry(), stored, operator.extractNewValue()))
                .setTtl(operator.getEntry().getNewTtl())
                .setChangeExpiryOnUpdate(operator.getEntry().isChangeExpiryOnUpdate());
    }

    private static boolean isPut(State entry) {
        return changeOf(entry) == EntryEventType.ADDED || changeOf(entry) == EntryEventType.UPDATED;
    }

    private static @Nullable EntryEventType changeOf(State entry) {
        return entry.getOperator().getEventType();
    }
}
