package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.RowTimes;
import io.throughline.mapstore.row.TimeToLive;
import io.throughline.mapstore.table.Sql;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The column {@code lifetime} of a cache map's table, which {@code sql/expiry/own_lifetime.sql} explains. */
final class OwnLifetime {

    /** The row's end stands in two columns, so both need the same time. */
    private static final String NOW = "statement_timestamp()";

    private static final String COUNTS = "lifetime[1] = " + micros("expires_at");

    /** The array if it counts, and otherwise null. */
    static final String CURRENT = "CASE WHEN " + COUNTS + " THEN lifetime END";

    static final String IDLES = "lifetime[3] > 0 AND " + COUNTS;

    static final String MAX_IDLE = "CASE WHEN " + COUNTS + " THEN lifetime[3] ELSE 0 END";

    /** When the time to live of an entry with a max-idle time ends, in milliseconds since 1970, or 0. */
    static final String TTL_END =
            "CASE WHEN " + IDLES + " AND lifetime[2] > 0 THEN lifetime[4] / 1000 + lifetime[2] ELSE 0 END";

    private static final String RENEWED_END =
            EntriesLayout.endIfUsed(NOW, "to_timestamp(lifetime[4] / 1e6::float8)", "lifetime[2]", "lifetime[3]");

    /** The assignments for an entry that has just been read. */
    static final String RENEW = "expires_at = " + RENEWED_END + ", lifetime[1] = " + micros(RENEWED_END);

    private OwnLifetime() {}

    /** Returns SQL for {@code expires_at} in a row that is written now. */
    static String end(String ttl, String maxIdle) {
        return EntriesLayout.endIfUsed(NOW, NOW, ttl, maxIdle);
    }

    /** Returns SQL for the array that belongs to {@link #end}. */
    static String array(String ttl, String maxIdle) {
        return "CASE WHEN %1$s > 0 OR %2$s > 0 THEN ARRAY[%3$s, %1$s, %2$s, %4$s]::bigint[] END"
                .formatted(ttl, maxIdle, micros(end(ttl, maxIdle)), micros(NOW));
    }

    /** The result is a whole number that a double holds exactly. A cast to bigint would fail for {@code infinity}. */
    private static String micros(String moment) {
        return "round(date_part('epoch', " + moment + ") * 1e6::float8)";
    }

    /** @param current the value of {@link #CURRENT}. Without it, the time that is left stands for the time to live. */
    static RowTimes times(long leftMillis, @Nullable Array current) throws SQLException {
        if (current == null) {
            return new RowTimes(leftMillis, new Lifetime(leftMillis, TimeToLive.NONE), 0);
        }
        Long[] parts = (Long[]) current.getArray();
        return new RowTimes(
                leftMillis, new Lifetime(parts[1], parts[2]), Math.max(0, (parts[0] - parts[3]) / 1000 - leftMillis));
    }

    /** Adapts a query to a table that may lack the column, because it is in a backup of an earlier release or has not been migrated. */
    static String evenWithoutColumn(Connection connection, String table, String query) throws SQLException {
        long columns = Sql.of("SELECT count(*) FROM pg_attribute WHERE attrelid = ?::regclass AND attname = 'lifetime'")
                .with(table)
                .number(connection);
        return columns == 1 ? query : query.replace(TTL_END, "0::bigint").replace(MAX_IDLE, "0::bigint");
    }
}
