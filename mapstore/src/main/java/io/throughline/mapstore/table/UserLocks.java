package io.throughline.mapstore.table;

import io.throughline.mapstore.row.Key;
import java.time.Duration;
import java.util.List;

/** Statements that find the locked rows of a user's table. */
record UserLocks(UserLayout layout, UserBatches batches) implements Table.Locks {

    @Override
    public Sql freeRows(List<Key> keys, boolean toDelete) {
        String rows = "SELECT " + layout.readKey() + " AS key FROM " + layout.table() + " WHERE " + layout.hasKeys();
        return Sql.of("WITH free AS MATERIALIZED (" + rows + " FOR " + (toDelete ? "UPDATE" : "NO KEY UPDATE")
                        + " SKIP LOCKED)\n" + "SELECT key, free.key IS NOT NULL FROM (" + rows
                        + ") AS row LEFT JOIN free USING (key)")
                .withArray(layout.keyType(), keys)
                .withArray(layout.keyType(), keys);
    }

    /** The table may refuse a row that has only a key, so this tries the put itself. A violation is left to the batch to report. */
    @Override
    public Sql insert(RowWrite row) {
        return Sql.of("SELECT set_config('throughline.may_write', 'true', true)")
                .then(batches.oneByOne(List.of(new RowWrite(row.address(), row.value(), null)), Duration.ZERO));
    }

    @Override
    public Sql locker(Key key) {
        return Sql.of("SELECT target.xmax::text FROM " + layout.table() + " WHERE " + layout.hasKeys())
                .withArray(layout.keyType(), List.of(key));
    }
}
