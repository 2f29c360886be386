package io.throughline.mapstore.statement;

import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.writer.WriterRow;
import io.throughline.mapstore.writer.WriterStamp;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the rows of many keys of one table, and the reader's own row as a writer in the same snapshot. */
public record LoadStatement(MapTable table) {

    /**
     * @param columns the {@code value} column of each key that has one: a {@code byte[]} for bytea, else a {@code String}
     * @param sizes the size in bytes of each key's value, also of those that were too large to be among the columns
     */
    public record Reply(WriterRow writer, Map<String, Object> columns, Map<String, Integer> sizes) {

        /** Whether the rows may be used: a fenced member, or an older epoch, must not fill the cache. */
        public boolean valid(WriterStamp stamp) {
            return !writer.fenced() && writer.epoch() == stamp.epoch();
        }

        /** With the rows of other keys, which were read later. */
        public Reply and(Reply later) {
            Map<String, Object> all = new HashMap<>(columns);
            all.putAll(later.columns);
            Map<String, Integer> allSizes = new HashMap<>(sizes);
            allSizes.putAll(later.sizes);
            return new Reply(later.writer, all, allSizes);
        }
    }

    /** @param largest of a value with more bytes than this, only the size is read */
    public Reply execute(Connection connection, WriterStamp stamp, List<String> keys, int largest) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(table.select())) {
            statement.setInt(1, largest);
            statement.setArray(2, connection.createArrayOf("text", keys.toArray(String[]::new)));
            statement.setObject(3, stamp.member());
            try (ResultSet rows = statement.executeQuery()) {
                return reply(rows);
            }
        }
    }

    Reply reply(ResultSet rows) throws SQLException {
        WriterRow writer = WriterRow.MISSING;
        Map<String, Object> columns = new HashMap<>();
        Map<String, Integer> sizes = new HashMap<>();
        while (rows.next()) {
            writer = new WriterRow(rows.getLong(3), rows.getBoolean(4));
            String key = rows.getString(1);
            if (key != null) {
                sizes.put(key, rows.getInt(5));
                Object column = table.format() == ValueFormat.BINARY ? rows.getBytes(2) : rows.getString(2);
                if (column != null) {
                    columns.put(key, column);
                }
            }
        }
        return new Reply(writer, columns, sizes);
    }
}
