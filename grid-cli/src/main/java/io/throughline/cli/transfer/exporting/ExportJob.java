package io.throughline.cli.transfer.exporting;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.shards.ShardExpiry;
import io.throughline.cli.shards.StoredSchemas;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.StandardOutput;
import io.throughline.cli.transfer.Checkpoint;
import io.throughline.cli.transfer.Compression;
import io.throughline.cli.transfer.EntryWriter;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.OnSignal;
import io.throughline.cli.transfer.ReadBefore;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.cli.transfer.csv.CsvWriter;
import io.throughline.cli.transfer.csv.FormulaWarning;
import io.throughline.cli.transfer.csv.SpreadsheetWriter;
import io.throughline.cli.transfer.ndjson.NdjsonWriter;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import io.throughline.mapstore.table.Table;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One run of {@code ./grid export}: reads the shards, not the cache, in ranges of keys side by side. Each row is as it was
 * when its range was read.
 */
public final class ExportJob {

    /**
     * A reader holds one row at a time, but in several forms: as it arrived, decoded, escaped, and in its block. This is the
     * heap that it is allowed for each byte of the largest value.
     */
    private static final int HEAP_PER_VALUE_BYTE = 24;

    private final Path file;
    private final boolean gzip;

    private final GridMapConfig map;
    private final Options options;
    private final ExportSource source;
    private final KeyChoice choice;
    private final Table table;
    private final Checkpoint checkpoint;
    private final Consumer<String> say;
    private final ProgressLine progress;

    /**
     * @param rangesOfAShard read side by side
     * @param restart whether a checkpoint is ignored, and a file that is there replaced
     */
    public record Options(FileFormat format, int rangesOfAShard, boolean restart) {}

    /** @param entries in the file, earlier runs included */
    public record Report(long entries, long bytes, double seconds) {}

