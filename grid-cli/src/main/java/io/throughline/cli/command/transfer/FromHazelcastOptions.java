package io.throughline.cli.command.transfer;

import io.throughline.cli.movein.MapChoice;
import io.throughline.cli.movein.MoveIn;
import io.throughline.cli.movein.SourceAddress;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.hazelcast.locks.LockEntries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The form of {@code import} that reads a running cluster; a picocli group. */
final class FromHazelcastOptions {

    private static final Set<String> SHARED_WITH_FILES = Set.of(
            "--dir",
            "--config",
            "--user",
            "--password-file",
            "--json",
            "--ignore-expiry",
            "--in-flight",
            "--retry-for");

    @Option(
            names = "--from-hazelcast",
            required = true,
            paramLabel = "HOST:PORT",
            description = "Copy the maps of the cluster that has a member at this address.")
    private String address = "";

    @Option(names = "--cluster-name", paramLabel = "NAME", description = "The source's cluster name. Default: dev")
    private String cluster = "dev";

    @Option(
            names = "--map",
            paramLabel = "NAME",
            description = "Copy only this map. It may be repeated, and * stands for any text. Default: all maps.")
    private List<String> included = new ArrayList<>();

    @Option(names = "--exclude-map", paramLabel = "NAME", description = "Leave out this map. It is written like --map.")
    private List<String> excluded = new ArrayList<>();

    @Option(
            names = "--counter",
            paramLabel = "NAME",
            description =
                    "Copy this IAtomicLong too. It may be repeated. A source lists its counters only from Hazelcast 5.4 on,"
                            + " and only if it has CP members.")
    private List<String> counters = new ArrayList<>();

    @Option(names = "--dry-run", description = "Change nothing, and only compare both sides.")
    private boolean dryRun;

    @Option(
            names = "--overwrite",
            description =
                    "Replace the grid's entries and counters that differ from the source's, even if they are newer.")
    private boolean overwrite;

    @Option(
            names = "--delete",
            description = "In the copied maps, delete the grid's keys that the source lacks, even if they are new.")
    private boolean delete;

    MoveIn.Options with(boolean ignoreExpiry, int inFlight, Duration retryFor) {
        try {
            counters.forEach(LockEntries::usualName);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--counter: " + e.getMessage(), e);
        }
        return new MoveIn.Options(
                new MapChoice(included, excluded),
                counters,
                dryRun,
                overwrite,
                delete,
                ignoreExpiry,
                inFlight,
                retryFor);
    }

    ExitCode run(CommandLine command, GridAccessOptions grid, JsonOption json, MoveIn.Options options) {
        refuseOptionsOfFiles(command);
        SourceAddress source = SourceAddress.parse(address);
        Screen screen = Screen.of(command);
        MoveIn.Report result = new MoveIn(grid.running(), options, screen::sayRaw, ProgressLine.onStandardError())
                .run(source, cluster);
        MoveInReport report = new MoveInReport(result, options);
        if (json.wanted()) {
            json.print(report.toJson());
        } else {
            report.print(screen);
        }
        screen.sayRaw(report.whatStartsAnew());
        return result.agrees() ? ExitCode.DONE : ExitCode.NO;
    }

    private static void refuseOptionsOfFiles(CommandLine command) {
        if (!command.getParseResult().matchedPositionals().isEmpty()) {
            throw new ParameterException(command, "--from-hazelcast takes no MAP or FILE. Choose maps with --map.");
        }
        for (OptionSpec option : command.getParseResult().matchedOptions()) {
            if (option.group() == null && !SHARED_WITH_FILES.contains(option.longestName())) {
                throw new ParameterException(
                        command, option.longestName() + " applies to files, and not to --from-hazelcast.");
            }
        }
    }
}
