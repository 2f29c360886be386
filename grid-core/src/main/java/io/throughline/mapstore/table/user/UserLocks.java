package io.throughline.mapstore.table.user;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.util.List;

/** Finds who has locked a row of a user's table. */
record UserLocks(UserLayout layout) implements Table.Locks {

    @Override
    public Sql locker(Key key) {
        return Sql.of(layout.forKeys("target.xmax::text", "")).withArray(layout.keyType(), List.of(key));
    }

    @Override
    public Sql rows(List<Key> keys) {
        return Sql.of(layout.forKeys(layout.readKey(), "")).withArray(layout.keyType(), keys);
    }
}
