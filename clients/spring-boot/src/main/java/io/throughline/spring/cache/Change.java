package io.throughline.spring.cache;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One change of a cache, which a transaction can keep until its commit. Immutable.
 *
 * @param key as the cache's map takes it, or null for {@link Kind#CLEAR}
 * @param value as the cache's map takes it, or null unless the change stores one
 */
record Change(
        GridCache cache,
        Kind kind,
        @Nullable Object key,
        @Nullable Object value,
        Caller caller) {

    enum Kind {
        /** Stores a result for a key that had none. It yields to a result that another has stored since. */
        FILL,
        /** Stores a result for a key that the same transaction has evicted, and so replaces the row that is still there. */
        REFILL,
        PUT,
        EVICT,
        CLEAR
    }

    Change as(Kind other) {
        return new Change(cache, other, key, other == Kind.EVICT ? null : value, caller);
    }

    /** Returns what is right whether or not the application's own data have changed. */
    Optional<Change> inDoubt() {
        return kind == Kind.FILL ? Optional.empty() : Optional.of(kind == Kind.CLEAR ? this : as(Kind.EVICT));
    }
}
