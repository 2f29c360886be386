package io.throughline.mapstore.table.user;

import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.table.CursorScans;
import io.throughline.mapstore.table.JsonIndex;
import io.throughline.mapstore.table.JsonIndexes;
import io.throughline.mapstore.table.ScannedRow;
import io.throughline.mapstore.table.Selection;
import io.throughline.mapstore.table.Sql;
import java.sql.Connection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The queries that scan a user's table.
 *
 * @param filtered the columns whose comparisons PostgreSQL can make before Hazelcast does
 */
record UserScans(UserLayout layout, List<JsonIndex> filtered) implements CursorScans.Queries {

    @Override
    public Sql entries() {
        return Sql.of(layout.entries());
    }

    @Override
    public String key() {
        return layout.key().order();
    }

    @Override
    public String isAfterKey() {
        return layout.key().value() + " > " + layout.key().bound("?");
    }

    /** A user may not read the whole row if the map omits a column. */
    private String size() {
        return layout.shape().columns().stream()
                .map(column -> "target." + TableShape.quoted(column.name()))
                .collect(Collectors.joining(", ", "pg_column_size(ROW(", "))"));
    }

    @Override
    public Sql select(Connection connection, Selection selection, int largest) {
        String select = "SELECT " + layout.readKey() + ", " + ScannedRow.NO_PARTITION + ", ";
        String all = selection.withValues()
                ? select + "octet_length(made.document), CASE WHEN octet_length(made.document) <= " + largest
                        + " THEN made.document END FROM " + layout.table() + ", LATERAL (SELECT " + layout.document()
                        + " AS document OFFSET 0) AS made WHERE " + layout.hasKey()
                : select + size() + layout.entries();
        return selection
                .filter()
                .condition(filtered)
                .filter(condition -> condition.parameters().size() <= JsonIndexes.MAX_PARAMETERS)
                .map(condition -> condition.between(all + " AND ", ""))
                .orElseGet(() -> Sql.of(all));
    }
}
