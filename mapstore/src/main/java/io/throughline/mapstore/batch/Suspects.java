package io.throughline.mapstore.batch;

import io.throughline.mapstore.table.RowAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Remembers the rows and tables that have held up a lane, so that they do not do it again with each new call. A wrong answer costs only
 * time. Thread-safe.
 */
final class Suspects {

    static final Duration OF_A_ROW = Duration.ofMinutes(1);
    static final Duration OF_A_TABLE = Duration.ofSeconds(5);

    private static final long BETWEEN_SWEEPS_NANOS = 1_000_000_000;

    /** @param several whether another row of the table held up a lane shortly before this one */
    private record Latest(RowAddress row, long at, boolean several) {}

    private final Map<RowAddress, Long> rows = new ConcurrentHashMap<>();
    private final Map<String, Latest> tables = new ConcurrentHashMap<>();
    private final LongSupplier clock;
    private volatile long swept;

    /** @param clock in nanoseconds */
    Suspects(LongSupplier clock) {
        this.clock = clock;
        this.swept = clock.getAsLong();
    }

    /** The row was in a batch that failed. */
    void suspect(RowAddress row) {
        rows.put(row, clock.getAsLong());
    }

    /** The row was slow or locked when it was sent alone. */
    void confirm(RowAddress row) {
        suspect(row);
        tables.merge(
                row.table().name(),
                new Latest(row, clock.getAsLong(), false),
                (before, now) -> before.row().equals(row) ? before : new Latest(row, now.at(), true));
    }

    void clear(RowAddress row) {
        rows.remove(row);
    }

    boolean include(RowAddress row) {
        Latest latest = tables.get(row.table().name());
        return (latest != null && latest.several()) || rows.containsKey(row);
    }

    /** Forgets what is old, and tells whether anything is left. */
    boolean anyLeft() {
        if (rows.isEmpty() && tables.isEmpty()) {
            return false;
        }
        long now = clock.getAsLong();
        if (now - swept > BETWEEN_SWEEPS_NANOS) {
            swept = now;
            rows.values().removeIf(at -> now - at > OF_A_ROW.toNanos());
            tables.values().removeIf(latest -> now - latest.at() > OF_A_TABLE.toNanos());
        }
        return !rows.isEmpty() || !tables.isEmpty();
    }
}
