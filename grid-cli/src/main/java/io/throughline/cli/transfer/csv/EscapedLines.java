package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.LineReader.Line;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the lines of each row in a file with escapes. Not thread-safe.
 *
 * <p>INTO OUTFILE escapes only the first character of its line terminator, as MariaDB 10.11 shows. So a value may have a bare CR where
 * rows end in LF, and a bare LF where they end in CR LF. A header that was added by hand may also end differently from the rows.
 */
final class EscapedLines {

    /** With its default qmethod, write.table leaves other backslashes as they are, so no reader can tell where every field ends. */
    static final String ADVICE_FOR_R =
            "R's write.table escapes only quotes. If it wrote the file, write it again with qmethod = \"double\"";

    private final LineReader lines;
    private final CsvDialect dialect;
    private final int columns;
    private final Consumer<String> say;
    private boolean saidReturn;
    private boolean saidLetter;

    /** @param endIsCertain whether the next row begins behind the last line, even if this row has a problem */
    record Row(Line last, CsvFields fields, boolean endIsCertain) {}

    EscapedLines(LineReader lines, CsvDialect dialect, int columns, Consumer<String> say) {
        this.lines = lines;
        this.dialect = dialect;
        this.columns = columns;
        this.say = say;
    }

    Row read(Line first) throws IOException {
        EscapedRow row = begin(first);
        String flaw = first.flaw();
        boolean bareBreak = false;
        Line last = first;
        while (row.isOpen() || hasBareBreak(row, last)) {
            Line more = lines.read();
            if (more == null) {
                break;
            }
            if (first.text().length() + more.end() - first.end() > lines.longestBytes()) {
                return bad(more, "does not end within the limit of " + lines.longestBytes() + " bytes", false);
            }
            if (flaw.isEmpty() && !more.flaw().isEmpty()) {
                flaw = "line " + more.number() + " is " + more.flaw();
            }
            bareBreak |= !row.isOpen();
            row.add(last.terminator()).add(more.text());
            last = more;
        }
        if (!flaw.isEmpty()) {
            // The text of a line that is too long is lost, and with it the place of its quotes.
            return bad(last, flaw, !(dialect.isEnclosed() && first.text().isEmpty()));
        }
        if (bareBreak && !last.terminator().endsWith(dialect.lineEnd())) {
            return bad(
                    last, "has lines that end differently from the header; give the header the rows' line end", false);
        }
        if (dialect.lineEnd().equals("\n") && last.terminator().equals("\r\n") && mayHaveBareBreaks(row)) {
            finalReturn(row, last);
        }
        if (row.hasLetterInQuotes() && !saidLetter) {
            say.accept("line " + first.number() + ": a backslash before a letter is read as an escape, here and below,"
                    + " although MySQL writes none inside quotes. " + ADVICE_FOR_R
                    + ", and pass --no-escapes --restart");
            saidLetter = true;
        }
        CsvFields fields = row.fields();
        return new Row(last, fields, fields.complete() || last.number() == first.number());
    }

    private EscapedRow begin(Line line) {
        return new EscapedRow(dialect.separator(), dialect.isEnclosed()).add(line.text());
    }

    private boolean mayHaveBareBreaks(EscapedRow row) {
        return !dialect.isEnclosed() && row.endsInBareText();
    }

    private boolean hasBareBreak(EscapedRow row, Line line) throws IOException {
        if (line.terminator().endsWith(dialect.lineEnd()) || !mayHaveBareBreaks(row)) {
            return false;
        }
        Line next = lines.peek();
        return next != null && (row.size() < columns || begin(next).size() == 1);
    }

    private void finalReturn(EscapedRow row, Line line) {
        if (row.size() < columns) {
            return;
        }
        boolean kept = !dialect.firstLineEnd().equals("\r\n");
        if (kept) {
            row.add("\r");
        }
        if (!saidReturn) {
            say.accept("line " + line.number() + ": ends in CR LF, and the header in LF. Here and below, the CR is "
                    + (kept
                            ? "kept in the last field, as MySQL means it. If it is no part of the value, remove it"
                            : "read as a part of the line's end. If it belongs to the value, write it as \\r"));
            saidReturn = true;
        }
    }

    private static Row bad(Line last, String problem, boolean endIsCertain) {
        return new Row(last, new CsvFields(List.of(), false, problem), endIsCertain);
    }
}
