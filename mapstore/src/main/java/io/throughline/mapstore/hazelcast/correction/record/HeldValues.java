package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.BiTuple;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.MultipleEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The route of one executeOnKeys in one partition, which keeps the values that it has found until the processor has seen them.
 *
 * <p>Hazelcast 5.7.0 loads the keys that are not in memory, and then looks all keys up in memory again. An entry that has expired
 * during the load, or that was not admitted because the map is full, would reach the processor as null although it has a row.
 */
final class HeldValues implements RoutedStep.Route {

    private final Map<Data, Object> values = new HashMap<>();

    @Override
    public IMapOpStep inPlaceOf(IMapOpStep step) {
        if (step == MultipleEntryOpSteps.FIND_KEYS_TO_LOAD) {
            return RoutedStep.instead(step, this::find);
        }
        return step == MultipleEntryOpSteps.PROCESS ? RoutedStep.instead(step, this::process) : step;
    }

    /** Hazelcast's own step also uses entries that have expired and are not yet swept. This one loads them again. */
    private void find(State state) {
        GridRecordStore store = GridRecordStore.of(state);
        values.clear(); // RowDecides may begin again.
        List<Data> missing = new ArrayList<>();
        for (Data key : state.getKeys()) {
            Record<?> record = store.getRecordOrNull(key, false);
            if (record == null) {
                InputCheck.checkKey(key, state.getOperation());
                missing.add(key);
            } else {
                values.put(key, record.getValue());
            }
        }
        state.setKeysToLoad(missing);
    }

    private void process(State state) {
        values.putAll(loaded(state));
        GridRecordStore store = GridRecordStore.of(state);
        store.runAsIfInMemory(
                values,
                store.hasInterceptors()
                        ? () -> InterceptedProcessors.processAll(state, state.getKeys())
                        : () -> MultipleEntryOpSteps.PROCESS.runStep(state));
    }

    /** Returns the rows that an operation on several keys has loaded. */
    static Map<Data, Object> loaded(State state) {
        Map<Data, Object> rows = new HashMap<>();
        List<?> loaded = state.loadedKeyAndOldValueWithTtlPairs();
        for (int index = 0; index < loaded.size(); index += 2) {
            rows.put((Data) loaded.get(index), ((BiTuple<?, ?>) loaded.get(index + 1)).element1);
        }
        return rows;
    }
}
