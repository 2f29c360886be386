package io.throughline.member.console;

import com.hazelcast.client.Client;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.internal.MemberSecurity;
import io.throughline.member.console.MemberFigures.ClientFigures;
import io.throughline.member.console.MemberFigures.MapFigures;
import io.throughline.member.console.MemberFigures.Partitions;
import io.throughline.member.health.Readiness;
import io.throughline.member.metrics.MapStatistics;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What this member knows of itself. Thread-safe. */
final class OwnFigures {

    private final HazelcastInstance hazelcast;
    private final Throughline grid;
    private final MeterRegistry meters;
    private final MemberIdentity identity;
    private final Supplier<Readiness> readiness;
    private final Events events;
    private final Clock clock;
    private final Samples samples = new Samples();
    private final Fallbacks fallbacks = new Fallbacks(System::nanoTime);
    private Readings latest;

    OwnFigures(
            HazelcastInstance hazelcast,
            Throughline grid,
            MeterRegistry meters,
            MemberIdentity identity,
            Supplier<Readiness> readiness,
            Events events,
            Clock clock) {
        this.hazelcast = hazelcast;
        this.grid = grid;
        this.meters = meters;
        this.identity = identity;
        this.readiness = readiness;
        this.events = events;
        this.clock = clock;
        fallbacks.hear(hazelcast);
        this.latest = Readings.of(meters, fallbacks, System.nanoTime());
    }

    synchronized void sample() {
        Readings now = Readings.of(meters, fallbacks, System.nanoTime());
        if (now.continues(latest)) {
            samples.add(List.of(now.since(latest, clock.millis())));
        }
        latest = now;
    }

    /** @param since only samples after this time; negative for the latest one alone */
    MemberFigures since(long since) {
        Readiness ready = readiness.get();
        Collection<Client> clients = hazelcast.getClientService().getConnectedClients();
        return new MemberFigures(
                identity.name(),
                Addresses.of(hazelcast.getCluster().getLocalMember()),
                identity.health(),
                identity.version(),
                clock.millis(),
                ready.ready() ? "ready" : "not-ready",
                ready.reason(),
                ManagementFactory.getRuntimeMXBean().getUptime(),
                Runtime.getRuntime().maxMemory(),
                Runtime.getRuntime().availableProcessors(),
                partitions(),
                maps(),
                clients.size(),
                clients.stream()
                        .limit(MemberFigures.MOST_CLIENTS)
                        .map(OwnFigures::client)
                        .toList(),
                since < 0 ? samples.last() : samples.since(since),
                events.latest(),
                MonitorView.changeFeeds(grid),
                MemberSecurity.of(hazelcast).map(SecurityFigures::of).orElse(null));
    }

    private List<Partitions> partitions() {
        Map<String, Integer> owned = new LinkedHashMap<>();
        grid.config().shardNames().forEach(shard -> owned.put(shard, 0));
        MemberInternals.of(hazelcast)
                .ownedPartitions()
                .forEach(partition -> owned.merge(grid.shardOf(partition), 1, Integer::sum));
        List<Partitions> partitions = new ArrayList<>();
        owned.forEach((shard, count) -> partitions.add(new Partitions(shard, count)));
        return partitions;
    }

    private List<MapFigures> maps() {
        MapStatistics statistics = new MapStatistics(hazelcast, grid.config());
        List<MapFigures> maps = new ArrayList<>();
        for (GridMapConfig declaration : grid.config().tables()) {
            statistics
                    .of(declaration)
                    .forEach((name, stats) -> maps.add(
                            new MapFigures(name, stats.getOwnedEntryCount(), stats.getOwnedEntryMemoryCost())));
        }
        return maps;
    }

    private static ClientFigures client(Client client) {
        InetSocketAddress socket = client.getSocketAddress();
        String address = socket == null ? "" : socket.getAddress().getHostAddress() + ":" + socket.getPort();
        return new ClientFigures(
                client.getUuid().toString(), String.valueOf(client.getName()), client.getClientType(), address);
    }
}
