package io.throughline.torture;

import io.throughline.cli.local.StopRequest;
import io.throughline.cli.options.GridCommand;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.torture.format.KeyTable;
import io.throughline.torture.nemesis.FaultName;
import io.throughline.torture.page.HtmlPage;
import io.throughline.torture.page.TextSummary;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./grid torture}. */
@Command(
        name = "torture",
        description = {
            "Injects faults into a grid of its own, and checks that the guarantees hold.",
            "",
            "It kills, stalls and disconnects members and PostgreSQL servers while several kinds of"
                    + " client read and write the same keys. It records every operation. Afterwards it checks each"
                    + " client's history against the guarantees for that kind of client, and every server's rows"
                    + " against the acknowledged writes. Ctrl-C ends the run early, and the checks still run.",
            ""
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid torture                                    run all supported faults for a minute",
            "  ./grid torture --seconds 1800 --html report.html",
            "  ./grid torture --faults stall-member,kill-primary --clients resilient,python --seed 7",
            "  ./grid torture --key-format any --value-format any   use objects as keys and values",
            "  ./grid torture --keep-for --seconds 600           keep entries for an hour, and write by SQL",
            "  ./grid torture --near-cache --seconds 180         read through Near Caches that lose invalidations",
            "  ./grid torture --faults none --seconds 20         run without faults; keys expire after 1 s",
            "",
            "The exit code is 0 if all checks pass, and 6 if too little could be checked. It is 1 if a"
                    + " guarantee was broken, and the grid's folder is then kept."
        })
public final class TortureCommand implements GridCommand, Callable<Integer> {

    @Mixin
    private TortureOptions options = new TortureOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Write a web page with the timeline, the latencies and the findings.")
    private @Nullable Path html;

    @Option(
            names = "--list-faults",
            description = "List the faults, with what each does and whether this machine supports it.")
    private boolean listFaults;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        if (listFaults) {
            listFaults(spec.commandLine().getOut());
            return ExitCode.DONE.status();
        }
        return StopRequest.answeredBy(this::torture, "The torture was interrupted before the checks.");
    }

    private ExitCode torture(StopRequest stop) throws InterruptedException {
        TorturePlan plan = options.plan(this::say);
        ExitCode exitCode = ExitCode.FAILED;
        try {
            say("Seed " + plan.seed() + " (--seed " + plan.seed() + " gives the same formats and faults again)");
            KeyTable keys = new KeyTable(plan.formats().keys(), plan.clients());
            Evidence evidence = new TortureRun(plan, keys, this::say, stop::isMade).run();
            say("Checking " + evidence.operations().size() + " operations …");
            SavedRun run = SavedRun.of(plan, evidence);
            save(run, plan.folder());
            Conclusion conclusion = Conclusion.of(run, plan.folder().path());
            if (html != null) {
                write(html, HtmlPage.of(conclusion.result()));
            }
            exitCode = conclusion.exitCode();
            if (exitCode != ExitCode.DONE) {
                plan.folder().keep(evidence, keys.all());
            }
            print(conclusion);
            return exitCode;
        } catch (CommandFailed failed) {
            exitCode = failed.exitCode();
            throw failed;
        } finally {
            if (exitCode == ExitCode.DONE) {
                plan.folder().delete();
            } else {
                say("What the run left is in " + plan.folder().path() + "; nothing of it runs any more.");
            }
        }
    }

    /** This comes before the checks, so that the evidence outlasts a checker that crashes. */
    private void save(SavedRun run, RunFolder folder) {
        try {
            run.write(folder.path());
        } catch (IOException e) {
            say("The evidence can't be saved, so this run can be checked only once: " + e);
        }
    }

    private void print(Conclusion conclusion) {
        if (json.wanted()) {
            json.print(conclusion.json());
            return;
        }
        PrintWriter out = spec.commandLine().getOut();
        boolean coloured = spec.commandLine().getColorScheme().ansi().enabled();
        out.print(TextSummary.of(conclusion.result(), coloured));
        conclusion.remarks().forEach(out::println);
        out.flush();
    }

    private static void write(Path file, String page) {
        try {
            Files.writeString(file, page);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, file + " can't be written: " + e, e);
        }
    }

    private void listFaults(PrintWriter out) {
        for (FaultName fault : FaultName.values()) {
            Optional<String> obstacle = Obstacles.to(fault);
            out.printf(
                    "%-16s %s%s%n",
                    fault.text(),
                    fault.deed(),
                    obstacle.map(why -> " (can't be had here: " + why + ")").orElse(""));
        }
        out.flush();
    }

    private void say(String line) {
        spec.commandLine().getErr().println(line);
        spec.commandLine().getErr().flush();
    }
}
