package io.throughline.mapstore.table.user;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.util.List;

/** Finds who has locked a row of a user's table. */
record UserLocks(UserLayout layout) implements Table.Locks {

    @Override
    public Sql locker(Key key) {
        return Sql.of("SELECT target.xmax::text FROM " + layout.table() + " WHERE " + layout.hasKeys())
                .withArray(layout.keyType(), List.of(key));
    }

    @Override
    public Sql rows(List<Key> keys) {
        return Sql.of("SELECT " + layout.readKey() + " FROM " + layout.table() + " WHERE " + layout.hasKeys())
                .withArray(layout.keyType(), keys);
    }
}
