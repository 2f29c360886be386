package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.EvictAllBackupOperation;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.hazelcast.access.CopyEviction;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import java.util.ArrayList;
import java.util.List;

/** Serves a resilient client that no longer knows which rows of a partition it has changed. It drops copies, and never deletes a row. */
final class PartitionEviction {

    private PartitionEviction() {}

    static boolean isAskedBy(MapOperation operation) {
        return operation instanceof EvictOperation && operation.getThreadId() == CopyEviction.WHOLE_PARTITION;
    }

    static Route routeOf(State start) {
        return Backups.sending(
                start,
                PartitionEviction::backups,
                step -> step == UtilSteps.DIRECT_RUN_STEP ? RoutedStep.instead(step, PartitionEviction::forget) : step);
    }

    private static void forget(State state) {
        MapOperation eviction = state.getOperation();
        new ForgetOperation(eviction.getName(), null).runNow(eviction.getNodeEngine(), state.getPartitionId());
        GridRecordStore.of(state).rowsChanged(null);
    }

    /** A backup may hold keys that the owner lacks. Hazelcast's evictAll drops those too, but spares the locked ones. */
    private static List<Operation> backups(State state) {
        GridRecordStore records = GridRecordStore.of(state);
        List<Data> locked = records.lockedKeys();
        List<Operation> backups = new ArrayList<>(Backups.copiesOf(locked, records));
        backups.add(new EvictAllBackupOperation(records.getName()));
        return backups;
    }
}
