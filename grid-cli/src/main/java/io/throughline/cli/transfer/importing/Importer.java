package io.throughline.cli.transfer.importing;

import io.throughline.cli.client.Failure;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.Parsed;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.row.EntryEnd;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes entries with a bounded {@link Window} of them under way. Two entries of one key are never under way at once, so that the
 * file's last one wins. What fails without being the entry's fault is written again until a deadline.
 *
 * <p>Entries of different keys overtake each other, so a child row can reach a table before its parent that stands above it in the
 * file. A violation that depends on other rows therefore counts only if all earlier lines were done when the write was sent.
 *
 * <p>One use, one thread; {@link #written} and {@link #position} may be read by others.
 */
final class Importer implements AutoCloseable {

    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 2_000;
    private static final String PARENT_FIRST =
            " If the row that it refers to comes later in this file, move that row up,"
                    + " or repeat the import with --skip-bad until it skips nothing.";

    private final Sink sink;
    private final EntryDecoder decoder;
    private final Window window;
    private final boolean skipBad;
    private final Duration retryFor;
    private final BadLines badLines;
    private final Watermark watermark;
    private final FileOrder order = new FileOrder();
    private final RepeatedKeys repeated = new RepeatedKeys(Runtime.getRuntime().maxMemory());
    private final AtomicReference<@Nullable Stop> stop = new AtomicReference<>();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong skipped = new AtomicLong();
    private final AtomicLong expired = new AtomicLong();
    private final ScheduledExecutorService again =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("import-again"));
    private volatile @Nullable Throwable crash;
    private long readUpTo;
    private long stoppedAtLine;

    /** @param retryFor how long one entry is tried */
    Importer(
            Sink sink,
            EntryDecoder decoder,
            Window window,
            boolean skipBad,
            Duration retryFor,
            BadLines badLines,
            Position start) {
        this.sink = sink;
        this.decoder = decoder;
        this.window = window;
        this.skipBad = skipBad;
        this.retryFor = retryFor;
        this.badLines = badLines;
        this.watermark = new Watermark(start);
        this.readUpTo = start.offset();
    }

    /** Called after each entry that was begun, and once all are done. */
    interface Progress {
        void moved() throws IOException;
    }

    /**
     * Returns empty if the whole file was written. It waits for the entries in flight, unless the grid stays silent.
     *
     * @throws ExecutionException if the import itself failed in another thread
     */
    Optional<Stop> run(EntryReader entries, Progress progress)
            throws IOException, InterruptedException, ExecutionException {
        try {
            try {
                takeAll(entries, progress);
            } catch (IOException e) {
                window.awaitEmpty();
                throw e;
            }
            window.awaitEmpty();
        } catch (TimeoutException e) {
            String message = "line " + position().line() + ": " + e.getMessage();
            stop.compareAndSet(
                    null, new Stop(ExitCode.UNKNOWN, message, " './grid status' shows which members are ready."));
        }
        if (crash != null) {
            throw new ExecutionException(crash);
        }
        progress.moved();
        return Optional.ofNullable(stop.get());
    }

    private void takeAll(EntryReader entries, Progress progress)
            throws IOException, InterruptedException, TimeoutException {
        while (stop.get() == null && crash == null) {
            Parsed next = entries.read();
            if (next == null) {
                return;
            }
            take(next);
            progress.moved();
        }
    }

    /** Everything before it is done. */
    Position position() {
        return watermark.position();
    }

    long written() {
        return written.get();
    }

    long skipped() {
        return skipped.get();
    }

    /** Returns how many entries were left out because their expiry time had passed. */
    long expired() {
        return expired.get();
    }

    RepeatedKeys repeated() {
        return repeated;
    }

    private void take(Parsed parsed) throws InterruptedException, TimeoutException {
        Watermark.Step step = watermark.begin(new Position(parsed.end(), parsed.nextLine()));
        long bytes = parsed.end() - readUpTo;
        readUpTo = parsed.end();
        if (parsed instanceof Parsed.Entry entry) {
            Optional<String> loss = decoder.expiry().loss(entry.times());
            if (loss.isPresent()) {
                // --skip-bad does not apply, because the entry is sound and the map is at fault.
                stopAt(
                        entry.line(),
                        loss.get(),
                        " Set that for the map in throughline.yaml, or make the entries permanent with --ignore-expiry.");
                return;
            }
            try {
                write(entry, step, bytes);
            } catch (IllegalArgumentException e) {
                bad(entry.line(), String.valueOf(e.getMessage()), step);
            }
        } else if (parsed instanceof Parsed.Schema schema) {
            register(schema, step, bytes);
        } else if (parsed instanceof Parsed.Ambiguous ambiguous) {
            stopAt(ambiguous.line(), ambiguous.reason(), "");
        } else if (parsed instanceof Parsed.Malformed malformed) {
            if (malformed.skippable()) {
                bad(malformed.line(), malformed.reason(), step);
            } else {
                stopAt(
                        malformed.line(),
                        malformed.reason(),
                        " Correct the quotes first: --skip-bad can't leave this row out, as it can't tell where the"
                                + " next one begins.");
            }
        }
    }

    private void write(Parsed.Entry entry, Watermark.Step step, long bytes)
            throws InterruptedException, TimeoutException {
        EntryDecoder.DecodedKey key = decoder.key(entry);
        Object value = decoder.value(entry);
        EntryEnd end = decoder.expiry().end(entry.times());
        InstantSource clock = decoder.expiry().clock();
        if (end.hasPassed(clock.instant()) || decoder.isSession(key)) {
            expired.incrementAndGet();
            step.done();
            return;
        }
        if (!entry.anyKey() && !key.spelling().equals(entry.key())) {
            badLines.respelled(entry.line(), entry.key(), key.spelling());
        } else if (key.object() instanceof String text) {
            badLines.warnOfExponent(entry.line(), text);
        }
        repeated.add(entry.line(), key.spelling(), entry.anyKey());
        // Each attempt works out the time that is left, so that a retry does not lengthen the entry's life.
        Supplier<CompletionStage<?>> write = () -> end.equals(EntryEnd.NEVER)
                ? sink.write(key.object(), value)
                : sink.write(key.object(), value, end.remaining(clock.instant()));
        // The window compares objects, so two spellings of one key, such as 7 and 007, keep their order too.
        new Attempts(entry, write, step, window.acquire(key.object(), bytes)).next();
    }

    /** Waits until the schema is stored, because members refuse the entries that need it before that. */
    private void register(Parsed.Schema line, Watermark.Step step, long bytes)
            throws InterruptedException, TimeoutException {
        if (!decoder.needsSchemas()) {
            step.done();
            return;
        }
        Supplier<CompletionStage<?>> write = () -> {
            sink.register(line.schema());
            return CompletableFuture.completedFuture(line);
        };
        new Attempts(line, write, step, window.acquire(line.schema(), bytes)).next();
        window.awaitEmpty();
    }

    private void bad(long line, String reason, Watermark.Step step) {
        if (skipBad) {
            badLines.add(line, reason);
            skipped.incrementAndGet();
            step.done();
        } else {
            stopAt(line, reason, " --skip-bad leaves out such lines.");
        }
    }

    /** Of several bad lines, the first in the file is reported, because the import resumes there. */
    private synchronized void stopAt(long line, String reason, String advice) {
        Stop bad = new Stop(ExitCode.BAD_INPUT, "line " + line + ": " + reason, advice);
        if (stop.compareAndSet(null, bad) || line < stoppedAtLine) {
            stop.set(bad);
            stoppedAtLine = line;
        }
    }

    /** Futures and executors keep what their tasks throw to themselves, and the entry's slot would never be released. */
    private void crashed(Throwable thrown) {
        crash = thrown;
        window.abandon();
    }

    @Override
    public void close() {
        again.shutdownNow();
    }

    /** One entry or schema until it is written, found bad, or given up. */
    private final class Attempts {

        private final Parsed parsed;
        private final Supplier<CompletionStage<?>> write;
        private final Watermark.Step step;
        private final Window.Slot slot;
        private Deadline deadline = Deadline.after(retryFor);
        private long pauseMillis = FIRST_PAUSE_MILLIS;
        private boolean sentInOrder;

        Attempts(Parsed parsed, Supplier<CompletionStage<?>> write, Watermark.Step step, Window.Slot slot) {
            this.parsed = parsed;
            this.write = write;
            this.step = step;
            this.slot = slot;
            order.begin(parsed.line());
        }

        void next() {
            if (crash != null) {
                return; // an abandoned window no longer keeps the entries of one key in order
            }
            try {
                sentInOrder = order.isFirst(parsed.line());
                write.get().whenComplete((nothing, error) -> answered(error));
            } catch (RuntimeException e) {
                answered(e);
            } catch (Error e) {
                crashed(e);
            }
        }

        private void answered(@Nullable Throwable error) {
            try {
                if (error == null) {
                    written.addAndGet(parsed instanceof Parsed.Entry ? 1 : 0);
                    step.done();
                    finish();
                } else {
                    failed(Failure.of(error));
                }
            } catch (RuntimeException | Error e) {
                crashed(e);
            }
        }

        private void failed(Failure failure) {
            if (failure.isOverload()) {
                window.overloaded(slot);
            }
            if (failure.dependsOnOtherRows() && !sentInOrder) {
                order.whenFirst(parsed.line(), () -> again.execute(this::nextInOrder));
            } else if (failure.entryIsAtFault()) {
                bad(parsed.line(), failure.message() + (failure.violatesForeignKey() ? PARENT_FIRST : ""), step);
                finish();
            } else if (failure.isDenial()) {
                stop.compareAndSet(
                        null, new Stop(ExitCode.REFUSED, "line " + parsed.line() + ": " + failure.message(), ""));
                finish();
            } else if (deadline.hasPassed() || stop.get() != null) {
                stop.compareAndSet(null, givenUp(failure));
                finish();
            } else {
                var unused = again.schedule(this::next, pauseMillis, TimeUnit.MILLISECONDS);
                pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
            }
        }

        /** The wait for the earlier lines does not count as time for retries. */
        private void nextInOrder() {
            deadline = Deadline.after(retryFor);
            next();
        }

        private void finish() {
            order.end(parsed.line());
            window.release(slot);
        }

        private Stop givenUp(Failure failure) {
            ExitCode exitCode = switch (failure.outcome()) {
                case REFUSED -> ExitCode.REFUSED;
                case UNKNOWN -> ExitCode.UNKNOWN;
            };
            return new Stop(
                    exitCode,
                    "line " + parsed.line() + ": given up after " + retryFor.toSeconds() + " s: " + failure.message(),
                    "");
        }
    }
}
