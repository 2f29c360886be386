package io.throughline.mapstore.table;

import io.throughline.mapstore.row.Key;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The value's column of a cache map's entry that has a max-idle time. A client that has read it directly must tell the key's owner. */
public record IdleColumn(Object column) {

    /** Tells whether {@link Table.Reads#values} has a third column, which is true for such an entry. */
    static boolean isToldBy(Table table) {
        return table.has(Table.Trait.ROW_ENDS) && !table.has(Table.Trait.PLAIN);
    }

    /** As {@link Table#readValues}, but such an entry's column comes in an instance of this class. */
    public static Map<Key, Object> readValues(Table table, ResultSet rows) throws SQLException {
        if (!isToldBy(table)) {
            return table.readValues(rows);
        }
        Map<Key, Object> columns = new HashMap<>();
        while (rows.next()) {
            Object column = Objects.requireNonNull(table.valueType().column().read(rows, 2));
            columns.put(
                    Objects.requireNonNull(table.keyType().read(rows, 1)),
                    rows.getBoolean(3) ? new IdleColumn(column) : column);
        }
        return columns;
    }
}
