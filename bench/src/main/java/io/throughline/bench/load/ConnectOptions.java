package io.throughline.bench.load;

import io.throughline.bench.load.grid.GridUnderLoad;
import io.throughline.bench.load.grid.LoadingClient;
import io.throughline.cli.client.GridClients;
import io.throughline.cli.client.MemberAccess;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.shards.RightsCheck;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.source.Members;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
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
    private GridAccessOptions grid = new GridAccessOptions();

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
            description = "The kind of client: 'plain' for stock clients, or 'resilient' for the resilient map. Puts"
                    + " and gets each have a stock client of their own. The resilient map goes to the shards when a"
                    + " member is slow. Default: ${DEFAULT-VALUE}")
    private LoadingClient client = LoadingClient.PLAIN;

    /** @throws CommandFailed if there is no such grid, or its configuration can't be read */
    GridUnderLoad grid() {
        Optional<Path> file = grid.folder()
                .config()
                .filter(path -> connect.isEmpty() ? Files.isRegularFile(path) : !Files.isDirectory(path));
        if (!connect.isEmpty() && grid.folder().config().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--connect needs --config with the grid's folder or its throughline.yaml: without its shards nothing"
                            + " could be proven.");
        }
        if (!connect.isEmpty() && file.isPresent()) {
            return connected(GridClients.CLUSTER, grid.caller().config(file.get()));
        }
        GridSource source = source();
        GridConfig config = grid.caller().config(file.orElse(source.throughlineYaml()));
        if (!connect.isEmpty()) {
            return connected(source.cluster(), config);
        }
        MemberAccess access = grid.caller().access(config.file());
        return new GridUnderLoad(
                Objects.requireNonNullElse(cluster, source.cluster()),
                source.memberAddresses(),
                source.adviceWithoutMembers(),
                access,
                source.members(0, access),
                health,
                config,
                client);
    }

    /** @throws CommandFailed unless the grid is one that {@code ./grid up} has started, because only its processes are known */
    void requireLocalGrid() {
        if (!connect.isEmpty() || source().supervision().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--freeze-member works only on a grid that './grid up' has started on this machine. Name its folder"
                            + " with --dir, and leave out --connect. On another grid, stop a member yourself with"
                            + " 'kill -STOP' while the load runs.");
        }
    }

    private GridSource source() {
        return grid.folder().config().filter(Files::isRegularFile).isPresent()
                ? grid.folder().sourceWithoutConfig()
                : grid.folder().source();
    }

    /** @throws CommandFailed if a user was named whose puts would all be denied */
    void requireWriter(GridConfig config, GridMapConfig map) {
        if (grid.caller().isNamed()) {
            new RightsCheck(config).require(Right.WRITE, List.of(map));
        }
    }

    private GridUnderLoad connected(String usualCluster, GridConfig config) {
        String name = Objects.requireNonNullElse(cluster, usualCluster);
        MemberAccess access = grid.caller().access(config.file());
        return new GridUnderLoad(
                name,
                connect,
                "Check --connect and --cluster.",
                access,
                Members.ofCluster(name, connect, access),
                health,
                config,
                client);
    }
}
