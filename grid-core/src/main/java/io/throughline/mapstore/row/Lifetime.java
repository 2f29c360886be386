package io.throughline.mapstore.row;

/** An entry's time to live and max-idle time in milliseconds. As in Hazelcast's calls, 0 means none, and a negative time means the map's. */
public record Lifetime(long ttlMillis, long maxIdleMillis) {

    public static final Lifetime ENDLESS = new Lifetime(TimeToLive.NONE, TimeToLive.NONE);

    /** A row outlasts its max-idle time by this share of it, within the two bounds. Only a few reads then have to move its end. */
    public static final int GRACE_DIVISOR = 10;

    public static final long LEAST_GRACE_MILLIS = 500;
    public static final long MOST_GRACE_MILLIS = 60_000;

    /** Replaces the times that were not given with those of the map. */
    public Lifetime or(Lifetime ofMap) {
        return new Lifetime(
                TimeToLive.ofHazelcast(ttlMillis < 0 ? ofMap.ttlMillis : ttlMillis),
                TimeToLive.ofHazelcast(maxIdleMillis < 0 ? ofMap.maxIdleMillis : maxIdleMillis));
    }

    public long graceMillis() {
        return Math.min(MOST_GRACE_MILLIS, Math.max(LEAST_GRACE_MILLIS, maxIdleMillis / GRACE_DIVISOR));
    }

    /** Returns when a row ends that was written and last used at these times, or {@link Long#MAX_VALUE}. */
    public long end(long written, long used) {
        return Math.min(
                ttlMillis > 0 ? written + ttlMillis : Long.MAX_VALUE,
                maxIdleMillis > 0 ? used + maxIdleMillis + graceMillis() : Long.MAX_VALUE);
    }

    /** Tells whether a read must move the row's end. It does so while half of the grace is left, in which the write can arrive. */
    public boolean needsRenewal(long written, long end, long now) {
        return maxIdleMillis > 0 && end(written, now - graceMillis() / 2) > end;
    }
}
