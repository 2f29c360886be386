package io.throughline.cli.command.shards;

import io.throughline.admin.CurrentShards;
import io.throughline.admin.move.MoveOptions;
import io.throughline.cli.command.status.ShownMove;
import io.throughline.cli.shards.NodeState;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.internal.MoveState;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "cancel",
        description = {
            "Cancels an unfinished move, and deletes the rows that it has copied.",
            "A move whose partitions have already changed their shard is finished instead."
        },
        footer = {"  ./grid shards cancel", "  ./grid shards cancel --take-over    also stop a command that still runs"
        })
final class ShardsCancel implements Callable<Integer> {

    @Mixin
    private ShardsDialogue dialogue = new ShardsDialogue();

    @Mixin
    private MoverOptions mover = new MoverOptions();

    @Override
    public Integer call() {
        return dialogue.run(this::plan);
    }

    private ShardsChange plan(ShardsSite site, GridConfig config) {
        MoveOptions options = mover.options().withListener(new MoveProgress(dialogue));
        GridConfig current = CurrentShards.of(config);
        List<NodeState> servers = site.askServers(current);
        if (servers.stream()
                        .filter(server -> server.role() == NodeState.Role.PRIMARY)
                        .count()
                < current.shards().size()) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "Nothing was changed, because a shard's primary does not answer. './grid status' shows which.");
        }
        List<String> steps = ShownMove.among(servers)
                .map(ShownMove::state)
                .map(move -> (move.phase() == MoveState.Phase.CLEANING ? "Finish" : "Undo") + " the move of "
                        + ShownMove.route(move.partitions(), move.source(), move.receiver()) + ".")
                .stream()
                .toList();
        return new ShardsChange(
                steps,
                List.of(),
                List.of(),
                List.of(),
                true,
                () -> List.of(
                        switch (MoverOptions.mover(config, options).cancel()) {
                            case NO_MOVE -> "The move had ended in the meantime.";
                            case UNDONE -> "The partitions stay where they were, and their copies are deleted.";
                            case FINISHED ->
                                "The partitions had changed their shard already, so the move was finished.";
                        }),
                "No move is unfinished.");
    }
}
