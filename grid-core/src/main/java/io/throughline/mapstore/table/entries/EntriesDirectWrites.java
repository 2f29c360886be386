package io.throughline.mapstore.table.entries;

import static io.throughline.mapstore.table.SqlTerms.NOW;

import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.table.ClearMarks;
import io.throughline.mapstore.table.DirectCopy;
import io.throughline.mapstore.table.DirectWrite;
import io.throughline.mapstore.table.DirectWrite.Kind;
import io.throughline.mapstore.table.ReadTime;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowGuard;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A client's writes to {@code entries}. The Python client sends the same SQL but for fills, which {@code clients/vectors/statements.json} holds. */
final class EntriesDirectWrites implements Table.DirectWrites {

    /** The seal is a millisecond below the deadline, so that the write itself still passes. It locks the row, or makes a tombstone. */
    private static final String SEAL = """
            INSERT INTO {table} AS row (<<map, >>key, partition, not_before, written_at)
            SELECT <<given.map, >>given.key, given.partition, given.deadline - 1, clock_timestamp()
            FROM %s AS given (<<map, >>key, partition, deadline)
            WHERE given.deadline <= %s + ? AND %s{and_knows_ends}
            ON CONFLICT (<<map, >>key) DO UPDATE SET not_before = excluded.not_before, written_at = clock_timestamp()
            WHERE row.not_before < excluded.not_before""";

    private static final String ONE_SEALED = "(VALUES (<<?::text, >>?::{key}, ?::smallint, ?::bigint))";

    private static final String MANY_SEALED = "unnest(<<?::text[], >>?::{key}[], ?::smallint[], ?::bigint[])";

    /** On a map with interceptors, a client may not write a value, but must still keep its earlier copies out. */
    private static final String MAY_SEAL = "current_setting('throughline.may_write', true) IN ('true', 'seal')";

    private static final String GIVEN = """
            (VALUES (<<?::text, >>?::{key}, ?::smallint, ?::%s, ?::bigint, ?::bigint[[, ?::bigint]]))
                AS given (<<map, >>key, partition, value, deadline, id[[, ttl]])""";

    /** Each column is one array, so batches of all sizes share a prepared statement. */
    private static final String MANY_GIVEN = """
            unnest(<<?::text[], >>?::{key}[], ?::smallint[], ?::{value}[], ?::bigint[], ?::bigint[][[, ?::bigint[] ]])
                AS given (<<map, >>key, partition, value, deadline, id[[, ttl]])""";

    private static final String MAY_WRITE =
            "given.deadline <= " + NOW + " + ? AND " + SqlTerms.MAY_WRITE + "{and_knows_ends}";

    /**
     * The condition that no earlier copy may have been forgotten must be appended. An update reads the clock when it has the row's lock, so
     * that {@code written_at} never goes back. Fills rely on that.
     */
    private static final String PUT = """
            INSERT INTO {table} AS row (<<map, >>key, partition, value, not_before, attempts, written_at{end_columns})
            SELECT <<given.map, >>given.key, given.partition, %s, given.deadline, %s, clock_timestamp()[[, %s]]
            FROM %s
            WHERE %s
            ON CONFLICT (<<map, >>key) DO UPDATE
            SET partition = excluded.partition, value = excluded.value, written_at = clock_timestamp(),
                not_before = excluded.not_before, attempts = %s{new_end}
            WHERE row.not_before < excluded.not_before AND %s AND\s""";

    /** Nobody will hear that an entry has expired if a remove takes it before the purge, so that counts as a removal. */
    private static final String REMOVED_OR_LIVE = "(row.value IS NOT NULL AND excluded.value IS NULL) OR ({row.live})";

    /** The {@link ReadTime#earliest} of the fill with an id. */
    private static final String READ_AT =
            "timestamptz 'epoch' + (?::bigint[])[array_position(?::bigint[], %s)] * interval '1 microsecond'";

    /** A map's last clear must be appended. */
    private static final String NOT_CLEARED = " AND " + SqlTerms.NOW_MICROS
            + " >= (?::bigint[])[array_position(?::bigint[], given.id)] AND " + READ_AT.formatted("given.id") + " > ";

    /** The row of a long key has been made by the statement before. */
    private static final String UNCHANGED = " AND (row.written_at < " + READ_AT.formatted("excluded.attempts[1]")
            + "<[ OR row.not_before = 0 AND row.value IS NULL AND row.xmin = pg_current_xact_id_if_assigned()::xid]>)";

