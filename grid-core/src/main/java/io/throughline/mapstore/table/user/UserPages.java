package io.throughline.mapstore.table.user;

import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Goes through a user's table by pages. In a partitioned table, a range of pages stands for those pages of every partition. */
record UserPages(UserLayout layout) implements Table.Pages {

    private static final String PAGES = """
            SELECT max(pg_relation_size(coalesce(part.relid, given.name))) / current_setting('block_size')::bigint
            FROM (VALUES (?::regclass)) AS given (name) LEFT JOIN pg_partition_tree(given.name) AS part ON true""";

    @Override
    public long count(Connection connection) throws SQLException {
        return Sql.of(PAGES).with(layout.shape().name()).number(connection);
    }

    @Override
    public List<StoredKey> keys(Connection connection, long first, long end, String since) throws SQLException {
        Sql sql = Sql.of("SELECT " + layout.readKey() + ", octet_length(" + layout.document() + ")" + layout.entries()
                        + " AND target.ctid >= ?::tid AND target.ctid < ?::tid")
                .withPages(first, end);
        List<StoredKey> keys = new ArrayList<>();
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                keys.add(new StoredKey(Objects.requireNonNull(layout.keyType().read(rows, 1)), rows.getInt(2)));
            }
        }
        return keys;
    }

    @Override
    public String newest(Connection connection, long pages, long entries, long bytes) {
        throw new UnsupportedOperationException("a user's table does not say when a row was written");
    }
}
