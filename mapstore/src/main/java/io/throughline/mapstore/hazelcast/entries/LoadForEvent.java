package io.throughline.mapstore.hazelcast.entries;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.internal.CodedMessage;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The step in which a set or a delete loads an entry only for its event and its answer. These calls must stay the way to get rid of a row that
 * the map cannot hold, so such a row counts as absent.
 */
public record LoadForEvent(IMapOpStep ifFound, IMapOpStep ifAbsent) implements IMapOpStep {

    private static final Set<String> UNREADABLE = Stream.of(
                    ErrorCode.ROW_DAMAGED,
                    ErrorCode.SCHEMA_MISSING,
                    ErrorCode.VALUE_TYPE,
                    ErrorCode.VALUE_TOO_LARGE,
                    ErrorCode.VALUE_TEXT_INVALID,
                    ErrorCode.VALUE_JSON_INVALID)
            .map(ErrorCode::name)
            .collect(Collectors.toUnmodifiableSet());

    /** Returns what the load does, or null for such a row. */
    public static <T> @Nullable T unlessUnreadable(State state, Supplier<@Nullable T> load) {
        try {
            return load.get();
        } catch (HazelcastException failure) {
            if (CodedMessage.of(failure)
                    .filter(coded -> UNREADABLE.contains(coded.code()))
                    .isEmpty()) {
                throw failure;
            }
            records(state).rowsChanged(List.of(state.getKey()));
            return null;
        }
    }

    private static EntryRecordStore records(State state) {
        return (EntryRecordStore) state.getRecordStore();
    }

    @Override
    public boolean isLoadStep() {
        return true;
    }

    /** A key that no row can have is left to the store, whose refusal names the right call. */
    @Override
    public void runStep(State state) {
        StoreArguments arguments = StoreArguments.of(records(state).getMapContainer());
        if (arguments.store().acceptsKey(arguments.key(state.getKey()))) {
            state.setOldValue(
                    unlessUnreadable(state, () -> records(state).loadValueOfKey(state.getKey(), state.getNow())));
        }
    }

    /** It returns to the partition thread first. Otherwise the thread that has loaded would wait for the store too. */
    @Override
    public Step<?> nextStep(State state) {
        return RoutedStep.step(same -> {}, state.getOldValue() == null ? ifAbsent : ifFound);
    }
}
