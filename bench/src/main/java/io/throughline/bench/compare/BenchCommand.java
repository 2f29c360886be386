package io.throughline.bench.compare;

import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import io.throughline.bench.compare.topology.BenchFolder;
import io.throughline.bench.compare.topology.ClassPaths;
import io.throughline.bench.compare.topology.FreeAddresses;
import io.throughline.bench.compare.topology.Members;
import io.throughline.bench.compare.topology.SharedShards;
import io.throughline.cli.local.StopRequest;
import io.throughline.cli.options.GridCommand;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./grid bench}. */
@Command(
        name = "bench",
        description = {
            "Compares Throughline's speed with that of alternatives, called peers.",
            "",
            "The benchmark starts its own shards, which all peers share. In each round, every peer runs"
                    + " once, with three new members, the same JVM options, a new load generator and the same rows."
                    + " The figures are medians over the rounds, and ratios are calculated within each round. After"
                    + " each peer's run, the benchmark checks that every acknowledged write is on the primaries and"
                    + " the standbys.",
            ""
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid bench --list                               list the peers and the workloads",
            "  ./grid bench --rounds 3 --in-flight 64,256,1024   compare puts; takes about half an hour",
            "  ./grid bench --peers throughline,jdbc --workloads put,mixed,read-cold",
            "  ./grid bench --peers throughline,objects --same-members --in-flight 256 --warm-up 20s",
            "  ./grid bench --peers table,table-jdbc --same-members --in-flight 256",
            "  ./grid bench --peers throughline,kept --same-members --workloads zipf --keys 1000000 --heap 1g",
            "  ./grid bench --peers near,embedded,jdbc --same-members --workloads read-cached --in-flight 1",
            "  ./grid bench --value-size 16KiB --html bench.html",
            "  ./grid bench --peers mapstore,throughline,resilient --workloads freeze --chart freeze.svg",
            "",
            "The exit code is 0 if all runs were measured and verified, and 1 if an acknowledged write is"
                    + " missing or stale. It is 6 if a peer's run failed or you stopped the benchmark; the results"
                    + " so far are still shown."
        })
public final class BenchCommand implements GridCommand, Callable<Integer> {

    private static final int MEMBERS = 3;

    @Option(names = "--list", description = "List the peers and the workloads, and exit.")
    private boolean list;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(
            names = "--bench-dir",
            paramLabel = "DIR",
            defaultValue = ".grid-bench",
            description = "The folder for the shards' data and all logs. Put it on the disk that you want to"
                    + " measure. It is deleted at the end, unless you give --keep. Default: ${DEFAULT-VALUE}")
    private Path folder = Path.of(".grid-bench");

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Also write the results as a web page with plots. It is renewed after each workload.")
    private @Nullable Path html;

    @Option(names = "--chart", paramLabel = "FILE", description = "Draw every put of the workload freeze, as SVG.")
    private @Nullable Path chart;

    @Option(names = "--keep", description = "Keep the folder of --bench-dir.")
    private boolean keep;

    @Mixin
    private JsonOption json = new JsonOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        if (list) {
            printList();
            return ExitCode.DONE.status();
        }
        Plan plan = options.plan();
        if (chart != null && !plan.freezes()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--chart needs --workloads freeze. Use --html for other workloads.");
        }
        begin(html);
        begin(chart);
        return StopRequest.answeredBy(stop -> exitCode(measure(plan, stop)), "The comparison was interrupted.");
    }

    private static ExitCode exitCode(ComparisonResult outcome) {
        if (!outcome.proven()) {
            return ExitCode.NO;
        }
        return outcome.stepsMissing() == 0 && outcome.mishaps().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private ComparisonResult measure(Plan plan, StopRequest stop) throws InterruptedException {
        PrintWriter err = spec.commandLine().getErr();
        Progress progress = new Progress(plan, err);
        err.printf(
                Locale.ROOT,
                "This takes up to about %d min.%n",
                progress.longest().toMinutes() + 1);
        try (BenchFolder bench = BenchFolder.make(folder, keep)) {
            List<String> addresses = FreeAddresses.take(MEMBERS);
            try (SharedShards shards = SharedShards.start(bench.path(), plan.shards(), plan.partitions(), addresses)) {
                Members.Place place = new Members.Place(
                        bench.path().resolve("logs"),
                        shards,
                        addresses,
                        plan.heap(),
                        plan.memberConnections(),
                        new ClassPaths(
                                Path.of(System.getProperty("throughline.peers", "bench/peers/target/peers")),
                                options.baseline()));
                ComparisonResult outcome =
                        new Comparison(plan, place, progress, stop::isMade, this::writeInterimPage).run();
                print(outcome); // before anything else can fail
                writePage(outcome);
                return outcome;
            }
        }
    }

    private void print(ComparisonResult outcome) {
        if (json.wanted()) {
            json.print(ComparisonJson.of(outcome));
            return;
        }
        TextTable.lines(outcome).forEach(spec.commandLine().getOut()::println);
        spec.commandLine().getOut().flush();
    }

    /** Hours are measured before it is written. */
    private static void begin(@Nullable Path page) {
        if (page != null) {
            write(page, "");
        }
    }

    private void writeInterimPage(ComparisonResult soFar) {
        try {
            writePage(soFar);
        } catch (CommandFailed failed) {
            spec.commandLine().getErr().println(failed.text());
        }
    }

    private void writePage(ComparisonResult outcome) {
        if (html != null) {
            write(html, ComparisonHtml.of(outcome));
        }
        if (chart != null) {
            write(chart, FreezeChart.of(outcome.plan().peers(), outcome.measurements()));
        }
    }

    private static void write(Path page, String text) {
        try {
            Files.writeString(page, text);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, page + " can't be written: " + e, e);
        }
    }

    private void printList() {
        PrintWriter out = spec.commandLine().getOut();
        out.println("Peers:");
        for (Peer peer : Peer.values()) {
            out.printf(Locale.ROOT, "  %-13s %s%n", peer.id(), peer.title());
        }
        out.println("Workloads:");
        for (Workload workload : Workload.values()) {
            out.printf(Locale.ROOT, "  %-13s %s%n", workload.id(), workload.meaning());
        }
        out.flush();
    }
}
