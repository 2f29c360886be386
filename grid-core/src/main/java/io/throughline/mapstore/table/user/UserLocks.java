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

    /** {@link UserLayout#forKeys} would not do. It may have a DISTINCT, with which PostgreSQL refuses a locking clause. */
    @Override
    public Sql rows(List<Key> keys) {
        return Sql.of("SELECT batch.key FROM unnest(?::" + layout.keyParameter()
                        + "[]) AS batch (key), LATERAL (SELECT FROM " + layout.table() + " WHERE "
                        + layout.key().is("batch.key") + " OFFSET 0) AS found")
                .withArray(layout.keyType(), keys);
    }
}
