package io.throughline.mapstore.store;

import io.throughline.mapstore.hazelcast.access.HazelcastRuntime;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a store returns in place of a loaded value if the row has an end.
 *
 * @param end the row's end by the clock that Hazelcast expires entries by
 */
public record EndingValue(Object value, long end) {

    /** The end of a permanent row. */
    public static final long NEVER = Long.MAX_VALUE;

    /** @param endNanos a {@link System#nanoTime}. If it is null, the value is returned as it is. */
    public static Object wrap(Object value, @Nullable Long endNanos) {
        return endNanos == null
                ? value
                : new EndingValue(
                        value,
                        HazelcastRuntime.clockMillis() + TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime()));
    }

    /** Takes anything that a store can return as a value. */
    public static EndingValue of(Object loaded) {
        return loaded instanceof EndingValue ending ? ending : new EndingValue(loaded, NEVER);
    }
}
