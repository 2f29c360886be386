package io.throughline.mapstore.feature.feed;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.Clock;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryMetadata;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryMetadataImpl;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.entries.CopyExpiry;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Lets the entries of a map with {@code keep-for} outlast their time to live, as long as the change feed proves them current.
 *
 * <p>Only the getter of an entry's end is changed. Hazelcast 5.7.0 sends the raw fields to backups and in migrations
 * ({@code ExpiryMetadata.write}), so those copies keep the plain time to live.
 */
final class KeptExpiry extends CopyExpiry {

    /** Hazelcast would look through all entries each second, which takes a quarter of a core for a million of them. */
    private static final long BETWEEN_SWEEPS_MILLIS = 30_000;

    private final KeptMap kept;
    private final int partition;
    private final long ttlMillis;
    private long sweptMillis;

    KeptExpiry(GridRecordStore store, KeptMap kept) {
        super(store);
        this.kept = kept;
        this.partition = store.getPartitionId();
        this.ttlMillis =
                TimeUnit.SECONDS.toMillis(store.getMapContainer().getMapConfig().getTimeToLiveSeconds());
    }

    private long provenMillis() {
        return kept.provenMillis(partition);
    }

    void used(Data key, long now) {
        if (getExpiryMetadata(key) instanceof Times times) {
            times.usedMillis = now;
        }
    }

    /** Kept entries all end at about the same time, so those that were used longest ago leave first. */
    @Override
    public long evictionRank(Data key) {
        return getExpiryMetadata(key) instanceof Times times ? times.usedMillis : super.evictionRank(key);
    }

    @Override
    public boolean keepsCopies() {
        return true;
    }

    @Override
    protected ExpiryMetadata createExpiryMetadata(long ttl, long maxIdle, long expirationTime, long lastUpdateTime) {
        return new Times()
                .setTtl(ttl)
                .setMaxIdle(maxIdle)
                .setExpirationTime(expirationTime)
                .setLastUpdateTime(lastUpdateTime);
    }

    /** Only the sweep for expired entries calls this. */
    @Override
    protected Iterator<Map.Entry<Data, ExpiryMetadata>> initIteratorOf(Map<Data, ExpiryMetadata> byKey) {
        long now = Clock.currentTimeMillis();
        if (now < provenMillis() + ttlMillis && now < sweptMillis + BETWEEN_SWEEPS_MILLIS) {
            return Collections.emptyIterator();
        }
        sweptMillis = now;
        return super.initIteratorOf(byKey);
    }

    /** The expiry of one entry. Thread-safe. */
    final class Times extends ExpiryMetadataImpl {

        /** When the entry was last read, loaded or written. */
        private volatile long usedMillis;

        private volatile long storeBeganMillis;

        @Override
        public long getExpirationTime() {
            long own = super.getExpirationTime();
            long proven = Math.min(provenMillis(), storeBeganMillis);
            return Math.max(
                    own,
                    Math.min(
                            proven + ttlMillis, own - ttlMillis + kept.keepFor().toMillis()));
        }

        /** Hazelcast calls this whenever memory gets a value that was just loaded or written. */
        @Override
        public ExpiryMetadata setExpirationTime(long expirationTime) {
            usedMillis = Clock.currentTimeMillis();
            storeBeganMillis = Long.MAX_VALUE;
            return super.setExpirationTime(expirationTime);
        }

        /** Tells whether a store has begun whose value memory has not got. */
        boolean isBeingStored() {
            return storeBeganMillis != Long.MAX_VALUE;
        }

        /** Says that this member is about to write the row. If memory does not get the new value, the old one ends within a time to live. */
        void storeBegins() {
            storeBeganMillis = Math.min(storeBeganMillis, Clock.currentTimeMillis());
        }
    }
}
