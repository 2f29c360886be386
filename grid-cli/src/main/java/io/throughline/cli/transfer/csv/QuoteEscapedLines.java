package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.LineReader.Line;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the rows that MySQL's INTO OUTFILE writes with {@code ENCLOSED BY '"' ESCAPED BY '"'}. Not thread-safe.
 *
 * <p>They look like CSV, because a quote in a value is doubled. But NULL is {@code "N} without a closing quote, a NUL is {@code "0}, and a
 * quote stands before the first character of each line terminator in a value. So a quote at the end of a line may close its field or
 * not. The number of fields decides that, and in the last column the quotes of the next line do.
 */
final class QuoteEscapedLines {

    /** The marker that selects this format. */
    static final String NULL = "\"N";

    static final String ADVICE = "If MySQL wrote the file with ESCAPED BY '\"', pass --null '\"N'";

    /** An opening quote before the escape of a NUL looks like a doubled quote before a 0. */
    private static final String OPENS_WITH_NUL = "\"\"0";

    private final LineReader lines;
    private final char separator;
    private final int columns;

    QuoteEscapedLines(LineReader lines, char separator, int columns) {
        this.lines = lines;
        this.separator = separator;
        this.columns = columns;
    }

    EscapedLines.Row read(Line first) throws IOException {
        List<CsvField> fields = new ArrayList<>();
        StringBuilder enclosed = null;
        Line line = first;
        int at = 0;
        while (line.flaw().isEmpty() && fields.size() <= columns) {
            String text = line.text();
            if (enclosed != null) {
                int quote = text.indexOf('"', at);
                enclosed.append(text, at, quote < 0 ? text.length() : quote);
                at = quote + 1;
                if (quote < 0 || (at == text.length() && goesOn(line, fields.size()))) {
                    Line next = lines.read();
                    if (next == null || next.end() - first.end() > lines.longestBytes()) {
                        return bad(line, CsvFields.NEVER_CLOSED);
                    }
                    if (quote >= 0 && fields.size() + 1 == columns && mayEndWithNul(next.text())) {
                        return bad(
                                next,
                                "may go on in the next line, or that line's last value begins with a NUL. Export the table again without ESCAPED BY");
                    }
                    enclosed.append(line.terminator());
                    line = next;
                    at = 0;
                    continue;
                }
                if (text.startsWith("\"", at) || text.startsWith("0", at)) {
                    enclosed.append(text.charAt(at++) == '0' ? '\0' : '"');
                    continue;
                }
                fields.add(new CsvField(enclosed.toString(), true));
                enclosed = null;
            } else if (isNull(line, at, fields.size())) {
                fields.add(new CsvField(NULL, false));
                at += NULL.length();
            } else if (text.startsWith("\"", at)) {
                enclosed = new StringBuilder();
                at++;
                continue;
            } else {
                int from = at;
                while (!endsField(text, at) && text.charAt(at) != '"') {
                    at++;
                }
                fields.add(new CsvField(text.substring(from, at), false));
            }
            if (!endsField(text, at)) {
                return bad(line, "has a quote that neither encloses a field nor begins one of MySQL's escapes");
            }
            if (at++ == text.length()) {
                return new EscapedLines.Row(line, new CsvFields(fields, false, ""), true);
            }
        }
        return bad(line, line.flaw().isEmpty() ? "has more fields than the header" : line.flaw());
    }

    /** A text can begin with an N too. It then has a closing quote, or goes on in the next line. */
    private boolean isNull(Line line, int at, int place) throws IOException {
        String text = line.text();
        int end = at + NULL.length();
        if (!text.startsWith(NULL, at) || !endsField(text, end)) {
            return false;
        }
        int quote = loneQuote(text, end);
        // A BIT(1) that is 0 ends like such a text. If it was one, the row has too many fields and is refused.
        int nul = text.indexOf(separator + OPENS_WITH_NUL, end);
        return end == text.length()
                ? !goesOn(line, place)
                : quote < 0 || !endsField(text, quote + 1) || (nul >= 0 && nul < quote);
    }

    /** Tells whether the line break behind the field at this place belongs to its value. */
    private boolean goesOn(Line line, int place) throws IOException {
        Line next = lines.peek();
        if (next == null || place + 1 < columns) {
            return next != null;
        }
        // The rest of a value has no quote on its own, except one before a terminator like this line's. A row's first
        // line has at least an opening quote, or else no such terminator.
        boolean endsAlike = next.terminator().isEmpty()
                || next.terminator().charAt(0) == line.terminator().charAt(0);
        int quote = loneQuote(next.text(), 0);
        return endsAlike ? quote >= 0 && quote == next.text().length() - 1 : quote < 0;
    }

    private boolean mayEndWithNul(String text) {
        int quote = text.indexOf('"');
        return text.startsWith(OPENS_WITH_NUL, quote)
                && (quote == 0 || text.charAt(quote - 1) == separator)
                && text.chars().limit(quote).filter(each -> each == separator).count() == columns - 1;
    }

    /** Returns the place of the first quote that is not doubled, or -1. */
    private static int loneQuote(String text, int from) {
        int quote = text.indexOf('"', from);
        while (quote >= 0 && text.startsWith("\"", quote + 1)) {
            quote = text.indexOf('"', quote + 2);
        }
        return quote;
    }

    private boolean endsField(String text, int at) {
        return at == text.length() || text.charAt(at) == separator;
    }

    private static EscapedLines.Row bad(Line last, String problem) {
        return new EscapedLines.Row(last, new CsvFields(List.of(), false, problem), false);
    }
}
