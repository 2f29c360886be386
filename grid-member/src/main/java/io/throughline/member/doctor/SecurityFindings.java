package io.throughline.member.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import com.hazelcast.config.Config;
import com.hazelcast.config.InterfacesConfig;
import com.hazelcast.config.JoinConfig;
import io.throughline.mapstore.config.AddressRange;
import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Judges the security settings, and what running members report of theirs. It does no input or output. */
final class SecurityFindings {

    private static final String CHECK = "security";
    private static final String GUIDE = " (docs/operations/security.md)";
    private static final String OFF = "off";
    private static final String OPEN = "whoever reaches a member can read and change every map";
    private static final String WAYS =
            "Make the grid secure" + GUIDE + ", or ask for an open grid with the line 'security: {mode: off}'";
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)(localhost|127(\\.[\\d*-]+){3}|\\[?(::1|(0:){7}1)]?)(:\\d+)?");

    /** A network of 256 addresses is not wide yet. */
    private static final int WIDEST_HOST_BITS = 8;

    private SecurityFindings() {}

    static List<Finding> ofSettings(GridConfig grid, Config hazelcast) {
        String file = grid.file().toString();
        SecurityConfig security = grid.security();
        if (security == null) {
            return listensBeyondLoopback(hazelcast)
                    ? List.of(warning(
                            file,
                            GridConfigReader.asksForOpenGrid(grid.file())
                                    ? "the mode is off, and the members listen beyond loopback, so " + OPEN
                                            + ". Make the grid secure" + GUIDE
                                    : "it has no block security, so members do not start beyond loopback. " + WAYS))
                    : List.of();
        }
        List<Finding> findings = new ArrayList<>();
        findings.add(
                security.isRequired()
                        ? new Finding(Level.FINE, file, CHECK, "clients need a login, and members a certificate")
                        : warning(
                                file,
                                "the mode is " + security.mode().key() + ", so " + OPEN + ". Go on to the mode require"
                                        + GUIDE));
        security.plainClients().stream()
                .filter(SecurityFindings::isWide)
                .forEach(range -> findings.add(warning(
                        file,
                        "plain-clients lets all of " + range
                                + " send passwords and data without TLS. List only the machines that need it")));
        if (!verifiesServers(grid.connections())) {
            grid.shards().stream()
                    .flatMap(shard -> shard.hosts().stream())
                    .filter(server -> !server.isLoopback())
                    .findFirst()
                    .ifPresent(
                            server -> findings.add(
                                    warning(
                                            file,
                                            "connections.tls is "
                                                    + grid.connections().tls().sslmode() + ", so whoever can pose as "
                                                    + server
                                                    + " can learn the users' passwords and grant any right. Set it to verify-full, with a root-certificate")));
        }
        return findings;
    }

    private static boolean listensBeyondLoopback(Config hazelcast) {
        boolean advanced = hazelcast.getAdvancedNetworkConfig().isEnabled();
        JoinConfig join = advanced
                ? hazelcast.getAdvancedNetworkConfig().getJoin()
                : hazelcast.getNetworkConfig().getJoin();
        List<String> addresses = new ArrayList<>(join.getTcpIpConfig().getMembers());
        InterfacesConfig interfaces = hazelcast.getNetworkConfig().getInterfaces();
        if (interfaces.isEnabled()) {
            addresses.addAll(interfaces.getInterfaces());
        }
        Properties properties = hazelcast.getProperties();
        String everywhere = properties.getProperty(
                "hazelcast.socket.server.bind.any", properties.getProperty("hazelcast.socket.bind.any", "true"));
        return Boolean.parseBoolean(everywhere)
                || addresses.isEmpty()
                || !addresses.stream().allMatch(SecurityFindings::isLoopback);
    }

    private static boolean isLoopback(String address) {
        return LOOPBACK.matcher(address).matches();
    }

    private static boolean isWide(AddressRange range) {
        return range.address().getAddress().length * Byte.SIZE - range.prefixBits() > WIDEST_HOST_BITS;
    }

    private static boolean verifiesServers(ConnectionsConfig connections) {
        return connections.tls().verifies()
                || connections.tls() == Tls.UNSTATED
                || connections.channelBinding() == ChannelBinding.REQUIRE;
    }

    /** @param member its part of the console's figures */
    static List<Finding> ofMember(JsonNode member, GridConfig grid, Config hazelcast, Instant now) {
        String address = member.path("address").asText();
        String subject = MemberFindings.subject(address);
        JsonNode status = member.path("security");
        String mode = status.path("mode").asText(OFF);
        SecurityConfig settings = grid.security();
        String wanted = settings == null ? OFF : settings.mode().key();
        List<Finding> findings = new ArrayList<>();
        if (!mode.equals(wanted)) {
            findings.add(warning(
                    subject,
                    "its mode is " + mode + ", but that of " + grid.file() + " is " + wanted
                            + ". Give all members the same block security"
                            + (mode.equals(OFF) || wanted.equals(OFF) ? ", and restart this one" : "")));
        } else if (mode.equals(OFF) && !isLoopback(address) && !listensBeyondLoopback(hazelcast)) {
            findings.add(warning(
                    subject,
                    "it was started with an address beyond loopback, so " + OPEN + ". "
                            + (GridConfigReader.asksForOpenGrid(grid.file())
                                    ? "Make the grid secure" + GUIDE
                                    : "This release does not start so. " + WAYS)));
        }
        int clients = status.path("unprotectedClientCount").asInt();
        int members = status.path("plainMembers").asInt();
        if (clients + members > 0) {
            findings.add(warning(
                    subject,
                    "the mode require would close " + members + " of its connections to members, and " + clients
                            + " to clients"
                            + (clients == 0
                                    ? ""
                                    : status.path("unprotectedClients")
                                            .valueStream()
                                            .map(JsonNode::asText)
                                            .distinct()
                                            .collect(Collectors.joining(", ", ": ", "")))));
        }
        if (status.isObject()) {
            findings.add(CertificateFindings.ofEnd(
                    subject,
                    "the certificate chain in use",
                    Instant.ofEpochMilli(status.path("certificatesEnd").asLong()),
                    now));
        }
        return findings;
    }

    private static Finding warning(String subject, String text) {
        return new Finding(Level.WARNING, subject, CHECK, text);
    }
}
