package io.throughline.cli.command;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.cli.CommandFailed;
import io.throughline.cli.ExitCode;
import io.throughline.cli.GridOption;
import io.throughline.cli.JsonOption;
import io.throughline.cli.RunningGrid;
import io.throughline.cli.sizing.TimeSpan;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.Screen;
import io.throughline.cli.transfer.CsvOptions;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.ImportFile;
import io.throughline.cli.transfer.ImportJob;
import io.throughline.cli.transfer.LineLimit;
import io.throughline.cli.transfer.MapFormat;
import io.throughline.mapstore.config.GridMapConfig;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "import",
        description = {
            "Writes the entries of a file into a map, many at once.",
            "NDJSON: {\"key\":\"a\",\"value\":...}, one to a line. CSV: a header with key and value, fields"
                    + " between , ; | or tabs. Bytes are Base64. The last entry of a key wins."
                    + " The file may be compressed with gzip.",
            "An import that was broken off goes on where it was, by the checkpoint file beside the input."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid import kv users.ndjson",
            "  ./grid import documents export.csv --key-column id --value-column body",
            "  ./grid import kv from-windows.csv --encoding windows-1252",
            "  psql -c 'COPY t TO STDOUT (HEADER)' | ./grid import kv - --format csv --escapes",
            "  ./grid import kv big.ndjson.gz --skip-bad"
        })
final class ImportCommand implements Callable<Integer> {

    @Mixin
    private GridOption grid = new GridOption();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(index = "0", paramLabel = "MAP", description = "Such as kv, documents, blobs.")
    private String map = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "'-' reads standard input.")
    private Path file = Path.of("-");

    @Option(names = "--format", description = "${COMPLETION-CANDIDATES}. Default: by the file's name; NDJSON for '-'.")
    private @Nullable FileFormat format;

    @Option(names = "--key-column", paramLabel = "NAME", defaultValue = "key", description = "Of CSV.")
    private String keyColumn = "key";

    @Option(names = "--value-column", paramLabel = "NAME", defaultValue = "value", description = "Of CSV.")
    private String valueColumn = "value";

    @Option(names = "--separator", paramLabel = "CHARACTER", description = "Of CSV. Default: as in its header.")
    private @Nullable Character separator;

    @Option(
            names = "--escapes",
            negatable = true,
            description =
                    "Of CSV: \\n, \\t, \\N and the like are a line break, a tab, NULL, and quotes mean nothing, as in the"
                            + " text format of PostgreSQL's COPY. --no-escapes: a backslash stands for itself. Default: so too, but"
                            + " a doubtful one between tabs is refused.")
    private @Nullable Boolean escapes;

    @Option(
            names = "--skip-null",
            description = "Of CSV: leave out entries without a value, not even \"\", as PostgreSQL writes NULL.")
    private boolean skipNull;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Such as windows-1252. Default: UTF-8, or UTF-16 where the file begins so.")
    private @Nullable Charset encoding;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            defaultValue = "256",
            description = "The most entries under way at once; fewer if they are large or the grid is overloaded."
                    + " Default: ${DEFAULT-VALUE}")
    private int inFlight;

    @Option(
            names = "--skip-bad",
            description = "Name malformed and refused entries and leave them out. Fails if no entry remains.")
    private boolean skipBad;

    @Option(names = "--restart", description = "Begin from the start, whatever a checkpoint says.")
    private boolean restart;

    @Option(
            names = "--retry-for",
            paramLabel = "TIME",
            defaultValue = "60s",
            converter = SizeCommand.TimeSpanConverter.class,
            description = "How long an entry is tried while the grid can't take it. Default: ${DEFAULT-VALUE}")
    private TimeSpan retryFor = TimeSpan.parse("60s");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        Screen screen = Screen.of(spec.commandLine());
        FileFormat wanted = Transfers.format(format, file, spec);
        if (inFlight < 1) {
            throw new CommandFailed(ExitCode.USAGE, "--in-flight must be 1 or more.");
        }
        if (!Transfers.isStandard(file) && !Files.isReadable(file)) {
            throw new CommandFailed(ExitCode.FAILED, file + " does not exist or can't be read.");
        }
        RunningGrid running = RunningGrid.in(grid.directory());
        GridMapConfig target = running.map(map);
        MapFormat values = MapFormat.of(target.valueFormat());
        LineLimit limit =
                LineLimit.of(target.maxValueBytes(), Runtime.getRuntime().maxMemory());
        HazelcastInstance client = running.connect();
        try {
            CsvOptions csv = new CsvOptions(keyColumn, valueColumn, separator, escapes, skipNull);
            ImportJob job = new ImportJob(
                    new ImportFile(file, wanted, encoding, values, csv, limit),
                    client.getMap(map),
                    new ImportJob.Options(inFlight, skipBad, restart, retryFor.duration()),
                    screen::sayRaw,
                    ProgressLine.onStandardError());
            ImportJob.Report report = job.run();
            print(screen, report);
            if (report.skippedAll()) {
                throw new CommandFailed(
                        ExitCode.BAD_INPUT,
                        "Nothing was imported, because every entry of " + file + " was skipped. The lines above say"
                                + " why; check the map, --format and --encoding.");
            }
        } finally {
            client.getLifecycleService().terminate();
        }
        return ExitCode.DONE.status();
    }

    private void print(Screen screen, ImportJob.Report report) {
        if (json.wanted()) {
            json.print(new ObjectMapper()
                    .createObjectNode()
                    .put("map", map)
                    .put("written", report.written())
                    .put("skipped", report.skipped())
                    .put("fromLine", report.fromLine())
                    .put("seconds", report.seconds()));
            return;
        }
        screen.print(String.format(
                Locale.ROOT,
                "%,d entries written in %.1f s (%,.0f/s)%s",
                report.written(),
                report.seconds(),
                report.written() / Math.max(0.001, report.seconds()),
                report.skipped() == 0 ? "" : String.format(Locale.ROOT, ", %,d skipped", report.skipped())));
    }
}
