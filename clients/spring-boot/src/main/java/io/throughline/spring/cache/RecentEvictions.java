package io.throughline.spring.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when this application has last evicted or replaced each result of one cache. A transaction stores a result only at its
 * commit, and must not bring back an older one. Keys share slots, so a result is sometimes dropped needlessly. Thread-safe.
 */
final class RecentEvictions {

    private static final int SLOTS = 4096;
    private static final AtomicLong CLOCK = new AtomicLong();

    private final AtomicLongArray evicted = new AtomicLongArray(SLOTS);
    private final AtomicLong cleared = new AtomicLong();

    static long now() {
        return CLOCK.get();
    }

    /** @param row equal for the same row, or null for the whole cache */
    void note(@Nullable Object row) {
        long now = CLOCK.incrementAndGet();
        if (row == null) {
            cleared.accumulateAndGet(now, Math::max);
        } else {
            evicted.accumulateAndGet(slot(row), now, Math::max);
        }
    }

    boolean includes(Object row, long since) {
        return Math.max(cleared.get(), evicted.get(slot(row))) > since;
    }

    private static int slot(Object row) {
        return Math.floorMod(row.hashCode(), SLOTS);
    }
}
