package io.throughline.cli.command.shards;

import io.throughline.admin.move.ShardSize;
import io.throughline.cli.terminal.Screen;
import io.throughline.cli.terminal.Sentence;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A planned change of a grid's shards.
 *
 * @param steps empty if there is nothing to do
 * @param obstacles what the user must correct first
 * @param after the expected shards, or empty if no rows move
 * @param interruptible whether Ctrl-C interrupts the work, instead of waiting for its end
 * @param outcome sentences that are true once nothing is left to do
 */
record ShardsChange(
        List<String> steps,
        List<String> obstacles,
        List<String> warnings,
        List<ShardSize> after,
        boolean interruptible,
        Work work,
        String outcome) {

    interface Work {
        /** Returns notes for the user. */
        List<String> run() throws IOException, InterruptedException;
    }

    static ShardsChange withoutRows(List<String> steps, List<String> obstacles, Work work, String outcome) {
        return new ShardsChange(steps, obstacles, List.of(), List.of(), false, work, outcome);
    }

    /** Adds the edit to the plan, unless the change is refused. The work applies it. */
    ShardsChange planning(FileEdit file) throws IOException {
        return obstacles.isEmpty()
                ? new ShardsChange(
                        joined(steps, file.steps()),
                        obstacles,
                        joined(warnings, file.warnings()),
                        after,
                        interruptible,
                        work,
                        outcome)
                : this;
    }

    static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    void print(Screen screen) {
        if (!steps.isEmpty()) {
            screen.printRaw("The plan:");
            steps.forEach(step -> screen.printRaw("  - " + Sentence.of(step)));
            if (!after.isEmpty()) {
                screen.printRaw("Afterwards:");
                new ShardSizes(after).print(screen);
            }
        }
        warnings.forEach(warning -> screen.printRaw("Warning: " + Sentence.of(warning)));
    }
}
