package io.throughline.mapstore.compact;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the table in which each shard keeps the Compact schemas of the whole grid. */
public final class SchemaRows {

    public static final String TABLE = "throughline.compact_schema";

    private SchemaRows() {}

    /** Returns the rows as they are. Nothing checks here that an id fits its schema. */
    public static List<CompactSchema> read(Connection connection) throws SQLException {
        List<CompactSchema> schemas = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(
                        "SELECT id, type_name, field_names, field_kinds FROM " + TABLE + " ORDER BY id");
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                schemas.add(new CompactSchema(rows.getLong(1), rows.getString(2), texts(rows, 3), texts(rows, 4)));
            }
        }
        return schemas;
    }

    private static List<String> texts(ResultSet row, int index) throws SQLException {
        return Arrays.stream((Object[]) row.getArray(index).getArray())
                .map(String::valueOf)
                .toList();
    }
}
