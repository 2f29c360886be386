package io.throughline.mapstore.table;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;

/** Purges the guards of the keys in users' tables. A guard is needed only while a late copy of a write may arrive. */
public enum RowGuards implements Table.Tombstones {
    INSTANCE;

    public static final String TABLE = "throughline.row_guard";

    private static final String PURGE = """
            DELETE FROM %1$s WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM %1$s
                WHERE ctid >= ?::tid AND ctid < ?::tid
                  AND greatest(not_before, extract(epoch FROM written_at) * 1000) < %2$s - ?
                FOR UPDATE SKIP LOCKED))""".formatted(TABLE, SqlTerms.NOW);

    @Override
    public long pages(Connection connection) throws SQLException {
        return PageCount.of(connection, TABLE);
    }

    @Override
    public int purge(Connection connection, long first, long end, Duration retention) throws SQLException {
        Sql sql = Sql.of(PURGE).withPages(first, end).with(retention.toMillis());
        try (PreparedStatement statement = sql.prepare(connection)) {
            return statement.executeUpdate();
        }
    }
}
