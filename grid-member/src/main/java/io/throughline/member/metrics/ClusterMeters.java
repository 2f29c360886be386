package io.throughline.member.metrics;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.throughline.mapstore.hazelcast.access.MemberInternals;

/** The cluster as this member sees it. */
public final class ClusterMeters implements MeterBinder {

    private final Cluster cluster;
    private final MemberInternals internals;

    public ClusterMeters(HazelcastInstance member) {
        this.cluster = member.getCluster();
        this.internals = MemberInternals.of(member);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("throughline.cluster.members", () -> cluster.getMembers().size())
                .description("members that this member sees")
                .register(registry);
        Gauge.builder(
                        "throughline.partitions.owned",
                        () -> internals.ownedPartitions().count())
                .description("partitions that this member owns")
                .register(registry);
    }
}
