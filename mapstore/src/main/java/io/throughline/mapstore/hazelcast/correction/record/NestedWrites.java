package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.impl.operation.EntryOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.StepRunner;
import com.hazelcast.spi.impl.operationservice.CallStatus;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.hazelcast.shared.MissingInterceptors;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.internal.CodedMessage;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Does what {@link RowDecides} does, for the conditional writes and processors that an entry processor calls on a map. Hazelcast runs such
 * a call at once and without steps, so its load and its store hold the partition thread (5.7.0, {@code
 * MapOperation.isMapStoreOffloadEnabled}). It changes memory only after its store, so it can begin again if the row has changed.
 */
public final class NestedWrites {

    private NestedWrites() {}

    public static MapOperation entryOperation(String map, Data key, EntryProcessor<?, ?, ?> processor) {
        if (!StepRunner.isStepRunnerCurrentlyExecutingOnPartitionThread() || processor instanceof ReadOnly) {
            return new EntryOperation(map, key, processor);
        }
        return new EntryOperation(map, key, processor) {
            /** An asynchronous call may run later, and then has steps. */
            @Override
            public CallStatus call() {
                return StepRunner.isStepRunnerCurrentlyExecutingOnPartitionThread()
                        ? decide((GridRecordStore) recordStore, key, super::call)
                        : super.call();
            }

            @Override
            public boolean shouldBackup() {
                return mapContainer.getTotalBackupCount() > 0;
            }

            // The backups get the result, for the reason that Backups gives.
            @Override
            public Operation getBackupOperation() {
                return Backups.copiesOf(List.of(key), recordStore).getFirst();
            }
        };
    }

    static <T extends @Nullable Object> T decide(GridRecordStore records, Data key, Supplier<T> call) {
        MissingInterceptors.check(records.getMapContainer());
        StoreArguments arguments = StoreArguments.of(records.getMapContainer());
        FreshRows rows = new FreshRows(new State(records, null));
        long begun = System.nanoTime();
        for (int round = 1; ; round++) {
            try {
                return arguments.store().decideOn(arguments.key(key), rows.loadAtOnce(key), call);
            } catch (HazelcastException failure) {
                if (!meetsChangedRow(failure) || RowDecides.isLast(round, begun)) {
                    throw failure;
                }
            }
        }
    }

    private static boolean meetsChangedRow(HazelcastException failure) {
        return CodedMessage.of(failure)
                .filter(coded -> coded.code().equals(ErrorCode.ROW_CHANGED.name()))
                .isPresent();
    }
}
