package io.throughline.cli.transfer.csv;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Looks for signs of backslash escapes in a file that is read without them. Not thread-safe.
 *
 * <p>No row can prove them, since plain CSV may hold any text. Each possible escape is worth a warning. A file that also writes NULL as
 * {@code \N}, and in which every backslash could begin an escape, has them almost certainly.
 */
final class EscapeSurvey {

    static final String ADVICE =
            "Pass --escapes if MySQL or PostgreSQL's COPY wrote the file with escapes (and --quotes"
                    + " if quotes enclose its fields), or --no-escapes if backslashes stand for themselves, as in Throughline's exports";

    private static final Pattern UNESCAPED_QUOTE = Pattern.compile("(?<!\\\\)\"");

    private enum Sign {
        NULL,
        /** An escape that INTO OUTFILE writes. */
        CHARACTER,
        /** An escape such as {@code \n}, which COPY and the mysql client write. It is also common in paths and in JSON. */
        LETTER,
        /** What no writer of escapes writes. */
        PLAIN
    }

    private final char separator;
    private final Set<Sign> seen = EnumSet.noneOf(Sign.class);
    private long firstEscape;

    EscapeSurvey(char separator) {
        this.separator = separator;
    }

    /** Takes a row as it stands in the file and as CSV reads it, and returns whether it may have MySQL's escapes. */
    boolean add(long line, String text, CsvFields row) {
        if (text.indexOf('\\') < 0) {
            return false;
        }
        Set<Sign> signs = EnumSet.noneOf(Sign.class);
        for (int at = text.indexOf('\\'); at >= 0; at = text.indexOf('\\', at + 2)) {
            signs.add(sign(text, at));
        }
        if (signs.contains(Sign.PLAIN) || hasDoubledQuotes(row)) {
            seen.add(Sign.PLAIN);
            return false;
        }
        seen.addAll(signs);
        if (firstEscape == 0 && (signs.contains(Sign.CHARACTER) || signs.contains(Sign.LETTER))) {
            firstEscape = line;
        }
        return signs.contains(Sign.CHARACTER);
    }

    Optional<String> warning() {
        return firstEscape > 0
                ? Optional.of("line " + firstEscape + ": a backslash may begin an escape, but is stored as it stands,"
                        + " here and below. " + ADVICE)
                : Optional.empty();
    }

    /** @throws IllegalArgumentException if the rows so far very likely have escapes */
    void refuseLikely() {
        if (areLikely()) {
            throw new IllegalArgumentException("the file has \\N as for NULL, and line " + firstEscape
                    + " has a backslash that may begin an escape. " + ADVICE);
        }
    }

    private boolean areLikely() {
        return firstEscape > 0 && seen.contains(Sign.NULL) && !seen.contains(Sign.PLAIN);
    }

    private static boolean hasDoubledQuotes(CsvFields row) {
        return row.complete()
                && row.fields().stream()
                        .anyMatch(field -> field.quoted()
                                && UNESCAPED_QUOTE.matcher(field.text()).find());
    }

    private Sign sign(String text, int backslash) {
        char next = characterAt(text, backslash + 1);
        if (next == 'N' && endsField(characterAt(text, backslash - 1)) && endsField(characterAt(text, backslash + 2))) {
            return Sign.NULL;
        }
        if (endsField(next) || "\\\"0".indexOf(next) >= 0) {
            return Sign.CHARACTER;
        }
        return "bfnrtv".indexOf(next) >= 0 ? Sign.LETTER : Sign.PLAIN;
    }

    private boolean endsField(char character) {
        return character == separator || character == '\n' || character == '\r';
    }

    private static char characterAt(String text, int at) {
        return at < 0 || at >= text.length() ? '\n' : text.charAt(at);
    }
}
