package io.throughline.mapstore.table;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** One shard's list of the maps that have interceptors (docs/guides/interceptors.md). Thread-safe. */
public final class InterceptorMarks {

    public static final String TABLE = "throughline.intercepted_map";

    private volatile boolean installed;

    /** A client may be upgraded before its shards are, so this asks again until it has found the table. */
    public boolean isInstalled(Connection connection) throws SQLException {
        if (!installed
                && Sql.of("SELECT has_table_privilege(to_regclass('" + TABLE + "'), 'SELECT')::int")
                                .number(connection)
                        == 1) {
            installed = true;
        }
        return installed;
    }

    /** Returns a condition that holds if the map is on the list. */
    public Sql condition(Connection connection, String map) throws SQLException {
        return isInstalled(connection)
                ? Sql.of("EXISTS (SELECT FROM " + TABLE + " WHERE map = ?)").with(map)
                : Sql.of("false");
    }

    public boolean has(Connection connection, String map) throws SQLException {
        return condition(connection, map).between("SELECT (", ")::int").number(connection) == 1;
    }

    public List<String> all(Connection connection) throws SQLException {
        if (!isInstalled(connection)) {
            return List.of();
        }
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
