package io.throughline.mapstore.feature.expiry;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.SimpleEntryView;
import com.hazelcast.map.impl.operation.GetEntryViewOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.SetTtlOperation;
import com.hazelcast.map.impl.operation.steps.EntryOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.MultipleEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PartitionWideEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.StoreErrors;
import io.throughline.mapstore.row.TimeToLive;
import io.throughline.mapstore.store.EndingValue;
import org.jspecify.annotations.Nullable;

/** The steps that differ for a map with {@code entry-ttl: row}. Plain puts need none, because {@link ExpiringRecordStore} sees them. */
final class ExpiryRoute {

    private ExpiryRoute() {}

    /** @param usual the route that the operation would take in any other map */
    static @Nullable Route around(@Nullable Route usual, State state) {

        if (hasMaxIdle(state)) {
            return step -> RoutedStep.step(ExpiryRoute::refuseMaxIdle, null);
        }

        if (state.getOperation() instanceof GetEntryViewOperation view) {
            return step -> step == UtilSteps.FINAL_STEP ? RoutedStep.instead(step, end -> showRowEnd(view)) : step;
        }
        return ofWrites(usual, state);
    }

    /** Returns the part of {@link #around} that plain maps share. */
    static @Nullable Route ofWrites(@Nullable Route usual, State state) {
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

    static boolean hasMaxIdle(State state) {
        return TimeToLive.ofHazelcast(state.getMaxIdle()) != TimeToLive.NONE;
    }

    private static void refuseMaxIdle(State state) {
        MapOperation operation = state.getOperation();
        throw StoreErrors.of(operation)
                .refused(
                        StoreErrors.Call.of(operation),
                        String.valueOf(
                                StoreArguments.of(operation.getMapContainer()).key(state.getKey())),
                        ErrorCode.EXPIRY_UNSUPPORTED,
                        "a map with entry-ttl: row takes no max-idle time, unless it has semantics: plain",
                        "Set that, or give the entry a time to live and renew it with setTtl.");
    }

    /** Hazelcast tells a store the time to live, but not that {@code setValueWithoutChangingExpiryTime} was called. */
    private static void markKeptEnds(IMapOpStep next, State state) {
        if (next == EntryOpSteps.STORE) {
            markKeptEnd(state);
        } else if (next == MultipleEntryOpSteps.STORE_OR_DELETE || next == PartitionWideEntryOpSteps.STORE_OR_DELETE) {
            state.getToStore().forEach(ExpiryRoute::markKeptEnd);
        }
    }

    private static void markKeptEnd(State change) {
        if (!change.isChangeExpiryOnUpdate() && change.getOperator().getEventType() == EntryEventType.UPDATED) {
            change.setTtl(ExpiringRecordStore.KEPT);
        }
    }

    private static void showRowEnd(GetEntryViewOperation operation) {
        if (operation.getResponse() instanceof SimpleEntryView<?, ?> view
                && operation.getRecordStore().getExpirySystem().getExpiryMetadata((Data) view.getKey())
                        instanceof ExactExpiry.Times times) {
            long end = times.rowEnd();
            view.setExpirationTime(end);
            view.setTtl(end == EndingValue.NEVER ? end : end - view.getLastUpdateTime());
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
            ExpiringRecordStore records = (ExpiringRecordStore) state.getRecordStore();
            records.storeEnd(state.getKey(), state.getTtl(), state.getMaxIdle());
            state.setNewValue(state.getOldValue()); // Interceptors have changed it as if it were to be stored.
        }

        @Override
        public Step<?> nextStep(State state) {
            return PutOpSteps.ON_STORE;
        }
    }
}
