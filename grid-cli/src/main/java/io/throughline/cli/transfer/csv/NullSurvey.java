package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.Spaces;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from the rows of a file what its common NULL markers mean in its columns of text. Not thread-safe.
 *
 * <p>A file shows that a marker is NULL by having it in a column whose type has no such value, or by leaving it without quotes in a
 * column whose other text has quotes that it does not need. R shows that for the whole file, because it quotes the header and all text.
 * A file with empty cells has another way to write NULL, so a marker that it has only in text is text. Where the rows show neither, the
 * survey refuses the file. Keys follow the same rules. They are seldom missing, so a marker that occurs only in keys is text, unless
 * several rows would then overwrite each other.
 *
 * <p>A file is surveyed to its end before a row is written. A pipe can only be surveyed as it is imported, so the survey refuses to go on
 * when a later row changes what an earlier one meant.
 */
final class NullSurvey {

    /** PHP and SQLite quote text for a space. */
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\p{L}\\p{N}@._-]++");

    /** Writers that quote all text leave these bare, and the table may still keep them as text. */
    private static final Pattern NUMBER_OR_TIME = Pattern.compile("-?\\d[-+.,: \\de]*+");

    private final CsvColumns columns;
    private final boolean escapes;
    private final boolean quotesNames;
    private final boolean likeMysqlClient;
    private final Consumer<String> say;

    /** By their spellings. */
    private final Map<String, Sightings> markers = new LinkedHashMap<>();

    private final Sightings empty = new Sightings();
    private final BitSet withNeedlessQuotes = new BitSet();
    private final BitSet withBareText = new BitSet();

    /** Whether a spelling was NULL in the columns of text, for each spelling that has been decided. */
    private final Map<String, Boolean> decided = new HashMap<>();

    private boolean sawQuotedText;
    private boolean saidEmptyIsNull;

    private record Cell(long line, int place) {}

    private static final class Sightings {
        private @Nullable Cell firstTyped;
        private boolean isKeyOfSeveralRows;

        /** The first in each column, by the column's place. */
        private final Map<Integer, Cell> inText = new LinkedHashMap<>();

        private final Map<Integer, Cell> inKeys = new LinkedHashMap<>();

        /** Keys may be numbers without quotes in a file whose text has quotes, so the other columns count first. */
        private Map<Integer, Cell> deciding() {
            return inText.isEmpty() ? inKeys : inText;
        }
    }

    NullSurvey(CsvColumns columns, CsvHeader header, Consumer<String> say) {
        this.columns = columns;
        this.quotesNames = header.quotesNames();
        this.escapes = header.dialect().isEscaped();
        this.likeMysqlClient = header.hasBareTabs();
        this.say = say;
    }

    void add(long line, List<CsvField> row) {
        add(line, row, columns.valuePlaces());
        add(
                line,
                row,
                columns.keyPlaces().stream()
                        .filter(place -> !row.get(place).isBlank())
                        .toList());
    }

    private void add(long line, List<CsvField> row, List<Integer> places) {
        for (int place : places) {
            CsvField field = row.get(place);
            String text = Spaces.strip(field.text());
            boolean isText = columns.holdsText(place);
            if (field.text().isEmpty() && !field.quoted()) {
                note(empty, new Cell(line, place), isText);
            } else if (escapes && text.equals(NullMarkers.ESCAPED)) {
                withBareText.set(place);
            } else if (isText ? NullMarkers.isCommon(text) : columns.isForeignMarker(place, text)) {
                Sightings seen = markers.computeIfAbsent(NullMarkers.spelling(field, escapes), key -> new Sightings());
                note(seen, new Cell(line, place), isText);
            } else if (isText && !withBareText.get(place)) {
                noteQuotes(place, field);
            }
        }
    }

    private void noteQuotes(int place, CsvField field) {
        if (field.quoted() && !escapes) {
            sawQuotedText = true;
            if (!withNeedlessQuotes.get(place)
                    && NEEDS_NO_QUOTES.matcher(field.text()).matches()) {
                withNeedlessQuotes.set(place);
            }
        } else if (!NUMBER_OR_TIME.matcher(field.text()).matches()) {
            withBareText.set(place);
        }
    }

    private void note(Sightings seen, Cell cell, boolean isText) {
        if (isText) {
            Map<Integer, Cell> cells = columns.keyPlaces().contains(cell.place()) ? seen.inKeys : seen.inText;
            boolean repeated = cells.putIfAbsent(cell.place(), cell) != null;
            seen.isKeyOfSeveralRows |= repeated && columns.keyPlaces().equals(List.of(cell.place()));
        } else if (seen.firstTyped == null) {
            seen.firstTyped = cell;
        }
    }

    /** @throws IllegalArgumentException if the rows so far leave a marker open, or contradict an earlier decision */
    NullMarkers decide() {
        if (markers.isEmpty() && empty.inText.isEmpty()) {
            return NullMarkers.EMPTY_CELL;
        }
        Set<String> nulls = new HashSet<>();
        markers.forEach((spelling, seen) -> {
            if (!seen.deciding().isEmpty() && isNull(spelling, seen)) {
                nulls.add(spelling);
            }
        });
        List<String> ofDatabases = new ArrayList<>(nulls);
        ofDatabases.retainAll(NullMarkers.OF_DATABASES);
        boolean emptyIsNull = escapes || empty.firstTyped != null || ofDatabases.isEmpty();
        if (emptyIsNull) {
            nulls.add("");
        }
        if (!empty.inText.isEmpty()) {
            Boolean earlier = decided.put("", emptyIsNull);
            if (earlier != null && earlier != emptyIsNull) {
                String option = NullMarkers.option(ofDatabases.isEmpty() ? "NULL" : ofDatabases.get(0));
                throw new IllegalArgumentException("the file has both empty cells and a marker for NULL, and the rows"
                        + " above did not show that. Pass " + option + " if an empty cell is an empty string, and"
                        + " --null '' too if it is NULL");
            }
            if (earlier == null && !emptyIsNull) {
                say.accept("An empty cell of text is read as an empty string, because the file writes NULL as "
                        + ofDatabases.get(0) + ". Pass " + NullMarkers.option(ofDatabases.get(0))
                        + " --null '' if both are NULL");
            }
            if (emptyIsNull && !escapes && empty.firstTyped == null) {
                sayEmptyIsNull();
            }
        }
        return new NullMarkers(nulls, false);
    }

    /** A file with a database's marker, or in the mysql client's layout, may mean an empty string. */
    private void sayEmptyIsNull() {
        markers.forEach((spelling, seen) -> {
            if (!saidEmptyIsNull && seen.firstTyped != null && NullMarkers.OF_DATABASES.contains(spelling)) {
                say.accept("An empty cell of text is read as NULL, although " + has(seen.firstTyped, spelling)
                        + ". Pass " + NullMarkers.option(spelling)
                        + " if it is an empty string, or --null '' if it is NULL");
                saidEmptyIsNull = true;
            }
        });
        if (!saidEmptyIsNull && likeMysqlClient) {
            say.accept(
                    "An empty cell of text is read as NULL. If the mysql client wrote the file, it is an empty string:"
                            + " pass --escapes --null NULL. If it is NULL, --null '' ends this note");
            saidEmptyIsNull = true;
        }
    }

    private boolean isNull(String spelling, Sightings seen) {
        Cell text = seen.deciding().values().iterator().next();
        Cell typed = seen.firstTyped;
        boolean quoted = spelling.startsWith("\"");
        boolean word = NullMarkers.WORDS.contains(quoted ? spelling.substring(1, spelling.length() - 1) : spelling);
        boolean amongQuoted = !quoted && quotesAllText(seen.deciding().keySet());
        boolean hasOtherNull = escapes || empty.firstTyped != null || !empty.inText.isEmpty();
        boolean isText = quoted || (!seen.isKeyOfSeveralRows && (word || hasOtherNull || seen.inText.isEmpty()));
        boolean isNull = amongQuoted || typed != null;
        boolean open = !amongQuoted && (typed != null ? word : !isText);
        Boolean earlier = decided.put(spelling, isNull);
        if (open || (earlier != null && earlier != isNull)) {
            throw new IllegalArgumentException(has(text, spelling) + ", which may be text or mean NULL"
                    + (typed == null ? "" : ", as it does in " + where(typed)) + ". Pass "
                    + NullMarkers.option(spelling) + " if it means NULL"
                    + (typed != null && word
                            ? ", and put quotes around the cells in which it is text"
                            : ", or " + asText() + " if it is text"));
        }
        if (earlier == null && isNull) {
            say.accept(spelling + " is read as NULL in all columns, because "
                    + (amongQuoted || typed == null
                            ? "the file's text has quotes"
                            : "it cannot be a value in " + where(typed))
                    + ". Pass " + asText() + " if it is text in " + where(text));
        } else if (earlier == null && !quoted) {
            say.accept(has(text, spelling) + ", which is read as text in all columns of text. Pass "
                    + NullMarkers.option(spelling) + " if it means NULL, or " + asText() + " if it is text");
        }
        return isNull;
    }

    private boolean quotesAllText(Set<Integer> places) {
        return (quotesNames && sawQuotedText && withBareText.isEmpty())
                || (places.stream().noneMatch(withBareText::get)
                        && places.stream().anyMatch(withNeedlessQuotes::get));
    }

    /** Returns the option that leaves only the format's own marker. */
    private String asText() {
        return NullMarkers.EMPTY_CELL.options(escapes);
    }

    private String has(Cell cell, String spelling) {
        return where(cell) + " has " + spelling;
    }

    private String where(Cell cell) {
        return "the column '" + Excerpt.of(columns.name(cell.place())) + "' of line " + cell.line();
    }
}
