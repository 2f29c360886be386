package io.throughline.admin.move;

import io.throughline.mapstore.compact.SchemaRows;
import io.throughline.mapstore.table.InterceptorMarks;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/** Copies what every shard should know, but only one may have been told: fences, Compact schemas and the marks of intercepted maps. */
final class SharedRecords {

    /** Members lock these rows in the same order. */
    private static final String FENCE =
            "(member) DO UPDATE SET fenced = true, fenced_by = excluded.fenced_by, fenced_at = excluded.fenced_at";

    private SharedRecords() {}

    static void copy(Session from, Session to) throws SQLException {
        copy(from, to, SchemaRows.TABLE, "id", "true", "DO NOTHING");
        copy(from, to, InterceptorMarks.TABLE, "map", "true", "DO NOTHING");
        copy(from, to, "throughline.writer", "member", "fenced", FENCE);
    }

    private static void copy(Session from, Session to, String table, String key, String wanted, String onConflict)
            throws SQLException {
        String keys = "SELECT " + key + "::text FROM " + table + " WHERE " + wanted;
        Set<String> missing = new HashSet<>(from.texts(keys));
        if (!missing.isEmpty()) {
            to.texts(keys).forEach(missing::remove);
        }
        if (!missing.isEmpty()) {
            String rows = from.texts(
                            "SELECT coalesce(json_agg(record), '[]') FROM " + table + " AS record WHERE " + key
                                    + "::text = ANY (?)",
                            (Object) missing.toArray(String[]::new))
                    .get(0);
            to.execute(
                    "INSERT INTO %1$s SELECT * FROM json_populate_recordset(NULL::%1$s, ?::json) ORDER BY %2$s ON CONFLICT %3$s"
                            .formatted(table, key, onConflict),
                    rows);
        }
    }
}
