package io.throughline.mapstore.store;

import io.throughline.mapstore.batch.PendingWrite;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.entries.CopyExpiry;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import org.jspecify.annotations.Nullable;

/** A {@link Feature}'s part in one map. It must be thread-safe, and must not block, because lanes and partition threads call it. */
public interface MapFeature {

    /** Returns how the copies of one partition expire, or null for the usual way. */
    default @Nullable CopyExpiry newExpiry(GridRecordStore records) {
        return null;
    }

    /** Adds to a new record store, before it is used. */
    default void prepare(EntryRecordStore records) {}

    /** Checks a value that is about to be stored, or was just loaded. It may throw a {@code RefusedException}. */
    default void check(Verb verb, RowAddress row, Object value) {}

    /** Called before a write is queued for its shard. */
    default void storeBegins(RowAddress row) {}

    /** Called when a queued write has an outcome, whichever that is. */
    default void storeEnded(PendingWrite write) {}

    /**
     * Called when a row may have changed, or may still change, although memory has not. The key is as the store takes it.
     *
     * @param reported whether a resilient client will report that write, because the row has rejected its attempt
     */
    default void outcomeUnknown(Object key, int partition, boolean reported) {}
}
