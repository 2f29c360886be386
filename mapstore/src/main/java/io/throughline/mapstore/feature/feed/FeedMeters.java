package io.throughline.mapstore.feature.feed;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;

/** The counters of one shard's change feed. */
record FeedMeters(Counter changes, Counter leasesEnded, Counter samples, Counter mismatches) {

    static FeedMeters of(MeterRegistry registry, String shard, Supplier<Number> lagSeconds) {
        Gauge.builder("throughline.feed.lag", lagSeconds)
                .description("Time since the moment up to which all changes by others are proven to be seen")
                .baseUnit("seconds")
                .tag("shard", shard)
                .register(registry);
        return new FeedMeters(
                counter(registry, shard, "changes", "Changed keys and changed whole tables that the feed has reported"),
                counter(
                        registry,
                        shard,
                        "leases.ended",
                        "Partitions whose entries were dropped because a change might have been missed"),
                counter(registry, shard, "samples", "Kept entries that were compared with their rows"),
                counter(registry, shard, "mismatches", "Kept entries that differed from their rows"));
    }

    private static Counter counter(MeterRegistry registry, String shard, String name, String description) {
        return Counter.builder("throughline.feed." + name)
                .description(description)
                .tag("shard", shard)
                .register(registry);
    }
}
