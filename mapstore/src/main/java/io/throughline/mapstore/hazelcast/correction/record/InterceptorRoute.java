package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.steps.DeleteOpSteps;
import com.hazelcast.map.impl.operation.steps.GetOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.PutAllOpSteps;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveIfSameOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The route of one operation on a map with interceptors. It calls them as Hazelcast does for a map without a store, whether or not the
 * entry is in memory.
 *
 * <p>The steps of Hazelcast 5.7.0 differ from that. A putAll skips {@code interceptPut}. A set or a remove shows interceptors the old value
 * only if memory has it, and {@code remove(key, value)} compares with the result of {@code interceptRemove}.
 * {@link InterceptedProcessors} corrects the steps of entry processors, and {@link GridRecordStore} corrects loads and evictions.
 *
 * <p>An interceptor may replace the value of an attempt. The route keeps the attempt meanwhile, and puts the result into a new envelope.
 */
final class InterceptorRoute implements RoutedStep.Route {

    private final State state;

    /** An entry may leave memory while the others of a putAll are loaded. */
    private final Map<Data, Object> oldValues = new HashMap<>();

    /** Whether the one step has been added that this operation lacks. */
    private boolean added;

    private InterceptorRoute(State state) {
        this.state = state;
    }

    /** An attempt always takes this route, because an interceptor may be added between two of its steps. */
    static RoutedStep.@Nullable Route after(RoutedStep.@Nullable Route usual, State state) {
        if (!GridRecordStore.of(state).hasInterceptors() && !isEnvelope(state.getNewValue())) {
            return usual;
        }
        RoutedStep.Route own =
                state.getEntryProcessor() == null ? new InterceptorRoute(state) : new InterceptedProcessors(state);
        return usual == null ? own : step -> own.inPlaceOf(usual.inPlaceOf(step));
    }

    private static boolean isEnvelope(@Nullable Object value) {
        return value instanceof Data data && data.getType() == AttemptEnvelope.TYPE_ID;
    }

    @Override
    public IMapOpStep inPlaceOf(IMapOpStep step) {
        if (step == PutOpSteps.PROCESS) {
            return lacksOldValue() && addsStep() ? PutOpSteps.LOAD : RoutedStep.instead(step, same -> interceptPut());
        }
        if (step == PutAllOpSteps.READ) {
            return RoutedStep.instead(step, same -> findOldValues());
        }
        if ((step == PutAllOpSteps.STORE_ALL || step == PutAllTogether.STORE_ALL) && addsStep()) {
            return RoutedStep.step(same -> interceptPutAll(), step);
        }
        if (step == RemoveOpSteps.DELETE && !state.isRecordExistsInMemory() && addsStep()) {
            return RoutedStep.step(
                    same -> state.setOldValue(
                            service().interceptRemove(map().getInterceptorRegistry(), state.getOldValue())),
                    step);
        }
        if (step == RemoveIfSameOpSteps.READ) {
            return RoutedStep.instead(step, GetOpSteps.READ::runStep);
        }
        // A remove is a delete that loads the old value.
        return step == DeleteOpSteps.READ ? RemoveOpSteps.READ : step;
    }

    private boolean addsStep() {
        boolean first = !added;
        added = true;
        return first;
    }

    private boolean lacksOldValue() {
        return state.getOldValue() == null
                && !state.getStaticParams().isLoad()
                && GridRecordStore.of(state).hasInterceptors();
    }

    private void interceptPut() {
        Object given = state.getNewValue();
        if (!isEnvelope(given) || state.getStaticParams().isTransient()) {
            PutOpSteps.PROCESS.runStep(state);
            return;
        }
        if (!GridRecordStore.of(state).hasInterceptors()) {
            PutOpSteps.PROCESS.runStep(state);
            if (state.getNewValue() != given) {
                state.setNewValue(keepingAttempt(given, plain -> state.getNewValue()));
            }
            return;
        }
        state.setNewValue(keepingAttempt(given, plain -> {
            PutOpSteps.PROCESS.runStep(state.setNewValue(plain));
            return state.getNewValue();
        }));
    }

    private void findOldValues() {
        PutAllOpSteps.READ.runStep(state);
        List<Data> missing = new ArrayList<>();
        for (Data key : newValues().keySet()) {
            Record<?> record = state.getRecordStore().getRecordOrNull(key, false);
            if (record == null) {
                missing.add(key);
            } else {
                oldValues.put(key, record.getValue());
            }
        }
        state.setKeysToLoad(missing);
    }

    private void interceptPutAll() {
        oldValues.putAll(HeldValues.loaded(state));
        newValues()
                .replaceAll((key, given) -> keepingAttempt(
                        given,
                        plain -> service().interceptPut(map().getInterceptorRegistry(), oldValues.get(key), plain)));
    }

    @SuppressWarnings("unchecked") // PutAllOpSteps keeps the entries there.
    private Map<Data, Object> newValues() {
        return (Map<Data, Object>) state.getResult();
    }

    /** Changes a value, inside its envelope if it has one. */
    private Data keepingAttempt(Object given, UnaryOperator<Object> change) {
        if (!isEnvelope(given)) {
            return service().toData(change.apply(given));
        }
        StoreArguments arguments = StoreArguments.of(map());
        Object plain = arguments.value(given);
        Attempt attempt = Objects.requireNonNull(arguments.store().takeAttempt(plain));
        Object changed = change.apply(Serialization.forHazelcast(plain));
        return service().toData(new AttemptEnvelope(attempt, arguments.value(changed)));
    }

    private MapContainer map() {
        return state.getRecordStore().getMapContainer();
    }

    private MapServiceContext service() {
        return map().getMapServiceContext();
    }
}
