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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** hazelcast.yaml: read for a member, and written for a grid whose members' addresses are known. Stateless. */
public final class HazelcastYaml {

    private static final Pattern MEMBER_LIST =
            Pattern.compile("(?<key>(?:member-list|cluster-members):\\n)(?<items>(?: +- [\\d.:]+\\n)+)");
    private static final Pattern THROUGHLINE_YAML = Pattern.compile("(?<=throughline\\.config: )\\S+");
    private static final Pattern SAMPLE_MAPS = Pattern.compile("(?m)^  map:\\n(?:    .*\\n)+");
    private static final Pattern VIOLATION = Pattern.compile("(.+)\\R +instance location: #/(.+)");

    private HazelcastYaml() {}

    /**
     * This project's config/hazelcast.yaml for these members.
     *
     * @param members {@code host:port} of each
     * @param throughlineYaml for those who read the file without grid-member
     */
    public static String forMembers(List<String> members, Path throughlineYaml) {
        String yaml = THROUGHLINE_YAML
                .matcher(shipped("hazelcast.yaml"))
                .replaceAll(Matcher.quoteReplacement("'" + throughlineYaml.toAbsolutePath() + "'"));
        return withMembers(yaml, members);
    }

    /** For a folder that is copied to every member: grid-member looks for throughline.yaml beside this file. */
    public static String forMembers(List<String> members) {
        return withMembers(shipped("hazelcast.yaml"), members);
    }

    /** Removes the sample maps from what {@code forMembers} returns. On a drop-in grid their time to live would end rows. */
    public static String withoutMaps(String yaml) {
        Matcher maps = SAMPLE_MAPS.matcher(yaml);
        if (!maps.find()) {
            throw new IllegalStateException("the shipped configuration has no maps");
        }
        return maps.replaceFirst("""
                  # Copy your application's map settings here. A time to live or max-idle time ends the entry and its row.
                  # map:
                  #   sessions:
                  #     max-idle-seconds: 1800
                """);
    }

    /** This project's config/hazelcast-client.yaml for clients of these members. */
    public static String forClientsOf(List<String> members) {
        return withMembers(shipped("hazelcast-client.yaml"), members);
    }

    private static String withMembers(String yaml, List<String> members) {
        Matcher list = MEMBER_LIST.matcher(yaml);
        if (!list.find()) {
            throw new IllegalStateException("the shipped configuration has no list of members");
        }
        String indent = list.group("items").substring(0, list.group("items").indexOf('-'));
        // Without quotes the brackets of an IPv6 address would begin a list.
        String items = members.stream()
                .map(member -> indent + "- " + (member.startsWith("[") ? '"' + member + '"' : member) + "\n")
                .collect(Collectors.joining());
        return yaml.substring(0, list.start("items")) + items + yaml.substring(list.end("items"));
    }

    /** A file of this project's config/. */
    private static String shipped(String file) {
        try (InputStream yaml = HazelcastYaml.class.getResourceAsStream(file)) {
            if (yaml == null) {
                throw new IllegalStateException(file + " is missing from grid-member's jar");
            }
            return new String(yaml.readAllBytes(), StandardCharsets.UTF_8);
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
