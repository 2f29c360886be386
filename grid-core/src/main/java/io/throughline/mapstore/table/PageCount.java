package io.throughline.mapstore.table;

import java.sql.Connection;
import java.sql.SQLException;

/** Counts the pages that a table has on disk. */
public final class PageCount {

    private PageCount() {}

    public static long of(Connection connection, String table) throws SQLException {
        return Sql.of("SELECT pg_relation_size(?::regclass) / current_setting('block_size')::bigint")
                .with(table)
                .number(connection);
    }
}
