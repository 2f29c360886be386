package io.throughline.mapstore.table.user;

import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.TargetColumns;
import java.util.Locale;

/**
 * Converts between one column of a key and its text. A parameter {@code text} is SQL for that text.
 *
 * <p>An enum's type is never named, because that would need a right on its schema. Its labels are read by each statement, so a new one
 * needs no restart.
 */
record PartSql(String table, Column column) {

    /** Returns the row's value in a form that has operators, and that the column's index serves. */
    String compared() {
        return withoutDomain(TargetColumns.column(column));
    }

    /** Returns the row's value as JSON must be given it. The cast of a char(n) to text removes its padding. */
    String printed() {
        String value = TargetColumns.column(column) + "::" + (column.kind() == Kind.OTHER ? "text" : type());
        // JSON would show a time in the session's zone. The pattern leaves "infinity" as it is.
        return column.kind() == Kind.TIMESTAMPTZ
                ? "regexp_replace(to_jsonb(" + value + " AT TIME ZONE 'UTC') #>> '{}', '(?<=[0-9])$', '+00:00')"
                : value;
    }

    /** Returns the value for a text, or raises PostgreSQL's error for a label that an enum lacks. */
    String parsed(String text) {
        if (!column.type().isEnum()) {
            return text + "::" + type();
        }
        String json = "json_build_object(" + SqlTerms.literal(column.name()) + ", " + text + ")";
        return withoutDomain("(" + UserLayout.fieldsOf(table, json) + ")." + column.quotedName());
    }

    /** As {@link #parsed}, but an unknown label is null. It then matches no row, and does not fail the other keys of its statement. */
    String sought(String text) {
        return column.type().isEnum()
                ? "(SELECT enum_range(%1$s))[array_position((SELECT enum_range(%1$s)::text[]), %2$s)]"
                        .formatted(typedNull(), text)
                : parsed(text);
    }

    String typedNull() {
        return column.type().isEnum()
                ? withoutDomain("(NULL::" + table + ")." + column.quotedName())
                : "NULL::" + type();
    }

    /** A domain of an enum has no operators. A CASE without ELSE has the base type, and the planner removes it again. */
    private String withoutDomain(String value) {
        return column.type().isEnum() ? "CASE WHEN true THEN " + value + " END" : value;
    }

    /** Unlike a cast to char(n), one to bpchar cuts nothing off. */
    private String type() {
        if (column.type().isPadded()) {
            return "bpchar";
        }
        return column.kind() == Kind.SMALLINT ? "integer" : column.kind().name().toLowerCase(Locale.ROOT);
    }
}
