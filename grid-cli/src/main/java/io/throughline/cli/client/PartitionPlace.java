package io.throughline.cli.client;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.Partition;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.member.pages.MemberPages;
import java.util.List;

/**
 * Where a partition is in memory.
 *
 * @param owner its member, with its address
 * @param copies the members with its backups; a client is told the owner only, so this is known where all others must be
 */
public record PartitionPlace(int partition, String owner, String copies) {

    private static final int BACKUPS = 2;

    public static PartitionPlace of(HazelcastInstance client, Object key) {
        Partition partition = client.getPartitionService().getPartition(Serialization.forHazelcast(key));
        Member owner = partition.getOwner();
        List<String> others = client.getCluster().getMembers().stream()
                .filter(member -> !member.equals(owner))
                .map(PartitionPlace::named)
                .toList();
        String copies = others.size() <= BACKUPS
                ? String.join(", ", others)
                : BACKUPS + " of the other " + others.size() + " members";
        return new PartitionPlace(partition.getPartitionId(), owner == null ? "nobody" : named(owner), copies);
    }

    private static String named(Member member) {
        HostAndPort address = new HostAndPort(
                member.getAddress().getHost(), member.getAddress().getPort());
        String name = MemberPages.nameOf(member);
        return name.isEmpty() ? address.toString() : name + " (" + address + ")";
    }
}
