package io.throughline.mapstore.hazelcast.shared;

import io.throughline.mapstore.row.Expiry;
import org.jspecify.annotations.Nullable;

/**
 * What a map's store is given in place of a value. Hazelcast's {@code MapStore} has no room for a time
 * to live, and its {@code EntryStore} gets only a time on the member's clock.
 *
 * @param value null if only the row's end is written
 */
public record TimedWrite(@Nullable Object value, Expiry expiry) {

    /** Takes anything that a store can be given as a value. */
    public static TimedWrite of(@Nullable Object given) {
        return given instanceof TimedWrite timed ? timed : new TimedWrite(given, Expiry.NONE);
    }
}
