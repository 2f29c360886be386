package io.throughline.cli.transfer.importing;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.admin.MissingRowsWriter;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.Sentence;
import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.OnSignal;
import io.throughline.cli.transfer.UnreadableContent;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.LocksMap;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** One run of {@code ./grid import}. */
public final class ImportJob {

    public static final int SINGLE_WRITES = 256;

    /** Each partition's message then has several entries. */
    public static final int SHARED_WRITES = 4096;

    private static final long CHECKPOINT_EVERY_NANOS = 1_000_000_000L;

    /** An attempt that began just in time may take this long: it is the default invocation timeout of Hazelcast's client. */
    private static final Duration LAST_ANSWER = Duration.ofMinutes(2);

    private final ImportFile file;
    private final String map;
    private final Sink sink;
    private final Options options;
    private final Consumer<String> say;
    private final ProgressLine progress;
    private boolean canGoOn = true;
    private long size;
    private long lastCheckpoint = System.nanoTime();

    /**
     * @param inFlight entries under way at once
     * @param skipBad whether malformed and refused entries are named and left out, instead of ending the import
     * @param restart whether a checkpoint is ignored
     * @param retryFor how long an entry is tried while the grid can't take it
     */
    public record Options(int inFlight, boolean skipBad, boolean restart, Duration retryFor) {}

    /**
     * @param written in this run
     * @param expired entries that were left out because their expiry time had passed
     * @param repeated lines that had the key of an earlier line of this run
     * @param skippedAll whether the import skipped entries and wrote none, earlier runs included
     */
    public record Report(
            long written,
            long skipped,
            long expired,
            long repeated,
            long fromLine,
            double seconds,
            boolean skippedAll) {}

    public ImportJob(
            ImportFile file,
            HazelcastInstance client,
            GridMapConfig map,
            MissingRowsWriter missingRows,
            Options options,
            Consumer<String> say,
            ProgressLine progress) {
        this(file, map.name(), new RestoringSink(members(client, map), missingRows), options, say, progress);
    }

    ImportJob(ImportFile file, String map, Sink sink, Options options, Consumer<String> say, ProgressLine progress) {
        this.file = file;
        this.map = map;
        this.sink = sink;
        this.options = options;
        this.say = say;
        this.progress = progress;
    }

    /** Returns how many entries should be under way at once, unless the user says otherwise. */
    public static int usualInFlight(GridMapConfig map) {
        return MapSink.sharesMessages(map) ? SHARED_WRITES : SINGLE_WRITES;
    }

    private static Sink members(HazelcastInstance client, GridMapConfig map) {
        Sink sink = MapSink.of(client, map);
        return map.name().equals(LocksMap.NAME) ? new LocksSink(client, sink) : sink;
    }

    /** @throws CommandFailed if it ended before the file did; the message says how to go on */
    public Report run() {
        long begun = System.nanoTime();
        ImportFile surveyed = survey();
        try (InputStream in = file.open();
                ImportCheckpoint checkpoint = new ImportCheckpoint(surveyed, map)) {
            if (options.restart()) {
                checkpoint.delete();
            }
            Position start = checkpoint.read(say).orElse(Position.START);
            EntryReader entries = reader(surveyed, in, start);
            try (Importer importer = importer(start)) {
                importAll(entries, importer, checkpoint);
                checkpoint.delete();
                checkpoint.noteWritten(importer.written());
                importer.repeated().summary().ifPresent(say);
                return new Report(
                        importer.written(),
                        importer.skipped(),
                        importer.expired(),
                        importer.repeated().count(),
                        start.line(),
                        (System.nanoTime() - begun) / 1e9,
                        importer.skipped() > 0 && importer.expired() == 0 && !checkpoint.anyWritten());
            }
        } catch (IOException e) {
            throw unreadable(e, " Nothing was written.");
        }
    }

