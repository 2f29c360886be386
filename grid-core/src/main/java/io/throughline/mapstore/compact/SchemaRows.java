package io.throughline.mapstore.compact;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/** Reads the table in which each shard keeps the Compact schemas of the whole grid. */
public final class SchemaRows {

    public static final String TABLE = "throughline.compact_schema";

    private SchemaRows() {}

    /** Returns the rows as they are. Nothing checks here that an id fits its schema. */
    public static List<CompactSchema> read(Connection connection) throws SQLException {
        return Queries.prepared(
                        connection, "SELECT id, type_name, field_names, field_kinds FROM " + TABLE + " ORDER BY id")
                .list(row -> new CompactSchema(row.getLong(1), row.getString(2), texts(row, 3), texts(row, 4)));
    }

    private static List<String> texts(ResultSet row, int index) throws SQLException {
        return Arrays.stream((Object[]) row.getArray(index).getArray())
                .map(String::valueOf)
                .toList();
    }
}
