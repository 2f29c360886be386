package io.throughline.cli.transfer;

import io.throughline.cli.ExitCode;
import io.throughline.cli.client.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writes entries with a bounded {@link Window} of them under way. Two entries of one key are never under way at once, so that the
 * file's last one wins. What fails without being the entry's fault is written again until a deadline. One use, one thread;
 * {@link #written} and {@link #position} may be read by others.
 */
final class Importer implements AutoCloseable {

    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 2_000;

    private final Sink sink;
    private final MapFormat format;
    private final Window window;
    private final boolean skipBad;
    private final Duration retryFor;
    private final BadLines badLines;
    private final Watermark watermark;
    private final AtomicReference<@Nullable Stop> stop = new AtomicReference<>();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong skipped = new AtomicLong();
    private final ScheduledExecutorService again = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "import-again");
        thread.setDaemon(true);
        return thread;
    });
    private volatile @Nullable Throwable crash;
    private long readUpTo;

    /** @param retryFor how long one entry is tried */
    Importer(
            Sink sink,
            MapFormat format,
            Window window,
            boolean skipBad,
            Duration retryFor,
            BadLines badLines,
            Position start) {
        this.sink = sink;
        this.format = format;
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

    private void take(Parsed parsed) throws InterruptedException, TimeoutException {
        Watermark.Step step = watermark.begin(new Position(parsed.end(), parsed.nextLine()));
        long bytes = parsed.end() - readUpTo;
        readUpTo = parsed.end();
        if (parsed instanceof Parsed.Entry entry) {
            try {
                Object value = format.toValue(entry.value());
                new Attempts(entry.line(), value, step, window.acquire(entry.key(), bytes)).next();
            } catch (IllegalArgumentException e) {
                bad(entry.line(), String.valueOf(e.getMessage()), step);
            }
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

    private void bad(long line, String reason, Watermark.Step step) {
        badLines.add(line, reason);
        if (skipBad) {
            skipped.incrementAndGet();
            step.done();
        } else {
            stopAt(line, reason, " --skip-bad leaves out what is malformed.");
        }
    }

    private void stopAt(long line, String reason, String advice) {
        stop.compareAndSet(null, new Stop(ExitCode.BAD_INPUT, "line " + line + ": " + reason, advice));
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

    /** One entry until it is written, found bad, or given up. */
    private final class Attempts {

        private final long line;
        private final Object value;
        private final Watermark.Step step;
        private final Window.Slot slot;
        private final long deadline = System.nanoTime() + retryFor.toNanos();
        private long pauseMillis = FIRST_PAUSE_MILLIS;

        Attempts(long line, Object value, Watermark.Step step, Window.Slot slot) {
            this.line = line;
            this.value = value;
            this.step = step;
            this.slot = slot;
        }

        void next() {
            if (crash != null) {
                return; // an abandoned window no longer keeps the entries of one key in order
            }
            try {
                sink.write(slot.key(), value).whenComplete((nothing, error) -> answered(error));
            } catch (RuntimeException e) {
                answered(e);
            } catch (Error e) {
                crashed(e);
            }
        }

        private void answered(@Nullable Throwable error) {
            try {
                if (error == null) {
                    written.incrementAndGet();
                    step.done();
                    window.release(slot);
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
            if (failure.entryIsAtFault()) {
                bad(line, failure.message(), step);
                window.release(slot);
            } else if (System.nanoTime() - deadline > 0 || stop.get() != null) {
                stop.compareAndSet(null, givenUp(failure));
                window.release(slot);
            } else {
                var unused = again.schedule(this::next, pauseMillis, TimeUnit.MILLISECONDS);
                pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
            }
        }

        private Stop givenUp(Failure failure) {
            ExitCode exitCode = switch (failure.outcome()) {
                case REFUSED -> ExitCode.REFUSED;
                case UNKNOWN -> ExitCode.UNKNOWN;
            };
            return new Stop(
                    exitCode,
                    "line " + line + ": given up after " + retryFor.toSeconds() + " s: " + failure.message(),
                    "");
        }
    }
}
