package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.RemoveOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import io.throughline.mapstore.hazelcast.shared.PlainOperations;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import java.util.concurrent.atomic.AtomicBoolean;

/** Asks the store before a client's evict deletes the row of a plain map. As a step, the check keeps the order of that client's calls. */
final class EvictionCheck {

    private EvictionCheck() {}

    static Route of(State state) {
        MapOperation operation = state.getOperation();
        if (!(operation instanceof PlainOperations.Evict)
                || operation.getNodeEngine().getClusterService().getMember(operation.getCallerUuid()) != null) {
            return step -> step;
        }
        AtomicBoolean checked = new AtomicBoolean();
        return step -> step == RemoveOpSteps.DELETE && !checked.getAndSet(true)
                ? RoutedStep.waiting(() -> check(state), () -> step)
                : step;
    }

    private static void check(State state) {
        StoreArguments arguments = StoreArguments.of(state.getRecordStore().getMapContainer());
        arguments.store().checkEviction(arguments.key(state.getKey()), state.getPartitionId());
    }
}
