package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.Spaces;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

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
    static final int MOST_FIELDS = 1 << 16;

    static final String TOO_MANY_FIELDS = "has more than " + MOST_FIELDS + " fields";

    private static final Pattern ESCAPE_OF_COPY = Pattern.compile("\\\\[\\\\bfnrtv]|^\\\\N$");

    boolean complete() {
        return problem.isEmpty();
    }

    /** As a spreadsheet writes an empty row: separators at most. */
    boolean areBlank() {
        return complete() && fields.stream().allMatch(CsvField::isBlank);
    }

    /** Cuts at every separator, and takes quotes as they stand. */
    static CsvFields withoutQuotes(CharSequence text, char separator) {
        List<CsvField> fields = new ArrayList<>();
        int at = 0;
        while (at <= text.length()) {
            if (fields.size() == MOST_FIELDS) {
                return new CsvFields(fields, false, TOO_MANY_FIELDS);
            }
            StringBuilder value = new StringBuilder();
            at = plain(text, at, separator, value) + 1;
            fields.add(new CsvField(value.toString(), false));
        }
        return new CsvFields(fields, false, "");
    }

    /** Whether COPY may have written this, and meant something else. Only quotes let a tab or a line break into a field. */
    static boolean mayBeEscaped(String text) {
        return text.indexOf('\\') >= 0
                && text.chars().noneMatch(c -> c == '"' || c == '\t' || c == '\n' || c == '\r')
                && ESCAPE_OF_COPY.matcher(text).replaceAll("").indexOf('\\') < 0;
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
                            "has a quote inside a field that is not quoted; quote the field, and double the quote inside,"
                                    + " or pass --no-quotes if quotes enclose no field of this file";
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
