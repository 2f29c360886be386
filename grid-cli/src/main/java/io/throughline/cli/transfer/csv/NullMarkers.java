package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.Spaces;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How one CSV file writes NULL. A marker is spelled as in the file, so {@code NULL} and {@code "NULL"} are two markers.
 *
 * @param spellings what is NULL even in a column of text; the empty string stands for an empty cell without quotes
 * @param named whether the user has named them. If not, every common marker is NULL in a column whose type has no such value
 */
public record NullMarkers(Set<String> spellings, boolean named) {

    /** As PostgreSQL writes CSV. */
    public static final NullMarkers EMPTY_CELL = new NullMarkers(Set.of(""), false);

    /** NULL in COPY's text format, where an empty cell is an empty string unless the user names it. */
    static final String ESCAPED = "\\N";

    /** Databases and programs write these, and an empty cell beside them is an empty string. */
    static final Set<String> OF_DATABASES = Set.of("NULL", "null", "\\N", "(null)", "(NULL)", "<null>", "[NULL]");

    /** These are often real text too. NA is Namibia's code, for example. */
    static final Set<String> WORDS = Set.of("NA", "N/A", "n/a", "Null", "None", "nil", "NaN", "nan");

    private static final Set<String> OF_SPREADSHEETS = Set.of("#N/A", "#NULL!", "<NA>", "NaT");

    public static NullMarkers named(Collection<String> spellings) {
        return new NullMarkers(spellings.stream().map(Spaces::strip).collect(Collectors.toUnmodifiableSet()), true);
    }

    static boolean isCommon(String text) {
        return OF_DATABASES.contains(text) || WORDS.contains(text) || OF_SPREADSHEETS.contains(text);
    }

    /** @param escapes whether the file is in COPY's text format, which has no quotes */
    static String spelling(CsvField cell, boolean escapes) {
        String text = Spaces.strip(cell.text());
        if (text.isEmpty()) {
            return cell.quoted() ? '"' + cell.text() + '"' : cell.text();
        }
        return cell.quoted() && !escapes ? '"' + cell.text() + '"' : text;
    }

    /**
     * With escapes, {@link CsvFields} has turned {@code \N} into an empty cell, which is NULL whatever else is.
     * A cell that still has these characters was escaped in the file, and is text.
     */
    boolean match(CsvField cell, boolean escapes) {
        String spelling = spelling(cell, escapes);
        if (escapes && cell.text().isEmpty()) {
            return !cell.quoted() || (named && spellings.contains(""));
        }
        return spellings.contains(spelling) && !(escapes && spelling.equals(ESCAPED));
    }

    /** Returns the options that name these markers. */
    public String options(boolean escapes) {
        return spellings.stream()
                .map(spelling -> spelling.isEmpty() && escapes && !named ? ESCAPED : spelling)
                .sorted()
                .map(NullMarkers::option)
                .collect(Collectors.joining(" "));
    }

    /** Returns the option that names this marker, quoted for a shell. */
    static String option(String spelling) {
        return "--null " + (spelling.matches("[A-Za-z/]+") ? spelling : "'" + spelling + "'");
    }
}
