package io.throughline.cli.transfer.csv;

import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.cli.shards.SqlType;
import io.throughline.cli.shards.SqlType.ArrayOf;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.JsonText;
import io.throughline.cli.transfer.Spaces;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.ValueType;
import java.time.DateTimeException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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

    /** MySQL writes a BIT(1) as a byte, and its client does so in hexadecimal with --binary-as-hex. */
    private static final Map<String, String> BITS = Map.of("\0", "0", "\1", "1", "0x00", "0", "0x01", "1");

    private static final Set<Kind> TAKING_BITS = Set.of(Kind.BOOLEAN, Kind.SMALLINT, Kind.INTEGER, Kind.BIGINT);

    private static final Pattern HEX = Pattern.compile("\\\\x\\p{XDigit}*+");

    /** @throws IllegalArgumentException if the cell does not fit the column, or could mean two values */
    String json(Column column, SqlType type, CsvField cell) {
        String text = cell.text();
        if (text.isEmpty() && !cell.quoted()) {
            return NULL;
        }
        try {
            if (!holdsText(column, type) && NULLS.contains(Spaces.strip(text))) {
                return NULL;
            }
            return column.array() && type instanceof ArrayOf array
                    ? array(column.kind(), array, Spaces.strip(text))
                    : scalar(
                            column.kind(),
                            type,
                            TAKING_BITS.contains(column.kind()) ? BITS.getOrDefault(text, text) : text);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException(
                    "the column '" + Excerpt.of(column.name()) + "' has '" + Excerpt.of(text) + "': " + e.getMessage(),
                    e);
        }
    }

    /** Whether a word such as NULL could be a value of the column. */
    static boolean holdsText(Column column, SqlType type) {
        Kind kind = column.kind();
        return !column.array() && (kind == Kind.TEXT || (kind == Kind.OTHER && !type.isLocalized()));
    }

    private SqlText values() {
        return new SqlText(numbers, times);
    }

    private String scalar(Kind kind, SqlType type, String cell) {
        String text = Spaces.strip(cell);
        return switch (kind) {
            case TEXT, OTHER, DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> JsonText.quoted(values().rewrite(type, cell));
            case UUID -> JsonText.quoted(text);
            case BOOLEAN -> truth(text.toLowerCase(Locale.ROOT));
            case SMALLINT, INTEGER, BIGINT -> numbers.wholeNumber(text);
            case REAL, DOUBLE, NUMERIC ->
                SqlText.NOT_FINITE.matcher(text).matches() ? JsonText.quoted(text) : values().rewrite(type, text);
            case BYTEA -> JsonText.quoted(bytes(text));
            case JSON -> checked(text);
        };
    }

    private String array(Kind kind, ArrayOf type, String text) {
        boolean withBounds = Literal.hasBounds(text);
        if (text.startsWith("[") && !withBounds) {
            return type.isLocalized() ? new JsonArrayText(values()).rewrite(type, checked(text)) : checked(text);
        }
        if (!text.startsWith("{") && !withBounds) {
            throw new IllegalArgumentException("it is no array. Write one as {1,2} or as [1,2]");
        }
        if (!CHECKED_BY_MEMBERS.contains(kind)) {
            // json_populate_record hands a string to the input function of the array's type.
            return JsonText.quoted(values().rewrite(type, text));
        }
        if (withBounds) {
            throw new IllegalArgumentException("an array of times or bytes must begin at index 1. Remove its bounds");
        }
        // Apart from its braces, a rewritten array of these kinds is JSON.
        String literal = kind == Kind.BYTEA ? arrayOfBytes(text) : values().rewrite(type, text);
        return checked(literal.replace('{', '[').replace('}', ']'));
    }

    /** PostgreSQL doubles the backslash of each element, and people do not. */
    private static String arrayOfBytes(String text) {
        return Literal.array(text.replaceAll("(?<!\\\\)\\\\x", "\\\\$0"), element -> bytes(Spaces.strip(element)));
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
        return text;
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
}
