package io.throughline.mapstore.table;

import io.throughline.mapstore.row.Key;
import java.util.List;

/** Statements that find the locked rows of {@code entries}. */
record EntriesLocks(EntriesLayout layout) implements Table.Locks {

    /** A delete waits for more than an update does: also for transactions that refer to the row by a foreign key. */
    @Override
    public Sql freeRows(List<Key> keys, boolean toDelete) {
        Sql sql = Sql.of(layout.fill("""
                WITH free AS MATERIALIZED (
                    SELECT key FROM {table} WHERE {keys} FOR %s SKIP LOCKED)
                SELECT key, free.key IS NOT NULL
                FROM {table} AS row LEFT JOIN free USING (key)
                WHERE {keys}""".formatted(toDelete ? "UPDATE" : "NO KEY UPDATE")));
        return layout.withKeys(layout.withKeys(sql, keys), keys);
    }

    @Override
    public Sql insert(RowWrite write) {
        RowAddress row = write.address();
        Sql sql = Sql.of(layout.fill("""
                INSERT INTO {table} (<<map, >>key, partition, written_at) VALUES (<<?, >>?, ?, clock_timestamp())
                ON CONFLICT (<<map, >>key) DO NOTHING"""));
        return layout.withKey(sql, row.key()).with(row.partition());
    }

    @Override
    public Sql locker(Key key) {
        return layout.withKey(Sql.of(layout.fill("SELECT xmax::text FROM {table} WHERE <<map = ? AND >>key = ?")), key);
    }
}
