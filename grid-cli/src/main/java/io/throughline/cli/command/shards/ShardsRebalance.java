package io.throughline.cli.command.shards;

import io.throughline.admin.move.Mover;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "rebalance",
        description = {
            "Moves partitions until all shards hold an even share of the data.",
            "Writes to a shard pause briefly for each move. After Ctrl-C, run the command again to go on."
        },
        footer = {"  ./grid shards rebalance --dry-run", "  ./grid shards rebalance --throttle 10MiB"})
final class ShardsRebalance implements Callable<Integer> {

    @Mixin
    private ShardsDialogue dialogue = new ShardsDialogue();

    @Mixin
    private MoverOptions mover = new MoverOptions();

    @Override
    public Integer call() {
        return mover.run(dialogue, Mover::planRebalance, "The shards are balanced.");
    }
}
