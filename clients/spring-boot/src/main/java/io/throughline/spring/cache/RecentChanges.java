package io.throughline.spring.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when this application has last evicted or replaced each result of one cache. Times are those of {@link System#nanoTime}. Keys
 * share slots, so a result is sometimes dropped needlessly. Thread-safe.
 */
final class RecentChanges {

    private static final int SLOTS = 4096;

    /** The slots count from here, so that zero means no change. */
    private final long origin = System.nanoTime() - 1;

    private final AtomicLongArray changed = new AtomicLongArray(SLOTS);
    private final AtomicLong cleared = new AtomicLong();

    /** @param row equal for the same row, or null for the whole cache */
    void note(@Nullable Object row) {
        if (row == null) {
            cleared.updateAndGet(this::next);
        } else {
            changed.updateAndGet(slot(row), this::next);
        }
    }

    /**
     * Notes a change that is computed from what was read since a time.
     *
     * @return the time from which others' changes outdate this one, which is the given time if one has done so already
     */
    long noteAfter(Object row, long since) {
        while (true) {
            long before = changed.get(slot(row));
            long own = next(before);
            boolean outdated = includes(row, since);
            if (changed.compareAndSet(slot(row), before, own)) {
                return outdated ? since : origin + own + 1;
            }
        }
    }

    /** A slot's time always grows, even if the clock has not moved. */
    private long next(long before) {
        return Math.max(before + 1, System.nanoTime() - origin);
    }

    boolean includes(Object row, long since) {
        long latest = Math.max(cleared.get(), changed.get(slot(row)));
        return latest > 0 && latest >= since - origin;
    }

    private static int slot(Object row) {
        return Math.floorMod(row.hashCode(), SLOTS);
    }
}
