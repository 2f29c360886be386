package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.locksupport.LockSupportService;
import com.hazelcast.internal.locksupport.operations.UnlockBackupOperation;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.services.ServiceNamespace;
import com.hazelcast.internal.services.ServiceNamespaceAware;
import com.hazelcast.map.impl.EntryRemovingProcessor;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MultipleEntryBackupOperation;
import com.hazelcast.map.impl.operation.PutAllBackupOperation;
import com.hazelcast.map.impl.operation.RemoveBackupOperation;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.operationservice.AbstractLocalOperation;
import com.hazelcast.spi.impl.operationservice.BackupAwareOperation;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationAccessor;
import com.hazelcast.spi.impl.operationservice.OperationResponseHandler;
import io.throughline.mapstore.hazelcast.access.CopyEviction;
import io.throughline.mapstore.hazelcast.shared.MapListeners;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Ends an operation: sends its results to the backups, and answers the caller when they have them.
 *
 * <p>Hazelcast 5.7.0 has the backups repeat what the owner did, so each runs the entry processor again. That is right only if they
 * hold the same entries as the owner, and here they don't: loads are not backed up, and each copy expires by itself. So the backups
 * get the owner's values. Only Hazelcast's own backup operations are sent.
 *
 * <p>Everything here runs on the partition thread.
 */
final class Backups {

    private Backups() {}

    /** Returns the backup operations that make the backups hold, for the given keys, what the owner holds now. */
    static List<Operation> copiesOf(List<Data> keys, RecordStore<?> store) {
        List<Object> present = new ArrayList<>();
        Set<Data> absent = new HashSet<>();
        for (Data key : keys) {
            Record<?> record = store.getRecord(key);
            if (record == null) {
                absent.add(key);
            } else {
                present.add(key);
                present.add(store.getMapContainer().getMapServiceContext().toData(record.getValue()));
                present.add(record);
                present.add(store.getExpirySystem().getExpiryMetadata(key));
            }
        }
        List<Operation> backups = new ArrayList<>(2);
        if (!present.isEmpty()) {
            backups.add(new PutAllBackupOperation(store.getName(), present, false));
        }
        if (absent.size() == 1) {
            backups.add(
                    new RemoveBackupOperation(store.getName(), absent.iterator().next(), false));
        } else if (!absent.isEmpty()) {
            backups.add(new MultipleEntryBackupOperation(
                    store.getName(), absent, EntryRemovingProcessor.ENTRY_REMOVING_PROCESSOR));
        }
        return backups;
    }

    /**
     * Releases the lock that a transaction's prepare has taken on the backups. A commit that fails sends them nothing else, and they would
     * not acknowledge the next transaction's prepare.
     */
    static void unlock(State commit) {
        MapOperation operation = commit.getOperation();
        Operation unlock = new UnlockBackupOperation(
                operation.getServiceNamespace(), commit.getKey(), commit.getThreadId(), commit.getOwnerUuid(), true);
        // Hazelcast gives a backup the service of the operation that carries it.
        Operation carrier = Carrier.unanswered(operation, unlock).setServiceName(LockSupportService.SERVICE_NAME);
        UtilSteps.getPartitionOperationRunner(commit).sendBackupsAndResponse(carrier);
    }

    /** Sends backups for which nobody waits. */
    static void send(State state, List<Operation> backups) {
        for (Operation backup : backups) {
            UtilSteps.getPartitionOperationRunner(state)
                    .sendBackupsAndResponse(Carrier.unanswered(state.getOperation(), backup));
        }
    }

    /** Returns the backup operation that Hazelcast would send. */
    static List<Operation> ofOperation(State state) {
        return state.getOperation() instanceof BackupAwareOperation operation && operation.shouldBackup()
                ? List.of(operation.getBackupOperation())
                : List.of();
    }

    /**
     * Returns a route that ends by sending the given backups and the answer, in place of Hazelcast's last steps. Must be called before
     * the operation's first step, at which Hazelcast wraps the response handler in the one that ends the operation's turn.
     */
    static Route sending(State start, Function<State, List<Operation>> backupsOf, Route route) {
        HeldAnswer held = start.getOperation().getCallId() == 0 ? new HeldAnswer(start.getOperation()) : null;
        return step -> step == UtilSteps.FINAL_STEP
                ? RoutedStep.step(state -> sendAndAnswer(state, backupsOf, held), null)
                : route.inPlaceOf(step);
    }

    /** A resilient client sends a notice of its direct write if the eviction of the copy returns true. */
    private static boolean asksForListeners(MapOperation operation) {
        return operation instanceof EvictOperation && operation.getThreadId() == CopyEviction.THREAD_ID;
    }

