package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.EntryWriter;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.mapstore.row.EntryEnd;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Passes entries on unchanged, and warns of the first one that a spreadsheet would run as a formula. Thread-safe. */
public final class FormulaWarning implements EntryWriter {

    private final EntryWriter writer;
    private final Consumer<String> say;
    private final AtomicBoolean warned = new AtomicBoolean();

    public FormulaWarning(EntryWriter writer, Consumer<String> say) {
        this.writer = writer;
        this.say = say;
    }

    @Override
    public String header() {
        return writer.header();
    }

    @Override
    public String entry(String key, String value, EntryEnd end) {
        if (!warned.get()
                && (SpreadsheetText.isFormula(key) || SpreadsheetText.isFormula(value))
                && !warned.getAndSet(true)) {
            say.accept("warning: a spreadsheet would run the " + (SpreadsheetText.isFormula(key) ? "" : "value of ")
                    + "key '" + Excerpt.of(key) + "' as a formula, and there may be more such cells. This file is"
                    + " exact; for one that a spreadsheet opens as text, export with --format spreadsheet.");
        }
        return writer.entry(key, value, end);
    }
}
