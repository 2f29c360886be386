package io.throughline.member.init;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The value of {@code --table}. Both parts are as the user wrote them, with their quotes. */
record TableArgument(String schema, String table) {

    private static final Pattern WITH_SCHEMA = Pattern.compile("((?:\"[^\"]*\")++|[^\".]*)\\.(.*)");

    /** @throws IllegalArgumentException if the text could not stand in one line of throughline.yaml */
    static TableArgument of(String written) {
        if (written.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("a table's name must not contain control characters");
        }
        Matcher parts = WITH_SCHEMA.matcher(written);
        return parts.matches()
                ? new TableArgument(parts.group(1), parts.group(2))
                : new TableArgument("public", written);
    }

    /** Tells whether SQL reads both as the same name. */
    boolean means(TableArgument other) {
        return folded(schema).equals(folded(other.schema)) && folded(table).equals(folded(other.table));
    }

    private static String folded(String part) {
        return part.startsWith("\"") ? part : '"' + part.toLowerCase(Locale.ROOT) + '"';
    }

    String plainName() {
        return table.replace("\"", "");
    }

    /** Returns an endless series of names for the table's map, the best one first. */
    Stream<String> mapNames() {
        String withSchema = schema.replace("\"", "") + "." + plainName();
        return Stream.concat(
                Stream.of(plainName(), withSchema),
                Stream.iterate(2, number -> number + 1).map(number -> withSchema + "-" + number));
    }
}
