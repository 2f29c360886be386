package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.SplitBrainProtectionConfig;
import com.hazelcast.spi.merge.DiscardMergePolicy;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import com.hazelcast.spi.properties.HazelcastProperty;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionFunction;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionOn;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.hazelcast.correction.cluster.RecentlyHeard;
import io.throughline.mapstore.hazelcast.lease.MaxSilence;
import io.throughline.mapstore.writer.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings that keep an earlier owner's memory from being read. A member that hands a partition over answers no reads of it meanwhile.
 * A lost member's entries expire before Hazelcast's heartbeat timeout replaces it. The lease between members does not need that, but a
 * member without the lease can join at any time.
 */
final class LeaseSettings {

    private static final int TOLERANCE_MILLIS = 4_000;
    static final int HEARTBEAT_SECONDS = 1;

    /**
     * So many intervals lie between a cut and the refusal or the removal: the tolerance is looked at once in each, and the
     * others' patience begins with the last heartbeat that came through, one before the cut (Hazelcast 5.7.0, {@code
     * SplitBrainProtectionServiceImpl}, {@code ClusterHeartbeatManager}).
     */
    private static final int LATE_HEARTBEATS = 2;

    /**
     * For so many intervals the oldest member collects who hears whom no more, before it drops the fewest. Hazelcast recommends 3
     * to 5, and comes with 0: then two that lost the link between them stay in the cluster, and suspect each other for ever.
     */
    private static final int DISCONNECTION_HEARTBEATS = 5;

    private static final int MERGE_SECONDS = 10;

    /** By class name and by the short name that hazelcast.yaml may give. */
    private static final Set<String> DISCARDS =
            Set.of(DiscardMergePolicy.class.getName(), DiscardMergePolicy.class.getSimpleName());

    private LeaseSettings() {}

    static void completeProperties(Config hazelcast) {
        HazelcastSettings.setUnlessSet(
                hazelcast, ClusterProperty.HEARTBEAT_INTERVAL_SECONDS.getName(), HEARTBEAT_SECONDS);
        HazelcastSettings.setUnlessSet(
                hazelcast, ClusterProperty.MAX_NO_HEARTBEAT_SECONDS.getName(), MaxSilence.USUAL_TIMEOUT_SECONDS);
        HazelcastSettings.setUnlessSet(
                hazelcast,
                ClusterProperty.PARTIAL_MEMBER_DISCONNECTION_RESOLUTION_HEARTBEAT_COUNT.getName(),
                DISCONNECTION_HEARTBEATS);
        HazelcastSettings.setUnlessSet(
                hazelcast, ClusterProperty.MERGE_FIRST_RUN_DELAY_SECONDS.getName(), MERGE_SECONDS);
        HazelcastSettings.setUnlessSet(
                hazelcast, ClusterProperty.MERGE_NEXT_RUN_DELAY_SECONDS.getName(), MERGE_SECONDS);
        HazelcastSettings.setUnlessSet(
                hazelcast, ClusterProperty.DISABLE_STALE_READ_ON_PARTITION_MIGRATION.getName(), true);
    }

    static void complete(Config hazelcast, GridConfig grid) {
        completeProperties(hazelcast);
        // Hazelcast has no protection of one member, nor does one need any.
        boolean protect = grid.majority() > 1;
        // The function remembers heartbeats, so a further member with the same Config needs its own.
        if (protect
                && (!hazelcast.getSplitBrainProtectionConfigs().containsKey(Membership.MAJORITY)
                        || majorityOf(hazelcast) instanceof RecentlyHeard)) {
            hazelcast.addSplitBrainProtectionConfig(majority(grid, hazelcast));
        }
    }

    private static SplitBrainProtectionConfig majority(GridConfig grid, Config hazelcast) {
        return new SplitBrainProtectionConfig(Membership.MAJORITY, true, grid.majority())
                .setFunctionImplementation(new RecentlyHeard(
                        grid.majority(), TOLERANCE_MILLIS, MaxSilence.beforeTimeout(hazelcast), System::nanoTime))
                .setProtectOn(SplitBrainProtectionOn.READ_WRITE);
    }

    static List<String> judge(Config hazelcast, GridConfig grid) {
        List<String> unsafe = new ArrayList<>();
        MaxSilence.fault(hazelcast).ifPresent(unsafe::add);
        HazelcastProperties properties = new HazelcastProperties(hazelcast);
        int silentSeconds = properties.getInteger(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS);
        long backupMillis = properties.getMillis(ClusterProperty.OPERATION_BACKUP_TIMEOUT_MILLIS);
        if (!properties.getBoolean(ClusterProperty.DISABLE_STALE_READ_ON_PARTITION_MIGRATION)) {
            unsafe.add(ClusterProperty.DISABLE_STALE_READ_ON_PARTITION_MIGRATION.getName()
                    + " is false and should be true: a member that hands a partition over would answer reads from memory when the"
                    + " next one already takes writes");
        }
        for (StoredMap map : StoredMap.allOf(hazelcast, grid)) {
            MapConfig config = map.settings();
            String prefix = "map." + map.name() + ".";
            int ttlSeconds = map.secondsInMemory();
            if (!DISCARDS.contains(config.getMergePolicyConfig().getPolicy())) {
                unsafe.add(prefix + "merge-policy is "
                        + config.getMergePolicyConfig().getPolicy() + " and should be DiscardMergePolicy: after a split"
                        + " the smaller side's entries would come back");
            }
            if (backupMillis < ttlSeconds * 1_000L) {
                unsafe.add(ClusterProperty.OPERATION_BACKUP_TIMEOUT_MILLIS.getName() + " is " + backupMillis
                        + " and " + prefix + "time-to-live-seconds is " + ttlSeconds
                        + ": a put must wait for a silent backup until what that backup holds has expired");
            }
            if (grid.majority() > 1) {
                judgeMajority(hazelcast, grid, prefix, map, silentSeconds, unsafe);
            }
        }
        return unsafe;
    }

