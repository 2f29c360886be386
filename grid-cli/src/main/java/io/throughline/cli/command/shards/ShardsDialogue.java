package io.throughline.cli.command.shards;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.admin.move.Move;
import io.throughline.admin.move.MoveException;
import io.throughline.admin.move.MoveResult;
import io.throughline.cli.command.status.ShownMove;
import io.throughline.cli.command.up.PostgresOptions;
import io.throughline.cli.local.OwnServers;
import io.throughline.cli.options.RunningGridOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.Screen;
import io.throughline.cli.terminal.Sentence;
import io.throughline.cli.transfer.OnSignal;
import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.json.Json;
import io.throughline.member.init.GridRoles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows the plan of a change of the shards, asks, carries it out and reports; a picocli mixin. */
@Command(
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        usageHelpWidth = 100,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The change is made, was made before, or with --dry-run has no known obstacle.",
            "1:The change was refused for the reason shown, or you have not agreed.",
            "6:The change has failed, as the message says. Run the command again to go on.",
            "8:Another command is changing the grid.",
            "130:Ctrl-C ended the command. Run it again to go on."
        })
final class ShardsDialogue {

    private static final long SECONDS_TO_STOP = 30;

    interface Planner {
        /** @param config has the file's shards, and the login of the tables' owner */
        ShardsChange plan(ShardsSite site, GridConfig config) throws IOException;
    }

    @Mixin
    private RunningGridOption grid = new RunningGridOption();

    @Option(names = "--json", description = "Print JSON, for scripts.")
    private boolean json;

    @Option(names = "--yes", description = "Make the change without asking.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--owner-password-file",
            paramLabel = "FILE",
            description =
                    "A file with the password of the role that owns the tables. Default: the one under migration in throughline.yaml, or that of './grid up'.")
    private @Nullable Path ownerPassword;

    @Option(
            names = "--owner",
            paramLabel = "ROLE",
            description = "With --owner-password-file: that role. Default: the members' role with the ending _owner.")
    private @Nullable String owner;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    private final ObjectNode report = Json.object();
    private final CountDownLatch reported = new CountDownLatch(1);
    private volatile @Nullable ShardsChange begun;

    /** With {@code --json}, text for people goes to standard error. */
    Screen screen() {
        Screen screen = Screen.of(spec.commandLine());
        return json ? screen.aside() : screen;
    }

