package io.throughline.member.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.internal.BaseBackup;
import io.throughline.mapstore.internal.WalArchive;
import io.throughline.mapstore.internal.WalArchive.State;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Each shard's replication, archiving, backups and partitions, as this member found them last. */
public final class ShardMeters {

    /** With two, a shard still takes writes after it has lost one server. */
    private static final int STANDBYS = 2;

    private final MeterRegistry registry;
    private final Supplier<GridConfig> config;
    private final Supplier<List<ShardHealth>> latest;
    private final Map<MultiGauge, ToDoubleFunction<String>> gauges = new LinkedHashMap<>();

    /** @param latest answers at once; a shard that isn't in it counts as unknown */
    public ShardMeters(
            MeterRegistry registry,
            Supplier<GridConfig> config,
            ToDoubleFunction<String> partitions,
            Supplier<List<ShardHealth>> latest,
            Function<String, WalArchive> archives,
            Function<String, BaseBackup> backups) {
        this.registry = registry;
        this.config = config;
        this.latest = latest;
        int expected = config.get().durability() == Durability.STANDBYS ? STANDBYS : 0;
        gauge("throughline.shard.standbys.expected", "standbys that the shard should have", of(health -> expected));
        gauge(
                "throughline.shard.warning",
                "1 if the shard takes writes although something is wrong",
                of(health -> health.writable() && !health.reason().isEmpty() ? 1 : 0));
        gauge("throughline.shard.writable", "1 if the shard takes writes", of(health -> health.writable() ? 1 : 0));
        gauge(
                "throughline.shard.standbys.streaming",
                "physical standbys that receive WAL",
                of(ShardHealth::streamingStandbys));
        gauge(
                "throughline.shard.standbys.synchronous",
                "standbys that may acknowledge a commit",
                of(ShardHealth::synchronousStandbys));
        gauge("throughline.shard.partitions", "partitions whose rows the shard has", partitions);
        gauge(
                "throughline.shard.archive.off",
                "1 if the shard archives no WAL",
                shard -> is(State.OFF, archives.apply(shard)));
        gauge(
                "throughline.shard.archive.failing",
                "1 if archiving fails",
                shard -> is(State.FAILING, archives.apply(shard)));
        gauge(
                "throughline.shard.archive.last.timestamp.seconds",
                "when the last WAL file was archived",
                shard -> seconds(archives.apply(shard).lastAt()));
        gauge(
                "throughline.shard.backup.last.timestamp.seconds",
                "when the last base backup was completed",
                shard -> seconds(backups.apply(shard).lastAt()));
        gauge(
                "throughline.shard.backup.overdue",
                "1 if the last base backup is too old or missing",
                shard -> switch (backups.apply(shard).state()) {
                    case RECENT -> 0;
                    case OVERDUE -> 1;
                    case UNKNOWN -> Double.NaN;
                });
    }

    private static double seconds(@Nullable Instant at) {
        return at == null ? Double.NaN : at.getEpochSecond();
    }

    private static double is(State state, WalArchive archive) {
        if (archive.state() == State.UNKNOWN) {
            return Double.NaN;
        }
        return archive.state() == state ? 1 : 0;
    }

    /** Must be called before each scrape, because shards are added and removed. */
    public synchronized void followShards() {
        List<String> shards = config.get().shardNames();
        gauges.forEach((gauge, value) -> gauge.register(shards.stream()
                .<MultiGauge.Row<?>>map(
                        shard -> MultiGauge.Row.of(Tags.of("shard", shard), () -> value.applyAsDouble(shard)))
                .toList()));
    }

    private void gauge(String name, String what, ToDoubleFunction<String> value) {
        gauges.put(MultiGauge.builder(name).description(what).register(registry), value);
    }

    private ToDoubleFunction<String> of(ToDoubleFunction<ShardHealth> value) {
        return shard -> latest.get().stream()
                .filter(health -> health.shard().equals(shard))
                .mapToDouble(value)
                .findFirst()
                .orElse(Double.NaN);
    }
}
