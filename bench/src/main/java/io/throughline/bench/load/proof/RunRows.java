package io.throughline.bench.load.proof;

import io.throughline.bench.load.format.KeyForm;
import io.throughline.bench.load.format.ValueForm;
import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.mapstore.config.GridMapConfig;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a run's rows on one node in the order of their keys, a page at a time: a standby ends a query that stands in the way
 * of its replay, so none may last long.
 */
record RunRows(GridMapConfig map, KeyNames names) {

    private static final int PAGE = 5_000;

    /** The index has the keys of a run in the order of their numbers. The first page includes its lower bound. */
    private static final String QUERY = """
            SELECT key, value
            FROM %s
            WHERE key %s ? AND key <= ?
            ORDER BY key
            LIMIT ?""";

    void read(Connection connection, BiConsumer<String, @Nullable String> row) throws SQLException {
        ValueForm values = ValueForm.of(map.valueFormat());
        Object after = null;
        for (int read = PAGE; read == PAGE; ) {
            read = 0;
            try (PreparedStatement statement = connection.prepareStatement(query(after));
                    ResultSet rows = page(statement, after, PAGE)) {
                while (rows.next()) {
                    after = rows.getObject(1);
                    row.accept(keys().name(names, after), values.text(rows, 2));
                    read++;
                }
            }
        }
    }

    boolean exist(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query(null));
                ResultSet rows = page(statement, null, 1)) {
            return rows.next();
        }
    }

    private String query(@Nullable Object after) {
        return QUERY.formatted(map.table(), after == null ? ">=" : ">");
    }

    private ResultSet page(PreparedStatement statement, @Nullable Object after, int limit) throws SQLException {
        statement.setObject(1, after == null ? keys().column(names.name(0)) : after);
        statement.setObject(2, keys().column(names.name(names.count() - 1)));
        statement.setInt(3, limit);
        return statement.executeQuery();
    }

    private KeyForm keys() {
        return KeyForm.of(map.keyFormat());
    }
}
