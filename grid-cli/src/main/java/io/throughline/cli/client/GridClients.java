package io.throughline.cli.client;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.RoutingMode;
import java.util.List;

/** Hazelcast clients of a grid. Stateless. */
public final class GridClients {

    /** As in the config/hazelcast.yaml that this project ships. */
    public static final String CLUSTER = "throughline";

    private static final int CONNECT_MILLIS = 3_000;

    private GridClients() {}

    /** Keeps Hazelcast's defaults, except that the client gives up if it reaches none of these members. */
    public static ClientConfig stockConfig(List<String> members) {
        ClientConfig config = new ClientConfig();
        config.setClusterName(CLUSTER);
        config.getNetworkConfig().setAddresses(members);
        config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(CONNECT_MILLIS);
        config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
        return config;
    }

    /** For an application: connects to every member, and each operation goes straight to its owner. */
    public static ClientConfig config(List<String> members) {
        ClientConfig config = stockConfig(members);
        config.getNetworkConfig().setConnectionTimeout(2_000);
        config.getMetricsConfig().setEnabled(false);
        // As in config/hazelcast-client.yaml: a member that has just joined can't acknowledge to a client that it isn't
        // connected to yet.
        config.setBackupAckToClientEnabled(false);
        // A put whose backups did not answer is told as such and not as done.
        config.setProperty("hazelcast.client.operation.fail.on.indeterminate.state", "true");
        config.setProperty("hazelcast.client.heartbeat.interval", "1000");
        config.setProperty("hazelcast.client.heartbeat.timeout", "8000");
        config.setProperty("hazelcast.client.statistics.enabled", "false");
        return config;
    }

    /** For one operation from the shell, where starting the client is most of the time: one connection, few threads. */
    public static ClientConfig configForOneOperation(List<String> members) {
        ClientConfig config = config(members);
        config.getNetworkConfig().getClusterRoutingConfig().setRoutingMode(RoutingMode.SINGLE_MEMBER);
        config.setProperty("hazelcast.client.io.input.thread.count", "1");
        config.setProperty("hazelcast.client.io.output.thread.count", "1");
        config.setProperty("hazelcast.client.event.thread.count", "1");
        config.setProperty("hazelcast.client.response.thread.count", "0");
        config.setProperty("hazelcast.client.invocation.timeout.seconds", "30");
        return config;
    }
}