    /** What only weakens a promise, and so is logged. A member on a configuration of before says it too, and starts. */
    static List<String> question(Config hazelcast, GridConfig grid) {
        List<String> questionable = new ArrayList<>();
        HazelcastProperties properties = new HazelcastProperties(hazelcast);
        HazelcastProperty disconnections = ClusterProperty.PARTIAL_MEMBER_DISCONNECTION_RESOLUTION_HEARTBEAT_COUNT;
        if (grid.majority() > 1 && properties.getInteger(disconnections) <= 0) {
            questionable.add(
                    disconnections.getName() + " is 0 and should be " + DISCONNECTION_HEARTBEATS
                            + ": two members that lose only the link between them stay in the cluster, and puts that need both wait");
        }
        OptionalInt tolerance = RecentlyHeard.toleranceMillisOf(majorityOf(hazelcast));
        if (tolerance.isPresent()) {
            long silentMillis = properties.getMillis(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS);
            long intervalMillis = properties.getMillis(ClusterProperty.HEARTBEAT_INTERVAL_SECONDS);
            long ttlMillis = HazelcastSettings.longestTtl(hazelcast, grid).toMillis();
            long needed = tolerance.getAsInt() + LATE_HEARTBEATS * intervalMillis + ttlMillis;
            if (silentMillis < needed) {
                questionable.add(
                        ClusterProperty.MAX_NO_HEARTBEAT_SECONDS.getName() + " is " + silentMillis / 1_000
                                + " and should be at least " + (needed + 999) / 1_000 + ": heartbeat-tolerance-millis ("
                                + tolerance.getAsInt() + "), " + LATE_HEARTBEATS + " heartbeats ("
                                + LATE_HEARTBEATS * intervalMillis + ") and time-to-live-seconds (" + ttlMillis / 1_000
                                + ") together; else what a member that was cut off holds can outlive its replacement by a moment");
            }
        }
        return questionable;
    }

    private static @Nullable SplitBrainProtectionFunction majorityOf(Config hazelcast) {
        SplitBrainProtectionConfig protection =
                hazelcast.getSplitBrainProtectionConfigs().get(Membership.MAJORITY);
        return protection == null ? null : protection.getFunctionImplementation();
    }

    private static void judgeMajority(
            Config hazelcast, GridConfig grid, String prefix, StoredMap map, int silentSeconds, List<String> unsafe) {
        String name = map.settings().getSplitBrainProtectionName();
        SplitBrainProtectionConfig protection =
                name == null ? null : hazelcast.getSplitBrainProtectionConfigs().get(name);
        if (protection == null || !Membership.MAJORITY.equals(name) || !protection.isEnabled()) {
            unsafe.add(prefix + "split-brain-protection-ref is " + name + " and should be " + Membership.MAJORITY
                    + ", enabled: a member cut off from the others would go on serving");
            return;
        }
        String path = "split-brain-protection." + name + ".";
        if (protection.getProtectOn() != SplitBrainProtectionOn.READ_WRITE) {
            unsafe.add(path + "protect-on is " + protection.getProtectOn() + " and should be READ_WRITE");
        }
        if (protection.getMinimumClusterSize() < grid.majority()) {
            unsafe.add(path + "minimum-cluster-size is " + protection.getMinimumClusterSize() + " and should be "
                    + grid.majority() + ", the majority of members in " + grid.file());
        }
        OptionalInt tolerance = RecentlyHeard.toleranceMillisOf(protection.getFunctionImplementation());
        if (tolerance.isPresent()) {
            judgeLease(path, prefix, tolerance.getAsInt(), map.secondsInMemory(), silentSeconds, unsafe);
        } else {
            unsafe.add(path + "recently-active-split-brain-protection is missing: a member that hears nobody must"
                    + " refuse within its heartbeat-tolerance-millis");
        }
    }

    private static void judgeLease(
            String path, String prefix, int toleranceMillis, int ttlSeconds, int silentSeconds, List<String> unsafe) {
        if (toleranceMillis + ttlSeconds * 1_000L >= silentSeconds * 1_000L) {
            unsafe.add(path + "recently-active-split-brain-protection.heartbeat-tolerance-millis (" + toleranceMillis
                    + ") + " + prefix + "time-to-live-seconds (" + ttlSeconds + ") must be less than "
                    + ClusterProperty.MAX_NO_HEARTBEAT_SECONDS.getName() + " (" + silentSeconds
                    + "): a lost owner's cached entries must have expired before another owner accepts a write");
        }
    }
}
