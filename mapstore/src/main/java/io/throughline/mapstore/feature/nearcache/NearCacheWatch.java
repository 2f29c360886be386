package io.throughline.mapstore.feature.nearcache;

import com.hazelcast.client.Client;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.internal.NearCacheRules;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the clients that near-cache a map of the grid and have not declared the supported settings. Such a Near Cache may have no time
 * to live, and then keeps an old value for ever once an invalidation is lost. Thread-safe.
 */
final class NearCacheWatch {

    private static final Logger log = LoggerFactory.getLogger(NearCacheWatch.class);

    private record Undeclared(UUID client, String map) {}

    private final MemberInternals member;
    private final Predicate<String> storedMaps;
    private volatile Set<Undeclared> undeclared = Set.of();

    private NearCacheWatch(MemberInternals member, Predicate<String> storedMaps) {
        this.member = member;
        this.storedMaps = storedMaps;
    }

    /** It searches every second for as long as the member lives. */
    static void start(MemberInternals member, Predicate<String> storedMaps, MeterRegistry meters) {
        NearCacheWatch watch = new NearCacheWatch(member, storedMaps);
        Gauge.builder("throughline.near.caches.undeclared", watch, found -> found.undeclared.size())
                .description("Near Caches of connected clients that have not declared the supported settings")
                .strongReference(true)
                .register(meters);
        member.repeat(watch::search, Duration.ofSeconds(1));
    }

    private void search() {
        MemberMaps maps = new MemberMaps(member);
        Set<Undeclared> found = new HashSet<>();
        for (String map : maps.nearCachedNames().stream().filter(storedMaps).toList()) {
            for (Client client : maps.clientsWithNearCache(map)) {
                Undeclared nearCache = new Undeclared(client.getUuid(), map);
                if (!NearCacheRules.isDeclared(client.getLabels(), map)
                        && found.add(nearCache)
                        && !undeclared.contains(nearCache)) {
                    log.warn(
                            "The client {} at {} has a Near Cache for map {} whose settings this member cannot see."
                                    + " Without a time to live it can serve an old value for ever. Use the settings"
                                    + " of docs/guides/clients.md#near-caches, which include the label {}",
                            client.getName(),
                            client.getSocketAddress(),
                            map,
                            NearCacheRules.label(map));
                }
            }
        }
        undeclared = found;
    }
}
