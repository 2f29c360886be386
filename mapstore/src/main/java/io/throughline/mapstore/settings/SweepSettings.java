package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import com.hazelcast.spi.properties.HazelcastProperties;
import com.hazelcast.spi.properties.HazelcastProperty;
import io.throughline.mapstore.config.GridConfig;
import java.util.List;

/**
 * Whether expired entries leave memory as fast as new ones come. As Hazelcast 5.7 has it ({@code MapClearExpiredRecordsTask}), a
 * sweep comes every 5 s, and takes a tenth of each of a few partitions.
 */
final class SweepSettings {

    private static final String PREFIX = "hazelcast.internal.map.expiration.";
    private static final HazelcastProperty PERIOD = new HazelcastProperty(PREFIX + "task.period.seconds", 5);
    private static final HazelcastProperty PERCENTAGE = new HazelcastProperty(PREFIX + "cleanup.percentage", 10);
    private static final HazelcastProperty PARTITIONS = new HazelcastProperty(PREFIX + "cleanup.operation.count", 0);

    private SweepSettings() {}

    static void complete(Config hazelcast, GridConfig grid) {
        HazelcastSettings.setUnlessSet(hazelcast, PERIOD.getName(), 1);
        HazelcastSettings.setUnlessSet(hazelcast, PERCENTAGE.getName(), 100);
        HazelcastSettings.setUnlessSet(hazelcast, PARTITIONS.getName(), grid.partitions());
    }

    static List<String> judge(Config hazelcast, GridConfig grid) {
        HazelcastProperties properties = new HazelcastProperties(hazelcast);
        long ttl = HazelcastSettings.longestTtl(hazelcast, grid).toSeconds();
        boolean keepsUp = properties.getInteger(PERIOD) <= ttl
                && properties.getInteger(PERCENTAGE) >= 100
                && properties.getInteger(PARTITIONS) >= grid.partitions();
        return keepsUp
                ? List.of()
                : List.of("expired entries stay in memory for minutes, and the heap has to hold them. Set "
                        + PERIOD.getName()
                        + " to 1, " + PERCENTAGE.getName() + " to 100 and " + PARTITIONS.getName() + " to "
                        + grid.partitions());
    }
}
