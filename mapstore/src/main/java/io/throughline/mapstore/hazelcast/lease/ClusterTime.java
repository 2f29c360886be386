package io.throughline.mapstore.hazelcast.lease;

import com.hazelcast.cluster.Member;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Corrects the cluster's time after a wall clock has jumped. Hazelcast takes that time from the oldest member's heartbeats, but ignores all
 * that seem old. So a member that is ahead would never hear another (5.7.0, {@code ClusterHeartbeatManager.onHeartbeat}). Thread-safe.
 */
final class ClusterTime {
    private static final long TOLERANCE_MILLIS = 1_000;

    /** Hazelcast undoes a jump of more than two minutes before its next heartbeat, and such a jump should not reach the others. */
    private static final int PATIENCE_BEATS = 15;

    private final AtomicInteger differingBeats = new AtomicInteger();

    /** @param roundTripMillis the age of the beat's echo, which bounds the age of its time without a wall clock */
    void follow(ClusterServiceImpl cluster, UUID from, long time, long roundTripMillis) {
        Member sender = cluster.getMember(from);
        if (sender == null
                || !sender.getAddress().equals(cluster.getMasterAddress())
                || roundTripMillis > TOLERANCE_MILLIS) {
            return;
        }
        if (Math.abs(cluster.getClusterTime() - time) <= TOLERANCE_MILLIS) {
            differingBeats.set(0);
        } else if (differingBeats.incrementAndGet() > PATIENCE_BEATS) {
            cluster.getClusterClock().setMasterTime(time);
        }
    }
}
