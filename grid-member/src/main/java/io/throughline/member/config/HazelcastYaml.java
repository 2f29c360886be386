package io.throughline.member.config;

import com.hazelcast.config.Config;
import com.hazelcast.config.InterfacesConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.YamlConfigBuilder;
import com.hazelcast.core.HazelcastException;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** hazelcast.yaml: read for a member, and written for a grid whose members' addresses are known. Stateless. */
public final class HazelcastYaml {

    private static final List<String> MEMBER_LIST = List.of("hazelcast", "network", "join", "tcp-ip", "member-list");
    private static final List<String> CLUSTER_MEMBERS = List.of("hazelcast-client", "network", "cluster-members");

    private static final Pattern SAMPLE_MAPS = Pattern.compile("(?m)^  map:\\n(?:    .*\\n)+");
    private static final Pattern VIOLATION = Pattern.compile("(.+)\\R +instance location: #/(.+)");

    private HazelcastYaml() {}

    /**
     * This project's config/hazelcast.yaml for these members.
     *
     * @param members {@code host:port} of each
     */
    public static String forMembers(List<String> members) {
        return shipped("hazelcast.yaml").with(MEMBER_LIST, items(members)).yaml();
    }

    /** Removes the sample maps from what {@code forMembers} returns. On a drop-in grid their time to live would end rows. */
    public static String withoutMaps(String yaml) {
        String example = """
                  # Copy your application's map settings here. When an entry expires by its time to live or max-idle time, its row is deleted.
                  # map:
                  #   sessions:
                  #     max-idle-seconds: 1800
                """;
        return new YamlText("hazelcast.yaml", yaml)
                .edit(
                        settings -> YamlText.asBlock(settings.get("hazelcast")).remove("map"),
                        text -> SAMPLE_MAPS.matcher(text.yaml()).replaceFirst(example),
                        "Remove its maps")
                .yaml();
    }

    /** This project's config/hazelcast-client.yaml for clients of these members. */
    public static String forClientsOf(List<String> members) {
        return shipped("hazelcast-client.yaml")
                .with(CLUSTER_MEMBERS, items(members))
                .yaml();
    }

    private static String items(List<String> members) {
        // Without quotes the brackets of an IPv6 address would begin a list.
        return members.stream()
                .map(member -> "- " + (member.startsWith("[") ? '"' + member + '"' : member))
                .collect(Collectors.joining("\n"));
    }

    /** A file of this project's config/. */
    private static YamlText shipped(String file) {
        try (InputStream yaml = HazelcastYaml.class.getResourceAsStream(file)) {
            if (yaml == null) {
                throw new IllegalStateException(file + " is missing from grid-member's jar");
            }
            return new YamlText(file, new String(yaml.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + file + " from grid-member's jar", e);
        }
    }

    /**
     * What the member's hazelcast.yaml says, with the settings of this one member in it.
     *
     * @throws MemberStartException if the file is missing or isn't a Hazelcast configuration
     */
    public static Config load(MemberSettings settings) {
        Path file = settings.hazelcastYaml();
        if (!Files.isReadable(file)) {
            throw new MemberStartException(
                    ExitCode.CONFIG,
                    file + " is missing or not readable; --config names the folder with hazelcast.yaml and"
                            + " throughline.yaml");
        }
        Config config = parse(file).setInstanceName(settings.name());
        apply(settings, config.getNetworkConfig());
        InterfacesConfig interfaces = config.getNetworkConfig().getInterfaces();
        if (interfaces.isEnabled() && interfaces.getInterfaces().stream().anyMatch(address -> address.contains(":"))) {
            config.setProperty("hazelcast.prefer.ipv4.stack", "false"); // else it takes no IPv6 address
        }
        return config;
    }

    /** @throws MemberStartException if the file is missing or isn't a Hazelcast configuration */
    public static Config parse(Path file) {
        try {
            return new YamlConfigBuilder(file.toString()).build();
        } catch (HazelcastException | FileNotFoundException e) {
            throw new MemberStartException(ExitCode.CONFIG, file + ": " + messages(e), e);
        }
    }

    /** Hazelcast says "invalid" and leaves line and key to the cause. */
    private static String messages(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(cause -> cause.getMessage() != null)
                .map(HazelcastYaml::withViolations)
                .distinct()
                .collect(Collectors.joining(": "));
    }

    /** Hazelcast's message only counts the violations of its schema. The exception's text lists them, each with its place. */
    private static String withViolations(Throwable failure) {
        String listed = VIOLATION
                .matcher(failure.toString())
                .results()
                .filter(found -> !found.group(1).endsWith("violations found"))
                .map(found -> found.group(1).strip() + " at " + found.group(2))
                .collect(Collectors.joining("; "));
        return listed.isEmpty() ? String.valueOf(failure.getMessage()) : listed;
    }

    private static void apply(MemberSettings settings, NetworkConfig network) {
        Integer port = settings.port();
        if (port != null) {
            network.setPort(port).setPortAutoIncrement(false);
        }
        if (!settings.members().isEmpty()) {
            network.getJoin().getTcpIpConfig().setEnabled(true).setMembers(settings.members());
        }
        String address = settings.address();
        if (address != null) {
            String own =
                    OwnAddress.of(address, network.getJoin().getTcpIpConfig().getMembers());
            network.getInterfaces().setEnabled(true).setInterfaces(List.of(own));
        }
    }
}
