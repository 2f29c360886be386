package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.core.OperationTimeoutException;
import com.hazelcast.internal.locksupport.LockWaitNotifyKey;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.Clock;
import com.hazelcast.map.impl.MapDataSerializerHook;
import com.hazelcast.map.impl.operation.ReadonlyKeyBasedMapOperation;
import com.hazelcast.map.impl.operation.steps.GetOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.operationservice.BlockingOperation;
import com.hazelcast.spi.impl.operationservice.CallStatus;
import com.hazelcast.spi.impl.operationservice.WaitNotifyKey;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.shared.MissingInterceptors;
import io.throughline.mapstore.hazelcast.shared.QueuedWrites;
import org.jspecify.annotations.Nullable;

/**
 * A get that is answered at once if its entry is in memory. Hazelcast's own get waits for the stores of all keys in its partition, and
 * goes through the steps of an operation that may have to load (5.7.0, {@code GetOperation}).
 *
 * <p><b>Invariant.</b> It overtakes no operation that may write its key, so a get sees all writes that were sent before it.
 *
 * <p>If it is sent to another member, it arrives as Hazelcast's own get. Clients that know the partition table send their gets straight to
 * the owner. A member's statistics count only the gets of clients, because {@code MapOperationStatsUpdater} goes by the class.
 */
public final class HitOperation extends ReadonlyKeyBasedMapOperation implements BlockingOperation {

    private final GetCounts counts;
    private final boolean direct;
    private @Nullable Data result;

    /** @param direct false to only count the get, and leave the rest to Hazelcast's steps */
    public HitOperation(String map, Data key, GetCounts counts, boolean direct) {
        super(map, key);
        this.counts = counts;
        this.direct = direct;
    }

    @Override
    protected void innerBeforeRun() throws Exception {
        super.innerBeforeRun();
        recordStore.checkIfLoaded();
        if (recordStore instanceof GridRecordStore records) {
            records.checkInService();
            MissingInterceptors.check(mapContainer);
        }
    }

    @Override
    public CallStatus call() throws Exception {
        boolean locked = recordStore.isLocked(dataKey);
        if (locked && shouldWait()) {
            return CallStatus.WAIT;
        }
        Record<?> record = recordStore.getRecordOrNull(dataKey, false);
        counts.count(name, record != null);
        // The read of a lock's holder must be noted, which takes steps.
        boolean ofHolder = locked && recordStore.isLockedBy(dataKey, getCallerUuid(), getThreadId());
        if (!direct
                || ofHolder
                || record == null
                || record.getValue() == null
                || !QueuedWrites.noneFor(recordStore, dataKey)) {
            return super.call();
        }
        mapStoreOffloadEnabled = false; // what comes after an answer is done here, not by a step
        hit(record);
        return CallStatus.RESPONSE;
    }

    private void hit(Record<?> record) {
        recordStore.accessRecord(dataKey, record, Clock.currentTimeMillis());
        result = data(mapServiceContext.interceptGet(mapContainer.getInterceptorRegistry(), record.getValue()));
    }

    private @Nullable Data data(@Nullable Object value) {
        return mapServiceContext.toData(value);
    }

    @Override
    protected void runInternal() {
        result = data(recordStore.get(dataKey, false, getCallerAddress()));
    }

    @Override
    public Step<?> getStartingStep() {
        return GetOpSteps.READ;
    }

    @Override
    public void applyState(State state) {
        super.applyState(state);
        result = data(state.getOldValue());
    }

    @Override
    public void afterRunInternal() {
        mapServiceContext.interceptAfterGet(mapContainer.getInterceptorRegistry(), result);
        super.afterRunInternal();
    }

    @Override
    public @Nullable Data getResponse() {
        return result;
    }

    @Override
    public boolean shouldWait() {
        RecordStore<?> store = recordStore;
        return store.isTransactionallyLocked(dataKey) && !store.canAcquireLock(dataKey, getCallerUuid(), getThreadId());
    }

    @Override
    public WaitNotifyKey getWaitKey() {
        return new LockWaitNotifyKey(getServiceNamespace(), dataKey);
    }

    @Override
    public void onWaitExpire() {
        sendResponse(new OperationTimeoutException(
                "a transaction kept the key locked for longer than this read could wait"));
    }

    @Override
    public int getClassId() {
        return MapDataSerializerHook.GET;
    }
}
