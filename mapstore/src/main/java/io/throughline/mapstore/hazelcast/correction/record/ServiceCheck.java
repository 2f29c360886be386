package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.TriggerLoadIfNeededOperation;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.tx.TxnRollbackOperation;
import com.hazelcast.map.impl.tx.TxnUnlockOperation;
import com.hazelcast.spi.impl.operationservice.BackupOperation;
import com.hazelcast.spi.impl.operationservice.ReadonlyOperation;
import io.throughline.mapstore.hazelcast.shared.MissingInterceptors;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import org.jspecify.annotations.Nullable;

/** Refuses the operations that read or write entries while their map is out of service on this member, or lacks its interceptors. */
final class ServiceCheck {

    private ServiceCheck() {}

    /**
     * Returns the step that refuses an operation, or null if it may run.
     *
     * @param hazelcasts the operation's own first step
     */
    static @Nullable Step<?> refusal(Step<?> hazelcasts, State state) {
        RuntimeException outage = usesEntries(hazelcasts, state.getOperation()) ? outage(hazelcasts, state) : null;
        return outage == null
                ? null
                : RoutedStep.step(
                        ignored -> {
                            throw outage;
                        },
                        null);
    }

    private static @Nullable RuntimeException outage(Step<?> first, State state) {
        GridRecordStore records = GridRecordStore.of(state);
        RuntimeException outage = records.outage();
        MapOperation operation = state.getOperation();
        boolean passesInterceptors = first != UtilSteps.DIRECT_RUN_STEP
                && !(operation instanceof MissingInterceptors.NotNeeded)
                && !PartitionEviction.isAskedBy(operation);
        return outage == null && passesInterceptors ? MissingInterceptors.refusalOf(records.getMapContainer()) : outage;
    }

    /** Backups, evictions, rollbacks and a first use of a partition must go on, because other members may serve the map. */
    private static boolean usesEntries(Step<?> first, MapOperation operation) {
        if (first != UtilSteps.DIRECT_RUN_STEP) {
            return !(operation instanceof BackupOperation
                    || operation instanceof TxnUnlockOperation
                    || operation instanceof TxnRollbackOperation);
        }
        return operation instanceof ReadonlyOperation && !(operation instanceof TriggerLoadIfNeededOperation);
    }
}
