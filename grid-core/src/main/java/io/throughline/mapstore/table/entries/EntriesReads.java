package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.RowTimes;
import io.throughline.mapstore.row.TimeToLive;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Queries for some keys of {@code entries}. */
final class EntriesReads implements Table.Reads {

    private static final String FROM = " FROM {table} AS entry WHERE {keys} AND {live}";

    /**
     * A plan that was made for a small table stays in use while the table grows. For a small table PostgreSQL would plan a join that reads
     * the whole index. {@code OFFSET 0} keeps it from doing so, and each key gets its own search.
     */
    private static final String FROM_SHARED = " FROM unnest(?::text[], ?::{key}[]) AS wanted (wanted_map, wanted_key),"
            + " LATERAL (SELECT xmin, key, value{end_columns}<|, lifetime|> FROM {table} AS entry WHERE map = wanted_map AND key = wanted_key OFFSET 0) AS entry"
            + " WHERE {live}";

    /** For a single key, an array costs PostgreSQL and the driver more than a plain parameter. */
    private static final String FROM_ONE =
            " FROM {table} AS entry WHERE <<map = ?::text AND >>key = ?::{key} AND {live}";

    private static final String OLDER = " AND age(entry.xmin) > age(?::xid)";

    /** A standby's clock may be behind the primary's, so the primary decides on a row that is about to expire. */
    private static final String NOT_ENDING =
            "[[ AND (expires_at IS NULL OR expires_at > now() + interval '1 minute')]]";

    /** Subtracting the timestamps themselves would fail for {@code infinity}. */
    private static final String TTL = "[[, CASE WHEN expires_at IS NOT NULL THEN"
            + " ceil(least(date_part('epoch', expires_at) - date_part('epoch', now()), 2147483647) * 1000)::bigint END AS ttl]]";

    /** An end that SQL has set stands in place of the map's time to live. */
    private static final String LIFETIME =
            "<[, coalesce(ttl_ms, -(expires_at IS NULL)::int) AS ttl_ms, coalesce(max_idle_ms, -1) AS max_idle_ms,"
                    + " (date_part('epoch', now() - ttl_start) * 1000)::bigint AS age]><|, " + OwnLifetime.CURRENT
                    + " AS lifetime|>";

    private final EntriesLayout layout;
    private final String onStandby;
    private final String values;
    private final String valuesEvenIfExpired;
    private final String withSizes;
    private final String oneWithSize;
    private final String timeColumns;

    EntriesReads(EntriesLayout layout) {
        String from = layout.map() == null ? FROM : FROM_SHARED;
        this.layout = layout;
        this.onStandby = layout.fill(NOT_ENDING + OLDER);
        String query = "SELECT key, " + layout.value().asWritten("value") + "<|, lifetime[3] > 0|>" + from;
        String unexpired =
                layout.rowsExpire() ? "" : " AND " + EntriesLayout.expiredSinceSwitch("entry") + " IS NOT TRUE";
        this.values = layout.fill(
                layout.map() == null ? query + unexpired : query.replace(" OFFSET 0", unexpired + " OFFSET 0"));
        this.valuesEvenIfExpired = layout.fill(query.replace("{live}", "value IS NOT NULL"));
        String sizes = "SELECT key, value, " + layout.value().bytes("value") + " AS bytes" + TTL + LIFETIME;
        this.withSizes = layout.fill(sizes + from);
        this.oneWithSize = layout.fill(sizes + FROM_ONE);
        this.timeColumns = layout.fill("[[, row.ttl]]<[, row.ttl_ms, row.max_idle_ms, row.age]><|, row.lifetime|>");
    }

    @Override
    public Sql values(List<Key> keys) {
        return query(values, keys);
    }

    @Override
    public Sql valuesEvenIfExpired(List<Key> keys) {
        return query(valuesEvenIfExpired, keys);
    }

    @Override
    public Sql valuesOnStandby(List<Key> keys, String oldest) {
        return query(values + onStandby + " AND " + SqlTerms.FRESH, keys).with(oldest);
    }

    @Override
    public Sql withSizes(List<Key> keys) {
        return keys.size() == 1 ? layout.withKey(Sql.of(oneWithSize), keys.get(0)) : query(withSizes, keys);
    }

    @Override
    public Sql withSizesOnStandby(List<Key> keys, String oldest) {
        return query(withSizes + onStandby, keys).with(oldest);
    }

    @Override
    public String timeColumns() {
        return timeColumns;
    }

    @Override
    public RowTimes times(ResultSet row, int first) throws SQLException {
        long left = TimeToLive.ofHazelcast(row.getLong(first));
        if (layout.plain()) {
            return new RowTimes(
                    left, new Lifetime(row.getLong(first + 1), row.getLong(first + 2)), row.getLong(first + 3));
        }
        return left == TimeToLive.NONE ? RowTimes.ENDLESS : OwnLifetime.times(left, row.getArray(first + 1));
    }

    private Sql query(String text, List<Key> keys) {
        return layout.withKeys(Sql.of(text), keys);
    }
}
