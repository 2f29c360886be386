package io.throughline.mapstore.writer;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A time for each partition, which runs from when it was begun last. Thread-safe. */
final class PartitionTimes {

    private final Map<Integer, Long> endNanos = new ConcurrentHashMap<>();

    void begin(int partition, Duration length) {
        endNanos.put(partition, System.nanoTime() + length.toNanos());
    }

    boolean runs(int partition) {
        return !left(partition).isZero();
    }

    Duration left(int partition) {
        Long end = endNanos.isEmpty() ? null : endNanos.get(partition);
        if (end == null) {
            return Duration.ZERO;
        }
        long nanos = end - System.nanoTime();
        if (nanos > 0) {
            return Duration.ofNanos(nanos);
        }
        endNanos.remove(partition, end);
        return Duration.ZERO;
    }
}
