package io.throughline.mapstore.table.user;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.util.List;

/** Queries for some keys of a user's table. */
final class UserReads implements Table.Reads {

    private static final String OLDER = " AND age(target.xmin) > age(?::xid)";

    private final KeyType keyType;
    private final String values;
    private final String older;
    private final String olderAndFresh;

    UserReads(UserLayout layout) {
        this.keyType = layout.keyType();
        String columns = layout.readKey() + " AS key, " + layout.document() + " AS value";
        this.values = layout.forKeys(columns, "");
        this.older = layout.forKeys(columns, OLDER);
        this.olderAndFresh = layout.forKeys(columns, OLDER + " AND " + SqlTerms.FRESH);
    }

    @Override
    public Sql values(List<Key> keys) {
        return Sql.of(values).withArray(keyType, keys);
    }

    @Override
    public Sql valuesEvenIfExpired(List<Key> keys) {
        return values(keys);
    }

    @Override
    public Sql valuesOnStandby(List<Key> keys, String oldest) {
        return Sql.of(olderAndFresh).withArray(keyType, keys).with(oldest);
    }

    @Override
    public Sql withSizes(List<Key> keys) {
        return withSizes(values(keys));
    }

    @Override
    public Sql withSizesOnStandby(List<Key> keys, String oldest) {
        return withSizes(Sql.of(older).withArray(keyType, keys).with(oldest));
    }

    /** {@code OFFSET 0} keeps PostgreSQL from making each document twice. */
    private static Sql withSizes(Sql values) {
        return values.between("SELECT key, value, octet_length(value) AS bytes FROM (", " OFFSET 0) AS entry");
    }
}
