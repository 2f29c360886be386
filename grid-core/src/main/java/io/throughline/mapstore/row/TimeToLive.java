package io.throughline.mapstore.row;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Converts an entry's time to live into the milliseconds that are stored with its row. */
public final class TimeToLive {

    /** Stands for a permanent entry. */
    public static final long NONE = 0;

    /** Hazelcast keeps whole seconds in an int, of which the largest stands for no end. That is about 68 years. */
    private static final long ENDLESS_MILLIS = TimeUnit.SECONDS.toMillis(Integer.MAX_VALUE);

    private TimeToLive() {}

    /** In Hazelcast's calls, 0 means no end, and a negative time means that none was given. */
    public static long ofHazelcast(long millis) {
        return millis <= 0 || millis >= ENDLESS_MILLIS ? NONE : millis;
    }

    /** @throws IllegalArgumentException if the time is zero or negative, as a computed time that has run out would be */
    public static long of(Duration ttl) {
        if (ttl.isZero() || ttl.isNegative()) {
            throw new IllegalArgumentException(
                    "the time to live is " + ttl + ", and must be positive. Leave it out for a permanent entry");
        }
        return ofHazelcast(Math.max(1, TimeUnit.MILLISECONDS.convert(ttl)));
    }
}
