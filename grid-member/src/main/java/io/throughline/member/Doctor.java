package io.throughline.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.NetworkConfig;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridConfigReader;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.internal.Inspection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Looks at all that a grid stands on: its files, its servers, its members. Changes nothing. */
public final class Doctor {

    private final Path configDirectory;
    private final Consumer<String> progress;
    private final List<Finding> findings = new ArrayList<>();

    private Doctor(Path configDirectory, Consumer<String> progress) {
        this.configDirectory = configDirectory;
        this.progress = progress;
    }

    /**
     * @param configDirectory holds hazelcast.yaml and throughline.yaml
     * @param members {@code host:port} of each; empty for those of hazelcast.yaml
     * @param health base URLs of members' health; empty for where it is unless told otherwise
     * @param puts a second that the grid is to hold; 0 for what it does now
     * @param progress told what is looked at next
     */
    public static Diagnosis examine(
            Path configDirectory, List<String> members, List<URI> health, double puts, Consumer<String> progress) {
        return new Doctor(configDirectory, progress).examine(members, health, puts);
    }

    private Diagnosis examine(List<String> givenMembers, List<URI> health, double puts) {
        MemberSettings settings =
                new MemberSettings(configDirectory, "doctor", null, null, givenMembers, "127.0.0.1", 0, null);
        progress.accept("settings");
        try {
            GridConfig grid = new GridConfigReader().read(settings.throughlineYaml());
            Config hazelcast = HazelcastYaml.load(settings);
            NetworkConfig network = hazelcast.getNetworkConfig();
            List<String> members = network.getJoin().getTcpIpConfig().getMembers().stream()
                    .map(member -> member.contains(":") ? member : member + ":" + network.getPort())
                    .toList();
            findings.addAll(Inspection.ofSettings(
                    hazelcast, grid, settings.hazelcastYaml().toString()));
            progress.accept("servers");
            Inspection.Servers servers = Inspection.ofServers(grid);
            findings.addAll(servers.findings());
            progress.accept("members");
            members.parallelStream().map(MemberPort::check).toList().forEach(findings::add);
            Map<String, Long> clocks = new LinkedHashMap<>(servers.clocks());
            askMembers(health.isEmpty() ? usualHealth(members) : health, new Expected(hazelcast, grid, puts), clocks);
            findings.addAll(Clocks.judge(clocks));
        } catch (GridConfigException | MemberStartException e) {
            findings.add(new Finding(
                    Level.BREAKS_PROMISE, configDirectory.toString(), "files", String.valueOf(e.getMessage())));
        }
        return new Diagnosis(findings);
    }

    private record Expected(Config hazelcast, GridConfig grid, double puts) {

        MapConfig map() {
            return hazelcast.findMapConfig(grid.maps().get(0).name());
        }
    }

    private void askMembers(List<URI> health, Expected expected, Map<String, Long> clocks) {
        try {
            long asked = System.currentTimeMillis();
            JsonNode figures = GridFigures.ask(health);
            long answered = System.currentTimeMillis();
            MemberFindings.clocks(figures)
                    .forEach((member, ahead) -> clocks.put(
                            member, withoutTheWay(ahead + figures.path("time").asLong() - answered, answered - asked)));
            findings.addAll(MemberFindings.of(
                    figures,
                    expected.puts(),
                    Duration.ofSeconds(Math.max(1, expected.map().getTimeToLiveSeconds())),
                    expected.map().getBackupCount() + 1));
            figures.path("members").forEach(this::askForRemarks);
        } catch (IOException e) {
            findings.add(new Finding(
                    Level.FINE,
                    "members",
                    "answer",
                    "clocks, versions and memory were not looked at, as " + e.getMessage()
                            + ". Run this where a member runs, or say by --health where one tells of itself"));
        }
    }

    /** An answer that took its time makes a clock look behind, by as much at most. */
    private static long withoutTheWay(long ahead, long tookMillis) {
        return ahead < 0 ? Math.min(0, ahead + tookMillis) : ahead;
    }

    /** On another machine a member may tell them on loopback alone, where here one of ours answers, or nobody. */
    private void askForRemarks(JsonNode member) {
        String address = member.path("address").asText();
        try {
            JsonNode ready =
                    GridFigures.readiness(URI.create(member.path("health").asText()));
            if (ready.path("member").asText().equals(address)) {
                ready.findPath("remarks")
                        .forEach(remark -> findings.add(new Finding(
                                Level.COSTS_SPEED, MemberFindings.subject(address), "jvm", remark.asText())));
            }
        } catch (IOException | IllegalArgumentException notFromHere) {
            progress.accept("members, " + address + " from afar");
        }
    }

    /** As init has members started: on loopback, and one port after the other for several on one machine. */
    private static List<URI> usualHealth(List<String> members) {
        return IntStream.range(0, members.size())
                .mapToObj(number -> URI.create("http://127.0.0.1:" + (HealthUrl.USUAL_PORT + number)))
                .toList();
    }
}
