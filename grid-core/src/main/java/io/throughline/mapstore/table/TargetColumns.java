package io.throughline.mapstore.table;

import io.throughline.mapstore.config.TableShape.Column;
import java.util.List;
import java.util.stream.Collectors;

/** Names the columns of a user's table in SQL that calls the table {@code target}. */
public final class TargetColumns {

    private TargetColumns() {}

    public static String column(Column column) {
        return "target." + column.quotedName();
    }

    /**
     * Returns a text that is made of these columns while the time zone is UTC. Only that setting reaches the times inside ranges and
     * composite values. PostgreSQL computes an array's elements in their order, and the last one brings back the database's zone.
     * {@code OFFSET 0} has a view's columns computed before all that. The expression is volatile, so PostgreSQL does not merge a subquery
     * that selects it into the outer query.
     */
    public static String inUtc(List<Column> columns, String text) {
        return "(SELECT (ARRAY[set_config('TimeZone', 'UTC', true), " + text
                + ", set_config('TimeZone', NULL, true)])[2] FROM (SELECT "
                + columns.stream().map(TargetColumns::column).collect(Collectors.joining(", "))
                + " OFFSET 0) AS target)";
    }
}
