package io.throughline.mapstore.statement;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.ComputedRows.Found;
import io.throughline.mapstore.table.Fingerprint;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What has become of a batch's rows in users' tables. Defaults, rounding and triggers can change such a row, so it is read back before the
 * commit. For one batch.
 */
public final class UserRows {

    private final Map<RowAddress, SQLException> refused = new HashMap<>();
    private final Map<RowAddress, Found> found = new HashMap<>();

    void readRefusals(ResultSet result, Table table, List<RowWrite> rows) throws SQLException {
        refused.putAll(table.computedRows().readRefusals(result, rows));
    }

    void readFound(ResultSet result, Table table, List<RowWrite> rows) throws SQLException {
        Map<Key, Found> byKey = table.computedRows().readFound(result);
        for (RowWrite row : rows) {
            Found one = byKey.get(row.address().key());
            if (one != null) {
                found.put(row.address(), one);
            }
        }
    }

    /**
     * Reads the rows after their batch has committed.
     *
     * @param written whether the batch has written every row that it found
     */
    void readLater(Connection connection, Table table, List<RowWrite> rows, boolean written) throws SQLException {
        try (PreparedStatement statement = table.computedRows().readBack(rows).prepare(connection);
                ResultSet result = statement.executeQuery()) {
            readFound(result, table, rows);
        }
        found.replaceAll((address, row) -> new Found(written, row.document()));
    }

    /**
     * Returns the writes that a trigger has skipped, undone or moved to another key. A put that it has skipped does not count if the row
     * has its values anyway, and only that case costs a query.
     */
    Set<RowAddress> altered(Connection connection, Table table, List<RowWrite> writes) throws SQLException {
        Set<RowAddress> altered = new HashSet<>();
        List<RowWrite> skipped = new ArrayList<>();
        for (RowWrite write : writes) {
            Found row = found.get(write.address());
            if (refused.containsKey(write.address())) {
                continue;
            }
            if (write.deletes() != (row == null)) {
                altered.add(write.address());
            } else if (row != null && !row.written()) {
                skipped.add(write);
            }
        }
        Set<Key> holding = skipped.isEmpty() ? Set.of() : table.computedRows().holding(connection, skipped);
        skipped.stream()
                .map(RowWrite::address)
                .filter(row -> !holding.contains(row.key()))
                .forEach(altered::add);
        return altered;
    }

    /** Returns the rows that were expected to be absent, and that another program has inserted between the check and our insert. */
    List<RowAddress> insertedByOthers(List<RowWrite> writes) {
        return writes.stream()
                .filter(write -> write.expected() == Fingerprint.ABSENT)
                .map(RowWrite::address)
                .filter(row -> refused.containsKey(row) && found.containsKey(row))
                .toList();
    }

    /** Returns PostgreSQL's error if it has refused this one row. */
    public @Nullable SQLException refusalOf(RowAddress row) {
        return refused.get(row);
    }

    /** Returns the row as it was committed, unless it is absent or too large. */
    public @Nullable String documentOf(RowAddress row) {
        Found one = found.get(row);
        return one == null ? null : one.document();
    }
}
