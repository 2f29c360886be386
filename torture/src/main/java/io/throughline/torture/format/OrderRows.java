package io.throughline.torture.format;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts between the history's texts and the rows of the user's table, which {@code OrdersTable} creates. A row differs from what was
 * put by its key, a rounded number, a default and a trigger's column. All of these follow from the key and the text, so the test knows
 * the whole row that a read must return. {@code resilient_client.py} follows the same rules. Stateless.
 */
public final class OrderRows {

    private static final Pattern KEY_AND_TEXT =
            Pattern.compile("\\{\"id\":(-?\\d+(?:,\"day\":\"[^\"]*\")?),\"note\":\"((?:[^\"]*-)?\\d+)\"");

    private static final Pattern COMPOSITE_KEY = Pattern.compile("\\[(\\d+), \"(.*)\"]");
    private static final int IDS_PER_DAY = 2_000;

    private OrderRows() {}

    /** Returns a different key of an id and a day for each number that is not negative. */
    static String compositeKey(long number) {
        return "[%s, \"%s\"]".formatted(number % IDS_PER_DAY, LocalDate.ofEpochDay(number / IDS_PER_DAY));
    }

    /** Returns what the key's columns hold. */
    public static List<Object> parts(Object key) {
        Matcher composite = COMPOSITE_KEY.matcher(key.toString());
        return composite.matches() ? List.of(composite.group(1), composite.group(2)) : List.of(key);
    }

    /** Returns the document that a client puts. */
    static String put(String text) {
        return "{\"note\": \"%s\", \"amount\": %s.005, \"due\": \"2030-01-31\"}".formatted(text, number(text));
    }

    /** Returns the row that this put leaves, byte for byte as PostgreSQL writes it. */
    static String row(Object key, String text) {
        String keyFields = COMPOSITE_KEY.matcher(key.toString()).replaceFirst("$1,\"day\":\"$2\"");
        return "{\"id\":%s,\"note\":\"%s\",\"amount\":%s.01,\"due\":\"2030-01-31\",\"status\":\"new\",\"label\":\"%s\"}"
                .formatted(keyFields, text, number(text), text.toUpperCase(Locale.ROOT));
    }

    /** Reverses {@link #row}. Any other document is returned whole, so the checker reports it as a value that nobody wrote. */
    static String text(String document) {
        Matcher start = KEY_AND_TEXT.matcher(document);
        return start.lookingAt() && document.equals(row(start.group(1), start.group(2))) ? start.group(2) : document;
    }

    private static String number(String text) {
        return text.substring(text.lastIndexOf('-') + 1);
    }
}
