package io.throughline.cli.command.shards;

import io.throughline.admin.ShardChanges;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.member.init.ShardsText;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "enable",
        description = "Lets partitions move between shards from now on. This cannot be undone.",
        footer = {
            "  ./grid shards enable --dry-run    show the steps, and what is in their way",
            "  ./grid shards enable"
        })
final class ShardsEnable implements Callable<Integer> {

    @Mixin
    private ShardsDialogue dialogue = new ShardsDialogue();

    @Mixin
    private PreparationOptions preparation = new PreparationOptions();

    @Override
    public Integer call() {
        return dialogue.run(this::plan);
    }

    private ShardsChange plan(ShardsSite site, GridConfig config) throws IOException {
        ShardChanges.Plan plan = new ShardChanges(config, preparation.administrators(site, dialogue.screen()))
                .enable(preparation.subscribersReady());
        FileEdit file = new FileEdit(
                site,
                ShardsText::withResharding,
                "Write 'resharding: true' into " + config.file() + ". Add that line to all other copies of the file.",
                "add the line 'resharding: true'");
        return ShardsChange.withoutRows(
                        plan.steps(),
                        plan.obstacles(),
                        () -> ShardsChange.joined(file.apply(null), plan.apply()),
                        "Partitions can move. './grid shards add NAME' adds a shard.")
                .planning(file);
    }
}
