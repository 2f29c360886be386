package io.throughline.mapstore.hazelcast.feature;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.EvictBackupOperation;
import com.hazelcast.map.impl.operation.KeyBasedMapOperation;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.operationservice.BackupAwareOperation;
import com.hazelcast.spi.impl.operationservice.MutatingOperation;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.hazelcast.feature.RefreshAhead.Seen;
import io.throughline.mapstore.hazelcast.shared.QueuedWrites;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has an entry's row, which was loaded in the background, take effect in memory. It runs on the owner and is never sent. Like a {@code
 * HitOperation}, it waits for no store of another key, and passes by nothing that may write its own: then it does nothing.
 */
final class RefreshOperation extends KeyBasedMapOperation implements BackupAwareOperation, MutatingOperation {

    private static final Logger log = LoggerFactory.getLogger(RefreshOperation.class);

    private final Seen seen;
    private final @Nullable Data row;
    private final long end;
    private final Runnable whenEnded;
    private boolean replaced;

    /** @param row null where there is none any more */
    RefreshOperation(String map, Data key, Seen seen, @Nullable Data row, long end, Runnable whenEnded) {
        super(map, key);
        this.seen = seen;
        this.row = row;
        this.end = end;
        this.whenEnded = whenEnded;
        createRecordStoreOnDemand = false; // the map may be destroyed by now
    }

    /** None: what has steps waits for its turn. */
    @Override
    public @Nullable Step<?> getStartingStep() {
        return null;
    }

    @Override
    protected void runInternal() {
        RecordStore<?> store = recordStore;
        replaced = store instanceof RefreshAhead.Entries ours
                && QueuedWrites.noneFor(store, dataKey)
                && ours.refresh(dataKey, seen, row, end);
    }

    /** In any case, also where the partition has gone to another member. */
    @Override
    public void afterRunFinal() {
        super.afterRunFinal();
        whenEnded.run();
    }

    @Override
    public boolean returnsResponse() {
        return false;
    }

    @Override
    public boolean shouldBackup() {
        return replaced;
    }

    @Override
    public int getSyncBackupCount() {
        return mapContainer.getBackupCount();
    }

    @Override
    public int getAsyncBackupCount() {
        return mapContainer.getAsyncBackupCount();
    }

    @Override
    public Operation getBackupOperation() {
        return new EvictBackupOperation(name, dataKey);
    }

    /** The entry expires as it would have. */
    @Override
    public void logError(Throwable failure) {
        log.debug("an entry of {} is not refreshed", name, failure);
    }

    @Override
    public int getClassId() {
        throw new UnsupportedOperationException("it stays on its member");
    }
}
