package io.throughline.cli.transfer.importing;

import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.csv.RoundNumbers;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Names the lines that could not be imported: the first of them one by one, the rest as a number. Also warns about doubtful keys. Thread-safe. */
final class BadLines {

    private static final int NAMED = 20;

    private final Consumer<String> report;
    private final AtomicLong count = new AtomicLong();
    private final AtomicBoolean warnedOfSpelling = new AtomicBoolean();
    private final AtomicBoolean warnedOfExponent = new AtomicBoolean();

    BadLines(Consumer<String> report) {
        this.report = report;
    }

    /** Warns once that the file's keys are not stored as they are spelled. */
    void respelled(long line, String inFile, String stored) {
        if (warnedOfSpelling.compareAndSet(false, true)) {
            report.accept("line " + line + ": the key '" + Excerpt.of(inFile) + "' is stored as " + stored
                    + ". If the file spells one key in several ways, the last line wins.");
        }
    }

    /** Warns once of a key of text that may be a number as R writes it. */
    void warnOfExponent(long line, String key) {
        if (RoundNumbers.digits(key).isPresent() && warnedOfExponent.compareAndSet(false, true)) {
            report.accept("line " + line + ": the key " + RoundNumbers.keptAsText(key));
        }
    }

    void add(long line, String reason) {
        long number = count.incrementAndGet();
        if (number <= NAMED) {
            report.accept("line " + line + ": " + reason);
        } else if (number == NAMED + 1) {
            report.accept("… more lines are skipped; their number is told at the end");
        }
    }
}
