package io.throughline.member.metrics;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.LocalMapStats;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import java.util.Map;
import java.util.TreeMap;

/** Reads Hazelcast's statistics of the maps that this member writes through. Thread-safe. */
public record MapStatistics(HazelcastInstance member, GridConfig config) {

    /**
     * Returns the statistics by the maps' names. A pattern has one entry for each of its maps that is in use.
     *
     * @param declaration one of {@link GridConfig#tables}
     */
    public Map<String, LocalMapStats> of(GridMapConfig declaration) {
        MemberMaps maps = new MemberMaps(MemberInternals.of(member));
        if (!declaration.sharesTable()) {
            return Map.of(declaration.name(), maps.statistics(declaration.name()));
        }

        Map<String, LocalMapStats> found = new TreeMap<>();
        for (String name : maps.names()) {
            if (config.map(name)
                    .filter(map -> map.schema().equals(declaration.schema()))
                    .isPresent()) {
                found.put(name, maps.statistics(name));
            }
        }
        return found;
    }
}
