package io.throughline.mapstore.feature.refresh;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.EvictBackupOperation;
import com.hazelcast.map.impl.operation.KeyBasedMapOperation;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.operationservice.BackupAwareOperation;
import com.hazelcast.spi.impl.operationservice.MutatingOperation;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.feature.refresh.RefreshAhead.Seen;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.hazelcast.shared.EndingValue;
import io.throughline.mapstore.hazelcast.shared.QueuedWrites;
import java.util.Objects;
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
    private final @Nullable EndingValue row;
    private final Runnable whenEnded;
    private boolean replaced;

    /** @param row null where there is none any more */
    RefreshOperation(String map, Data key, Seen seen, @Nullable EndingValue row, Runnable whenEnded) {
        super(map, key);
        this.seen = seen;
        this.row = row;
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
        replaced = store instanceof EntryRecordStore ours && QueuedWrites.noneFor(store, dataKey) && refresh(ours);
    }

    /**
     * Renews the entry with its current row, unless the entry has changed since it was read. The new time to live begins at that read. If
     * the row differs from the entry, query caches are corrected.
     *
     * @return whether the entry was replaced or removed
     */
    private boolean refresh(EntryRecordStore store) {
        Record<?> record = store.getRecordOrNull(dataKey, false);
        if (!seen.isStill(record) || store.isLocked(dataKey)) {
            return false;
        }
        // The record store's own comparator would keep 1.5 in memory after a user's row has changed to 1.50.
        if (row != null
                && mapServiceContext
                        .getValueComparatorOf(store.getInMemoryFormat())
                        .isEqual(row.value(), record.getValue(), getNodeEngine().getSerializationService())) {
            store.prolong(dataKey, row, seen.at());
            return false;
        }
        store.dropOutdated(dataKey);
        if (row != null) {
            store.onLoadRecord(
                    dataKey,
                    Objects.requireNonNull(store.getOldValueWithTtlTupleOrNull(row, seen.at())),
                    false,
                    getNodeEngine().getThisAddress(),
                    seen.at());
        }
        return true;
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
