package io.throughline.cli.movein;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.hazelcast.probe.ClusterFacts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A member of the cluster that is copied, and the way to connect to it. */
public record SourceAddress(String host, int port) {

    private static final Pattern FORM = Pattern.compile("(\\[[\\p{XDigit}:.]+]|[\\w.-]+):([1-9]\\d{0,4})");
    private static final int CONNECT_MILLIS = 5_000;

    /** The port is required, because Hazelcast's client would otherwise try several. */
    public static SourceAddress parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > 0xFFFF) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--from-hazelcast takes the address of one member as HOST:PORT, such as 127.0.0.1:5701, and not '"
                            + text + "'.");
        }
        return new SourceAddress(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    /** @throws CommandFailed if no member of a stock cluster with this name is there */
    HazelcastInstance connect(String cluster, HazelcastInstance grid) {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (grid.getCluster().getMembers().stream()
                .anyMatch(member -> member.getSocketAddress().equals(address))) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    this + " is a member of this grid itself. Name a member of the cluster that you are moving from.");
        }
        HazelcastInstance client;
        try {
            client = HazelcastClient.newHazelcastClient(clientConfig(cluster));
        } catch (IllegalStateException e) {
            throw new CommandFailed(ExitCode.FAILED, whyNot(address, cluster), e);
        }
        if (new ClusterFacts(client).isThroughline()) {
            client.shutdown();
            throw new CommandFailed(
                    ExitCode.USAGE,
                    this + " belongs to a Throughline grid, whose memory has only some of its entries. To copy a map"
                            + " between grids, export it and import the file.");
        }
        return client;
    }

    private ClientConfig clientConfig(String cluster) {
        ClientConfig config = new ClientConfig().setClusterName(cluster);
        config.getMetricsConfig().setEnabled(false);
        config.getNetworkConfig()
                .addAddress(toString())
                .setConnectionTimeout(CONNECT_MILLIS)
                .getAutoDetectionConfig()
                .setEnabled(false);
        // That member passes the requests on, so a tunnel or a container's published port is enough.
        config.getNetworkConfig().getClusterRoutingConfig().setRoutingMode(RoutingMode.SINGLE_MEMBER);
        // A cluster that has restarted is empty, and --delete would then empty the grid too.
        config.getConnectionStrategyConfig()
                .setReconnectMode(ReconnectMode.OFF)
                .getConnectionRetryConfig()
                .setClusterConnectTimeoutMillis(1);
        config.setProperty("hazelcast.client.heartbeat.timeout", "30000");
        config.setProperty("hazelcast.discovery.public.ip.enabled", "false");
        return config.setBackupAckToClientEnabled(false);
    }

    /** Hazelcast's client gives the same error for a wrong address as for a wrong name. */
    private String whyNot(InetSocketAddress address, String cluster) {
        try (Socket socket = new Socket()) {
            socket.connect(address, CONNECT_MILLIS);
            return "Something listens at " + this + ", but it does not accept a client of the cluster '" + cluster
                    + "'. Give the source's cluster-name with --cluster-name. The source must run Hazelcast 4 or 5,"
                    + " without TLS or a login.";
        } catch (IOException e) {
            return "Nothing answers at " + this + " (" + (address.isUnresolved() ? "unknown host" : e.getMessage())
                    + "). Check the address, and that the source cluster is running.";
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
