package io.throughline.bench.load;

import io.throughline.bench.load.grid.GridUnderLoad;
import io.throughline.bench.load.grid.LoadingClient;
import io.throughline.cli.CommandFailed;
import io.throughline.cli.ExitCode;
import io.throughline.cli.RunningGrid;
import io.throughline.cli.RunningGridOption;
import io.throughline.cli.client.GridClients;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.source.Members;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.member.pages.HealthUrl;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which grid to load; a picocli mixin. The one of --dir or --config, or that of --connect. */
public final class ConnectOptions {

    @Mixin
    private RunningGridOption grid = new RunningGridOption();

    @Option(
            names = "--connect",
            split = ",",
            paramLabel = "HOST:PORT",
            description = "Connect to these members instead of those in the folder. This needs --config, which"
                    + " may then name just a throughline.yaml.")
    private List<String> connect = List.of();

    @Option(
            names = "--health",
            split = ",",
            paramLabel = "URL",
            converter = HealthUrl.class,
            description = "The members' health ports, whose /metrics give the share of gets answered from"
                    + " memory. Default: ask the members through Hazelcast.")
    private List<URI> health = List.of();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "The cluster's name. Default: the one in the folder, or else " + GridClients.CLUSTER)
    private @Nullable String cluster;

    @Option(
            names = "--client",
            defaultValue = "plain",
            description = "The kind of client: ${COMPLETION-CANDIDATES}. 'plain' uses two standard Hazelcast"
                    + " clients, one for puts and one for gets. 'resilient' uses the resilient map, which"
                    + " goes to the shards when a member is slow. Default: ${DEFAULT-VALUE}")
    private LoadingClient client = LoadingClient.PLAIN;

    /** @throws CommandFailed if there is no such grid, or its configuration can't be read */
    GridUnderLoad grid() {
        Optional<Path> file =
                grid.config().filter(path -> connect.isEmpty() ? Files.isRegularFile(path) : !Files.isDirectory(path));
        if (!connect.isEmpty() && grid.config().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--connect needs --config with the grid's folder or its throughline.yaml: without its shards nothing"
                            + " could be proven.");
        }
        if (!connect.isEmpty() && file.isPresent()) {
            return connected(GridClients.CLUSTER, RunningGrid.read(file.get()));
        }
        GridSource source = file.isPresent() ? grid.sourceWithoutConfig() : grid.source();
        GridConfig config = RunningGrid.read(file.orElse(source.configFolder().resolve("throughline.yaml")));
        if (!connect.isEmpty()) {
            return connected(source.cluster(), config);
        }
        return new GridUnderLoad(
                Objects.requireNonNullElse(cluster, source.cluster()),
                source.memberAddresses(),
                source.adviceWithoutMembers(),
                source.members(0),
                health,
                config,
                client);
    }

    private GridUnderLoad connected(String usualCluster, GridConfig config) {
        String name = Objects.requireNonNullElse(cluster, usualCluster);
        return new GridUnderLoad(
                name,
                connect,
                "Check --connect and --cluster.",
                Members.ofCluster(name, connect),
                health,
                config,
                client);
    }
}
