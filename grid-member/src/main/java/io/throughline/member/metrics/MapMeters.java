package io.throughline.member.metrics;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.LocalMapStats;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.LocksMap;
import java.util.function.ToDoubleFunction;

/**
 * What each map holds and did on this member. A refill is a get that missed; the map store counts those. The maps of a pattern are added up
 * under the pattern, so that applications cannot create an unlimited number of time series.
 */
public final class MapMeters implements MeterBinder {

    private final MapStatistics statistics;

    public MapMeters(HazelcastInstance member, GridConfig config) {
        this.statistics = new MapStatistics(member, config);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        // Opened once, so that clients and Management Center list the declared maps before their first use. A plain map
        // is not, because that would fix its settings before its application has added them.
        statistics.config().maps().stream()
                .filter(map -> !map.isPlain() && !map.name().equals(LocksMap.NAME))
                .forEach(map -> statistics.member().getMap(map.name()));
        for (GridMapConfig map : statistics.config().tables()) {
            new OneMap(registry, new MapSnapshot(() -> statistics.of(map)), Tags.of("map", map.name())).register();
        }
    }

    private record OneMap(MeterRegistry registry, MapSnapshot snapshot, Tags tags) {

        void register() {
            counter(
                    "throughline.map.gets",
                    "gets of clients that this member answered; those of embedded applications are not counted",
                    LocalMapStats::getGetOperationCount);
            counter(
                    "throughline.map.puts",
                    "puts and sets of clients that this member answered",
                    stats -> stats.getPutOperationCount() + stats.getSetOperationCount());
            counter(
                    "throughline.map.removes",
                    "removes and deletes of clients that this member answered",
                    LocalMapStats::getRemoveOperationCount);
            counter("throughline.map.expirations", "entries that expired", LocalMapStats::getExpirationCount);
            gauge(
                    "throughline.map.entries.owned",
                    "entries of partitions that this member owns",
                    LocalMapStats::getOwnedEntryCount);
            gauge(
                    "throughline.map.entries.backup",
                    "backup replicas that this member holds",
                    LocalMapStats::getBackupEntryCount);
            gauge(
                    "throughline.map.memory.owned.bytes",
                    "heap of the owned entries",
                    LocalMapStats::getOwnedEntryMemoryCost);
            gauge(
                    "throughline.map.memory.backup.bytes",
                    "heap of the backup replicas",
                    LocalMapStats::getBackupEntryMemoryCost);
            gauge("throughline.map.hits", "hits of the owned entries that are in memory now", LocalMapStats::getHits);
            gauge("throughline.map.locked", "owned entries that are locked", LocalMapStats::getLockedEntryCount);
        }

        private void counter(String name, String what, ToDoubleFunction<LocalMapStats> value) {
            FunctionCounter.builder(name, snapshot, new MapSnapshot.Total(value))
                    .description(what)
                    .tags(tags)
                    .register(registry);
        }

        private void gauge(String name, String what, ToDoubleFunction<LocalMapStats> value) {
            Gauge.builder(name, snapshot, maps -> maps.sum(value))
                    .description(what)
                    .tags(tags)
                    .strongReference(true)
                    .register(registry);
        }
    }
}
