package io.throughline.bench.load;

import io.throughline.bench.load.grid.GridUnderLoad;
import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.bench.load.proof.FreeKeys;
import io.throughline.bench.load.report.JsonReport;
import io.throughline.bench.load.report.LoadReport;
import io.throughline.bench.load.report.Progress;
import io.throughline.bench.load.report.TextReport;
import io.throughline.cli.local.StopRequest;
import io.throughline.cli.options.GridCommand;
import io.throughline.cli.options.JsonOption;
import io.throughline.mapstore.config.GridMapConfig;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ./grid load}. */
@Command(
        name = "load",
        description = {
            "Runs puts and gets at a given rate, and verifies that no acknowledged write is lost.",
            "",
            "Operations are scheduled at random times, like those of many independent clients. Each"
                    + " starts on time, even if earlier ones have not finished, and its latency counts from its"
                    + " scheduled time. Afterwards, the command compares each acknowledged write with the rows on"
                    + " every primary and standby. It also checks that no get returned a value older than the last"
                    + " acknowledged put. Ctrl-C ends the load early, and the checks still run.",
            ""
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid load                             2,500 puts/s and 2,500 gets/s for a minute",
            "  ./grid load --rate 500 --duration 10m --hot 100:0.5",
            "  ./grid load --map orders                load another map, with keys and values of its formats",
            "  ./grid load --client resilient          use the resilient map",
            "  ./grid load --client resilient --freeze-member --require-rate",
            "                                          fail unless it holds the rate with a frozen member",
            "  ./grid load --find-max                  find the highest rate without a growing backlog",
            "  ./grid load --config /etc/throughline   load a grid on servers",
            "",
            "The exit code is 0 if all checks pass, 1 if an acknowledged write is missing or stale or a"
                    + " get was stale, and 6 if too little could be checked. Failed operations and a missed rate"
                    + " change it only with --require-rate, which makes it 9."
        })
public final class LoadCommand implements GridCommand, Callable<Integer> {

    private static final int RUN_LETTERS = 6;
    private static final int RADIX = 36;

    @Mixin
    private LoadOptions options = new LoadOptions();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        LoadPlan plan = options.plan();
        if (plan.freezeMember()) {
            connect.requireLocalGrid();
        }
        try (GridUnderLoad grid = connect.grid()) {
            return load(plan, grid);
        }
    }

    private int load(LoadPlan plan, GridUnderLoad grid) {
        GridMapConfig map = options.map(grid.config());
        connect.requireWriter(grid.config(), map);
        KeyNames names = new FreeKeys(grid.config(), map, plan.patience())
                .among(() -> new KeyNames(newRun(), plan.dataset().keys()));
        Progress progress = new Progress(spec.commandLine().getErr(), Boolean.getBoolean("throughline.terminal"));
        return StopRequest.answeredBy(
                stop -> {
                    LoadReport report = new LoadRun(plan, grid, map, names, progress, stop::isMade).run();
                    print(report);
                    return report.exitCode(options.requiresRate());
                },
                "The load was interrupted before the proof.");
    }

    /** No two runs have the same keys, whatever their seeds. */
    private static String newRun() {
        String letters = new Random()
                .ints(RUN_LETTERS, 0, RADIX)
                .mapToObj(digit -> Integer.toString(digit, RADIX))
                .reduce("", String::concat);
        return letters.toLowerCase(Locale.ROOT);
    }

    private void print(LoadReport report) {
        if (json.wanted()) {
            json.print(JsonReport.of(report));
            return;
        }
        TextReport.lines(report).forEach(spec.commandLine().getOut()::println);
        spec.commandLine().getOut().flush();
    }
}
