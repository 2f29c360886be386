package io.throughline.cli.source;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.cli.client.GridClients;
import io.throughline.cli.client.MemberAccess;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.admin.GridInventory;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.inventory.Inventory;
import io.throughline.member.PagesOverHazelcast;
import io.throughline.member.pages.MemberPages;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The members as the cluster itself lists them. It asks them through Hazelcast, since their health ports may be out of reach. */
final class ClusterMembers implements Members {

    private static final Duration INVENTORY_PATIENCE = Duration.ofSeconds(5);

    private final String cluster;
    private final List<String> listed;
    private final int expected;
    private final MemberAccess access;
    private @Nullable HazelcastInstance client;

    ClusterMembers(String cluster, List<String> listed, int expected, MemberAccess access) {
        this.access = access;
        this.cluster = cluster;
        this.listed = listed;
        this.expected = expected;
    }

    @Override
    public List<Member> now() {
        HazelcastInstance connected;
        try {
            connected = client();
        } catch (CommandFailed e) {
            if (e.exitCode() != ExitCode.NOT_RUNNING) {
                throw e;
            }
            return listed.stream()
                    .map(address -> absent(address, "it does not answer as a member of the cluster '" + cluster + "'"))
                    .toList();
        }
        List<Member> members = new ArrayList<>();
        for (var member : connected.getCluster().getMembers()) {
            String name = MemberPages.nameOf(member);
            Address address = member.getAddress();
            members.add(new Member(
                    name.isEmpty() ? "member" : name,
                    new HostAndPort(address.getHost(), address.getPort()).toString(),
                    MemberPages.healthOf(member),
                    0,
                    new PagesOverHazelcast(connected, member.getAddress()),
                    ""));
        }
        members.sort(Comparator.comparing(Member::name).thenComparing(Member::address));
        members.addAll(missing(members));
        return members;
    }

    /** The client asks each member itself, because all of them may be embedded. */
    @Override
    public Inventory memoryOnly(List<Member> candidates) {
        return client == null || candidates.isEmpty()
                ? Inventory.unknown("no member answers")
                : GridInventory.memoryOnly(client, INVENTORY_PATIENCE);
    }

    /** The count decides whether any are missing, because behind a proxy no listed address is that of a member. */
    private List<Member> missing(List<Member> present) {
        int count = expected - present.size();
        if (count <= 0) {
            return List.of();
        }
        List<InetSocketAddress> found =
                present.stream().map(member -> resolved(member.address())).toList();
        List<String> unmatched = listed.stream()
                .filter(address -> !found.contains(resolved(address)))
                .toList();
        String reason = "it is not in the cluster, which has " + present.size() + " of " + expected + " members";
        return IntStream.range(0, count)
                .mapToObj(
                        i -> absent(i < unmatched.size() && unmatched.size() <= count ? unmatched.get(i) : "", reason))
                .toList();
    }

    private static InetSocketAddress resolved(String address) {
        int colon = address.lastIndexOf(':');
        return new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    private static Member absent(String address, String reason) {
        return new Member("member", address, "", 0, null, reason);
    }

    /** A client that has lost all members shuts itself down, so a later look needs a new one. */
    private HazelcastInstance client() {
        HazelcastInstance open = client;
        if (open == null || !open.getLifecycleService().isRunning()) {
            open = access.connect(GridClients.configForOneOperation(listed).setClusterName(cluster), "");
            client = open;
        }
        return open;
    }

    @Override
    public void close() {
        if (client != null) {
            client.getLifecycleService().terminate();
        }
    }
}
