package io.throughline.mapstore.statement;

import static java.util.stream.Collectors.groupingBy;

import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the writes that a trigger or a rule has skipped or changed. PostgreSQL reports neither as an error, so the rows are read back
 * after the commit. Only tables that have such a trigger or rule pay for this. Another writer may have changed a row in between, so
 * a difference makes the outcome unknown, not refused.
 */
public final class InterceptedRows {

    public static final String WHAT =
            "its row does not hold what was written, and its table has a trigger or a rule that can skip or change a write";

    public static final String WAY_OUT =
            "Read the key to see what is stored. Drop the trigger or rule, or make it raise an error instead.";

    private InterceptedRows() {}

    /** Returns the writes whose rows hold something else now. */
    static Set<RowAddress> among(Connection connection, List<RowWrite> writes) throws SQLException {
        Set<RowAddress> altered = new HashSet<>();
        for (List<RowWrite> ofTable : writes.stream()
                .collect(groupingBy(write -> write.table().map()))
                .values()) {
            Map<Key, Object> stored = read(
                    connection,
                    ofTable.get(0).table(),
                    ofTable.stream().map(write -> write.address().key()).toList());
            ofTable.stream()
                    .filter(write -> !holds(stored.get(write.address().key()), write.value()))
                    .forEach(write -> altered.add(write.address()));
        }
        return altered;
    }

    /** A row with a short time to live may have expired since it was written. */
    private static Map<Key, Object> read(Connection connection, Table table, List<Key> keys) throws SQLException {
        try (PreparedStatement statement =
                        table.reads().valuesEvenIfExpired(keys).prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            return table.readValues(rows);
        }
    }

    /** Null stands for an absent key in both arguments. */
    public static boolean holds(@Nullable Object column, @Nullable ColumnValue value) {
        return Objects.deepEquals(column, value == null ? null : value.column());
    }
}
