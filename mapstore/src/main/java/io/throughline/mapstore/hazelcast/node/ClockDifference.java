package io.throughline.mapstore.hazelcast.node;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.util.Clock;
import java.util.Locale;

/**
 * The difference between a member's wall clock and the cluster's time, which the oldest member sends with its heartbeats. It includes
 * the time that a heartbeat takes to arrive.
 *
 * @param aheadMillis negative if the member's clock is behind
 */
public record ClockDifference(long aheadMillis) {

    /** Entries end by the clock of whoever holds them, so by so much longer than their time to live one may be read. */
    private static final long WORTH_NAMING_MILLIS = 1_000;

    public static ClockDifference of(HazelcastInstance member) {
        return new ClockDifference(
                Clock.currentTimeMillis() - member.getCluster().getClusterTime());
    }

    /** What follows from it and what to do; empty where it is small. */
    public String remark() {
        return Math.abs(aheadMillis) < WORTH_NAMING_MILLIS
                ? ""
                : String.format(
                        Locale.ROOT,
                        "this member's clock is %.1f s %s the cluster's, so what it holds expires as much too %s: keep the clocks of"
                                + " all members within a second (chrony, NTP)",
                        Math.abs(aheadMillis) / 1e3,
                        aheadMillis > 0 ? "ahead of" : "behind",
                        aheadMillis > 0 ? "early" : "late");
    }
}
