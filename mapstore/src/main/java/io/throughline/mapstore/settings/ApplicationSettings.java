package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import com.hazelcast.spi.properties.HazelcastProperty;
import io.throughline.mapstore.config.GridConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** Fits an application's own configuration to a grid, apart from its maps. The network, the join and the names stay the application's. */
public final class ApplicationSettings {

    private static final String OUR_CLASSES = "io.throughline.";
    private static final String SQL_ENGINE = "/com/hazelcast/jet/sql/impl/connector/map/MapIndexScanP.class";

    /** Hazelcast's ten minutes would hold up a deployment, and the rows are safe without a handover. */
    private static final int SHUTDOWN_SECONDS = 60;

    private ApplicationSettings() {}

    /** @return a line for each change */
    public static List<String> complete(Config hazelcast, GridConfig grid) {
        HazelcastProperties before = new HazelcastProperties(hazelcast);
        // The rows are already placed by the grid's partitions.
        override(hazelcast, ClusterProperty.PARTITION_COUNT, grid.partitions());
        // With rarer heartbeats, healthy members would look silent.
        override(hazelcast, ClusterProperty.HEARTBEAT_INTERVAL_SECONDS, LeaseSettings.HEARTBEAT_SECONDS);
        LeaseSettings.completeProperties(hazelcast);
        SweepSettings.complete(hazelcast, grid);
        // A member that terminates keeps its right to write, so the next start would have to wait for it.
        HazelcastSettings.setUnlessSet(hazelcast, ClusterProperty.SHUTDOWNHOOK_POLICY.getName(), "GRACEFUL");
        HazelcastSettings.setUnlessSet(
                hazelcast, ClusterProperty.GRACEFUL_SHUTDOWN_MAX_WAIT.getName(), SHUTDOWN_SECONDS);

        List<String> changes = new ArrayList<>();
        for (String name : new TreeSet<>(hazelcast.getProperties().stringPropertyNames())) {
            String given = before.getString(new HazelcastProperty(name));
            String value = hazelcast.getProperty(name);
            if (!Objects.equals(given, value)) {
                changes.add(name + " = " + value + (given == null ? "" : ", in place of your " + given));
            }
        }
        JavaSerializationFilterConfig filter =
                hazelcast.getSerializationConfig().getJavaSerializationFilterConfig();
        if (filter != null
                && (!filter.isDefaultsDisabled() || !filter.getWhitelist().isEmpty())
                && !filter.getWhitelist().isListed(OUR_CLASSES)) {
            filter.getWhitelist().addPrefixes(OUR_CLASSES);
            changes.add("java-serialization-filter also allows " + OUR_CLASSES
                    + "*, whose errors members send to each other");
        }
        if (!hazelcast.getExecutorConfigs().containsKey(HazelcastSettings.STORE_POOL)) {
            changes.add("the executor " + HazelcastSettings.STORE_POOL + " may have " + grid.partitions() + " threads");
        }
        return changes;
    }

    /** Describes the settings that stay as they are, although they mean more on a grid. */
    public static List<String> warnings(Config hazelcast) {
        List<String> warnings = new ArrayList<>();
        JoinConfig join = hazelcast.getAdvancedNetworkConfig().isEnabled()
                ? hazelcast.getAdvancedNetworkConfig().getJoin()
                : hazelcast.getNetworkConfig().getJoin();
        if (join.isAutoDetectionEnabled() || join.getMulticastConfig().isEnabled()) {
            warnings.add("This member finds its cluster '" + hazelcast.getClusterName()
                    + "' by multicast or auto-detection. Its start is"
                    + " refused if it misses a running instance, or meets a cluster of that name without Throughline. In"
                    + " production, use tcp-ip or your platform's discovery.");
        }
        if (hazelcast.getJetConfig().isEnabled() && Config.class.getResource(SQL_ENGINE) != null) {
            warnings.add(
                    "Hazelcast's SQL engine is on, and cannot scan the rows of a stored map. Such a statement is refused, or"
                            + " finds only the entries in memory if the map has whole-map-calls: memory. List the maps that you"
                            + " scan by SQL under excluded-maps.");
        }
        return warnings;
    }

    private static void override(Config hazelcast, HazelcastProperty property, int value) {
        if (new HazelcastProperties(hazelcast).getInteger(property) != value) {
            hazelcast.setProperty(property.getName(), Integer.toString(value));
        }
    }
}
