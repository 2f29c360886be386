package io.throughline.mapstore.table;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** One shard's list of the maps that have interceptors (docs/guides/interceptors.md). Stateless. */
public final class InterceptorMarks {

    public static final String TABLE = "throughline.intercepted_map";

    private InterceptorMarks() {}

    /** Returns a condition that holds if the map is on the list. */
    public static Sql condition(String map) {
        return Sql.of("EXISTS (SELECT FROM " + TABLE + " WHERE map = ?)").with(map);
    }

    public static boolean has(Connection connection, String map) throws SQLException {
        return condition(map).between("SELECT (", ")::int").number(connection) == 1;
    }

    public static List<String> all(Connection connection) throws SQLException {
        return Queries.prepared(connection, "SELECT ARRAY(SELECT map FROM " + TABLE + ")")
                .one(row -> List.of((String[]) row.getArray(1).getArray()));
    }

    /** An existing row is written again, because only a commit that writes waits for a standby. */
    public static Sql set(String map, boolean marked) {
        String sql = marked
                ? "INSERT INTO " + TABLE + " SELECT ? WHERE " + SqlTerms.MAY_WRITE
                        + " ON CONFLICT (map) DO UPDATE SET map = excluded.map"
                : "DELETE FROM " + TABLE + " WHERE map = ? AND " + SqlTerms.MAY_WRITE;
        return Sql.of(sql).with(map);
    }
}
