package io.throughline.torture.workload;

import io.throughline.mapstore.hazelcast.access.KeyPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Keys that share a partition and are used when they are about to expire.
 *
 * <p>All clients work on one group of keys for a tenth of a second, and then on the next. A group's turn comes again after about one
 * time to live. So the calls of a turn wait in one partition's queue, and meet entries that are alive, expired but not yet swept, or gone.
 */
public final class KeyGroups {

    /** The torture's grid has the shipped partition count. A test can ask for fewer, with which a restarted member recovers sooner. */
    public static final int PARTITIONS = Integer.getInteger("throughline.torture.partitions", 271);

    private static final long TURN_NANOS = 100_000_000L;

    /** Spreads successive groups over the partitions of all shards. */
    private static final int STRIDE = 101;

    /** The groups of the map that gets destroyed. No other group has their numbers. */
    private static final List<Integer> DESTROYED = List.of(100, 101, 102, 103);

    private KeyGroups() {}

    /** As {@link #at}, for the map that gets destroyed. */
    static int destroyedAt(long now) {
        return DESTROYED.get((int) (now / TURN_NANOS % DESTROYED.size()));
    }

    /**
     * The number of the group whose turn it is.
     *
     * @param now ns since the run began
     */
    static int at(long now, Duration ttl) {
        // Hazelcast keeps an entry's end in whole seconds, so entries live up to a second less than their time to live.
        return (int) (now / TURN_NANOS % (ttl.toNanos() / TURN_NANOS - 1));
    }

    /**
     * The first keys of a group. Groups with the same number share a partition, whatever their names begin with.
     *
     * @param group a name that ends in a dash and the group's number
     */
    static List<String> keys(String group, int count) {
        int partition = Integer.parseInt(group.substring(group.lastIndexOf('-') + 1)) * STRIDE % PARTITIONS;
        List<String> keys = new ArrayList<>();
        for (int suffix = 0; keys.size() < count; suffix++) {
            String key = group + "." + suffix;
            if (KeyPartition.of(key, PARTITIONS) == partition) {
                keys.add(key);
            }
        }
        return keys;
    }

    /** The name of another group, whose keys are in another partition. */
    static String neighbour(String group) {
        int dash = group.lastIndexOf('-');
        return group.substring(0, dash + 1) + (Integer.parseInt(group.substring(dash + 1)) ^ 1);
    }
}
