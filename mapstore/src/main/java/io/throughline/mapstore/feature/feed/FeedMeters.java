package io.throughline.mapstore.feature.feed;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;

/** The counters of one shard's change feed. */
record FeedMeters(Counter changes, Counter leasesEnded, Counter samples, Counter mismatches) {

    static FeedMeters of(MeterRegistry registry, String shard, Supplier<Number> lagSeconds) {
        Gauge.builder("throughline.feed.lag", lagSeconds)
                .description("How far the change feed of seen-at-once may be behind; normally below 3")
                .baseUnit("seconds")
                .tag("shard", shard)
                .register(registry);
        return new FeedMeters(
                counter(
                        registry,
                        shard,
                        "throughline.feed.changes",
                        "Changed keys and changed whole tables that the feed has reported"),
                counter(
                        registry,
                        shard,
                        "throughline.feed.leases.ended",
                        "Partitions whose entries were dropped because a change might have been missed"),
                counter(
                        registry,
                        shard,
                        "throughline.feed.samples",
                        "Entries of maps with keep-for that were compared with their rows"),
                counter(
                        registry,
                        shard,
                        "throughline.feed.mismatches",
                        "Entries of maps with keep-for that differed from their rows"));
    }

    private static Counter counter(MeterRegistry registry, String shard, String name, String description) {
        return Counter.builder(name)
                .description(description)
                .tag("shard", shard)
                .register(registry);
    }
}
