package io.throughline.cli.command.transfer;

import io.throughline.cli.command.status.MapList;
import io.throughline.cli.command.status.PartitionList;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.ShardWarnings;
import io.throughline.cli.sizing.ByteCount;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.Screen;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.exporting.ExportJob;
import io.throughline.cli.transfer.exporting.ExportSource;
import io.throughline.cli.transfer.exporting.KeyChoice;
import io.throughline.cli.transfer.exporting.LiveShards;
import io.throughline.cli.transfer.exporting.RestoredCopy;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.json.Json;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "export",
        description = {
            "Writes the entries of a map to a file that 'import' can read.",
            "It reads the shards directly, one key range at a time, so the file is not a snapshot of one"
                    + " moment. A file name that ends in .gz selects gzip.",
            "CSV keeps every value exactly. To open the file in a spreadsheet, use --format spreadsheet,"
                    + " which marks each cell as text.",
            "A map with the format any is exported as NDJSON, together with the grid's Compact schemas. The export stops at a damaged row,"
                    + " and names its key.",
            "In a map with entry-ttl: row, each entry has its expiry time, and expired entries are left out.",
            "To resume an interrupted export, run the same command again. It keeps a checkpoint file next"
                    + " to the output."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid export --list",
            "  ./grid export kv kv.ndjson",
            "  ./grid export documents documents.csv",
            "  ./grid export kv kv.ndjson.gz",
            "  ./grid export kv for-excel.csv --format spreadsheet",
            "  ./grid export kv rows.ndjson --from 10.0.0.1:5544 --key-prefix order:"
        })
public final class ExportCommand implements Callable<Integer> {

    @Mixin
    private GridAccessOptions grid = new GridAccessOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "MAP",
            description = "The name of the map, such as kv, documents or blobs.")
    private String map = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to write, or '-' for standard output.")
    private Path file = Path.of("-");

    @Option(
            names = "--format",
            description = "The file's format: ${COMPLETION-CANDIDATES}. Default: chosen by the file's"
                    + " extension, and NDJSON for '-'.")
    private @Nullable FileFormat format;

    @Option(
            names = "--ranges",
            paramLabel = "N",
            defaultValue = "2",
            description = "How many key ranges of each shard to read in parallel. Default: ${DEFAULT-VALUE}")
    private int ranges;

    @Option(
            names = "--restart",
            description = "Ignore the checkpoint, start from the beginning, and replace an existing file.")
    private boolean restart;

    @Option(names = "--list", description = "Print the name of each map that exists, and export nothing.")
    private boolean list;

    @Option(
            names = "--from",
            paramLabel = "HOST:PORT",
            description = "Read this restored copy of one shard instead of the grid, with the grid's login and TLS.")
    private @Nullable String from;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "Export this key, and exit with 1 if it has no entry. Can be repeated.")
    private List<String> keys = new ArrayList<>();

    @Option(
            names = "--key-prefix",
            paramLabel = "TEXT",
            description = "Export the keys that begin with this text, as the file spells them. Can be repeated.")
    private List<String> prefixes = new ArrayList<>();

    @Option(names = "--partitions", paramLabel = "LIST", description = "Export only these partitions, such as 0-9,73.")
    private @Nullable String partitions;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        Screen screen = Screen.of(spec.commandLine());
        if (spec.commandLine().getParseResult().matchedPositionals().size() != (list ? 0 : 2)) {
            throw new ParameterException(spec.commandLine(), "Give either MAP and FILE, or --list to see the maps.");
        }
        if (list) {
            printMaps(screen);
            return ExitCode.DONE.status();
        }
        FileFormat wanted = Transfers.format(format, file, spec);
        if (ranges < 1) {
            throw new CommandFailed(ExitCode.USAGE, "--ranges must be 1 or more.");
        }
        // An unset variable in a script must not choose all keys, because their import would overwrite newer values.
        if (prefixes.contains("") || (partitions != null && partitions.isBlank())) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--key-prefix or --partitions is empty. Leave it out to export all keys.");
        }
        ExportJob.Options options = new ExportJob.Options(wanted, ranges, restart);
        if (from != null) {
            HostAndPort address = address(from);
            GridConfig config = fileAlone();
            RestoredCopy copy = RestoredCopy.at(address, config);
            Table table = copy.table(RunningGrid.declared(config, map), screen::sayRaw);
            return export(copy, table, copy.narrow(table, choice(table, config), screen::sayRaw), options, screen);
        }
        RunningGrid running = grid.running();
        running.require(Right.READ, List.of(running.declared(map)));
        ShardWarnings.ofInterceptors(running.config(), running.map(map)).ifPresent(screen::sayRaw);
        Table table = Tables.of(MapList.existing(running, map));
        return export(new LiveShards(running.config()), table, choice(table, running.config()), options, screen);
    }

    private void printMaps(Screen screen) {
        if (!keys.isEmpty() || !prefixes.isEmpty() || partitions != null) {
            throw new CommandFailed(ExitCode.USAGE, "--list takes no --key, --key-prefix or --partitions.");
        }
        if (from != null) {
            MapList.print(RestoredCopy.at(address(from), fileAlone()).maps(screen::sayRaw), screen, json);
            return;
        }
        RunningGrid running = grid.running();
        running.require(Right.READ, running.config().patterns().declarations());
        ShardWarnings.ofUndeclaredTables(running.config()).ifPresent(screen::sayRaw);
        MapList.print(running, screen, json);
    }

    /** A {@link RunningGrid} would ask the live shards, and refuse a grid that is stopped. */
    private GridConfig fileAlone() {
        return grid.caller().config(grid.folder().source().throughlineYaml());
    }

    private static HostAndPort address(String text) {
        try {
            return HostAndPort.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--from " + e.getMessage() + ".", e);
        }
    }

    private KeyChoice choice(Table table, GridConfig config) {
        int count = config.partitions();
        return KeyChoice.of(
                table, count, keys, prefixes, PartitionList.parse(partitions == null ? "" : partitions, count));
    }

    private int export(ExportSource source, Table table, KeyChoice choice, ExportJob.Options options, Screen screen) {
        ExportJob job =
                new ExportJob(file, source, table, choice, options, screen::sayRaw, ProgressLine.onStandardError());
        if (Transfers.isStandard(file)) {
            screen.sayRaw(text(job.toStream(new FileOutputStream(FileDescriptor.out))));
        } else if (json.wanted()) {
            ExportJob.Report report = job.toFile();
            json.print(Json.object()
                    .put("map", map)
                    .put("entries", report.entries())
                    .put("bytes", report.bytes())
                    .put("seconds", report.seconds()));
        } else {
            screen.print(text(job.toFile()));
        }
        choice.absentPrefixes()
                .forEach(prefix -> screen.sayRaw("warning: no exported key begins with '" + prefix + "'."));
        choice.absentKeys()
                .forEach(key ->
                        screen.sayRaw("The file lacks the key '" + key + "', which has no entry or has expired."));
        return (choice.absentKeys().isEmpty() ? ExitCode.DONE : ExitCode.NO).status();
    }

    private static String text(ExportJob.Report report) {
        return String.format(
                Locale.ROOT,
                "%,d entries, %s in %.1f s",
                report.entries(),
                new ByteCount(report.bytes()),
                report.seconds());
    }
}
