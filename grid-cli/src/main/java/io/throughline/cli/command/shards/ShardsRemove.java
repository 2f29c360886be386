package io.throughline.cli.command.shards;

import io.throughline.admin.CurrentShards;
import io.throughline.admin.ShardChanges;
import io.throughline.cli.local.OwnServers;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.member.init.ShardsText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        description = {
            "Takes a drained shard out of the grid.",
            "Servers that './grid up' runs are stopped and deleted. Other servers stay."
        },
        footer = {"  ./grid shards drain shard-1", "  ./grid shards remove shard-1"})
final class ShardsRemove implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "NAME", description = "A shard without partitions.")
    private String name = "";

    @Mixin
    private ShardsDialogue dialogue = new ShardsDialogue();

    @Override
    public Integer call() {
        return dialogue.run(this::plan);
    }

    private ShardsChange plan(ShardsSite site, GridConfig config) throws IOException {
        OwnServers own = site.serversOf(name);
        OwnServers servers = own != null && own.hasSeveralShards() ? own : null;
        if (servers != null) {
            servers.reserve();
        }
        // An unfinished add may have left servers that the grid has never known.
        boolean leftOver = servers != null
                && !config.shardNames().contains(name)
                && CurrentShards.routes(config)
                        .filter(routes -> !routes.has(name))
                        .isPresent();
        ShardChanges.Plan plan = leftOver
                ? null
                : new ShardChanges(config, shard -> {
                            throw new IllegalStateException("a removal needs no administrator");
                        })
                        .remove(name);
        List<String> obstacles = new ArrayList<>(plan == null ? List.of() : plan.obstacles());
        List<String> steps = new ArrayList<>();
        // An outdated file may have no other shard.
        List<ShardConfig> current = CurrentShards.of(config).shards();
        UnaryOperator<String> edit = yaml -> {
            String edited = yaml;
            for (ShardConfig shard : current) {
                edited = ShardsText.withShard(edited, shard);
            }
            return ShardsText.withoutShard(edited, name);
        };
        FileEdit file = new FileEdit(
                site,
                edit,
                "Write the remaining shards into " + config.file() + ".",
                "take " + name + " out of 'shards'");
        List<ShardConfig> remaining =
                current.stream().filter(shard -> !shard.name().equals(name)).toList();
        if (obstacles.isEmpty()
                && file.isLeftToOperator()
                && remaining.stream().map(ShardConfig::name).noneMatch(config.shardNames()::contains)) {
            obstacles.add(config.file() + " is read-only, and would name no shard of this grid. First add '"
                    + remaining.stream().map(ShardsText::entry).collect(Collectors.joining("' and '"))
                    + "' below 'shards', in that file or in the one that it is mounted from.");
        }
        if (obstacles.isEmpty() && servers != null) {
            obstacles.addAll(servers.obstaclesToDelete(name, config));
        }
        if (obstacles.isEmpty()) {
            steps.addAll(plan == null ? List.of() : plan.steps());
            if (servers != null) {
                steps.add("Stop the three servers of " + name + ", and delete all their files.");
            }
        }
        return new ShardsChange(
                        steps,
                        obstacles,
                        plan == null ? List.of() : plan.warnings(),
                        List.of(),
                        false,
                        () -> {
                            List<String> notes =
                                    ShardsChange.joined(plan == null ? List.of() : plan.apply(), file.apply(null));
                            if (servers != null) {
                                // The question may have waited for long.
                                List<String> added = servers.obstaclesToDelete(name, config);
                                if (!added.isEmpty()) {
                                    throw new CommandFailed(
                                            ExitCode.FAILED, String.join(" ", added) + " Then run this command again.");
                                }
                                servers.delete(name);
                            }
                            return notes;
                        },
                        name + " is no longer a shard of this grid.")
                .planning(file);
    }
}
