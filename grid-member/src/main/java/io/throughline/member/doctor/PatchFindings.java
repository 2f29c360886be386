package io.throughline.member.doctor;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import io.throughline.mapstore.PatchStatus;
import io.throughline.mapstore.hazelcast.PatchAttributes;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out which patches of Hazelcast each member lacks. It reads the member list as a client, so it sees stock members too. */
final class PatchFindings {

    private static final String CHECK = "patches";
    private static final int CONNECT_MILLIS = 5_000;

    private PatchFindings() {}

    /** @param listening the members of {@code network} in hazelcast.yaml that can be reached */
    static List<Finding> ask(Config hazelcast, List<String> listening) {
        List<String> addresses = new ArrayList<>(listening);
        addresses.addAll(clientEndpoints(hazelcast.getAdvancedNetworkConfig()));
        if (addresses.isEmpty()) {
            return List.of(notLookedAt("no member of hazelcast.yaml can be reached"));
        }
        HazelcastInstance client;
        try {
            client = HazelcastClient.newHazelcastClient(clientConfig(hazelcast.getClusterName(), addresses));
        } catch (IllegalStateException | HazelcastException e) {
            return List.of(notLookedAt("no member lets a client in at " + String.join(", ", addresses)));
        }
        try {
            return client.getCluster().getMembers().stream()
                    .flatMap(member -> of(member).stream())
                    .toList();
        } finally {
            client.getLifecycleService().terminate();
        }
    }

    /** With {@code advanced-network}, the member list has the ports for members, and clients need another one. */
    private static List<String> clientEndpoints(AdvancedNetworkConfig network) {
        if (!network.isEnabled()
                || !(network.getEndpointConfigs().get(EndpointQualifier.CLIENT)
                        instanceof ServerSocketEndpointConfig clients)) {
            return List.of();
        }
        return network.getJoin().getTcpIpConfig().getMembers().stream()
                .map(member -> member.replaceFirst(":\\d+$", "") + ":" + clients.getPort())
                .distinct()
                .toList();
    }

    private static ClientConfig clientConfig(String cluster, List<String> addresses) {
        ClientConfig config = new ClientConfig().setClusterName(cluster);
        config.setProperty("hazelcast.logging.type", "slf4j");
        // This also bounds how long a member that hangs can keep the login waiting.
        config.setProperty("hazelcast.client.heartbeat.timeout", Integer.toString(CONNECT_MILLIS));
        config.getMetricsConfig().setEnabled(false);
        config.getNetworkConfig().setAddresses(addresses).setConnectionTimeout(CONNECT_MILLIS);
        config.getNetworkConfig().getClusterRoutingConfig().setRoutingMode(RoutingMode.SINGLE_MEMBER);
        config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(CONNECT_MILLIS);
        return config;
    }

    private static Finding notLookedAt(String reason) {
        return new Finding(
                Level.FINE, "members", CHECK, "the patches of Hazelcast were not checked, because " + reason);
    }

    private static List<Finding> of(Member member) {
        String subject = MemberFindings.subject(
                member.getAddress().getHost() + ":" + member.getAddress().getPort());
        Optional<List<PatchStatus>> reported = PatchAttributes.lacking(member);
        if (reported.isEmpty()) {
            return List.of(ofSilent(member, subject));
        }
        if (reported.get().isEmpty()) {
            return List.of(new Finding(
                    Level.FINE, subject, CHECK, "it has all corrections, speed-ups and features that it needs"));
        }
        return reported.get().stream()
                .map(patch -> new Finding(
                        patch.breaksPromise() ? Level.BREAKS_PROMISE : Level.COSTS_SPEED,
                        subject,
                        CHECK,
                        "it lacks " + patch.name() + ", because " + patch.reason() + ". " + patch.withoutIt()))
                .toList();
    }

    private static Finding ofSilent(Member member, String subject) {
        if (member.isLiteMember() || PatchAttributes.wasPrepared(member)) {
            return new Finding(
                    Level.FINE,
                    subject,
                    CHECK,
                    "they were not checked, because it runs an earlier release or owns no partitions");
        }
        return new Finding(
                Level.BREAKS_PROMISE,
                subject,
                CHECK,
                "it joined without Throughline's corrections of Hazelcast. Add the ThroughlineListener to its hazelcast.yaml"
                        + " (docs/guides/stock-member.md), or upgrade it if it runs the first release");
    }
}
