package io.throughline.cli.command.transfer;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.admin.MissingRowsWriter;
import io.throughline.cli.options.GridAccessOptions;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.KnownRoutes;
import io.throughline.cli.shards.ShardExpiry;
import io.throughline.cli.shards.ShardWarnings;
import io.throughline.cli.shards.TypeCatalog;
import io.throughline.cli.sizing.TimeSpan;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.Screen;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.LineLimit;
import io.throughline.cli.transfer.csv.ColumnOptions;
import io.throughline.cli.transfer.csv.CsvOptions;
import io.throughline.cli.transfer.csv.CsvOptions.ExpiryColumn;
import io.throughline.cli.transfer.csv.NullMarkers;
import io.throughline.cli.transfer.importing.EntryDecoder;
import io.throughline.cli.transfer.importing.ExpiryDecoder;
import io.throughline.cli.transfer.importing.ImportFile;
import io.throughline.cli.transfer.importing.ImportJob;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.json.Json;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import io.throughline.mapstore.table.open.Tables;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

public @Command(
        name = "import",
        customSynopsis = {"grid import [OPTIONS] MAP FILE", "       grid import [OPTIONS] --from-hazelcast=HOST:PORT"},
        description = {
            "Writes the entries of a file into a map, or copies the maps of a Hazelcast cluster.",
            "An NDJSON file has one {\"key\":\"a\",\"value\":...} on each line. A CSV file has a header with"
                    + " the columns key and value, and its separator is a comma, semicolon, | or tab. Binary values"
                    + " are Base64. The file may be compressed with gzip. If a key occurs several times, its last"
                    + " entry wins.",
            "For a map on your own table, a CSV file may have one column for each column of the table, as psql's"
                    + " \\copy writes it. For a JSON map, name the keys' column with --key-column, and each row"
                    + " becomes a document. An empty cell without quotes is null.",
            "With --key-column, each line of an NDJSON file is a whole document for a JSON map or your table, as mongoexport writes it.",
            "An entry's expiry time is in the field expiresAt or the column expires_at, and needs a map with"
                    + " entry-ttl: row. Entries whose time has passed are left out and counted. An entry without times is"
                    + " permanent, also in a plain map that has a time to live.",
            "An export of a map with the format any says which type each key and value has. To import another file into such a map,"
                    + " name its types with --key-format and --value-format.",
            "To resume an interrupted import, run the same command again. It keeps a checkpoint file next"
                    + " to the input.",
            "With --from-hazelcast, the command copies the maps of a running cluster with their times to live, and"
                    + " then compares both sides. It needs none of your classes, and does not change the source. It only"
                    + " adds keys unless you say otherwise, and can be run again. The exit code is 1 if the sides differ."
                    + " Name the counters with --counter, because most clusters cannot list them."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./grid import kv users.ndjson",
            "  ./grid import documents export.csv --key-column id --value-column body",
            "  ./grid import customers customers.csv --decimal-mark comma --date-order dmy",
            "  ./grid import documents wide.csv --key-column id --column-type price=number",
            "  ./grid import orders orders.csv --null NULL",
            "  ./grid import documents mongoexport.json --key-column _id",
            "  ./grid import kv from-windows.csv --encoding windows-1252",
            "  psql -c 'COPY t TO STDOUT (HEADER)' | ./grid import kv - --format csv --escapes",
            "  ./grid import kv big.ndjson.gz --skip-bad",
            "  ./grid import codes codes.csv --expiry-column until --time-zone UTC",
            "  ./grid import things documents.ndjson --key-format text --value-format json",
            "  ./grid import --from-hazelcast 127.0.0.1:5801 --dry-run",
            "  ./grid import --from-hazelcast 127.0.0.1:5801 --cluster-name shop --map 'orders-*'",
            "  ./grid import --from-hazelcast 127.0.0.1:5801 --counter next-order",
            "  ./grid import --from-hazelcast 127.0.0.1:5801 --overwrite --delete"
        }) final class ImportCommand implements Callable<Integer> {

    private static final List<String> CSV_OPTIONS = List.of(
            "--separator", "--escapes", "--quotes", "--null", "--skip-null", "--value-column", "--expiry-column");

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
            description = "The file to read, or '-' for standard input.")
    private Path file = Path.of("-");

    @Option(
            names = "--format",
            description = "The file's format: ${COMPLETION-CANDIDATES}. Default: chosen by the file's"
                    + " extension, and NDJSON for '-'.")
    private @Nullable FileFormat format;

    @Option(
            names = "--key-format",
            paramLabel = "FORMAT",
            description = "What the file's keys are: text, long, integer or uuid. Default: the map's key-format.")
    private @Nullable KeyFormat keyFormat;

    @Option(
            names = "--value-format",
            paramLabel = "FORMAT",
            description = "What the file's values are: text, json or binary. Default: the map's value-format.")
    private @Nullable ValueFormat valueFormat;

    @Option(
            names = "--key-column",
            paramLabel = "NAME",
            description =
                    "The CSV column or JSON field that holds the keys. Default: key, or the key columns of the map's table.")
    private @Nullable String keyColumn;

    @Option(
            names = "--value-column",
            paramLabel = "NAME",
            description = "The CSV column that holds the values. Default: value")
    private @Nullable String valueColumn;

    @Mixin
    private ImportColumnsOptions columns = new ImportColumnsOptions();

    @Option(
            names = "--expiry-column",
            paramLabel = "NAME",
            description = "The CSV column that holds the expiry times. Default: expires_at, if the file has it.")
    private @Nullable String expiryColumn;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "The zone of times that name none, such as UTC or Europe/Berlin. Without it,"
                    + " such a time is refused.")
    private @Nullable ZoneId timeZone;

    @Option(
            names = "--ignore-expiry",
            description = "Store every entry as permanent, even one whose expiry time has passed.")
    private boolean ignoreExpiry;

    @Option(
            names = "--separator",
            paramLabel = "CHARACTER",
            description = "The character between CSV fields. Default: detected from the header.")
    private @Nullable Character separator;

    @Option(
            names = "--escapes",
            negatable = true,
            description =
                    "Read the backslash escapes of MySQL, and of the text format of PostgreSQL's COPY. There, \\n is a"
                            + " line break, \\t is a tab, and \\N is NULL. With --no-escapes, a backslash is an ordinary"
                            + " character. That is also the default, except that a possible escape is warned of or refused.")
    private @Nullable Boolean escapes;

    @Option(
            names = "--quotes",
            negatable = true,
            description = "Whether quotes enclose CSV fields. Unless you say otherwise, they are text only in sqlcmd's"
                    + " output, and with --escapes if the header has none.")
    private @Nullable Boolean quotes;

    @Option(
            names = "--null",
            paramLabel = "TEXT",
            description = "What the CSV file writes for NULL, such as NULL, NA, or '' for an empty cell. May be"
                    + " repeated. A cell with quotes is text. Default: an empty cell, and the common markers"
                    + " that the file shows to be NULL. --null '\"N' selects the format of MySQL's ESCAPED BY '\"'.")
    private List<String> nulls = new ArrayList<>();

    @Option(
            names = "--skip-null",
            description = "Skip CSV rows whose value is NULL: empty and unquoted, or as --null says.")
    private boolean skipNull;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The file's encoding, such as windows-1252. Default: UTF-8, or what the file's"
                    + " byte order mark says.")
    private @Nullable Charset encoding;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description = "The maximum number of concurrent writes. The import uses fewer if the entries are"
                    + " large or the grid is overloaded. Default: " + ImportJob.SHARED_WRITES
                    + " from a file into a cache map with Throughline's own table, and otherwise "
                    + ImportJob.SINGLE_WRITES)
    private @Nullable Integer inFlight;

    @Option(
            names = "--skip-bad",
            description = "Report and skip malformed or refused entries. The import still fails if it skips"
                    + " every entry.")
    private boolean skipBad;

    @Option(names = "--restart", description = "Ignore the checkpoint, and start from the beginning.")
    private boolean restart;

    @Option(
            names = "--retry-for",
            paramLabel = "TIME",
            defaultValue = "60s",
            converter = TimeSpan.Converter.class,
            description = "How long to retry an entry after a temporary failure. Default: ${DEFAULT-VALUE}")
    private TimeSpan retryFor = TimeSpan.parse("60s");

    @ArgGroup(exclusive = false, heading = "%nFrom a Hazelcast cluster:%n")
    private @Nullable FromHazelcastOptions cluster;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        if (inFlight != null && inFlight < 1) {
            throw new CommandFailed(ExitCode.USAGE, "--in-flight must be 1 or more.");
        }
        if (cluster != null) {
            int writes = Objects.requireNonNullElse(inFlight, ImportJob.SINGLE_WRITES);
            return cluster.run(spec.commandLine(), grid, json, cluster.with(ignoreExpiry, writes, retryFor.duration()))
                    .status();
        }
        if (!spec.commandLine().getParseResult().hasMatchedPositional(1)) {
            throw new ParameterException(spec.commandLine(), "Give MAP and FILE, or --from-hazelcast HOST:PORT.");
        }
        return importFile();
    }

    private int importFile() {
        Screen screen = Screen.of(spec.commandLine());
        FileFormat wanted = format == null && FileFormat.isNamedJson(file.toString())
                ? FileFormat.NDJSON
                : Transfers.format(format, file, spec);
        if (wanted == FileFormat.NDJSON
                && CSV_OPTIONS.stream().anyMatch(spec.commandLine().getParseResult()::hasMatchedOption)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    file + " is read as NDJSON, but these options need a CSV file: " + String.join(", ", CSV_OPTIONS)
                            + ". Leave them out, or pass --format csv.");
        }
        if (expiryColumn != null && ignoreExpiry) {
            throw new CommandFailed(ExitCode.USAGE, "--expiry-column excludes --ignore-expiry.");
        }
        if (nulls.contains("\"N") && (Boolean.TRUE.equals(escapes) || Boolean.FALSE.equals(quotes))) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--null '\"N' reads quotes as MySQL's escapes, and so excludes --escapes and --no-quotes.");
        }
        if (!Transfers.isStandard(file) && !Files.isReadable(file)) {
            throw new CommandFailed(ExitCode.FAILED, file + " does not exist or can't be read.");
        }
        RunningGrid running = grid.running();
        GridMapConfig target = running.map(map);
        ShardWarnings.ofInterceptors(running.config(), target).ifPresent(screen::sayRaw);
        Table table = Tables.of(target);
        LineLimit limit =
                LineLimit.of(target.maxValueBytes(), Runtime.getRuntime().maxMemory());
        ExpiryDecoder expiry = expiry(running, table, screen);
        EntryDecoder decoder = decoder(table, expiry);
        boolean ofJson = decoder.fileValues().isJson();
        List<String> keyFields = wanted == FileFormat.NDJSON ? keyFields(target, ofJson) : List.of();
        CsvOptions csv = csv(running.config(), target, wanted != FileFormat.NDJSON && ofJson, !keyFields.isEmpty())
                .withQuotes(quotes)
                .with(nulls.isEmpty() ? null : NullMarkers.named(nulls));
        warnOfIdleZone(screen, table, csv.columns(), !keyFields.isEmpty());
        HazelcastInstance client = running.connect();
        KnownRoutes routes = new KnownRoutes(running.config(), Duration.ZERO);
        try (MissingRowsWriter missingRows = new MissingRowsWriter(running.config(), table, routes::placement)) {
            running.requireStored(client, target.name());
            ImportJob job = new ImportJob(
                    new ImportFile(file, wanted, encoding, decoder, csv, limit, keyFields),
                    client,
                    target,
                    missingRows,
                    new ImportJob.Options(
                            Objects.requireNonNullElse(inFlight, ImportJob.usualInFlight(target)),
                            skipBad,
                            restart,
                            retryFor.duration()),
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

    /** Returns none if the lines are entries, as in an export. Naming an export's own fields changes nothing, as in CSV. */
    private List<String> keyFields(GridMapConfig target, boolean ofJson) {
        if (!ofJson) {
            if (keyColumn != null && !keyColumn.equals("key")) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--key-column reads each line as a whole document, which needs a map with value-format: json, or"
                                + " --value-format json for a map of any.");
            }
            return List.of();
        }
        UserTableConfig table = target.userTable();
        List<String> fields = List.of();
        if (keyColumn != null && (!keyColumn.equals("key") || columns.allColumns())) {
            fields = List.of(keyColumn);
        } else if (table != null && columns.allColumns()) {
            fields = table.knownShape().keyColumns().stream()
                    .map(TableShape.Column::field)
                    .toList();
        }
        boolean ofDocuments = !fields.isEmpty();
        if (keyColumn != null
                && ofDocuments
                && table != null
                && table.knownShape().hasCompositeKey()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "The key of map '" + target.name() + "' has several columns. Pass --all-columns in place of"
                            + " --key-column, and the import takes the key from each document's fields.");
        }
        return fields;
    }

    private void warnOfIdleZone(Screen screen, Table table, @Nullable ColumnOptions cells, boolean ofDocuments) {
        boolean readsExpiry = table.has(Trait.ROW_ENDS) && !ignoreExpiry && !ofDocuments;
        if (timeZone != null && !readsExpiry && (cells == null || (cells.table() == null && !columns.hasTypes()))) {
            screen.sayRaw(
                    "--time-zone has no effect, because this import reads neither expiry times nor columns of times");
        }
    }

    private CsvOptions csv(GridConfig config, GridMapConfig target, boolean isCsvOfJson, boolean ofDocuments) {
        UserTableConfig table = target.userTable();
        boolean mayHaveColumns = isCsvOfJson && valueColumn == null && (table != null || keyColumn != null);
        boolean documentsAreRows = ofDocuments && table != null;
        if (!mayHaveColumns) {
            columns.refuseAny(ofDocuments, documentsAreRows);
        }
        String usualKey =
                table == null || valueColumn == null || table.knownShape().hasCompositeKey()
                        ? "key"
                        : table.knownShape().key().name();
        String key = Objects.requireNonNullElse(keyColumn, usualKey);
        String value = Objects.requireNonNullElse(valueColumn, "value");
        return new CsvOptions(
                key,
                value,
                separator,
                escapes,
                skipNull,
                expiryColumn(target, key, value),
                mayHaveColumns || documentsAreRows
                        ? columns.read(table, TypeCatalog.columnsOf(config, target), keyColumn, timeZone)
                        : null);
    }

    private @Nullable ExpiryColumn expiryColumn(GridMapConfig target, String key, String value) {
        if (expiryColumn != null) {
            return new ExpiryColumn(expiryColumn, true);
        }
        // A file with other names for key and value is no export, so its expires_at is just one of its other columns.
        boolean mayBeExport = key.equals("key") && value.equals("value");
        return !ignoreExpiry && (mayBeExport || target.rowsExpire()) ? ExpiryColumn.AS_EXPORTED : null;
    }

    private ExpiryDecoder expiry(RunningGrid running, Table table, Screen screen) {
        if (ignoreExpiry) {
            return ExpiryDecoder.IGNORING;
        }
        return table.has(Trait.ROW_ENDS)
                ? ExpiryDecoder.storing(timeZone, ShardExpiry.checkOnAnyShard(running.config(), table, screen::sayRaw))
                : ExpiryDecoder.REFUSING;
    }

    private EntryDecoder decoder(Table table, ExpiryDecoder expiry) {
        return new EntryDecoder(
                table.keyType(),
                table.valueType(),
                keyFormat == null ? table.keyType() : KeyType.of(keyFormat),
                valueFormat == null ? table.valueType() : ValueType.of(valueFormat),
                expiry,
                table.map().equals(LocksMap.NAME));
    }

    private void print(Screen screen, ImportJob.Report report) {
        if (json.wanted()) {
            json.print(Json.object()
                    .put("map", map)
                    .put("written", report.written())
                    .put("skipped", report.skipped())
                    .put("expired", report.expired())
                    .put("repeated", report.repeated())
                    .put("fromLine", report.fromLine())
                    .put("seconds", report.seconds()));
            return;
        }
        screen.print(String.format(
                Locale.ROOT,
                "%,d %s written in %.1f s (%,.0f/s)%s%s",
                report.written(),
                report.written() == 1 ? "entry" : "entries",
                report.seconds(),
                report.written() / Math.max(0.001, report.seconds()),
                report.skipped() == 0 ? "" : String.format(Locale.ROOT, ", %,d skipped", report.skipped()),
                report.expired() == 0
                        ? ""
                        : String.format(Locale.ROOT, ", %,d left out as expired", report.expired())));
    }
}
