package io.throughline.mapstore.hazelcast.entries;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryMetadata;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryMetadataImpl;
import com.hazelcast.map.impl.recordstore.expiry.ExpirySystemImpl;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.TimeToLive;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets the copies in memory expire to the millisecond. Hazelcast 5.7.0 rounds an entry's end down to a whole second, and answers a get with null if
 * the entry that it has just loaded is past that. A row would then look absent during its last second.
 *
 * <p>Backups and migrations still carry the rounded end, so those copies leave a little earlier.
 */
public class CopyExpiry extends ExpirySystemImpl {

    /**
     * A copy takes only Hazelcast's own times to another member. This max-idle time, which is the longest that Hazelcast can hold, tells that
     * member that reads need not renew the row.
     */
    private static final long NEVER_IDLE = TimeUnit.SECONDS.toMillis(Integer.MAX_VALUE - 1);

    public CopyExpiry(GridRecordStore store) {
        super(store, store.getMapContainer(), store.getMapContainer().getMapServiceContext());
    }

    /** When memory is short, the copies with the lowest rank leave first. By default, those are the next to expire. */
    public long evictionRank(Data key) {
        return getExpiryMetadata(key).getExpirationTime();
    }

    /** Tells whether a copy can stay for longer than the map's time to live. */
    public boolean keepsCopies() {
        return false;
    }

    @Nullable
    Times times(Data key) {
        return getExpiryMetadata(key) instanceof Times times ? times : null;
    }

    /** @param written when the row's time to live began */
    void rowLives(Data key, Lifetime lifetime, long written, long end) {
        Times times = times(key);
        if (times != null) {
            times.rowLives(lifetime, written, end);
        }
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

        private void rowLives(Lifetime known, long since, long end) {
            setExpirationTime(Math.min(copyEnd, end));
            rowEnd = end;
            lifetime = known.equals(Lifetime.ENDLESS) ? Lifetime.ENDLESS : known;
            written = since;
            if (known.maxIdleMillis() == TimeToLive.NONE && getMaxIdle() == Long.MAX_VALUE) {
                setMaxIdle(NEVER_IDLE);
            }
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
                return getMaxIdle() != NEVER_IDLE;
            }
            if (!lifetime.needsRenewal(written, rowEnd, now)) {
                return false;
            }
            rowEnd = lifetime.end(written, now);
            return true;
        }
    }
}
