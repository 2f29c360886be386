package io.throughline.cli.source;

import io.throughline.cli.client.GridClients;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.member.config.YamlText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code cluster-name} in the hazelcast.yaml of {@code ./grid up}, which a user may change to the name that an application expects.
 * It is found by a pattern, because Hazelcast's parser would slow every command down. Stateless.
 */
public final class ClusterName {

    private static final Pattern SETTING =
            Pattern.compile("(?m)^ +cluster-name: +([\"']?)(?<name>.+?)\\1(?:[ \\t]+#.*|[ \\t]*)$");

    private ClusterName() {}

    public static String of(GridDirectory directory) {
        try {
            Matcher setting =
                    SETTING.matcher(new String(Files.readAllBytes(directory.hazelcastYaml()), StandardCharsets.UTF_8));
            return setting.find() ? setting.group("name") : GridClients.CLUSTER;
        } catch (IOException unreadable) {
            // A member reports that when it starts, and members that are running most likely have the shipped name.
            return GridClients.CLUSTER;
        }
    }

    /** Returns the text of a hazelcast-client.yaml with the name that the grid's members have. */
    public static String setIn(String clientYaml, GridDirectory directory) {
        String name = of(directory);
        return name.equals(GridClients.CLUSTER)
                ? clientYaml
                : new YamlText("hazelcast-client.yaml", clientYaml)
                        .with(List.of("hazelcast-client", "cluster-name"), YamlText.quoted(name))
                        .yaml();
    }
}
