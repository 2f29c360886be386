package io.throughline.cli.transfer.csv;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects the fields of a row with backslash escapes, piece by piece. Not thread-safe.
 *
 * <p>PostgreSQL's COPY and the mysql client write a line break as {@code \n}. MySQL's INTO OUTFILE puts a backslash before the character
 * itself, and may enclose fields in quotes. Every field but {@code \N} counts as quoted, because it means exactly what it says.
 *
 * <p>Only one escape has two meanings. COPY reads {@code \012} as an octal byte, and MySQL writes it for a NUL before "12". Enclosing
 * quotes show MySQL, and a byte that MySQL never writes, such as {@code \x0a}, shows COPY.
 * Other rows do not count, so a resumed import reads the same.
 */
final class EscapedRow {

    private static final String ESCAPES = "\\bfnrtv0\n\r";
    private static final String ESCAPED = "\\\b\f\n\r\t\u000B\0\n\r";
    private static final String NO_ESCAPE = "has a backslash that begins no escape of PostgreSQL's COPY or of MySQL;"
            + " --no-escapes takes backslashes as they stand";

    private static final String OCTAL_OR_NUL =
            "has \\0 before a digit, which is an octal byte for PostgreSQL's COPY and"
                    + " a NUL for MySQL. Write the byte in hexadecimal, as \\x0a for \\012, or have MySQL write the file with"
                    + " ENCLOSED BY '\"' and pass --quotes";
    private static final String NO_TEXT = "has octal or hexadecimal escapes that are a NUL or not UTF-8; correct them,"
            + " or pass --no-escapes to take backslashes as they stand";

    /** COPY refuses a NUL, so an octal zero can only be MySQL's. */
    private static final Pattern BYTE = Pattern.compile("\\\\(?:x(\\p{XDigit}{1,2})|(?=0{0,2}[1-7])([0-7]{1,3}))");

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
    private boolean sawLetterInQuotes;
    private boolean sawOctalOrNul;
    private boolean sawEscapeOfCopy;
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
        Matcher escape = BYTE.matcher(text);
        int at = 0;
        while (at < text.length()) {
            boolean mayBeByte = text.charAt(at) == '\\' && !afterBackslash && !enclosed;
            if (mayBeByte && escape.region(at, text.length()).lookingAt()) {
                at = takeBytes(escape);
            } else {
                take(text.charAt(at++));
            }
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

    /** Whether quotes enclose an escape such as {@code \n}. Neither MySQL nor COPY writes that. */
    boolean hasLetterInQuotes() {
        return sawLetterInQuotes;
    }

    int size() {
        return fields.size() + 1;
    }

    CsvFields fields() {
        if (isOpen()) {
            fail(afterBackslash ? NO_ESCAPE : CsvFields.NEVER_CLOSED);
        }
        if (sawOctalOrNul && !sawEscapeOfCopy) {
            fail(OCTAL_OR_NUL);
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

    /** Takes adjacent bytes together, because a character may need several. Returns the position behind them. */
    private int takeBytes(Matcher escape) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        do {
            String hex = escape.group(1);
            bytes.write(hex == null ? Integer.parseInt(escape.group(2), 8) : Integer.parseInt(hex, 16));
            boolean mayBeNul = escape.group().startsWith("\\0");
            sawOctalOrNul |= mayBeNul;
            sawEscapeOfCopy |= !mayBeNul;
        } while (escape.region(escape.end(), escape.regionEnd()).lookingAt());
        String text = bytes.toString(StandardCharsets.UTF_8);
        if (text.indexOf('\0') >= 0 || !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes.toByteArray())) {
            fail(NO_TEXT);
        }
        text.chars().forEach(character -> append((char) character));
        return escape.regionStart();
    }

    private void unescape(char escape) {
        int known = ESCAPES.indexOf(escape);
        if (escape == 'N' && state == State.START) {
            state = State.NULL;
        } else if (known >= 0) {
            sawLetterInQuotes |= state == State.IN_QUOTES && Character.isLetter(escape);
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
