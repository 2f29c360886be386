package io.throughline.mapstore.hazelcast.shared;

import io.throughline.mapstore.batch.PendingLoad;
import io.throughline.mapstore.hazelcast.access.HazelcastRuntime;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.RowTimes;
import io.throughline.mapstore.row.TimeToLive;
import java.util.concurrent.TimeUnit;

/**
 * What a store returns in place of a loaded value if the row has an end.
 *
 * @param end the row's end by the clock that Hazelcast expires entries by
 * @param written when the time to live began, by the same clock
 */
public record EndingValue(Object value, long end, Lifetime lifetime, long written) {

    /** The end of a permanent row. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Returns the value of a permanent row as it is. */
    public static Object wrap(Object value, PendingLoad load) {
        RowTimes times = load.times();
        if (times == null) {
            return value;
        }
        long asked =
                HazelcastRuntime.clockMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - load.askedNanos());
        long end = times.leftMillis() == TimeToLive.NONE ? NEVER : asked + times.leftMillis();
        return new EndingValue(value, end, times.lifetime(), asked - times.ageMillis());
    }

    public EndingValue withValue(Object other) {
        return new EndingValue(other, end, lifetime, written);
    }

    /** Takes anything that a store can return as a value. */
    public static EndingValue of(Object loaded) {
        return loaded instanceof EndingValue ending ? ending : new EndingValue(loaded, NEVER, Lifetime.ENDLESS, 0);
    }
}
