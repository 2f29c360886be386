package io.throughline.mapstore.feature.expiry;

import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryMetadata;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryMetadataImpl;
import com.hazelcast.map.impl.recordstore.expiry.ExpirySystemImpl;
import io.throughline.mapstore.row.Lifetime;
import org.jspecify.annotations.Nullable;

/**
 * Lets entries expire to the millisecond. Hazelcast 5.7.0 rounds an entry's end down to a whole second, and answers a get with null if
 * the entry that it has just loaded is past that. A row would then look absent during its last second.
 *
 * <p>Backups and migrations still carry the rounded end, so those copies leave a little earlier.
 */
final class ExactExpiry extends ExpirySystemImpl {

    ExactExpiry(RecordStore<?> store, MapContainer map) {
        super(store, map, map.getMapServiceContext());
    }

    @Override
    protected ExpiryMetadata createExpiryMetadata(long ttl, long maxIdle, long expirationTime, long lastUpdateTime) {
        return new Times()
                .setTtl(ttl)
                .setMaxIdle(maxIdle)
                .setExpirationTime(expirationTime)
                .setLastUpdateTime(lastUpdateTime);
    }

    /** The end of a copy in memory, and the end of its row. The partition thread writes them, and query threads read them too. */
    static final class Times extends ExpiryMetadataImpl {

        private volatile long copyEnd;
        private volatile long rowEnd;
        private @Nullable Lifetime lifetime;
        private long written;

        @Override
        public long getExpirationTime() {
            return copyEnd;
        }

        /** A copy that comes from another member does not know when its row ends, only that it is not earlier than this. */
        @Override
        public ExpiryMetadata setExpirationTime(long expirationTime) {
            copyEnd = expirationTime;
            rowEnd = expirationTime;
            lifetime = null;
            return super.setExpirationTime(expirationTime);
        }

        long rowEnd() {
            return rowEnd;
        }

        void rowEndsAt(long end) {
            setExpirationTime(Math.min(copyEnd, end));
            rowEnd = end;
        }

        void rowLives(Lifetime known, long since) {
            lifetime = known.equals(Lifetime.ENDLESS) ? Lifetime.ENDLESS : known;
            written = since;
        }

        /** Returns null for a copy that has come from another member. */
        @Nullable
        Lifetime lifetime() {
            return lifetime;
        }

        long written() {
            return written;
        }

        /** Notes a read, and tells whether it must move the row's end. The copy keeps its own end, because that write may fail. */
        boolean renewsRow(long now) {
            if (lifetime == null) {
                return true;
            }
            if (!lifetime.needsRenewal(written, rowEnd, now)) {
                return false;
            }
            rowEnd = lifetime.end(written, now);
            return true;
        }
    }
}
