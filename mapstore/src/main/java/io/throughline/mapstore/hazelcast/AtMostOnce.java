package io.throughline.mapstore.hazelcast;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.EntryOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveIfSameOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationResponseHandler;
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

    private static final Set<IMapOpStep> AFTER_THE_STORE =
            Set.of(PutOpSteps.ON_STORE, RemoveIfSameOpSteps.ON_DELETE, EntryOpSteps.ON_STORE, EntryOpSteps.ON_DELETE);

    private final MapOperation operation;
    private final Data key;
    private final OperationResponseHandler<Operation> caller;
    private volatile boolean stored;

    @SuppressWarnings("unchecked") // Hazelcast returns the raw type.
    private AtMostOnce(State state) {
        this.operation = state.getOperation();
        this.key = state.getKey();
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
        caller.sendResponse(
                answered,
                stored && wouldBeRepeated ? StoreErrors.of(operation).movedAfterStore(operation, key) : response);
    }
}
