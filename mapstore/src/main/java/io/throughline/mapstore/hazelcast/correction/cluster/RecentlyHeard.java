package io.throughline.mapstore.hazelcast.correction.cluster;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.splitbrainprotection.impl.RecentlyActiveSplitBrainProtectionFunction;
import io.throughline.mapstore.hazelcast.lease.MemberLease;
import io.throughline.mapstore.hazelcast.node.ClockDifference;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a member hears a majority. If all members take part in the {@link MemberLease}, its beats decide. Otherwise this class
 * corrects Hazelcast's "recently active" split-brain protection (5.7.0), which misjudges in two cases which members are alive.
 *
 * <p><b>Clocks differ.</b> A heartbeat carries the cluster's time, and Hazelcast compares that with the receiver's own clock. A member that
 * is some seconds ahead would hear nobody and refuse everything. A member that is behind would still count members that are gone.
 *
 * <p><b>A member was paused</b> for so long that others may have replaced it. When it wakes, Hazelcast treats all members as just heard, and
 * reads the heartbeats that wait in the sockets. The member would serve for seconds, and fence those that replaced it. This class counts
 * only heartbeats that arrive at least two seconds after the pause. A member that was removed from the cluster gets none.
 *
 * <p>Hazelcast calls it from one thread at a time, about once a second.
 */
public final class RecentlyHeard extends RecentlyActiveSplitBrainProtectionFunction implements HazelcastInstanceAware {

    private static final long DEAF_NANOS = 2_000_000_000L;

    private final int majority;
    private final long replacedNanos;
    private final LongSupplier nanoTime;
    private final Set<Member> heard = new HashSet<>();
    private @Nullable HazelcastInstance hazelcast;
    private long lookedAt;
    private long deafSince;

    /** @param replaced nobody has taken the place of one that was paused for less */
    public RecentlyHeard(int minimumClusterSize, int toleranceMillis, Duration replaced, LongSupplier nanoTime) {
        super(minimumClusterSize, toleranceMillis);
        this.majority = minimumClusterSize;
        this.replacedNanos = replaced.toNanos();
        this.nanoTime = nanoTime;
        this.lookedAt = nanoTime.getAsLong();
        this.deafSince = lookedAt - DEAF_NANOS;
    }

    /** Returns the heartbeat tolerance of a "recently active" function, be it Hazelcast's or this one. Other functions have none. */
    public static OptionalInt toleranceMillisOf(@Nullable Object function) {
        return function instanceof RecentlyActiveSplitBrainProtectionFunction recent
                ? OptionalInt.of(recent.getHeartbeatToleranceMillis())
                : OptionalInt.empty();
    }

    /** When the member starts. */
    @Override
    public void setHazelcastInstance(HazelcastInstance instance) {
        hazelcast = instance;
        lookedAt = nanoTime.getAsLong();
    }

    @Override
    public boolean apply(Collection<Member> members) {
        boolean deaf = isDeaf();
        if (hazelcast != null
                && MemberLease.beats(hazelcast.getCluster().getLocalMember())
                && members.stream().allMatch(MemberLease::beats)) {
            MemberLease lease = MemberLease.of(hazelcast);
            return lease.countHeard(members, Duration.ofMillis(getHeartbeatToleranceMillis())) >= majority;
        }
        return !deaf && super.apply(members);
    }

    @Override
    public void onHeartbeat(Member member, long clusterTime) {
        if (!isDeaf()) {
            heard.add(member);
            super.onHeartbeat(member, clusterTime + aheadMillis());
        }
    }

    private boolean isDeaf() {
        long now = nanoTime.getAsLong();
        if (now - lookedAt > replacedNanos) {
            heard.forEach(member -> super.onHeartbeat(member, 0));
            heard.clear();
            deafSince = now;
        }
        lookedAt = now;
        return now - deafSince < DEAF_NANOS;
    }

    private long aheadMillis() {
        return hazelcast == null ? 0 : ClockDifference.of(hazelcast).aheadMillis();
    }
}
