package io.throughline.mapstore.row;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * When an entry ends, in a form that can be carried to another map.
 *
 * @param expiresAt when it ends if nobody reads it; null if it never does
 * @param maxIdleMillis 0 for none, or {@link #OF_THE_MAP}
 * @param ttlEndsAt the time beyond which no read can move the end; only an entry with a max-idle time can have one
 */
public record EntryEnd(
        @Nullable Instant expiresAt,
        long maxIdleMillis,
        @Nullable Instant ttlEndsAt) {

    /** The entry takes the map's max-idle time. Without an expiry time, it also takes the map's time to live. */
    public static final long OF_THE_MAP = -1;

    public static final EntryEnd NEVER = at(null);

    public static EntryEnd at(@Nullable Instant expiresAt) {
        return new EntryEnd(expiresAt, TimeToLive.NONE, null);
    }

    public boolean hasPassed(Instant now) {
        return (expiresAt != null && !expiresAt.isAfter(now)) || (ttlEndsAt != null && !ttlEndsAt.isAfter(now));
    }

    /** Returns when the entry ends however often it is read. */
    public @Nullable Instant latest() {
        return maxIdleMillis > 0 ? ttlEndsAt : expiresAt;
    }

    /** Returns the times for a write of this entry. No call takes a part of an idle time, so that begins anew. */
    public Lifetime remaining(Instant now) {
        Instant latest = latest();
        if (latest == null) {
            return new Lifetime(maxIdleMillis == OF_THE_MAP ? OF_THE_MAP : TimeToLive.NONE, maxIdleMillis);
        }
        // A time of 0 would make the entry permanent.
        return new Lifetime(Math.max(1, TimeUnit.MILLISECONDS.convert(Duration.between(now, latest))), maxIdleMillis);
    }
}
