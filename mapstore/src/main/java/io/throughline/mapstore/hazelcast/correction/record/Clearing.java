package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapEntries;
import com.hazelcast.map.impl.operation.steps.ClearOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.MultipleEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import io.throughline.mapstore.hazelcast.shared.ClearKeys;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.StoreArguments.Conditions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The route of an {@code executeOnKeys} with {@link ClearKeys}. As Hazelcast's {@code clear} does, it loads nothing, leaves locked keys
 * alone, and sends no event for each key.
 */
final class Clearing {

    private Clearing() {}

    static IMapOpStep inPlaceOf(IMapOpStep step, State state) {
        if (step == MultipleEntryOpSteps.FIND_KEYS_TO_LOAD) {
            return RoutedStep.step(
                    Clearing::leaveOutLocked, new StoreStep(() -> rowsOf(state), () -> ClearOpSteps.ON_CLEAR));
        }
        return step == ClearOpSteps.ON_CLEAR ? RoutedStep.step(Clearing::forget, UtilSteps.FINAL_STEP) : step;
    }

    static List<Data> keys(State state) {
        return List.copyOf(state.getKeys());
    }

    private static void leaveOutLocked(State state) {
        List<Data> keys = new ArrayList<>(state.getKeys());
        if (!(state.getEntryProcessor() instanceof ClearKeys.LockedToo)) {
            keys.removeIf(GridRecordStore.of(state)::isLocked);
        }
        state.setKeys(keys);
    }

    private static StoreStep.Rows rowsOf(State state) {
        StoreArguments arguments = StoreArguments.of(state.getRecordStore().getMapContainer());
        Map<Object, @Nullable Object> removals = new LinkedHashMap<>();
        state.getKeys().forEach(key -> removals.put(arguments.key(key), null));
        return new StoreStep.Rows(removals, Conditions.NONE, _ -> {});
    }

    private static void forget(State state) {
        GridRecordStore store = GridRecordStore.of(state);
        Data done = store.getMapContainer().getMapServiceContext().toData(true);
        MapEntries answers = new MapEntries();
        for (Data key : state.getKeys()) {
            store.removeByKey(key, false);
            state.getOperation().invalidateNearCache(key);
            answers.add(key, done);
        }
        store.rowsCleared(keys(state));
        state.setResult(answers);
    }
}
