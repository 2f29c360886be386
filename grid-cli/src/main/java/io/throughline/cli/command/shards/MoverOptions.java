package io.throughline.cli.command.shards;

import io.throughline.admin.CurrentShards;
import io.throughline.admin.move.Move;
import io.throughline.admin.move.MoveOptions;
import io.throughline.admin.move.MovePlan;
import io.throughline.admin.move.Mover;
import io.throughline.cli.command.status.ShownMove;
import io.throughline.cli.sizing.ByteCount;
import io.throughline.cli.sizing.TimeSpan;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.GridConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How partitions are moved; a picocli mixin. */
final class MoverOptions {

    @Option(
            names = "--throttle",
            paramLabel = "SIZE",
            description = "Copy at most this much per second, such as 10MiB. Default: no limit.")
    private @Nullable String throttle;

    @Option(
            names = "--take-over",
            description =
                    "Replace another command that moves partitions, without waiting until it has been silent for a minute.")
    private boolean takeOver;

    @Option(
            names = "--patience",
            paramLabel = "TIME",
            description = "How long to wait for a primary, a lock or a member. Default: ${DEFAULT-VALUE}")
    private String patience = "3m";

    /** Plans moves and runs them. */
    int run(ShardsDialogue dialogue, Function<Mover, MovePlan> planner, String outcome) {
        MoveOptions options = options();
        return dialogue.run((site, config) -> {
            MovePlan plan = planner.apply(mover(config, options.withListener(new MoveProgress(dialogue))));
            return new ShardsChange(
                    steps(plan),
                    List.of(),
                    plan.warnings(),
                    plan.after(),
                    true,
                    () -> {
                        try (MoveProgress progress = new MoveProgress(plan.moves(), throttle != null, dialogue)) {
                            mover(config, options.withListener(progress)).run(plan);
                        }
                        return List.of();
                    },
                    outcome);
        });
    }

    static Mover mover(GridConfig config, MoveOptions options) {
        return new Mover(CurrentShards.of(config), Objects.requireNonNull(config.migration()), options);
    }

    private static List<String> steps(MovePlan plan) {
        List<String> steps = new ArrayList<>();
        for (Move move : plan.moves()) {
            steps.add(String.format(
                    Locale.ROOT,
                    "%s %s: %,d rows, %s.",
                    plan.resumes() && steps.isEmpty() ? "Finish moving" : "Move",
                    ShownMove.route(move.partitions(), move.source(), move.receiver()),
                    move.rows(),
                    new ByteCount(move.bytes())));
        }
        return steps;
    }

    MoveOptions options() {
        long limit = throttle == null
                ? 0
                : parsed("--throttle", throttle, ByteCount::parse).bytes();
        if (throttle != null && limit < 1024) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--throttle is " + limit
                            + " bytes per second, but must be at least 1KiB. Add a unit, as in 10MiB.");
        }
        return MoveOptions.DEFAULT
                .withBytesPerSecond(limit)
                .withTakeOver(takeOver)
                .withPatience(parsed("--patience", patience, TimeSpan::parse).duration());
    }

    private static <T> T parsed(String option, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, option + ": " + e.getMessage() + ".", e);
        }
    }
}
