package io.throughline.cli.transfer.csv;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the fields of a row with backslash escapes, piece by piece. Not thread-safe.
 *
 * <p>PostgreSQL's COPY and the mysql client write a line break as {@code \n}. MySQL's INTO OUTFILE puts a backslash before the character
 * itself, and may enclose fields in quotes. No escape has two meanings among them, so one reader serves all. Every field but {@code \N}
 * counts as quoted, because it means exactly what it says.
 */
final class EscapedRow {

    private static final String ESCAPES = "\\bfnrtv0\n\r";
    private static final String ESCAPED = "\\\b\f\n\r\t\u000B\0\n\r";
    private static final String NO_ESCAPE = "has a backslash that begins no escape of PostgreSQL's COPY or of MySQL;"
            + " --no-escapes takes backslashes as they stand";

    /** How far the current field has come. */
    private enum State {
        START,
        BARE,
        IN_QUOTES,
        CLOSED,
        NULL
    }

    private final char separator;
    private final boolean enclosed;
    private final List<CsvField> fields = new ArrayList<>();
    private final StringBuilder value = new StringBuilder();
    private State state = State.START;
    private boolean afterBackslash;
    private boolean sawQuotes;
    private String problem = "";

    EscapedRow(char separator, boolean enclosed) {
        this.separator = separator;
        this.enclosed = enclosed;
    }

    /** Whether a row that begins with this line has quotes as ENCLOSED BY writes them. */
    static boolean mayBeEnclosed(String line, char separator) {
        EscapedRow row = new EscapedRow(separator, true).add(line);
        return row.sawQuotes && row.problem.isEmpty();
    }

    EscapedRow add(CharSequence text) {
        for (int at = 0; at < text.length(); at++) {
            take(text.charAt(at));
        }
        return this;
    }

    /** Whether a line break at this point belongs to the field. */
    boolean isOpen() {
        return afterBackslash || state == State.IN_QUOTES;
    }

    boolean endsInBareText() {
        return state == State.START || state == State.BARE;
    }

    int size() {
        return fields.size() + 1;
    }

    CsvFields fields() {
        if (isOpen()) {
            fail(afterBackslash ? NO_ESCAPE : CsvFields.NEVER_CLOSED);
        }
        List<CsvField> all = new ArrayList<>(fields);
        boolean emptyLine = fields.isEmpty() && state == State.START;
        all.add(emptyLine ? CsvField.NULL : field());
        return new CsvFields(all, false, problem);
    }

    private void take(char character) {
        if (afterBackslash) {
            afterBackslash = false;
            unescape(character);
        } else if (character == '\\') {
            afterBackslash = true;
        } else if (character == separator && state != State.IN_QUOTES) {
            endField();
        } else if (character == '"' && enclosed && (state == State.START || state == State.IN_QUOTES)) {
            state = state == State.START ? State.IN_QUOTES : State.CLOSED;
            sawQuotes = true;
        } else if (character == '"' && state == State.CLOSED) {
            // LOAD DATA also takes a doubled quote.
            state = State.IN_QUOTES;
            append(character);
        } else {
            append(character);
        }
    }

    private void unescape(char escape) {
        int known = ESCAPES.indexOf(escape);
        if (escape == 'N' && state == State.START) {
            state = State.NULL;
        } else if (known >= 0) {
            append(ESCAPED.charAt(known));
        } else if (escape == separator || (escape == '"' && enclosed)) {
            append(escape);
        } else if (escape == '"') {
            fail("has a backslash before a quote; pass --quotes if quotes enclose the fields, or --no-escapes");
        } else {
            fail(NO_ESCAPE);
        }
    }

    private void append(char character) {
        if (state == State.NULL) {
            fail(NO_ESCAPE);
        } else if (state == State.CLOSED) {
            fail("has something behind a closing quote; --no-quotes takes quotes as they stand");
        } else if (state == State.START) {
            state = State.BARE;
        }
        value.append(character);
    }

    private void endField() {
        if (size() == CsvFields.MOST_FIELDS) {
            fail(CsvFields.TOO_MANY_FIELDS);
        } else {
            fields.add(field());
        }
        value.setLength(0);
        state = State.START;
    }

    private CsvField field() {
        return new CsvField(value.toString(), state != State.NULL);
    }

    private void fail(String reason) {
        problem = problem.isEmpty() ? reason : problem;
    }
}