    int run(Planner planner) {
        if (!spec.parent().commandLine().getParseResult().matchedOptions().isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "Put the options after 'shards " + spec.name() + "'.");
        }
        if (owner != null && ownerPassword == null) {
            throw new CommandFailed(ExitCode.USAGE, "--owner needs --owner-password-file.");
        }
        report.put("exitCode", 0).put("dryRun", dryRun).put("changed", false);
        List.of("steps", "warnings", "after", "moves", "notes", "problems").forEach(report::putArray);
        ShardsSite site;
        try {
            site = ShardsSite.open(grid.source(), screen());
        } catch (CommandFailed e) {
            return ended(failed(e.exitCode(), e.text(), e));
        }
        Thread worker = Thread.currentThread();
        OnSignal signal = new OnSignal(() -> stop(worker, site));
        try (site) {
            return ended(statusOf(planner, site));
        } finally {
            reported.countDown();
            signal.forget();
        }
    }

    private int ended(int status) {
        if (json) {
            Screen.of(spec.commandLine())
                    .printRaw(report.put("exitCode", status).toPrettyString());
        }
        return status;
    }

    private int statusOf(Planner planner, ShardsSite site) {
        try {
            return carryOut(planner.plan(site, config(site))).status();
        } catch (CommandFailed e) {
            return failed(e.exitCode(), e.text(), e);
        } catch (MoveException e) {
            return failed(exitCodeOf(e), e.getMessage(), e);
        } catch (StartRefusedException | GridConfigException | LocalPostgresException | UncheckedIOException e) {
            return failed(
                    e.getCause() instanceof MoveException cause ? exitCodeOf(cause) : ExitCode.FAILED,
                    e.getMessage(),
                    e);
        } catch (IOException e) {
            return failed(
                    ExitCode.FAILED, "The files in " + site.source().folder() + " cannot be read or written: " + e, e);
        } catch (InterruptedException e) {
            return failed(ExitCode.INTERRUPTED, "The command was interrupted. Run it again to go on.", e);
        } finally {
            endWork();
        }
    }

    private ExitCode carryOut(ShardsChange change) throws IOException, InterruptedException {
        Screen screen = screen();
        change.print(screen);
        change.steps().forEach(list("steps")::add);
        change.warnings().forEach(list("warnings")::add);
        report.set("after", new ShardSizes(change.after()).toJson());
        if (!change.obstacles().isEmpty()) {
            change.obstacles().forEach(list("problems")::add);
            screen.say("Nothing was changed:");
            change.obstacles().forEach(obstacle -> screen.sayRaw("  - " + Sentence.of(obstacle)));
            return ExitCode.NO;
        }
        if (change.steps().isEmpty()) {
            screen.printRaw("There is nothing to do. " + change.outcome());
            return ExitCode.DONE;
        }
        if (dryRun) {
            screen.printRaw("This was a dry run, so nothing was changed.");
            return ExitCode.DONE;
        }
        if (!yes && !PostgresOptions.confirmed(screen)) {
            return ExitCode.NO;
        }
        begun = change;
        for (String note : change.work().run()) {
            list("notes").add(note);
            screen.printRaw(Sentence.of(note));
        }
        report.put("changed", true);
        screen.printRaw(change.outcome());
        return ExitCode.DONE;
    }

    void moved(MoveResult result) {
        Move move = result.move();
        report.put("changed", true);
        list("moves")
                .addObject()
                .put("source", move.source())
                .put("receiver", move.receiver())
                .put("partitions", move.partitions().size())
                .put("rows", result.rowsCopied())
                .put("millis", result.took().toMillis())
                .put("pauseMillis", result.pause().toMillis());
        screen().printRaw(String.format(
                Locale.ROOT,
                "Moved %s: %,d rows in %.1f s. Writes paused for %d ms.",
                ShownMove.route(move.partitions(), move.source(), move.receiver()),
                result.rowsCopied(),
                result.took().toMillis() / 1e3,
                result.pause().toMillis()));
    }

    private ArrayNode list(String name) {
        return report.withArray(name);
    }

    private GridConfig config(ShardsSite site) {
        Path file = site.source().throughlineYaml();
        OwnServers servers = site.servers();
        Path password =
                ownerPassword == null && servers != null ? servers.secrets().owner() : ownerPassword;
        if (password != null) {
            GridConfig config = RunningGrid.read(file);
            return config.withMigration(MigrationConfig.of(
                    owner == null
                            ? new GridRoles(config.database().credentials().user()).owner()
                            : owner,
                    password));
        }
        GridConfig config = new GridConfigReader().read(file);
        if (config.migration() == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "This command logs in as the owner of the tables, and " + file
                            + " has no block migration. Add --owner-password-file.");
        }
        return config;
    }

    private int failed(ExitCode exitCode, @Nullable String message, Exception cause) {
        String problem = Sentence.of(String.valueOf(message));
        list("problems").add(problem);
        return new CommandFailed(exitCode, problem, cause).report(spec.commandLine());
    }

    private static ExitCode exitCodeOf(MoveException failure) {
        return switch (failure.reason()) {
            case REFUSED -> ExitCode.NO;
            case OTHER_MOVER -> ExitCode.BUSY;
            case UNAVAILABLE -> ExitCode.FAILED;
            case INTERRUPTED -> ExitCode.INTERRUPTED;
        };
    }

    /** An interrupt that came after the work would keep the servers of a stopped grid from stopping. */
    private synchronized void endWork() {
        begun = null;
        Thread.interrupted();
    }

    private synchronized boolean askWorkToEnd(Thread worker) {
        ShardsChange change = begun;
        if (change != null && change.interruptible()) {
            worker.interrupt();
        }
        return change != null;
    }

    /** Answers a signal. The process may end at any point, but work that ends in order frees the grid for the next command at once. */
    private void stop(Thread worker, ShardsSite site) {
        try (site) {
            if (askWorkToEnd(worker)) {
                ProgressLine.onStandardError().end();
                screen().say("Stopping after the current step …");
                if (!reported.await(SECONDS_TO_STOP, TimeUnit.SECONDS)) {
                    screen().say("The change is unfinished. Run this command again to go on.");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
