package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.impl.operation.BasePutOperation;
import com.hazelcast.map.impl.operation.BaseRemoveOperation;
import com.hazelcast.map.impl.operation.ClearOperation;
import com.hazelcast.map.impl.operation.EntryOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MultipleEntryOperation;
import com.hazelcast.map.impl.operation.PutAllOperation;
import com.hazelcast.map.impl.operation.PutTransientOperation;
import com.hazelcast.map.impl.operation.SetTtlOperation;
import com.hazelcast.map.impl.operation.steps.ClearOpSteps;
import com.hazelcast.map.impl.operation.steps.DeleteOpSteps;
import com.hazelcast.map.impl.operation.steps.EntryOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.MultipleEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PartitionWideEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PutAllOpSteps;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveIfSameOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationResponseHandler;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import io.throughline.mapstore.hazelcast.shared.ClearKeys;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.StoreErrors;
import java.lang.invoke.VarHandle;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Hazelcast from repeating a write once it is stored.
 *
 * <p>If a migration has stopped waiting for the store ({@link WaitingPartition}), Hazelcast 5.7.0 fails the next step and sends the operation
 * to the new owner. A processor that adds one would then add two, and even a set would undo what a resilient client or SQL has
 * written since its first run. The caller gets an unknown outcome instead.
 */
public final class AtMostOnce implements RoutedStep.Route, OperationResponseHandler<Operation> {

    /** The store of several keys can fail after some of them are stored, so it counts from its beginning. */
    private static final Set<IMapOpStep> AFTER_THE_STORE = Set.of(
            PutOpSteps.ON_STORE,
            PutAllOpSteps.PROCESS,
            ClearOpSteps.ON_CLEAR,
            RemoveOpSteps.ON_DELETE,
            RemoveIfSameOpSteps.ON_DELETE,
            EntryOpSteps.ON_STORE,
            EntryOpSteps.ON_DELETE,
            MultipleEntryOpSteps.STORE_OR_DELETE,
            PartitionWideEntryOpSteps.STORE_OR_DELETE);

    private final MapOperation operation;
    private final State state;
    private final OperationResponseHandler<Operation> caller;
    private volatile boolean stored;

    /** A delete has no step of its own after its store, unless memory holds the entry. */
    private volatile boolean deleting;

    @SuppressWarnings("unchecked") // Hazelcast returns the raw type.
    private AtMostOnce(State state) {
        this.operation = state.getOperation();
        this.state = state;
        this.caller = operation.getOperationResponseHandler();
    }

    /**
     * Returns a test for the operations that must not run twice, which also works on the member that sends them.
     *
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    public static Predicate<Operation> operationsOf(Predicate<String> maps) throws ReflectiveOperationException {
        VarHandle ofOneKey = PrivateFields.handle(EntryOperation.class, "entryProcessor", EntryProcessor.class);
        VarHandle ofKeys = PrivateFields.handle(MultipleEntryOperation.class, "entryProcessor", EntryProcessor.class);
        return any -> {
            if (!(any instanceof MapOperation operation)) {
                return false;
            }
            boolean once = putsOrRemoves(operation)
                    || operation instanceof PutAllOperation
                    || operation instanceof SetTtlOperation;
            if (operation instanceof EntryOperation process) {
                once = !((Object) ofOneKey.get(process) instanceof ReadOnly);
            } else if (operation instanceof MultipleEntryOperation process) {
                once = !((Object) ofKeys.get(process) instanceof ReadOnly);
            }
            return once && maps.test(operation.getName());
        };
    }

    /** Tells whether an operation writes one key without an entry processor. */
    static boolean putsOrRemoves(MapOperation operation) {
        return (operation instanceof BasePutOperation && !(operation instanceof PutTransientOperation))
                || operation instanceof BaseRemoveOperation;
    }

    /** Must be called before the operation's first step, as {@link Backups#sending}. */
    static AtMostOnce of(State state) {
        AtMostOnce once = new AtMostOnce(state);
        state.getOperation().setOperationResponseHandler(once);
        return once;
    }

    /** Guards the answer of a write that has been stored without Hazelcast's steps. */
    public static void noteStored(State state) {
        of(state).stored = true;
    }

    /** Returns a route that watches the steps of another one. It must be called as early as {@link #of}. */
    static RoutedStep.Route around(RoutedStep.Route route, State state) {
        AtMostOnce once = of(state);
        return step -> route.inPlaceOf(once.inPlaceOf(step));
    }

    /** Hazelcast asks for the step after a store only if the store has succeeded. */
    @Override
    public IMapOpStep inPlaceOf(IMapOpStep step) {
        if (deleting || AFTER_THE_STORE.contains(step)) {
            stored = true;
        }
        deleting = step == DeleteOpSteps.DELETE;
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
        for (Data key : storedKeys()) {
            error = StoreErrors.of(operation).movedAfterStore(StoreErrors.Call.of(operation), arguments.key(key));
        }
        return error;
    }

    private Collection<Data> storedKeys() {
        if (operation instanceof PutAllOperation) {
            return Corrections.keysOfEntries(state);
        }
        if (operation instanceof ClearOperation || state.getEntryProcessor() instanceof ClearKeys) {
            return state.getKeys();
        }
        return state.getKey() == null ? Corrections.changedKeys(state) : List.of(state.getKey());
    }
}
