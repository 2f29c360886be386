package io.throughline.cli.source;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import io.throughline.cli.client.MemberAccess;
import io.throughline.cli.shards.ShardNode;
import io.throughline.cli.source.GridSource.Supervision;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.member.config.HazelcastYaml;
import io.throughline.member.process.MemberStartException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A folder with hazelcast.yaml and throughline.yaml, as {@code grid-member init} writes it. The grid may run on other machines. */
final class InitFolder implements GridSource {

    private final Path folder;
    private final String cluster;
    private final List<String> members;

    /** @param givenMembers addresses between commas that replace those of hazelcast.yaml, or empty */
    InitFolder(Path folder, String givenMembers) {
        this.folder = folder;
        Config hazelcast;
        try {
            hazelcast = HazelcastYaml.parse(hazelcastYaml());
        } catch (MemberStartException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
        NetworkConfig network = hazelcast.getNetworkConfig();
        List<String> listed = givenMembers.isBlank()
                ? network.getJoin().getTcpIpConfig().getMembers()
                : List.of(givenMembers.strip().split("\\s*,\\s*"));
        this.cluster = hazelcast.getClusterName();
        this.members = listed.stream()
                .map(member -> member.matches("([^:]+|\\[.+]):\\d+") ? member : withPort(member, network.getPort()))
                .toList();
    }

    private static String withPort(String host, int port) {
        return new HostAndPort(host.replaceAll("[\\[\\]]", ""), port).toString();
    }

    private Path hazelcastYaml() {
        return folder.resolve("hazelcast.yaml");
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public Path configFolder() {
        return folder;
    }

    @Override
    public String cluster() {
        return cluster;
    }

    @Override
    public List<String> memberAddresses() {
        if (members.isEmpty()) {
            // A client without addresses would try this machine's ports, where another grid may answer.
            throw new CommandFailed(
                    ExitCode.FAILED,
                    hazelcastYaml() + " lists no members below network.join.tcp-ip. Name them in THROUGHLINE_MEMBERS,"
                            + " as HOST:PORT,HOST:PORT.");
        }
        return members;
    }

    @Override
    public Members members(int expected, MemberAccess access) {
        return new ClusterMembers(cluster, memberAddresses(), Math.max(expected, members.size()), access);
    }

    @Override
    public ShardNode node(String shard, HostAndPort host) {
        return ShardNode.elsewhere(shard, host);
    }

    @Override
    public Optional<Supervision> supervision() {
        return Optional.empty();
    }

    @Override
    public boolean isStopped() {
        return false;
    }

    @Override
    public String adviceWithoutMembers() {
        return "Check that grid-member runs there, that this machine reaches those ports, and that " + hazelcastYaml()
                + " has the members' cluster-name and addresses.";
    }
}
