package io.throughline.mapstore.member;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.settings.UndeclaredMapSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the maps that this member keeps in memory and that nobody has declared, where throughline.yaml doesn't say what is to
 * become of them. It searches every second, as Hazelcast tells nobody of a map that is first used in a transaction. Thread-safe.
 */
final class MemoryOnlyMaps {

    private static final Logger log = LoggerFactory.getLogger(MemoryOnlyMaps.class);

    /** An application may make a map for each request. */
    private static final int MOST_WARNINGS = 100;

    private final AtomicLong warnings = new AtomicLong();
    private final MemberInternals member;
    private final GridConfig config;
    private volatile List<String> names = List.of();

    private MemoryOnlyMaps(MemberInternals member, GridConfig config) {
        this.member = member;
        this.config = config;
    }

    /** It searches for as long as the member lives. */
    static MemoryOnlyMaps watch(MemberInternals member, GridConfig config, MeterRegistry meters) {
        MemoryOnlyMaps maps = new MemoryOnlyMaps(member, config);
        Gauge.builder(
                        "throughline.maps.undeclared",
                        maps,
                        found -> found.names().size())
                .description("maps that are in memory only because nobody declared them")
                .strongReference(true)
                .register(meters);
        if (config.undeclaredMaps() == null) {
            member.repeat(maps::search, Duration.ofSeconds(1));
        }
        return maps;
    }

    static boolean reports(MemberInternals member, GridConfig config, String map) {
        return config.undeclaredMaps() == null
                && UndeclaredMapSettings.leaveInMemory(member.hazelcast().getConfig(), map);
    }

    private void search() {
        Set<String> told = Set.copyOf(names);
        names = new MemberMaps(member)
                .names().stream()
                        .filter(map -> reports(member, config, map))
                        .sorted()
                        .toList();
        names.stream()
                .filter(map -> !told.contains(map))
                .takeWhile(map -> warnings.incrementAndGet() <= MOST_WARNINGS)
                .forEach(map -> log.warn(
                        "A map is in memory only, and lost with its members: {}. With undeclared-maps: refuse in"
                                + " throughline.yaml such maps are refused, with undeclared-maps: memory they are as they"
                                + " should be",
                        config.missing(map)));
    }

    List<String> names() {
        return names;
    }
}