    /** Finds out what must be known of the whole file before its first entry is written. */
    private ImportFile survey() {
        try {
            size = file.verifiedSize();
            return file.surveyed(say);
        } catch (IOException e) {
            throw unreadable(e, " Nothing was written.");
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.BAD_INPUT, file.file() + ", " + e.getMessage(), e);
        }
    }

    private Importer importer(Position start) {
        Window window = new Window(
                options.inFlight(),
                Runtime.getRuntime().maxMemory(),
                options.retryFor().plus(LAST_ANSWER));
        return new Importer(
                sink, file.decoder(), window, options.skipBad(), options.retryFor(), new BadLines(say), start);
    }

    private void importAll(EntryReader entries, Importer importer, ImportCheckpoint checkpoint) {
        Optional<Stop> stop;
        OnSignal signal = new OnSignal(() -> interrupted(importer, checkpoint));
        try {
            try {
                stop = importer.run(entries, () -> moved(importer, checkpoint));
            } finally {
                signal.forget();
                progress.end();
            }
        } catch (UnreadableContent e) {
            throw unreadable(
                    e,
                    " " + outcome(importer, checkpoint) + " It was read up to line "
                            + importer.position().line()
                            + ", and damage may have changed entries before that: import an intact copy.");
        } catch (IOException e) {
            throw unreadable(e, " " + outcome(importer, checkpoint));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.INTERRUPTED, "interrupted: " + outcome(importer, checkpoint), e);
        } catch (ExecutionException e) {
            throw CommandFailed.defect(
                    Objects.requireNonNullElse(e.getCause(), e), " " + outcome(importer, checkpoint));
        } catch (RuntimeException | Error e) {
            throw CommandFailed.defect(e, " " + outcome(importer, checkpoint));
        }
        if (stop.isPresent()) {
            String outcome = outcome(importer, checkpoint);
            boolean resumes = !file.isReadOnce() && !importer.position().equals(Position.START);
            throw new CommandFailed(
                    stop.get().exitCode(),
                    Sentence.of(file.file() + ", " + stop.get().message()) + " " + outcome
                            + (resumes ? checkpoint.restartAdvice(stop.get().message()) : "")
                            + stop.get().advice());
        }
    }

    private CommandFailed unreadable(IOException cause, String outcome) {
        return cause instanceof UnreadableContent
                ? new CommandFailed(
                        ExitCode.BAD_INPUT, Sentence.of(file.file() + ": " + cause.getMessage()) + outcome, cause)
                : new CommandFailed(
                        ExitCode.FAILED, Sentence.of(file.file() + " can't be read: " + cause) + outcome, cause);
    }

    private EntryReader reader(ImportFile surveyed, InputStream in, Position start) throws IOException {
        try {
            return surveyed.reader(in, start, say);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.BAD_INPUT, file.file() + ", " + e.getMessage(), e);
        }
    }

    private void moved(Importer importer, ImportCheckpoint checkpoint) throws IOException {
        progress.update(importer.position().offset(), size, importer.written());
        if (canGoOn && System.nanoTime() - lastCheckpoint > CHECKPOINT_EVERY_NANOS) {
            try {
                save(importer, checkpoint);
            } catch (CommandFailed e) {
                canGoOn = false; // as for a file on a read-only disk, which can still be imported in one go
                say.accept("if this import stops early, it cannot be resumed: " + e.text());
            }
            lastCheckpoint = System.nanoTime();
        }
    }

    private void interrupted(Importer importer, ImportCheckpoint checkpoint) {
        progress.end();
        say.accept("interrupted: " + outcome(importer, checkpoint));
    }

    private static Position save(Importer importer, ImportCheckpoint checkpoint) throws IOException {
        checkpoint.noteWritten(importer.written());
        return checkpoint.write(importer::position);
    }

    /** Saves the checkpoint, and says what was done and how to go on. */
    private String outcome(Importer importer, ImportCheckpoint checkpoint) {
        String wayOn = wayOn(importer, checkpoint);
        String skipped = importer.skipped() == 0 ? "" : ", and " + importer.skipped() + " skipped";
        String expired = importer.expired() == 0
                ? ""
                : " " + importer.expired() + " had expired, and " + (importer.expired() == 1 ? "was" : "were")
                        + " left out.";
        return importer.written() + (importer.written() == 1 ? " entry was" : " entries were") + " written" + skipped
                + "." + expired
                + importer.repeated().summary().map(text -> " " + text).orElse("") + wayOn;
    }

    private String wayOn(Importer importer, ImportCheckpoint checkpoint) {
        if (importer.position().equals(Position.START)) {
            return "";
        }
        if (file.isReadOnce()) {
            return " An import from a pipe cannot be resumed; send the input again.";
        }
        try {
            long line = save(importer, checkpoint).line();
            return " The same command goes on from line " + line + ".";
        } catch (IOException | CommandFailed e) {
            return " The checkpoint cannot be saved, so the same command may write some of them again: "
                    + e.getMessage();
        }
    }
}
