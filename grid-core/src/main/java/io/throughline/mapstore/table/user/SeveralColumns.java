package io.throughline.mapstore.table.user;

import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.table.TargetColumns;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A key of several columns, which is sent as the text of a JSON array. No index has that text, so conditions compare its parts. */
record SeveralColumns(List<Column> columns) implements KeySql {

    @Override
    public String value() {
        return "(" + order() + ")";
    }

    @Override
    public String order() {
        return columns.stream().map(TargetColumns::column).collect(Collectors.joining(", "));
    }

    @Override
    public String sent() {
        return columns.stream()
                .map(SeveralColumns::printed)
                .collect(Collectors.joining(", ", "jsonb_build_array(", ")::text"));
    }

    /** JSON would show a time in the session's zone. The pattern leaves "infinity" as it is. */
    private static String printed(Column column) {
        String value = TargetColumns.column(column) + "::" + type(column);
        return column.kind() == Kind.TIMESTAMPTZ
                ? "regexp_replace(to_jsonb(" + value + " AT TIME ZONE 'UTC') #>> '{}', '(?<=[0-9])$', '+00:00')"
                : value;
    }

    private static String type(Column column) {
        return column.kind() == Kind.SMALLINT ? "integer" : column.kind().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String bound(String key) {
        return "(SELECT " + String.join(", ", columnsOf("given.key")) + " FROM (SELECT " + key
                + "::text) AS given (key))";
    }

    @Override
    public List<String> columnsOf(String key) {
        return IntStream.range(0, columns.size())
                .mapToObj(index -> "(" + key + "::jsonb ->> " + index + ")::" + type(columns.get(index)))
                .toList();
    }

    @Override
    public String is(String key) {
        return equal(columnsOf(key));
    }

    /**
     * MERGE and DELETE have no LATERAL. Given plain equalities, a plan for a small table hashes or merges all of it. An OR allows only a
     * nested loop. Its second half is never true, but the planner cannot know that, and the index serves both halves. The form {@code = ANY}
     * would not do, because before version 17 PostgreSQL may search the index by its first column alone.
     */
    @Override
    public String joinsSource(UserStatements.Arrays arrays) {
        return joinsSource();
    }

    private String joinsSource() {
        List<String> nulls = columns.stream()
                .map(column -> "(SELECT NULL::" + type(column) + ")")
                .toList();
        return "(" + is("source.key") + " OR " + equal(nulls) + ")";
    }

    private String equal(List<String> parts) {
        return IntStream.range(0, columns.size())
                .mapToObj(index -> TargetColumns.column(columns.get(index)) + " = " + parts.get(index))
                .collect(Collectors.joining(" AND "));
    }

    @Override
    public String amongKeys(String query) {
        return "USING (" + query + " OFFSET 0) AS source WHERE " + joinsSource();
    }

    @Override
    public String forKeys(String select, String array, String further) {
        return "SELECT found.* FROM (SELECT DISTINCT unnest(" + array + ")) AS wanted (key), LATERAL (" + select
                + " WHERE " + is("wanted.key") + further + " OFFSET 0) AS found";
    }
}
