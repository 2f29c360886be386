package io.throughline.member.metrics;

import com.hazelcast.map.LocalMapStats;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * The statistics of a map, or of all maps of a pattern. They are read once for all meters of a scrape, because reading them visits every
 * partition. Thread-safe.
 */
final class MapSnapshot {

    private static final Duration GOOD_FOR = Duration.ofMillis(500);

    private final Supplier<Map<String, LocalMapStats>> reader;
    private Map<String, LocalMapStats> stats;
    private long takenNanos;

    MapSnapshot(Supplier<Map<String, LocalMapStats>> reader) {
        this.reader = reader;
        this.stats = reader.get();
        this.takenNanos = System.nanoTime();
    }

    private synchronized Map<String, LocalMapStats> current() {
        if (System.nanoTime() - takenNanos > GOOD_FOR.toNanos()) {
            stats = reader.get();
            takenNanos = System.nanoTime();
        }
        return stats;
    }

    double sum(ToDoubleFunction<LocalMapStats> value) {
        return current().values().stream().mapToDouble(value).sum();
    }

    /** A sum of counters that does not fall when one of the maps is destroyed. Prometheus would take that for a restart. */
    static final class Total implements ToDoubleFunction<MapSnapshot> {

        private final ToDoubleFunction<LocalMapStats> counter;
        private Map<String, Double> seen = Map.of();
        private double total;

        Total(ToDoubleFunction<LocalMapStats> counter) {
            this.counter = counter;
        }

        @Override
        public synchronized double applyAsDouble(MapSnapshot snapshot) {
            Map<String, Double> now = new HashMap<>();
            snapshot.current().forEach((map, stats) -> now.put(map, counter.applyAsDouble(stats)));
            for (Map.Entry<String, Double> map : now.entrySet()) {
                total += Math.max(0, map.getValue() - seen.getOrDefault(map.getKey(), 0.0));
            }
            seen = now;
            return total;
        }
    }
}
