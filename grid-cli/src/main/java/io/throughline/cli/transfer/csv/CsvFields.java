package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.Spaces;
import java.util.ArrayList;
import java.util.List;

/**
 * One record of CSV cut into its fields.
 *
 * @param fields those before the first problem
 * @param quoteIsOpen whether the text ends inside a quoted field, even if an earlier field has a problem
 * @param problem the first one; empty if the record is complete
 */
record CsvFields(List<CsvField> fields, boolean quoteIsOpen, String problem) {

    static final String NEVER_CLOSED = "has a quote that is never closed";

    /** Four times the columns of a spreadsheet. Without a limit, a long line of separators would fill the heap. */
    private static final int MOST_FIELDS = 1 << 16;

    private static final String TOO_MANY_FIELDS = "has more than " + MOST_FIELDS + " fields";

    private static final String ESCAPES = "\\bfnrtv";
    private static final String ESCAPED = "\\\b\f\n\r\t\u000B";

    boolean complete() {
        return problem.isEmpty();
    }

    /** As a spreadsheet writes an empty row: separators at most. */
    boolean areBlank() {
        return complete() && fields.stream().allMatch(CsvField::isBlank);
    }

    /** As PostgreSQL's COPY writes text: no quotes, escapes with a backslash, and {@code \\N} for NULL. */
    static CsvFields escaped(CharSequence text, char separator) {
        List<CsvField> fields = new ArrayList<>();
        StringBuilder value = new StringBuilder();
        boolean isNull = text.isEmpty(); // a line that was left empty, not one of COPY's
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (fields.size() == MOST_FIELDS) {
                return new CsvFields(fields, false, TOO_MANY_FIELDS);
            } else if (c == separator) {
                fields.add(new CsvField(value.toString(), !isNull));
                value.setLength(0);
                isNull = false;
            } else if (c != '\\') {
                value.append(c);
            } else {
                at++;
                char escape = at < text.length() ? text.charAt(at) : ' ';
                int known = ESCAPES.indexOf(escape);
                if (escape == 'N' && value.isEmpty() && (at + 1 == text.length() || text.charAt(at + 1) == separator)) {
                    isNull = true;
                } else if (known >= 0 || escape == separator) {
                    value.append(known >= 0 ? ESCAPED.charAt(known) : escape);
                } else {
                    return new CsvFields(
                            fields,
                            false,
                            "has a backslash that begins no escape of PostgreSQL's COPY; --no-escapes takes backslashes as"
                                    + " they stand");
                }
            }
        }
        fields.add(new CsvField(value.toString(), !isNull));
        return new CsvFields(fields, false, "");
    }

    /** Whether COPY may have written this, and meant something else. Only quotes let a tab or a line break into a field. */
    static boolean mayBeEscaped(String text) {
        return text.indexOf('\\') >= 0
                && text.chars().noneMatch(c -> c == '"' || c == '\t' || c == '\n' || c == '\r')
                && escaped(text, '\t').complete();
    }

    /** Reads on after a problem, to find out whether the record continues on the next line. */
    static CsvFields split(CharSequence text, char separator) {
        List<CsvField> fields = new ArrayList<>();
        String problem = "";
        int at = 0;
        while (true) {
            StringBuilder value = new StringBuilder();
            String flaw = fields.size() == MOST_FIELDS ? TOO_MANY_FIELDS : "";
            int quote = skipSpaces(text, at, separator);
            boolean quoted = quote < text.length() && text.charAt(quote) == '"';
            if (quoted) {
                at = quoted(text, quote + 1, value);
                if (at < 0) {
                    return new CsvFields(fields, true, problem.isEmpty() ? NEVER_CLOSED : problem);
                }
                at = skipSpaces(text, at, separator);
                if (at < text.length() && text.charAt(at) != separator) {
                    flaw = "has something behind a closing quote; a quote inside is doubled";
                    at = plain(text, at, separator, value);
                }
            } else {
                at = plain(text, at, separator, value);
                if (value.indexOf("\"") >= 0) {
                    flaw =
                            "has a quote inside a field that is not quoted; quote the field, and double the quote inside";
                }
            }
            problem = problem.isEmpty() ? flaw : problem;
            if (problem.isEmpty()) {
                fields.add(new CsvField(value.toString(), quoted));
            }
            if (at >= text.length()) {
                return new CsvFields(fields, false, problem);
            }
            at++;
        }
    }

    private static int skipSpaces(CharSequence text, int from, char separator) {
        int at = from;
        while (at < text.length() && text.charAt(at) != separator && Spaces.isSpace(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** The position behind the field. */
    private static int plain(CharSequence text, int from, char separator, StringBuilder value) {
        int at = from;
        while (at < text.length() && text.charAt(at) != separator) {
            value.append(text.charAt(at++));
        }
        return at;
    }

    /** The position behind the closing quote, -1 if there is none. */
    private static int quoted(CharSequence text, int from, StringBuilder value) {
        for (int at = from; at < text.length(); at++) {
            if (text.charAt(at) != '"') {
                value.append(text.charAt(at));
            } else if (at + 1 < text.length() && text.charAt(at + 1) == '"') {
                value.append('"');
                at++;
            } else {
                return at + 1;
            }
        }
        return -1;
    }
}
