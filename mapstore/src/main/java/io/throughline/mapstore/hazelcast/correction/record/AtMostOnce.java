package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.EntryOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.MultipleEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PartitionWideEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveIfSameOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationResponseHandler;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.StoreErrors;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Hazelcast from repeating an operation that has decided on the value it found, once its result is stored.
 *
 * <p>If the partition begins to move during the store, Hazelcast 5.7.0 fails the next step and sends the operation to the new owner.
 * That is harmless for a put. But a processor that adds one would add two, and a putIfAbsent would find its own value and report that
 * the key was taken. The caller gets an unknown outcome instead.
 */
final class AtMostOnce implements RoutedStep.Route, OperationResponseHandler<Operation> {

    /** The store of several keys can fail after some of them are stored, so it counts from its beginning. */
    private static final Set<IMapOpStep> AFTER_THE_STORE = Set.of(
            PutOpSteps.ON_STORE,
            RemoveIfSameOpSteps.ON_DELETE,
            EntryOpSteps.ON_STORE,
            EntryOpSteps.ON_DELETE,
            MultipleEntryOpSteps.STORE_OR_DELETE,
            PartitionWideEntryOpSteps.STORE_OR_DELETE);

    private final MapOperation operation;
    private final State state;
    private final OperationResponseHandler<Operation> caller;
    private volatile boolean stored;

    @SuppressWarnings("unchecked") // Hazelcast returns the raw type.
    private AtMostOnce(State state) {
        this.operation = state.getOperation();
        this.state = state;
        this.caller = operation.getOperationResponseHandler();
    }

    /** Must be called before the operation's first step, as {@link Backups#sending}. */
    static AtMostOnce of(State state) {
        AtMostOnce once = new AtMostOnce(state);
        state.getOperation().setOperationResponseHandler(once);
        return once;
    }

    /** Hazelcast asks for the step after a store only if the store has succeeded. */
    @Override
    public IMapOpStep inPlaceOf(IMapOpStep step) {
        if (AFTER_THE_STORE.contains(step)) {
            stored = true;
        }
        return step;
    }

    @Override
    public void sendResponse(Operation answered, @Nullable Object response) {
        boolean wouldBeRepeated =
                response instanceof RetryableException || response instanceof HazelcastInstanceNotActiveException;
        HazelcastException unknown = stored && wouldBeRepeated ? unknownOutcome() : null;
        caller.sendResponse(answered, unknown == null ? response : unknown);
    }

    /** Making a key's error also evicts that key, so each key gets one. The caller hears the last. */
    private @Nullable HazelcastException unknownOutcome() {
        StoreArguments arguments = StoreArguments.of(operation.getMapContainer());
        HazelcastException error = null;
        for (Data key : state.getKey() == null ? Corrections.changedKeys(state) : List.of(state.getKey())) {
            error = StoreErrors.of(operation).movedAfterStore(StoreErrors.Call.of(operation), arguments.key(key));
        }
        return error;
    }
}
