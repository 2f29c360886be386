package io.throughline.mapstore.hazelcast.lease;

import com.hazelcast.cluster.Member;
import com.hazelcast.internal.cluster.fd.ClusterFailureDetector;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Gives Hazelcast's failure detector a clock that cannot jump. Hazelcast measures a silence in the cluster's time, which follows the wall
 * clocks (5.7.0, {@code ClusterHeartbeatManager}). After a jump, it would remove healthy members while they hold their leases. Thread-safe.
 */
final class SteadyFailureDetector implements ClusterFailureDetector {
    private final ClusterFailureDetector detector;
    private final LongSupplier clusterTime;
    private final long originNanos = System.nanoTime();
    /** The detector takes zero to mean "long ago", so this clock must not begin there. */
    private final long originMillis;

    SteadyFailureDetector(ClusterFailureDetector detector, LongSupplier clusterTime) {
        this.detector = detector;
        this.clusterTime = clusterTime;
        this.originMillis = clusterTime.getAsLong();
    }

    @Override
    public void heartbeat(Member member, long timestamp) {
        heard(member);
    }

    void heard(Member member) {
        detector.heartbeat(member, steadyMillis());
    }

    @Override
    public boolean isAlive(Member member, long timestamp) {
        return detector.isAlive(member, steadyMillisAt(timestamp));
    }

    @Override
    public double suspicionLevel(Member member, long timestamp) {
        return detector.suspicionLevel(member, steadyMillisAt(timestamp));
    }

    @Override
    public long lastHeartbeat(Member member) {
        long last = detector.lastHeartbeat(member);
        return last == 0 ? 0 : clusterTime.getAsLong() - (steadyMillis() - last);
    }

    @Override
    public void remove(Member member) {
        detector.remove(member);
    }

    @Override
    public void reset() {
        detector.reset();
    }

    /** Hazelcast notices its own pause only when a round of checks begins, so the whole round must judge by that moment. */
    private long steadyMillisAt(long timestamp) {
        return steadyMillis() - Math.max(0, clusterTime.getAsLong() - timestamp);
    }

    private long steadyMillis() {
        return originMillis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - originNanos);
    }
}