    private static final String REPLACE = """
            UPDATE {table} AS row
            SET partition = given.partition, value = given.value, written_at = clock_timestamp(),
                not_before = given.deadline, attempts = (%s || row.attempts)[1:%s][[, %s]]
            FROM %s
            WHERE <<row.map = given.map AND >>row.key = given.key AND %s
                AND row.not_before < given.deadline
                AND (row.attempts IS NULL OR given.id <> ALL (row.attempts))
                AND %s
                AND %s = ?%s""";

    private static final String OUTCOME =
            "SELECT given.id = ANY (coalesce(row.attempts, '{}')), coalesce(row.not_before, 0), %s, row.attempts, %s\n";

    private static final String ONE_ROW = """
            FROM (VALUES (<<?::text, >>?::{key}, ?::bigint)) AS given (<<map, >>key, id)
            LEFT JOIN {table} AS row ON <<row.map = given.map AND >>row.key = given.key""";

    /** {@code OFFSET 0} keeps a plan that was made for a small table from reading all of it later. */
    private static final String MANY_ROWS = """
            FROM unnest(<<?::text[], >>?::{key}[], ?::bigint[]) WITH ORDINALITY AS given (<<map, >>key, id, number)
            LEFT JOIN LATERAL (SELECT * FROM {table} AS row WHERE <<row.map = given.map AND >>row.key = given.key OFFSET 0) AS row ON true
            ORDER BY given.number""";

    private final EntriesLayout layout;
    private final String sealOne;
    private final String putIfAbsent;
    private final String replace;
    private final String outcomeOfOne;
    private final String putMany;
    private final String sealMany;
    private final String outcomeOfMany;
    private volatile @Nullable String fillMany;

    EntriesDirectWrites(EntriesLayout layout) {
        String given = GIVEN.formatted(layout.value().sqlName());
        String value = layout.value().asWritten("row.value");
        String outcome =
                OUTCOME.formatted(layout.rowsExpire() ? "CASE WHEN {row.live} THEN " + value + " END" : value, NOW);
        this.layout = layout;
        this.sealOne = layout.fill(SEAL.formatted(ONE_SEALED, NOW, MAY_SEAL));
        this.putIfAbsent = layout.fill(put(layout, "given.value", given, "")
                + RowGuard.NOT_FORGOTTEN
                + (layout.rowsExpire()
                        ? " AND NOT ({row.live})"
                        : " AND (row.value IS NULL OR " + EntriesLayout.expiredSinceSwitch("row") + ")"));
        this.replace = layout.fill(REPLACE.formatted(
                RowGuard.takenNow("given.id"),
                RowGuard.REMEMBERED,
                layout.setEnd("given.ttl", EntriesLayout.OF_THE_MAP),
                given,
                MAY_WRITE,
                RowGuard.NOT_FORGOTTEN,
                value,
                layout.rowsExpire() ? " AND {row.live}" : ""));
        this.outcomeOfOne = layout.fill(outcome + ONE_ROW);
        this.putMany = layout.fill(put(layout, layout.value().fromParameter("given.value"), MANY_GIVEN, ""));
        this.sealMany = layout.fill(SEAL.formatted(MANY_SEALED, NOW, MAY_SEAL));
        this.outcomeOfMany = layout.fill(outcome + MANY_ROWS);
    }

    private static String put(EntriesLayout layout, String value, String given, String condition) {
        return PUT.formatted(
                value,
                "ARRAY[given.id, " + NOW + " | 1]",
                layout.endValues("given.ttl", EntriesLayout.OF_THE_MAP),
                given,
                MAY_WRITE + condition,
                RowGuard.rememberWhether(layout.rowsExpire() ? REMOVED_OR_LIVE : "row.value IS NOT NULL"),
                RowGuard.NOT_TAKEN);
    }

    @Override
    public Sql write(List<DirectCopy> copies, Duration maxClockSkew) {
        DirectCopy first = copies.get(0);
        if (first.write().kind().sharesCommits()) {
            return batch(copies, maxClockSkew);
        }
        return (first.seal() ? seal(first, maxClockSkew) : Sql.of()).then(conditional(first, maxClockSkew));
    }

