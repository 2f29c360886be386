package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.BiTuple;
import com.hazelcast.map.impl.operation.PutAllOperation;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.PutAllOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The route of one putAll on a map with listeners, which keeps the old values for its events.
 *
 * <p>Hazelcast 5.7.0 loads the old values that are not in memory, but reads the others only after the store. Listeners would hear
 * {@code added} for an entry that has expired meanwhile.
 */
final class OverwrittenValues implements RoutedStep.Route {

    /** Each key is followed by its value and time to live, as in Hazelcast's list of loaded rows. */
    private final List<Object> held = new ArrayList<>();

    private boolean begun;

    private OverwrittenValues() {}

    static RoutedStep.Route of(State state) {
        return state.isTriggerMapLoader() && ((PutAllOperation) state.getOperation()).isHasMapListener()
                ? new OverwrittenValues()
                : step -> step;
    }

    @Override
    public IMapOpStep inPlaceOf(IMapOpStep step) {
        if (!begun) {
            begun = true;
            return RoutedStep.step(this::hold, step);
        }
        return step == PutAllOpSteps.PROCESS ? RoutedStep.instead(step, this::putIntoMemory) : step;
    }

    private void hold(State state) {
        for (Map.Entry<Data, Data> entry : state.getMapEntries().entries()) {
            Record<?> record = state.getRecordStore().getRecordOrNull(entry.getKey(), false);
            if (record != null) {
                held.add(entry.getKey());
                held.add(BiTuple.of(record.getValue(), (long) Record.UNSET));
            }
        }
    }

    private void putIntoMemory(State state) {
        List<?> loaded = state.loadedKeyAndOldValueWithTtlPairs();
        held.addAll(loaded);
        PutAllOpSteps.PROCESS.runStep(state.setLoadedKeyAndOldValueWithTtlPairs(held));
    }
}
