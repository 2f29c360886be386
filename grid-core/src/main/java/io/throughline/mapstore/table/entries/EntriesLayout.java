package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.row.ColumnType;
import io.throughline.mapstore.row.Expiry;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.ValueType;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What differs between the {@code entries} tables of two maps.
 *
 * @param name the table's name as it stands in SQL
 * @param map the map's name if the table holds all maps of a pattern, and otherwise null
 * @param rowsExpire whether the table has the column {@code expires_at}
 * @param plain whether it also has the columns of a {@link Lifetime}, and {@code long_key}. Other rows that expire have an
 *     {@link OwnLifetime}.
 */
public record EntriesLayout(
        String name,
        KeyType keyType,
        ValueType valueType,
        @Nullable String map,
        boolean rowsExpire,
        boolean plain) {

    private static final Pattern IF_SHARED = Pattern.compile("<<(.*?)>>");

    private static final Pattern IF_ROWS_EXPIRE = Pattern.compile("\\[\\[(.*?)]]");

    private static final Pattern IF_PLAIN = Pattern.compile("<\\[(.*?)]>");

    private static final Pattern IF_OWN_LIFETIME = Pattern.compile("<\\|(.*?)\\|>");

    private static final String END_COLUMNS = "[[, expires_at]]<[, ttl_ms, max_idle_ms, ttl_start]>";

    private static final String NEW_END = "[[, expires_at = excluded.expires_at]]"
            + "<[, ttl_ms = excluded.ttl_ms, max_idle_ms = excluded.max_idle_ms, ttl_start = excluded.ttl_start]>";

    /** With the time of the transaction's start, all statements of a direct write agree on whether the row has expired. */
    private static final String LIVE =
            "%1$svalue IS NOT NULL[[ AND (%1$sexpires_at IS NULL OR %1$sexpires_at > now())]]";

    /**
     * Without these settings, the constraints of {@code sql/expiry} refuse a write that could leave an old end or lifetime in its row.
     * A subquery runs once, and not for each row.
     */
    private static final String KNOWS_ENDS =
            "[[ AND (SELECT set_config('throughline.entry_ttl', '{table}', true)) IS NOT NULL]]"
                    + "<[ AND (SELECT set_config('throughline.plain', '{table}', true)) IS NOT NULL]>";

    /**
     * A client can go on running while its table gains the column {@code expires_at}. Until then, that name finds the null of the outer
     * query. PostgreSQL resolves it anew when the table has changed.
     */
    private static final String EXPIRED_SINCE_SWITCH = "(SELECT (SELECT expires_at <= now() FROM (SELECT %s.*) AS own)"
            + " FROM (SELECT NULL::timestamptz AS expires_at) AS absent)";

    private static final String CLOCK = "clock_timestamp()";

    /**
     * The max-idle time of a client's write. A client does not know a plain map's times, and leaves them to
     * {@link EntriesLifetimes#complete}. On a cache map it writes only {@code expires_at}.
     */
    static final String OF_THE_MAP = "NULL::bigint";

    private static final String KEYS = "key = ANY (?::{key}[])";

    /**
     * With {@code map = ? AND key = ANY (?)}, PostgreSQL 15 searches the index by the map alone if the average map is small, and then reads
     * all rows of a large one. A join on both columns does not allow that plan.
     */
    private static final String MAPS_AND_KEYS = "(map, key) IN (SELECT * FROM unnest(?::text[], ?::{key}[]))";

    /**
     * A plan stays in use while its table grows, and given plain equalities, a plan for a small table hashes or merges all of it. An OR
     * allows only a search for each key. Its second half is never true, but the planner cannot know that, and the index serves both halves.
     */
    private static final String ROW_OF_BATCH = "(<<row.map = batch.map AND >>row.key = batch.key"
            + " OR <<row.map = (SELECT NULL::text) AND >>row.key = (SELECT NULL::{key}))";

    /** Returns SQL that is true if the row with this alias has expired, although the map's settings say that none can. */
    static String expiredSinceSwitch(String alias) {
        return EXPIRED_SINCE_SWITCH.formatted(alias);
    }

    boolean hasOwnLifetime() {
        return rowsExpire && !plain;
    }

    /** As {@link #fill}, for a member's upsert on a cache map whose entries are all permanent. It has no parameters for times. */
    String fillPermanent(String sql) {
        return new EntriesLayout(name, keyType, valueType, map, false, false)
                .fill(sql.replace("{new_end}", rowsExpire ? ", expires_at = NULL, lifetime = NULL" : ""));
    }

    /** As {@link #fill}, for a query that must also work on the tables of an earlier release. */
    String fillForAnyRelease(Connection connection, String query) throws SQLException {
        return hasOwnLifetime() ? OwnLifetime.evenWithoutColumn(connection, name, fill(query)) : fill(query);
    }

    /** Tells whether the rows can be written with {@link #fillPermanent}, which costs PostgreSQL less. */
    boolean arePermanent(List<RowWrite> rows) {
        if (!hasOwnLifetime()) {
            return !plain;
        }
        for (RowWrite row : rows) {
            if (row.expiry().ttlMillis() > 0 || row.expiry().maxIdleMillis() > 0) {
                return false;
            }
        }
        return true;
    }

    ColumnType key() {
        return keyType.column();
    }

    EntriesLongKeys longKeys() {
        return new EntriesLongKeys(this);
    }

    ColumnType value() {
        return valueType.column();
    }

    /**
     * Replaces {@code {table}} with the table's name, {@code {key}} and {@code {value}} with the types of their parameters, and
     * {@code {keys}} with the condition for a list of keys. Text between {@code <<} and {@code >>} is kept only for a shared table, and
     * text between {@code [[} and {@code ]]} only if rows expire. Text between {@code <[} and {@code ]>} is kept only for a
     * plain map, and text between {@code <|} and {@code |>} only for an {@link OwnLifetime}. {@code {end_columns}} continues a list of columns with those of {@link #endValues}, and {@code {new_end}} continues the
     * assignments of an upsert with them. {@code {whole_key}} is the key itself where the column {@code key} has only a digest.
     *
     * <p>{@code {live}} becomes the condition for a row that has an entry, and {@code {row.live}} the same for the alias {@code row}. Put
     * them in parentheses to negate them. A write that may leave an end in its row must append {@code {and_knows_ends}} to its condition.
     * {@code {row_of_batch}} joins the aliases {@code row} and {@code batch} by their keys.
     */
    String fill(String sql) {
        String expanded = sql.replace("{live}", LIVE.formatted(""))
                .replace("{row.live}", LIVE.formatted("row."))
                .replace("{row_of_batch}", ROW_OF_BATCH)
                .replace("{and_knows_ends}", KNOWS_ENDS)
                .replace("{whole_key}", plain && keyType.isSerialized() ? "coalesce(long_key, key)" : "key")
                .replace("{end_columns}", END_COLUMNS)
                .replace("{new_end}", NEW_END);
        expanded = IF_PLAIN.matcher(expanded).replaceAll(plain ? "$1" : "");
        expanded = IF_OWN_LIFETIME.matcher(expanded).replaceAll(hasOwnLifetime() ? "$1" : "");
        return IF_SHARED
                .matcher(IF_ROWS_EXPIRE.matcher(expanded).replaceAll(rowsExpire ? "$1" : ""))
                .replaceAll(map == null ? "" : "$1")
                .replace("{keys}", map == null ? KEYS : MAPS_AND_KEYS)
                .replace("{key}", key().parameterType())
                .replace("{value}", value().parameterType())
                .replace("{table}", name);
    }

    /** Returns SQL for the values of {@code {end_columns}} in a row that is written now, with times as in a {@link Lifetime}. */
    String endValues(String ttl, String maxIdle) {
        return String.join(", ", ends(ttl, maxIdle).values());
    }

    /** Returns {@link #endValues} as assignments. */
    String setEnd(String ttl, String maxIdle) {
        return ends(ttl, maxIdle).entrySet().stream()
                .map(end -> end.getKey() + " = " + end.getValue())
                .collect(Collectors.joining(", "));
    }

    /** As {@link #setEnd}, but a negative time to live keeps what the alias {@code row} has. */
    String setOrKeepEnd(String ttl, String maxIdle) {
        return ends(ttl, maxIdle).entrySet().stream()
                .map(end -> "%1$s = CASE WHEN %2$s < 0 THEN row.%1$s ELSE %3$s END"
                        .formatted(end.getKey(), ttl, end.getValue()))
                .collect(Collectors.joining(", "));
    }

    private Map<String, String> ends(String ttl, String maxIdle) {
        Map<String, String> ends = new LinkedHashMap<>();
        boolean known = !maxIdle.equals(OF_THE_MAP);
        if (!plain) {
            ends.put("expires_at", known ? OwnLifetime.end(ttl, maxIdle) : after(CLOCK, ttl));
            if (known) {
                ends.put("lifetime", OwnLifetime.array(ttl, maxIdle));
            }
            return ends;
        }
        ends.put("expires_at", known ? endIfUsedNow(CLOCK, ttl, maxIdle) : after(CLOCK, ttl));
        ends.put("ttl_ms", known ? ttl : "nullif(" + ttl + ", 0)");
        ends.put("max_idle_ms", maxIdle);
        ends.put("ttl_start", CLOCK);
        return ends;
    }

    /** Returns {@link Lifetime#end} in SQL, where it is null for a permanent entry. */
    static String endIfUsedNow(String written, String ttl, String maxIdle) {
        return endIfUsed(CLOCK, written, ttl, maxIdle);
    }

    static String endIfUsed(String used, String written, String ttl, String maxIdle) {
        return "least(%s, %s + least(greatest(%s / %s, %s), %s) * interval '1 millisecond')"
                .formatted(
                        after(written, ttl),
                        after(used, maxIdle),
                        maxIdle,
                        Lifetime.GRACE_DIVISOR,
                        Lifetime.LEAST_GRACE_MILLIS,
                        Lifetime.MOST_GRACE_MILLIS);
    }

    private static String after(String start, String millis) {
        return start + " + nullif(" + millis + ", 0) * interval '1 millisecond'";
    }

    /** Adds an array for each of the two times if rows expire. The time to live of a write that keeps its row's end is -1. */
    Sql withTimesOf(Sql sql, List<RowWrite> rows) {
        if (!rowsExpire) {
            return sql;
        }
        return sql.withNumbers(
                        rows,
                        row -> row.expiry().change() == Expiry.Change.KEPT
                                ? -1
                                : row.expiry().ttlMillis())
                .withNumbers(rows, row -> row.expiry().maxIdleMillis());
    }

    /** Adds the map's name as the next parameter if the table is shared. */
    Sql withMap(Sql sql) {
        return map == null ? sql : sql.with(map);
    }

    Sql withKey(Sql sql, Key key) {
        return withMap(sql).with(keyType, key);
    }

    /** Adds the parameters of {@code {keys}}. */
    Sql withKeys(Sql sql, List<Key> keys) {
        if (map != null) {
            sql.withArray("text", Collections.nCopies(keys.size(), map).toArray(String[]::new));
        }
        return sql.withArray(keyType, keys);
    }

    /** Like {@link #withKeys}, for rows that may belong to different maps of this table. */
    Sql withKeysOf(Sql sql, List<RowWrite> rows) {
        if (map != null) {
            sql.withArray("text", rows.stream().map(row -> row.table().map()).toArray(String[]::new));
        }
        return sql.withArray(
                keyType, rows.stream().map(row -> row.address().key()).toList());
    }

    /** Converts a bound of a {@code Table.Range}, which was printed from a row. */
    Key bound(String key) {
        return keyType.find(key).orElseThrow(() -> new IllegalArgumentException(name + " cannot have the key " + key));
    }
}
