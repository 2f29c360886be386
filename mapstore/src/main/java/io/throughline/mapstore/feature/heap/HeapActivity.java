package io.throughline.mapstore.feature.heap;

import java.util.function.LongSupplier;

/**
 * Spares a quiet member most sums of its entries, each of which visits every record store. Entries grow only if the JVM allocates memory.
 * That changes the free bytes, and so does the collection that follows. They can shrink without either, so every twentieth sum is made anyway.
 *
 * <p>Not thread-safe.
 */
final class HeapActivity {

    private static final int CHECKS_BETWEEN_QUIET_SUMS = 20;

    private final LongSupplier freeBytes;
    private final long threshold;
    private long lastFree;
    private long changed;
    private int checks;

    HeapActivity(LongSupplier freeBytes, long threshold) {
        this.freeBytes = freeBytes;
        this.threshold = threshold;
        this.lastFree = freeBytes.getAsLong();
    }

    boolean callsForSum() {
        long free = freeBytes.getAsLong();
        changed += Math.abs(free - lastFree);
        lastFree = free;
        if (++checks < CHECKS_BETWEEN_QUIET_SUMS && changed < threshold) {
            return false;
        }
        checks = 0;
        changed = 0;
        return true;
    }
}
