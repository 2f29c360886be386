package io.throughline.member.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Each shard's replication, as this member found it last. */
public final class ShardMeters implements MeterBinder {

    /** With two, a shard still takes writes after it has lost one server. */
    private static final int STANDBYS = 2;

    private final GridConfig config;
    private final Supplier<List<ShardHealth>> latest;

    /** @param latest answers at once; a shard that isn't in it counts as unknown */
    public ShardMeters(GridConfig config, Supplier<List<ShardHealth>> latest) {
        this.config = config;
        this.latest = latest;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        int expected = config.durability() == Durability.STANDBYS ? STANDBYS : 0;
        for (String shard : config.shardNames()) {
            gauge(registry, shard, "standbys.expected", "standbys that the shard should have", health -> expected);
            gauge(
                    registry,
                    shard,
                    "warning",
                    "1 if the shard takes writes although something is wrong",
                    health -> health.writable() && !health.reason().isEmpty() ? 1 : 0);
            gauge(registry, shard, "writable", "1 if the shard takes writes", health -> health.writable() ? 1 : 0);
            gauge(registry, shard, "standbys.streaming", "standbys that receive WAL", ShardHealth::streamingStandbys);
            gauge(
                    registry,
                    shard,
                    "standbys.synchronous",
                    "standbys that may acknowledge a commit",
                    ShardHealth::synchronousStandbys);
        }
    }

    private void gauge(
            MeterRegistry registry, String shard, String name, String what, ToDoubleFunction<ShardHealth> value) {
        Gauge.builder("throughline.shard." + name, () -> of(shard, value))
                .description(what)
                .tags(Tags.of("shard", shard))
                .register(registry);
    }

    private double of(String shard, ToDoubleFunction<ShardHealth> value) {
        return latest.get().stream()
                .filter(health -> health.shard().equals(shard))
                .mapToDouble(value)
                .findFirst()
                .orElse(Double.NaN);
    }
}
