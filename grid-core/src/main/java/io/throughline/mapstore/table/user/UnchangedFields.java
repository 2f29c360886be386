package io.throughline.mapstore.table.user;

import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.TargetColumns;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a value that was read and put back from changing its row. unchanged_fields.py does the same for Python.
 *
 * <p>A document says less than its row: it has one null for SQL's and JSON's, no bounds of arrays, and no padding. An application's parser
 * also loses trailing zeros, the sign of a zero, and the spelling of a {@code json} column. So an update keeps a column whose field is
 * equal to the one that a get returns. The SQL calls the row {@code target}, and the row that the value describes {@code source.fields}.
 */
final class UnchangedFields {

    private static final Set<Kind> LOSING = EnumSet.of(Kind.REAL, Kind.DOUBLE, Kind.NUMERIC, Kind.JSON, Kind.OTHER);

    /** Finds what a json column may hold although jsonb may refuse it: some escapes, and an exponent of four digits or more. */
    private static final String BEYOND_JSONB = "'\\\\u(0000|d[89a-f])|[0-9]e[+-]*[0-9]{4,}\\s*([],}]|$)'";

    private UnchangedFields() {}

    static String field(Column column) {
        return "(source.fields)." + column.quotedName();
    }

    /** Returns what an update assigns to a column, which is {@code changed} unless its field is unchanged. */
    static String keptOr(Column column, String changed) {
        if (!column.array() && !LOSING.contains(column.kind())) {
            return changed;
        }
        return "CASE WHEN " + isUnchanged(column) + " THEN " + TargetColumns.column(column) + refuseRounded(column)
                + " ELSE " + changed + " END";
    }

    /** Returns the condition that the row already has what a JSON text would write. It reads no column that the map omits. */
    static String holds(TableShape shape, String json) {
        return "EXISTS (SELECT FROM (SELECT " + UserLayout.fieldsOf(shape.name(), json)
                + " AS fields, ARRAY(SELECT json_object_keys("
                + json + "::json)) AS names OFFSET 0) AS source WHERE true"
                + shape.columns().stream()
                        .filter(Column::writable)
                        .map(column -> " AND (" + SqlTerms.literal(column.name()) + " <> ALL (source.names) OR "
                                + isUnchanged(column) + ")")
                        .collect(Collectors.joining())
                + ")";
    }

    /** These expressions are valid for every type, because the column may have got another one since it was looked up. */
    private static String isUnchanged(Column column) {
        String stored = TargetColumns.column(column) + UserLayout.readableCast(column);
        String given = field(column) + UserLayout.readableCast(column);
        String equal = "coalesce(to_jsonb(%s), 'null') = coalesce(to_jsonb(%s), 'null')".formatted(stored, given);
        if (column.kind() != Kind.JSON || !column.type().name().equals("json")) {
            return equal;
        }
        // Unlike jsonb, such a column keeps the order of names, so another order is a change.
        return """
                CASE WHEN concat(%1$s, ',', %2$s) ~* %3$s THEN btrim(%1$s::text, E' \\t\\n\\r') = btrim(%2$s::text, E' \\t\\n\\r')
                ELSE %4$s AND %5$s = %6$s END""".formatted(stored, given, BEYOND_JSONB, equal, names(stored), names(given));
    }

    private static String names(String json) {
        return "ARRAY(SELECT part[1]::jsonb FROM regexp_matches(" + json
                + "::text, '(\"([^\"\\\\]|\\\\.)*\")\\s*(:*)', 'g') AS part WHERE part[3] = ':')";
    }

    /**
     * Returns a branch that fails if the field is the column's number after a trip through a double, and is spelt as doubles are. The
     * application may also mean that number, so the column can be neither kept nor changed. Only a failing cast lets plain SQL raise an error.
     */
    private static String refuseRounded(Column column) {
        if (column.kind() == Kind.JSON || (column.kind() == Kind.NUMERIC && column.array())) {
            return refuseRoundedInside(column);
        }
        if (column.kind() != Kind.NUMERIC) {
            return "";
        }
        return """
                 WHEN CASE WHEN length(%1$s::text) > 16 AND substring(%1$s::text FROM '^-*[0-9.]{17,255}$')::float8::text::numeric
                    = substring((source.document::json -> %2$s)::text FROM '^(-*[0-9]+[.](0|[0-9]*[1-9])|-*[0-9.]+[eE].{1,4})$')::numeric
                THEN concat(%3$s, %1$s, ' to a double. Leave its field out, or send the number as a string')::numeric END IS NOT NULL THEN %1$s""".formatted(
                        TargetColumns.column(column),
                        SqlTerms.literal(column.name()),
                        SqlTerms.literal("the value rounds " + column.name() + " = "));
    }

    /**
     * Does the same for an array or a document. The branch fails if the field has lost a number of the column, and has gained that number's
     * double. It counts numbers wherever they stand, so it also notices a rounding beside a real change. It skips strings, and numbers that
     * a double might not hold.
     */
    private static String refuseRoundedInside(Column column) {
        return """
                 WHEN CASE WHEN %1$s::text ~ '[0-9.]{17}' THEN (
                    SELECT concat(%3$s, min(number) FILTER (WHERE lost > 0), ' to a double. Leave its field out, or send all digits')
                    FROM (SELECT number, sum(side) AS lost, bool_or(side < 0 AND part[3] ~ '[.](0|[0-9]*[1-9])$|[eE]') AS spelt_as_double
                        FROM (VALUES (1, to_json(%1$s)::text), (-1, (source.document::json -> %2$s)::text)) AS sides (side, content),
                            regexp_matches(content, '("([^"\\\\]|\\\\.)*")|(-*[0-9][0-9.eE+-]*)', 'g') AS part,
                            CAST(substring(part[3] FROM '^(-*[0-9.]{1,200}([eE][+-]*[0-9]{1,2})*)$') AS numeric) AS number
                        GROUP BY number) AS numbers
                    GROUP BY number::float8
                    HAVING bool_or(lost > 0) AND bool_or(lost < 0 AND spelt_as_double AND number = number::float8::text::numeric)
                LIMIT 1)::numeric END IS NOT NULL THEN %1$s""".formatted(
                        TargetColumns.column(column),
                        SqlTerms.literal(column.name()),
                        SqlTerms.literal("the value rounds a number in " + column.name() + " from "));
    }
}
