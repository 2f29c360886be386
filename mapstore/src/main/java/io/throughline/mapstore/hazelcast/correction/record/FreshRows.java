package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.BiTuple;
import com.hazelcast.map.impl.operation.steps.EntryOpSteps;
import com.hazelcast.map.impl.operation.steps.GetOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.MultipleEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveIfSameOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.record.Record;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.StoreArguments.ReadRow;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows that one operation has just loaded in order to decide on them. Its steps see these values, whatever memory held before. */
final class FreshRows implements RoutedStep.Route {

    private static final Set<IMapOpStep> SINGLE_LOADS =
            Set.of(GetOpSteps.LOAD, PutOpSteps.LOAD, EntryOpSteps.LOAD, RemoveIfSameOpSteps.LOAD);

    private final State state;
    private final StoreArguments arguments;
    private final Set<Data> dropped = new HashSet<>();
    private Map<Object, ReadRow> rows = Map.of();

    FreshRows(State state) {
        this.state = state;
        this.arguments = StoreArguments.of(state.getRecordStore().getMapContainer());
    }

    static boolean isSingleLoad(IMapOpStep step) {
        return SINGLE_LOADS.contains(step);
    }

    /** Returns a step that loads rows and drops the entries that differ from them. The next step is chosen after that. */
    IMapOpStep load(Collection<Data> keys, Supplier<Step<?>> next) {
        IMapOpStep drop = RoutedStep.choosing(same -> keys.forEach(this::dropIfOutdated), next);
        return keys.isEmpty() ? drop : new ReadStep(keys, read -> rows = read, drop);
    }

    /** Does the same for one key, on the partition thread. */
    ReadRow loadAtOnce(Data key) {
        GridRecordStore.of(state).beforeNestedCall(key);
        rows = arguments.store().read(List.of(arguments.key(key)));
        dropIfOutdated(key);
        return Objects.requireNonNull(rows.get(arguments.key(key)));
    }

    /** @param key as the store takes it */
    long fingerprint(Object key) {
        return Objects.requireNonNull(rows.get(key)).fingerprint();
    }

    boolean has(Data key) {
        return loaded(key) != null;
    }

    private @Nullable BiTuple<Object, Long> loaded(Data key) {
        Object value = Objects.requireNonNull(rows.get(arguments.key(key))).loaded();
        return value == null
                ? null
                : GridRecordStore.of(state)
                        .getOldValueWithTtlTupleOrNull(Serialization.forHazelcast(value), state.getNow());
    }

    boolean holds(Data key, Data value) {
        BiTuple<Object, Long> row = loaded(key);
        return row != null && value.equals(arguments.service().toData(row.element1));
    }

    private void dropIfOutdated(Data key) {
        GridRecordStore store = GridRecordStore.of(state);
        Record<?> record = store.getRecord(key);
        if (record == null ? has(key) : !holds(key, arguments.service().toData(record.getValue()))) {
            store.dropOutdated(key);
            if (record != null) {
                dropped.add(key);
            }
        }
    }

    /** Tells whether memory had another value than the row. */
    boolean hasDropped(Data key) {
        return dropped.contains(key);
    }

    /** Brings a row into memory, unless it is there. */
    void keep(Data key) {
        GridRecordStore store = GridRecordStore.of(state);
        BiTuple<Object, Long> row = loaded(key);
        if (row != null && store.getRecordOrNull(key, false) == null) {
            store.onLoadRecord(key, row, false, state.getCallerAddress(), state.getNow());
        }
    }

    @Override
    public IMapOpStep inPlaceOf(IMapOpStep step) {
        if (isSingleLoad(step)) {
            return RoutedStep.instead(step, same -> {
                BiTuple<Object, Long> row = loaded(state.getKey());
                state.setLoadedOldValueWithTtl(row);
                state.setOldValue(row == null ? null : row.element1);
                if (row == null && step == RemoveIfSameOpSteps.LOAD) {
                    state.setResult(false);
                }
            });
        }
        return step == MultipleEntryOpSteps.LOAD_ALL
                ? RoutedStep.instead(
                        step,
                        same -> state.setLoadedKeyAndOldValueWithTtlPairs(state.getKeysToLoad().stream()
                                .filter(this::has)
                                .flatMap(key -> Stream.of(key, loaded(key)))
                                .toList()))
                : step;
    }
}