    /** The upsert locks every row, also one that refuses it. The seal comes second, and so changes only the rows that have refused. */
    private Sql batch(List<DirectCopy> copies, Duration maxClockSkew) {
        List<RowWrite> rows = copies.stream().map(DirectCopy::row).toList();
        Sql notForgotten = RowGuard.notForgotten(copies, "excluded.attempts[1]");
        Table table = rows.getFirst().table();
        boolean fills = copies.getFirst().write().kind() == Kind.FILL;
        String text = fills ? fillMany(table, notForgotten) : putMany + notForgotten.text();
        Sql put = withAddresses(Sql.of(text), rows)
                .withArray(
                        layout.value(),
                        rows.stream()
                                .<@Nullable Object>map(row -> column(row.value()))
                                .toList())
                .withNumbers(copies, DirectCopy::deadline)
                .withNumbers(copies, copy -> copy.write().id());
        if (layout.rowsExpire()) {
            put.withNumbers(copies, copy -> copy.write().ttlMillis());
        }
        put.with(maxClockSkew.toMillis());
        if (fills) {
            withTimes(put, copies, ReadTime::reached);
            withTimes(put, copies, ReadTime::earliest).withParametersOf(ClearMarks.lastOf(table));
            withTimes(put.withParametersOf(notForgotten), copies, ReadTime::earliest);
        } else {
            put.withParametersOf(notForgotten);
        }
        return (fills ? ClearMarks.hold(table) : Sql.of())
                .then(layout.longKeys().reserve(rows, SqlTerms.MAY_WRITE))
                .then(put)
                .then(seals(copies.stream().filter(DirectCopy::seal).toList(), maxClockSkew))
                .then(layout.withKeysOf(Sql.of(outcomeOfMany), rows)
                        .withNumbers(copies, copy -> copy.write().id()));
    }

    /** It is built at its first use, because most maps are no caches. */
    private String fillMany(Table table, Sql notForgotten) {
        String text = fillMany;
        if (text == null) {
            String notCleared = NOT_CLEARED + ClearMarks.lastOf(table).text();
            text = layout.fill(put(layout, layout.value().fromParameter("given.value"), MANY_GIVEN, notCleared)
                    + notForgotten.text()
                    + UNCHANGED);
            fillMany = text;
        }
        return text;
    }

    private static Sql withTimes(Sql sql, List<DirectCopy> copies, Function<ReadTime, Long> time) {
        return sql.withNumbers(copies, copy -> time.apply(copy.read()))
                .withNumbers(copies, copy -> copy.write().id());
    }

    private Sql seals(List<DirectCopy> copies, Duration maxClockSkew) {
        if (copies.isEmpty()) {
            return Sql.of();
        }
        List<RowWrite> rows = copies.stream().map(DirectCopy::row).toList();
        return layout.longKeys()
                .reserve(rows, MAY_SEAL)
                .then(withAddresses(Sql.of(sealMany), rows))
                .withNumbers(copies, DirectCopy::deadline)
                .with(maxClockSkew.toMillis());
    }

    private Sql withAddresses(Sql sql, List<RowWrite> rows) {
        return layout.withKeysOf(sql, rows)
                .withArray(
                        "int2",
                        rows.stream()
                                .map(row -> (short) row.address().partition())
                                .toArray(Short[]::new));
    }

    /** A replace locks only a row that meets its condition, so this seal comes first. */
    private Sql seal(DirectCopy copy, Duration maxClockSkew) {
        RowAddress row = copy.write().address();
        return layout.withKey(layout.longKeys().reserve(row, MAY_SEAL).then(Sql.of(sealOne)), row.key())
                .with(row.partition())
                .with(copy.deadline())
                .with(maxClockSkew.toMillis());
    }

    private Sql conditional(DirectCopy copy, Duration maxClockSkew) {
        DirectWrite write = copy.write();
        RowAddress row = write.address();
        Sql sql = layout.withKey(Sql.of(write.kind() == Kind.REPLACE ? replace : putIfAbsent), row.key())
                .with(row.partition())
                .with(layout.value(), column(write.value()))
                .with(copy.deadline())
                .with(write.id());
        if (layout.rowsExpire()) {
            sql.with(write.ttlMillis());
        }
        sql.with(maxClockSkew.toMillis()).with(copy.forgottenFrom());
        if (write.kind() == Kind.REPLACE) {
            sql.with(layout.value(), column(write.expected()));
        }
        return layout.longKeys()
                .reserve(row, SqlTerms.MAY_WRITE)
                .then(sql)
                .then(layout.withKey(Sql.of(outcomeOfOne), row.key()).with(write.id()));
    }

    private static @Nullable Object column(@Nullable ColumnValue value) {
        return value == null ? null : value.column();
    }
}
