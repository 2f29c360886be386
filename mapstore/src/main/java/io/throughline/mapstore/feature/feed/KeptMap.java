package io.throughline.mapstore.feature.feed;

import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.entries.CopyExpiry;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.table.RowAddress;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * A map with {@code keep-for}. Thread-safe.
 *
 * @param leases those of the map's table on each shard that the grid has at the moment
 */
record KeptMap(Duration keepFor, IntFunction<String> shardOf, Map<String, TableLeases> leases, HeldEntries entries)
        implements MapFeature {

    /** Returns the moment up to which a partition's memory has seen all changes. */
    long provenMillis(int partition) {
        TableLeases ofShard = leases.get(shardOf.apply(partition));
        return ofShard == null ? 0 : ofShard.provenMillis(partition);
    }

    @Override
    public CopyExpiry newExpiry(GridRecordStore records) {
        return new KeptExpiry(records, this);
    }

    @Override
    public void prepare(EntryRecordStore records) {
        KeptExpiry copies = (KeptExpiry) records.copies();
        records.addReadListener((store, key, record, now) -> copies.used(key, now));
    }

    @Override
    public void storeBegins(RowAddress row) {
        entries.storeBegins(row.table().map(), row.partition(), row.key().toObject());
    }

    /** The feed skips the members' own batches, so it would not tell if this one still commits. */
    @Override
    public void outcomeUnknown(Object key, int partition, boolean reported) {
        leases.values().forEach(ofShard -> ofShard.doubt(partition));
    }
}
