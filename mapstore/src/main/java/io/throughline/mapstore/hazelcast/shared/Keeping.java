package io.throughline.mapstore.hazelcast.shared;

import java.time.Duration;
import java.util.function.IntToLongFunction;

/**
 * How long the entries of a map with {@code keep-for} may be served.
 *
 * @param provenMillis returns, for a partition, the moment up to which memory has seen all changes
 */
public record Keeping(Duration keepFor, IntToLongFunction provenMillis) {

    /** The expiry of an entry that may be kept. Thread-safe. */
    public interface Entry {

        /** Returns when the entry was last read, loaded or written. */
        long usedMillis();

        /** Says that this member is about to write the row. If memory does not get the new value, the old one ends within a time to live. */
        void storeBegins();

        /** Tells whether a store has begun whose value memory has not got. */
        boolean isBeingStored();
    }
}
