package io.throughline.mapstore.table;

import io.throughline.mapstore.row.Key;

/** Finds who has locked a row of {@code entries}. */
record EntriesLocks(EntriesLayout layout) implements Table.Locks {

    @Override
    public Sql locker(Key key) {
        return layout.withKey(Sql.of(layout.fill("SELECT xmax::text FROM {table} WHERE <<map = ? AND >>key = ?")), key);
    }
}