    private static void sendAndAnswer(
            State state, Function<State, List<Operation>> backupsOf, @Nullable HeldAnswer held) {
        MapOperation operation = state.getOperation();
        operation.applyState(state);
        // Events go first here, because the answer wakes other operations, which may expire the entry that an event is
        // about.
        try {
            // Hazelcast's eviction only drops a copy here, which is no event.
            if (!(operation instanceof EvictOperation)) {
                operation.afterRunInternal();
            }
        } catch (RuntimeException failedInterceptor) {
            operation.logError(failedInterceptor);
        }
        List<Operation> backups = backupsOf.apply(state);
        Object answer = asksForListeners(operation)
                ? MapListeners.hearWrites(operation.getNodeEngine(), operation.getName())
                : TransactionRows.answerOf(state);
        if (backups.isEmpty()) {
            operation.sendResponse(answer);
            return;
        }
        // A partition's backups arrive in order, so the acknowledgement of the last one stands for all.
        send(state, backups.subList(0, backups.size() - 1));
        Operation last = backups.get(backups.size() - 1);
        if (held == null) {
            UtilSteps.getPartitionOperationRunner(state)
                    .sendBackupsAndResponse(Carrier.answering(operation, last, answer));
        } else {
            held.acknowledged = operation
                    .getNodeEngine()
                    .getOperationService()
                    .createInvocationBuilder(
                            MapService.SERVICE_NAME, new Carrier(operation, last, true, null), state.getPartitionId())
                    .setTryCount(1)
                    .invoke();
            operation.sendResponse(answer);
        }
    }

    /**
     * A call on many partitions, such as executeOnKeys, has no invocation for each partition that could count acknowledgements, and
     * Hazelcast answers it without waiting for backups ({@code PartitionIteratingOperation}). So the backup gets an invocation of its
     * own, which runs at once on this thread, and the answer waits for that. The invocation's failure is not passed on, because
     * Hazelcast would then run the operation again.
     */
    private static final class HeldAnswer implements OperationResponseHandler<Operation> {

        private final OperationResponseHandler<Operation> caller;
        private CompletableFuture<?> acknowledged = CompletableFuture.completedFuture(null);

        @SuppressWarnings("unchecked") // Hazelcast returns the raw type.
        HeldAnswer(MapOperation operation) {
            this.caller = operation.getOperationResponseHandler();
            operation.setOperationResponseHandler(this);
        }

        @Override
        public void sendResponse(Operation operation, @Nullable Object response) {
            var unused = acknowledged.whenCompleteAsync(
                    (ignored, failure) -> caller.sendResponse(operation, response), Runnable::run);
        }
    }

    /** Stands in for an operation where Hazelcast asks it for its backup, which is how another backup can be sent. */
    private static final class Carrier extends AbstractLocalOperation
            implements BackupAwareOperation, ServiceNamespaceAware {

        private final MapOperation operation;
        private final Operation backup;
        private final boolean acknowledged;
        private final @Nullable Object response;

        Carrier(MapOperation operation, Operation backup, boolean acknowledged, @Nullable Object response) {
            this.operation = operation;
            this.backup = backup;
            this.acknowledged = acknowledged;
            this.response = response;
            setNodeEngine(operation.getNodeEngine());
            setServiceName(MapService.SERVICE_NAME);
            setPartitionId(operation.getPartitionId());
            setCallerUuid(operation.getCallerUuid());
        }

        static Carrier unanswered(MapOperation operation, Operation backup) {
            Carrier carrier = new Carrier(operation, backup, false, null);
            carrier.setOperationResponseHandler((ignored, response) -> {});
            return carrier;
        }

        /** The backups acknowledge to the operation's caller, as they do for Hazelcast's own backup. */
        static Carrier answering(MapOperation operation, Operation backup, @Nullable Object answer) {
            Carrier carrier = new Carrier(operation, backup, true, answer);
            OperationAccessor.setCallId(carrier, operation.getCallId());
            OperationAccessor.setCallerAddress(carrier, operation.getCallerAddress());
            carrier.setClientCallId(operation.getClientCallId());
            carrier.setOperationResponseHandler((ignored, response) -> operation.sendResponse(response));
            return carrier;
        }

        @Override
        public boolean returnsResponse() {
            return acknowledged;
        }

        @Override
        public @Nullable Object getResponse() {
            return response;
        }

        @Override
        public boolean shouldBackup() {
            return true;
        }

        @Override
        public int getSyncBackupCount() {
            return operation.getMapContainer().getBackupCount();
        }

        @Override
        public int getAsyncBackupCount() {
            return operation.getMapContainer().getAsyncBackupCount();
        }

        @Override
        public Operation getBackupOperation() {
            return backup;
        }

        @Override
        public ServiceNamespace getServiceNamespace() {
            return operation.getServiceNamespace();
        }
    }
}
