package io.throughline.mapstore.hazelcast.entries;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.map.impl.operation.SetTtlOperation;
import com.hazelcast.map.impl.operation.steps.EntryOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.MultipleEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PartitionWideEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import org.jspecify.annotations.Nullable;

/** The steps that differ where rows can expire. A put needs none, because {@link EntryRecordStore} sees its times. */
final class LifetimeRoute {

    private LifetimeRoute() {}

    /** @param usual the route that the operation would take in any other map */
    static @Nullable Route around(@Nullable Route usual, State state) {

        Route others = usual == null ? step -> step : usual;
        if (state.getOperation() instanceof SetTtlOperation) {
            return step -> step == PutOpSteps.STORE ? new StoreEnd() : others.inPlaceOf(step);
        }
        if (state.getEntryProcessor() != null) {
            return step -> {
                markKeptEnds(step, state);
                return others.inPlaceOf(step);
            };
        }
        return usual;
    }

    /** Hazelcast tells a store the time to live, but not that {@code setValueWithoutChangingExpiryTime} was called. */
    private static void markKeptEnds(IMapOpStep next, State state) {
        if (next == EntryOpSteps.STORE) {
            markKeptEnd(state);
        } else if (next == MultipleEntryOpSteps.STORE_OR_DELETE || next == PartitionWideEntryOpSteps.STORE_OR_DELETE) {
            state.getToStore().forEach(LifetimeRoute::markKeptEnd);
        }
    }

    private static void markKeptEnd(State change) {
        if (!change.isChangeExpiryOnUpdate() && change.getOperator().getEventType() == EntryEventType.UPDATED) {
            change.setTtl(EntryRecordStore.KEPT);
        }
    }

    /** Writes the new end of a setTtl. It writes no value, so it cannot undo what SQL or a fallback has written since the load. */
    private static final class StoreEnd implements IMapOpStep {

        @Override
        public boolean isStoreStep() {
            return true;
        }

        @Override
        public void runStep(State state) {
            EntryRecordStore records = (EntryRecordStore) state.getRecordStore();
            records.storeEnd(state.getKey(), state.getTtl(), state.getMaxIdle());
            state.setNewValue(state.getOldValue()); // Interceptors have changed it as if it were to be stored.
        }

        @Override
        public Step<?> nextStep(State state) {
            return PutOpSteps.ON_STORE;
        }
    }
}
