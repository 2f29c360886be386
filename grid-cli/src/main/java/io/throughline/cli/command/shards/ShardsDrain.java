package io.throughline.cli.command.shards;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "drain",
        description = {
            "Moves all partitions of a shard to the other shards.",
            "Writes to a shard pause briefly for each move. After Ctrl-C, run the command again to go on."
        },
        footer = {"  ./grid shards drain shard-1 --dry-run", "  ./grid shards drain shard-1 --throttle 10MiB"})
final class ShardsDrain implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "NAME", description = "The shard to empty.")
    private String name = "";

    @Mixin
    private ShardsDialogue dialogue = new ShardsDialogue();

    @Mixin
    private MoverOptions mover = new MoverOptions();

    @Override
    public Integer call() {
        return mover.run(
                dialogue,
                planner -> planner.planDrain(name),
                name + " has no partitions. './grid shards remove " + name + "' takes it out of the grid.");
    }
}
