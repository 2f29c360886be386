package io.throughline.mapstore.table.user;

import io.throughline.mapstore.table.TargetColumns;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A key that is sent as a text: a JSON array for several columns, or the text of one column such as a date. No index has that text, so
 * conditions compare its parts.
 */
record SpeltColumns(List<PartSql> parts) implements KeySql {

    @Override
    public String value() {
        return parts.stream().map(PartSql::compared).collect(Collectors.joining(", ", "(", ")"));
    }

    @Override
    public String order() {
        return parts.stream().map(part -> TargetColumns.column(part.column())).collect(Collectors.joining(", "));
    }

    /** Unlike a cast to text, JSON prints a date in the same way with any DateStyle. */
    @Override
    public String sent() {
        String array =
                parts.stream().map(PartSql::printed).collect(Collectors.joining(", ", "jsonb_build_array(", ")"));
        return parts.size() == 1 ? "(" + array + " ->> 0)" : array + "::text";
    }

    @Override
    public String bound(String key) {
        return "(SELECT " + String.join(", ", columnsOf("given.key")) + " FROM (SELECT " + key
                + "::text) AS given (key))";
    }

    @Override
    public List<String> columnsOf(String key) {
        return converted(key, PartSql::parsed);
    }

    private List<String> converted(String key, BiFunction<PartSql, String, String> conversion) {
        return IntStream.range(0, parts.size())
                .mapToObj(index -> conversion.apply(
                        parts.get(index), parts.size() == 1 ? key : "(" + key + "::jsonb ->> " + index + ")"))
                .toList();
    }

    @Override
    public String is(String key) {
        return equal(converted(key, PartSql::sought));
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
        List<String> nulls =
                parts.stream().map(part -> "(SELECT " + part.typedNull() + ")").toList();
        return "(" + is("source.key") + " OR " + equal(nulls) + ")";
    }

    private String equal(List<String> values) {
        return IntStream.range(0, parts.size())
                .mapToObj(index -> parts.get(index).compared() + " = " + values.get(index))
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
