package io.throughline.cli.command.shards;

import io.throughline.admin.CurrentShards;
import io.throughline.admin.ShardChanges;
import io.throughline.cli.command.up.PostgresOptions;
import io.throughline.cli.local.OwnServers;
import io.throughline.cli.local.PostgresRequest;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.member.init.ConfigFolder;
import io.throughline.member.init.PostgresUrl;
import io.throughline.member.init.ShardsText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "add",
        description = {
            "Adds an empty shard. 'rebalance' then gives it partitions.",
            "If './grid up' runs the grid's servers, it starts three more. Other grids need --postgres."
        },
        footer = {
            "  ./grid shards add shard-3",
            "  ./grid shards add shard-3 --postgres postgresql://admin@db7,db8,db9 --config /etc/throughline"
        })
final class ShardsAdd implements Callable<Integer> {

    @Parameters(
            index = "0",
            paramLabel = "NAME",
            description = "A name that this grid has never used, of lower-case letters, digits and dashes.")
    private String name = "";

    @Option(
            names = "--postgres",
            paramLabel = "URL",
            description = "Use existing servers at postgresql://ADMIN@HOST:PORT, with standbys as further hosts.")
    private @Nullable String postgres;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description =
                    "With --postgres: a file with that administrator's password, which is never stored. Default: the password in the URL, then the owner's if the URL names the owner of the tables, then PGPASSWORD, then a prompt.")
    private @Nullable Path passwordFile;

    @Mixin
    private ShardsDialogue dialogue = new ShardsDialogue();

    @Mixin
    private PreparationOptions preparation = new PreparationOptions();

    @Override
    public Integer call() {
        return dialogue.run(this::plan);
    }

    private ShardsChange plan(ShardsSite site, GridConfig config) throws IOException {
        if (postgres != null) {
            return onExistingServers(site, config, PostgresOptions.parse(postgres));
        }
        if (passwordFile != null) {
            throw new CommandFailed(ExitCode.USAGE, "--password-file needs --postgres.");
        }
        OwnServers servers = site.servers();
        if (servers == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "'./grid up' does not run this grid's servers, so name those of " + name + " with --postgres URL.");
        }
        return onOwnServers(site, config, servers);
    }

    private ShardsChange onOwnServers(ShardsSite site, GridConfig config, OwnServers servers) {
        servers.reserve();
        ShardChanges changes = new ShardChanges(config, preparation.administrators(site, dialogue.screen()));
        boolean known = CurrentShards.of(config).shardNames().contains(name);
        List<String> obstacles = !known
                ? changes.obstaclesToAdd(name)
                : servers.has(name)
                        ? List.of()
                        : List.of("The grid has a shard named " + name + " on other servers. Choose another name.");
        List<String> steps = new ArrayList<>();
        if (obstacles.isEmpty() && !config.shardNames().contains(name)) {
            if (!servers.has(name)) {
                steps.add("Start a primary and two standbys for " + name + " on this machine.");
            }
            steps.add("Create the grid's tables and users there, and announce the shard to members and clients.");
            steps.add(fileStep(config));
        }
        return ShardsChange.withoutRows(
                steps,
                obstacles,
                () -> {
                    dialogue.screen().sayRaw("Starting the servers of " + name + " …");
                    ShardConfig shard = servers.start(name);
                    return apply(changes.addPrepared(shard), fileEdit(site, config, shard), null);
                },
                outcome());
    }

    private ShardsChange onExistingServers(ShardsSite site, GridConfig config, PostgresUrl given) throws IOException {
        if (site.serversOf(name) != null) {
            throw new CommandFailed(ExitCode.NO, "'./grid up' runs servers for " + name + ". Choose another name.");
        }
        ShardConfig shard = new ShardConfig(name, given.hosts());
        Optional<String> other = new PostgresRequest(List.of(given), null, false, List.of())
                .contradiction(config.withShards(List.of(shard)));
        if (other.isPresent()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--postgres: all shards of this grid use " + other.get()
                            + ". Give the same in the URL, or leave that part out.");
        }
        PostgresUrl url = PostgresOptions.withPassword(
                withOwnersPassword(given, config), "--password-file", passwordFile, dialogue.screen());
        Function<ShardConfig, Administrator> present = preparation.administrators(site, dialogue.screen());
        ShardChanges.Plan plan = new ShardChanges(
                        config, asked -> asked.name().equals(name) ? url.login() : present.apply(asked))
                .add(shard, () -> replicatorPassword(site), preparation.subscribersReady());
        FileEdit file = fileEdit(site, config, shard);
        return ShardsChange.withoutRows(plan.steps(), plan.obstacles(), () -> apply(plan, file, url), outcome())
                .planning(file);
    }

    /** Servers that have the grid's roles and database need no other administrator, and the owner's file may be a pipe. */
    private static PostgresUrl withOwnersPassword(PostgresUrl url, GridConfig config) {
        Credentials owner = Objects.requireNonNull(config.migration()).credentials();
        return url.password() == null && url.administrator().equals(owner.user())
                ? url.withPassword(owner.password())
                : url;
    }

    private FileEdit fileEdit(ShardsSite site, GridConfig config, ShardConfig shard) {
        return new FileEdit(
                site,
                yaml -> ShardsText.withShard(ShardsText.withResharding(yaml), shard),
                fileStep(config),
                "set 'resharding: true' and add '" + ShardsText.entry(shard) + "' below 'shards'");
    }

    /** The file comes last, because members refuse one that names a shard which the grid never had. */
    private static List<String> apply(ShardChanges.Plan plan, FileEdit file, @Nullable PostgresUrl url)
            throws IOException {
        return ShardsChange.joined(plan.apply(), file.apply(url));
    }

    private static Secret replicatorPassword(ShardsSite site) {
        try {
            return new ConfigFolder(site.source().configFolder()).password("replicator");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String fileStep(GridConfig config) {
        return "Add " + name + " to " + config.file() + ".";
    }

    private String outcome() {
        return name + " is a shard of this grid. './grid shards rebalance' gives it its share of the partitions.";
    }
}
