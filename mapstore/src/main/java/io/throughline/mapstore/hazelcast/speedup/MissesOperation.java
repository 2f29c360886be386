package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.BiTuple;
import com.hazelcast.map.impl.operation.GetAllOperation;
import com.hazelcast.map.impl.operation.steps.GetAllOpSteps;
import com.hazelcast.map.impl.operation.steps.GetOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.spi.impl.operationservice.CallStatus;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import java.util.List;

/**
 * Reads the keys of a read message that one partition could not answer at once. It waits in the partition's queue like any getAll, so no
 * write or eviction comes between a load and its entry, and a migration fails it. It never leaves its member.
 */
final class MissesOperation extends GetAllOperation {

    private final List<Data> missed;
    private final long threadId;

    MissesOperation(String map, List<Data> missed, long threadId) {
        super(map, missed);
        this.missed = missed;
        this.threadId = threadId;
    }

    /** Answers null where single gets must be used: only they wait for a transaction, and show each key once to an interceptor. */
    @Override
    public CallStatus call() throws Exception {
        if (!(recordStore instanceof GridRecordStore records) || records.hasInterceptors() || isLockedByOthers()) {
            return CallStatus.RESPONSE;
        }
        return super.call();
    }

    private boolean isLockedByOthers() {
        for (Data key : missed) {
            if (recordStore.isTransactionallyLocked(key)
                    && !recordStore.canAcquireLock(key, getCallerUuid(), threadId)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Step<?> getStartingStep() {
        return RoutedStep.of(
                GetAllOpSteps.READ, step -> step == GetAllOpSteps.PROCESS ? RoutedStep.step(this::answer, null) : step);
    }

    /** A read has no backups and wakes nobody, so it needs none of Hazelcast's closing steps. */
    private void answer(State state) {
        keepRows(state);
        sendResponse(state.getMapEntries());
    }

    /** Each row takes the last steps of a get, which use the entry and make room for it. Those of a getAll do neither. */
    @SuppressWarnings("unchecked") // The list holds each key, followed by its value and time to live.
    private void keepRows(State state) {
        List<?> keysAndRows = state.loadedKeyAndOldValueWithTtlPairs();
        for (int index = 0; index < keysAndRows.size(); index += 2) {
            state.setKey(mapServiceContext.toData(keysAndRows.get(index)));
            state.setLoadedOldValueWithTtl((BiTuple<Object, Long>) keysAndRows.get(index + 1));
            GetOpSteps.ON_LOAD.runStep(state);
            GetOpSteps.RESPONSE.runStep(state);
            if (state.getOldValue() != null) {
                state.getMapEntries().add(state.getKey(), mapServiceContext.toData(state.getOldValue()));
            }
        }
    }
}