    public ExportJob(
            Path file,
            ExportSource source,
            Table table,
            KeyChoice choice,
            Options options,
            Consumer<String> say,
            ProgressLine progress) {
        this.file = file;
        this.gzip = Compression.isGzipName(file.toString());

        this.map = table.config();
        this.options = options;
        this.source = source;
        this.choice = choice;
        this.table = table;
        this.checkpoint = Checkpoint.of(file);
        this.say = say;
        this.progress = progress;
        if (options.format() != FileFormat.NDJSON && map.isSerialized()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "Map '" + map.name()
                            + "' has the format any, and CSV has no place for the types and the Compact schemas of its"
                            + " entries. Export it to a file whose name ends in .ndjson.");
        }
    }

    /** Writes to {@code out} instead of the file, without a checkpoint. */
    public Report toStream(OutputStream out) {
        try {
            return run(ExportFile.stream(out, gzip), start(), false);
        } catch (IOException e) {
            throw StandardOutput.failed(e);
        }
    }

    public Report toFile() {
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) { // a pipe or a device has no place to go on from
                try (OutputStream out = Files.newOutputStream(file)) {
                    return run(ExportFile.stream(out, gzip), start(), false);
                }
            }
            ExportCheckpoint start = earlier().orElseGet(this::start);
            return run(ExportFile.open(file, start.bytes(), gzip), start, true);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, file + " can't be written: " + e, e);
        }
    }

    private Report run(ExportFile opened, ExportCheckpoint start, boolean resumable) throws IOException {
        long begun = System.nanoTime();
        String goOn = resumable ? " The same command goes on where it was." : "";
        OnSignal signal = new OnSignal(() -> say.accept("interrupted." + goOn));
        try (ExportFile output = opened) {
            EntryWriter writer =
                    writer(options.format(), table.keyType(), table.valueType(), TimeColumns.of(table), say);
            StoredSchemas schemas = source.schemas();
            if (start.bytes() == 0) {
                output.write(writer.header());
            }
            ExportRun run = new ExportRun(
                    output,
                    new ExportedSchemas(schemas),
                    start,
                    resumable ? Optional.of(checkpoint) : Optional.empty(),
                    progress);
            run.run(
                    readersAtOnce(),
                    (number, from) ->
                            new RangeReader(table, schemas, source, choice, writer, run.blocks(), number, from));
            long bytes = output.flushed();
            if (resumable) {
                checkpoint.delete();
            }
            return new Report(run.entries(), bytes, (System.nanoTime() - begun) / 1e9);
        } catch (CommandFailed e) {
            throw e;
        } catch (RuntimeException | Error e) {
            throw CommandFailed.defect(e, goOn);
        } finally {
            signal.forget();
            progress.end();
        }
    }

    private int readersAtOnce() {
        long fit = Runtime.getRuntime().maxMemory() / HEAP_PER_VALUE_BYTE / Math.max(map.maxValueBytes(), 1 << 17);
        return (int) Math.max(1, fit);
    }

    /**
     * Earlier versions wrote plain text under any name, and gzip must not be appended to that. Nor must rows with an expiry time be
     * appended below a header without that column, or rows of one moment or choice to those of another.
     */
    private String formatOfCheckpoint() {
        return options.format().name()
                + (map.rowsExpire() ? " with expiry times" : "")
                + (gzip ? " in gzip" : "")
                + choice.inCheckpoint()
                + source.inCheckpoint();
    }

    private Optional<ExportCheckpoint> earlier() throws IOException {
        if (options.restart()) {
            checkpoint.delete();
            Files.deleteIfExists(file);
            return Optional.empty();
        }
        Optional<JsonNode> content = checkpoint.read();
        if (content.isEmpty()) {
            if (Files.exists(file) && Files.size(file) > 0) {
                throw new CommandFailed(
                        ExitCode.FAILED, file + " is already there. Name another file, or replace it with --restart.");
            }
            return Optional.empty();
        }
        ExportCheckpoint found = ExportCheckpoint.of(content.get());
        boolean same = found.map().equals(map.name())
                && found.format().equals(formatOfCheckpoint())
                && Files.exists(file)
                && Files.size(file) >= found.bytes();
        if (!same) {
            throw new CommandFailed(
                    ExitCode.BAD_INPUT,
                    "The checkpoint " + checkpoint.file() + " is of another export (of map " + found.map() + " as "
                            + found.format() + "). Give --restart to begin from the start.");
        }
        if (!isUnchanged(found)) {
            throw new CommandFailed(
                    ExitCode.BAD_INPUT,
                    file
                            + " has changed since its export was broken off, within what had been exported. Give --restart to"
                            + " export all of it anew, in place of the file.");
        }
        if (choice.namesKeys()) {
            say.accept("beginning anew, because the checkpoint does not tell which of the chosen keys were found");
            return Optional.empty();
        }
        List<RangeProgress> ranges = found.ranges().stream()
                .map(range -> new RangeProgress(withPartitions(range.range()), range.last(), range.done()))
                .toList();
        source.shares(table, choice.partitions()).forEach(share -> requireCovered(ranges, share));
        say.accept(
                "going on behind " + found.entries() + " entries (" + checkpoint.file() + "; --restart begins anew)");
        return Optional.of(new ExportCheckpoint(
                found.map(), found.format(), found.bytes(), found.before(), found.entries(), ranges));
    }

    /** Earlier versions noted only the shard, which is enough until it takes part in a move. */
    private KeyRange withPartitions(KeyRange range) {
        Placement placement = source.placement();
        boolean known = placement.has(range.shard()) || placement.removed().contains(range.shard());
        if (known
                && !range.partitions().isEmpty()
                && range.partitions().stream()
                        .allMatch(partition -> partition >= 0
                                && partition < placement.shardMap().partitionCount())) {
            return range;
        }
        return source.shares(table, choice.partitions()).stream()
                .filter(share -> range.partitions().isEmpty() && share.shard().equals(range.shard()))
                .filter(share ->
                        !share.movable() || !share.placement().changedIn().containsKey(share.shard()))
                .map(share -> new KeyRange(range.shard(), share.partitions(), range.after(), range.to()))
                .findAny()
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.BAD_INPUT,
                        "The checkpoint " + checkpoint.file()
                                + " is of another grid, or an earlier release wrote it before " + range.shard()
                                + " took part in a move. Give --restart to begin from the start."));
    }

    /** Earlier versions began an export even if throughline.yaml lacked a shard. */
    private void requireCovered(List<RangeProgress> ranges, Share share) {
        Set<Integer> covered = new HashSet<>();
        ranges.forEach(range -> covered.addAll(range.range().partitions()));
        if (!covered.containsAll(share.partitions())) {
            throw new CommandFailed(
                    ExitCode.BAD_INPUT,
                    "The checkpoint " + checkpoint.file() + " lacks " + share.shard()
                            + ". Give --restart to export all shards.");
        }
    }

    private boolean isUnchanged(ExportCheckpoint found) throws IOException {
        try (ReadBefore before = new ReadBefore(Files.newInputStream(file))) {
            String digest = before.digest(found.bytes());
            return found.before().isEmpty() ? before.isBeginOfLine(found.bytes()) : digest.equals(found.before());
        }
    }

    private ExportCheckpoint start() {
        List<RangeProgress> ranges = source.read(table, choice.partitions(), this::rangesOf).stream()
                .flatMap(List::stream)
                .map(RangeProgress::none)
                .toList();
        return new ExportCheckpoint(map.name(), formatOfCheckpoint(), 0, "", 0, ranges);
    }

    private List<KeyRange> rangesOf(Share share) throws SQLException {
        try (Connection connection = source.connect(share)) {
            ShardExpiry.check(connection, table);
            long rows = table.estimatedRows(connection);
            return KeyRange.split(
                    share.shard(),
                    share.partitions(),
                    table.export().sampleOfKeys(connection, rows),
                    options.rangesOfAShard());
        }
    }

    /** @param say takes warnings about what is written */
    static EntryWriter writer(
            FileFormat format, KeyType keys, ValueType values, TimeColumns times, Consumer<String> say) {
        return switch (format) {
            case NDJSON -> new NdjsonWriter(keys, values);
            case CSV -> new FormulaWarning(new CsvWriter(times), say);
            case SPREADSHEET -> new SpreadsheetWriter(times);
        };
    }
}
