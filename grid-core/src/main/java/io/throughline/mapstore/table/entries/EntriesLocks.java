package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.util.List;

/** Finds who has locked a row of {@code entries}. */
record EntriesLocks(EntriesLayout layout) implements Table.Locks {

    @Override
    public Sql locker(Key key) {
        return layout.withKey(Sql.of(layout.fill("SELECT xmax::text FROM {table} WHERE <<map = ? AND >>key = ?")), key);
    }

    @Override
    public Sql rows(List<Key> keys) {
        return layout.withKeys(Sql.of(layout.fill("SELECT key FROM {table} WHERE {keys}")), keys);
    }
}
