package io.throughline.cli.transfer;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.ValueType;
import java.time.DateTimeException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a CSV cell into the JSON that the members take for a column of its type. */
record CellText(NumberText numbers, TimeText times) {

    static final String NULL = "null";

    /** These mean NULL in a column whose type has no such value. */
    private static final Set<String> NULLS = Set.of("", "NULL", "\\N");

    /** PostgreSQL's words, and those of spreadsheets in some languages. */
    private static final Set<String> TRUE =
            Set.of("true t yes y on 1 wahr ja vrai oui verdadero sí si vero verdadeiro sim waar".split(" ", -1));

    private static final Set<String> FALSE =
            Set.of("false f no n off 0 falsch nein faux non falso não onwaar nee".split(" ", -1));

    /** The members check the spelling of these, so they take an array of them only as a JSON array. */
    private static final Set<Kind> CHECKED_BY_MEMBERS =
            Set.of(Kind.DATE, Kind.TIME, Kind.TIMESTAMP, Kind.TIMESTAMPTZ, Kind.BYTEA);

    private static final Pattern NOT_FINITE = Pattern.compile("(?i)nan|[-+]?inf(inity)?");
    private static final Pattern HEX = Pattern.compile("\\\\x\\p{XDigit}*+");
    private static final Pattern WITH_BOUNDS = Pattern.compile("\\[[-\\d:\\[\\]]++=\\{");

    /** Of the elements of those kinds, only bytes have an escape, and none has a quote. */
    private static final Pattern ELEMENT = Pattern.compile("\"([^\"]*+)\"|[^{},\"\\s][^{},\"]*+");

    /** @throws IllegalArgumentException if the cell does not fit the column, or could mean two values */
    String json(Column column, CsvField cell) {
        String text = cell.text();
        if (text.isEmpty() && !cell.quoted()) {
            return NULL;
        }
        try {
            return column.array() ? array(column.kind(), Spaces.strip(text)) : scalar(column.kind(), text);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException(
                    "the column '" + Excerpt.of(column.name()) + "' has '" + Excerpt.of(text) + "': " + e.getMessage(),
                    e);
        }
    }

    private String scalar(Kind kind, String cell) {
        String text = Spaces.strip(cell);
        if (kind != Kind.TEXT && kind != Kind.OTHER && NULLS.contains(text)) {
            return NULL;
        }
        return switch (kind) {
            case TEXT, OTHER -> quoted(cell);
            case UUID -> quoted(text);
            case BOOLEAN -> truth(text.toLowerCase(Locale.ROOT));
            case SMALLINT, INTEGER, BIGINT -> numbers.wholeNumber(text);
            case REAL, DOUBLE, NUMERIC -> NOT_FINITE.matcher(text).matches() ? quoted(text) : numbers.number(text);
            case BYTEA -> bytes(text);
            case JSON -> checked(text);
            case DATE -> quoted(times.date(text));
            case TIME -> quoted(times.timeOfDay(text));
            case TIMESTAMP -> quoted(times.localTimestamp(text));
            case TIMESTAMPTZ -> quoted(times.timestamp(text));
        };
    }

    private String array(Kind kind, String text) {
        if (NULLS.contains(text)) {
            return NULL;
        }
        boolean withBounds = WITH_BOUNDS.matcher(text).lookingAt();
        if (text.startsWith("[") && !withBounds) {
            return checked(text);
        }
        if (!text.startsWith("{") && !withBounds) {
            throw new IllegalArgumentException("it is no array. Write one as {1,2} or as [1,2]");
        }
        if (!CHECKED_BY_MEMBERS.contains(kind)) {
            // json_populate_record hands a string to the input function of the array's type.
            return quoted(text);
        }
        if (withBounds) {
            throw new IllegalArgumentException("an array of times or bytes must begin at index 1. Remove its bounds");
        }
        return checked(ELEMENT.matcher(text)
                .replaceAll(element -> Matcher.quoteReplacement(scalar(
                        kind,
                        element.group(1) == null
                                ? element.group()
                                : element.group(1).replace("\\\\", "\\"))))
                .replace('{', '[')
                .replace('}', ']'));
    }

    private static String truth(String word) {
        if (!TRUE.contains(word) && !FALSE.contains(word)) {
            throw new IllegalArgumentException("it is no boolean. Write true or false, yes or no, or 1 or 0");
        }
        return Boolean.toString(TRUE.contains(word));
    }

    private static String bytes(String text) {
        if (!HEX.matcher(text).matches()) {
            throw new IllegalArgumentException("bytes must be hexadecimal and begin with \\x, as in \\x00ff");
        }
        return quoted(text);
    }

    /** Unchecked, a cell could end its field and add others to the document. */
    private static String checked(String json) {
        try {
            ValueType.of(ValueFormat.JSON).check(new HazelcastJsonValue(json), Integer.MAX_VALUE);
            return json;
        } catch (InvalidRowException e) {
            throw new IllegalArgumentException(Excerpt.of(String.valueOf(e.getMessage())), e);
        }
    }

    static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
