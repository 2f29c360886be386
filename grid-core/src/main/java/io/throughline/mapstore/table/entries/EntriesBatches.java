package io.throughline.mapstore.table.entries;

import static io.throughline.mapstore.table.SqlTerms.MAY_WRITE;
import static io.throughline.mapstore.table.SqlTerms.NOW;

import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.row.LongKey;
import io.throughline.mapstore.table.Fingerprint;
import io.throughline.mapstore.table.RowGuard;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A member's writes to {@code entries}. Each column is one array, so batches of all sizes share a prepared statement. */
final class EntriesBatches implements Table.Batches {

    private static final String MANY =
            "SELECT * FROM unnest(<<?::text[], >>?::{key}[], ?::smallint[], ?::{value}[][[, ?::bigint[], ?::bigint[] ]])";

    /** For a single row, arrays cost PostgreSQL more than plain parameters. */
    private static final String ONE = "SELECT <<?::text, >>?::{key}, ?::smallint, ?::{value}[[, ?::bigint, ?::bigint]]";

    /** A plain put leaves {@code not_before} and {@code attempts} as they are. */
    private static final String PUT = """
            INSERT INTO {table} AS row (<<map, >>key, partition, value, written_at{end_columns}<|, lifetime|>)
            SELECT <<batch.map, >>batch.key, batch.partition, %s, clock_timestamp()[[, %s]]
            FROM (%s) AS batch (<<map, >>key, partition, value[[, ttl, idle]])
            WHERE %s{and_knows_ends}
            ON CONFLICT (<<map, >>key) DO UPDATE
            SET partition = excluded.partition, value = excluded.value, written_at = clock_timestamp(){new_end}<|, lifetime = excluded.lifetime|>""";

    /**
     * A row takes an attempt unless the deadline has passed, or the row has taken a later direct write or this same operation. An
     * attempt does not change {@code not_before}. A new row gets the negated deadline there, which refuses nothing. That is also how
     * the deadline reaches the update branch, which sees only the table's columns.
     */
    private static final String ATTEMPT = """
            INSERT INTO {table} AS row (<<map, >>key, partition, value, not_before, attempts, written_at{end_columns}<|, lifetime|>)
            SELECT <<batch.map, >>batch.key, batch.partition, %s, -batch.deadline, %s, clock_timestamp()[[, %s]]
            FROM unnest(<<?::text[], >>?::{key}[], ?::smallint[], ?::{value}[], [[?::bigint[], ?::bigint[], ]]?::bigint[], ?::bigint[]{and_arrays})
                AS batch (<<map, >>key, partition, value, [[ttl, idle, ]]deadline, id{and_ids})
            WHERE batch.deadline BETWEEN %s AND %s + ? AND %s{and_knows_ends}
            ON CONFLICT (<<map, >>key) DO UPDATE
            SET partition = excluded.partition, value = excluded.value, written_at = clock_timestamp(),
                attempts = %s{new_end}<|, lifetime = excluded.lifetime|>
            WHERE row.not_before < -excluded.not_before AND %s""";

    /**
     * An attempt that overwrites others has the row record their ids too, as many as it remembers. With more than that, all its times are
     * this commit's, so a fallback sees that it may have been forgotten and does not write again.
     */
    private static final String TAKEN_TOGETHER =
            "(ARRAY[batch.id, %1$s, batch.id2, %1$s, batch.id3, %1$s, batch.id4, %1$s])[1:2 * num_nonnulls(batch.id, batch.id2, batch.id3, batch.id4)]";

    /** A row that has taken one of the overwritten attempts before takes none. Ids are random, so one array serves the whole batch. */
    private static final String NONE_TAKEN = " AND NOT coalesce(row.attempts && ?::bigint[], false)";

    private static final String EARLIEST = "greatest(row.not_before + 1, row.attempts[2])";

    /** The {@code TimelyDeadlines} of a row that has just taken an attempt. */
    private static final String TIMELY = ", " + EARLIEST + " AS earliest, row.attempts[2] + ?";

    /**
     * The member rejects an overwritten attempt that was late, so the row must not tell its fallback that it was taken. The last
     * attempt's id fills its place, so that a full array stays full.
     */
    private static final String FORGET_LATE = """
            UPDATE {table} AS row SET attempts = ARRAY(
                SELECT CASE WHEN (?::bigint[])[array_position(?::bigint[], item)] < %1$s THEN row.attempts[1] ELSE item END
                FROM unnest(row.attempts) AS item)
            FROM unnest(<<?::text[], >>?::{key}[], ?::bigint[], ?::bigint[]) AS batch (<<map, >>key, id, first_deadline)
            WHERE {row_of_batch} AND batch.first_deadline < %1$s
                AND row.xmin = pg_current_xact_id_if_assigned()::xid AND batch.id = row.attempts[1]""".formatted(EARLIEST);

    /** {@link #ATTEMPT} has locked every row, including those that refused, so this query sees what it decided on. */
    private static final String ATTEMPT_OUTCOME = """
            SELECT batch.number, CASE
                WHEN row.xmin = pg_current_xact_id_if_assigned()::xid AND batch.id = row.attempts[1] THEN 'APPLIED'
                WHEN batch.id = ANY (row.attempts) THEN 'REPEATED'
                WHEN row.not_before >= batch.deadline OR batch.deadline <= %s THEN 'OVERTAKEN'
                ELSE 'AHEAD' END%s,
                row.xmin = pg_current_xact_id_if_assigned()::xid AND batch.id = row.attempts[1] AS taken
            FROM unnest(<<?::text[], >>?::{key}[], ?::bigint[], ?::bigint[]) WITH ORDINALITY AS batch (<<map, >>key, deadline, id, number)
            LEFT JOIN LATERAL (SELECT xmin, attempts, not_before FROM {table} WHERE <<map = batch.map AND >>key = batch.key OFFSET 0) AS row ON true""";

    private static final String KEYS = "unnest(<<?::text[], >>?::{key}[]) AS batch (<<map, >>key)";

    private static final String ABSENT = """
            SELECT batch.number, %s FROM unnest(<<?::text[], >>?::{key}[]) WITH ORDINALITY AS batch (<<map, >>key, number)
            WHERE NOT EXISTS (SELECT FROM {table} AS row WHERE {row_of_batch} AND {row.live} OFFSET 0)""";

    private static final String DELETE =
            "DELETE FROM {table} AS row USING %s WHERE {row_of_batch} AND not_before <= 0 AND attempts IS NULL AND %s";

    /**
     * A late attempt must not bring a deleted key back, so a row that has seen attempts stays as a tombstone. This runs after
     * {@link #DELETE}. In the other order, both would miss a row that takes its first attempt in between.
     */
    private static final String TOMBSTONE = """
            UPDATE {table} AS row SET value = NULL, written_at = clock_timestamp()[[, expires_at = NULL]]
            FROM %s WHERE {row_of_batch} AND value IS NOT NULL AND (not_before > 0 OR attempts IS NOT NULL) AND %s""";

    /** PostgreSQL checks each condition again on a row for which it has waited, so no other write can come between. */
    private static final String CONDITIONAL = """
            WITH batch AS MATERIALIZED (
                SELECT * FROM unnest(<<?::text[], >>?::{key}[], ?::smallint[], ?::{value}[], [[?::bigint[], ?::bigint[], ]]?::bigint[])
                    WITH ORDINALITY AS batch (<<map, >>key, partition, value, [[ttl, idle, ]]expected, number)
                WHERE %1$s{and_knows_ends}),
            deleted AS (
                DELETE FROM {table} AS row USING batch
                WHERE %2$s AND %3$s = batch.expected AND batch.value IS NULL AND row.not_before <= 0 AND row.attempts IS NULL
                RETURNING batch.number),
            updated AS (
                UPDATE {table} AS row SET partition = batch.partition, value = %4$s, written_at = clock_timestamp()
                    [[, %7$s]]
                FROM batch
                WHERE %2$s AND %3$s = batch.expected AND (batch.value IS NOT NULL OR row.not_before > 0 OR row.attempts IS NOT NULL)
                RETURNING batch.number),
            inserted AS (
                INSERT INTO {table} AS row (<<map, >>key, partition, value, written_at{end_columns}<|, lifetime|>)
                SELECT <<batch.map, >>batch.key, batch.partition, %4$s, clock_timestamp()[[, %5$s]]
                FROM batch WHERE batch.expected = %6$s AND batch.value IS NOT NULL
                ON CONFLICT (<<map, >>key) DO UPDATE SET partition = excluded.partition, value = excluded.value,
                    written_at = clock_timestamp(){new_end}<|, lifetime = excluded.lifetime|>
                WHERE NOT ({row.live})
                RETURNING <<row.map, >>row.key)
            SELECT number, %8$s FROM batch WHERE CASE
                WHEN expected <> %6$s THEN number NOT IN (TABLE deleted UNION ALL TABLE updated)
                WHEN value IS NOT NULL THEN (<<map, >>key) NOT IN (TABLE inserted)
                ELSE EXISTS (SELECT FROM {table} AS row WHERE %2$s OFFSET 0) END""";

    private final EntriesLayout layout;
    private final String attemptOutcome;
    private final String absent;
    private final String delete;
    private final String tombstone;

    /** It is built at its first use, because a member may have thousands of maps that never need it. */
    private volatile @Nullable String conditional;

    /** So are the upserts. Those for permanent entries are apart from those that take times. */
    private final Map<Upsert, String> permanent = new ConcurrentHashMap<>();

    private final Map<Upsert, String> timed = new ConcurrentHashMap<>();

    private enum Upsert {
        PUT_ONE,
        PUT_MANY,
        ATTEMPTS,
        /** Attempts overwrite others. */
        COMBINED_ATTEMPTS
    }

    EntriesBatches(EntriesLayout layout) {
        this.layout = layout;
        this.attemptOutcome = layout.fill(ATTEMPT_OUTCOME.formatted(NOW, ""));
        this.absent = layout.fill(ABSENT.formatted(SqlTerms.NOTE_LEFT_ALONE));
        this.delete = layout.fill(DELETE.formatted(KEYS, MAY_WRITE));
        this.tombstone = layout.fill(TOMBSTONE.formatted(KEYS, MAY_WRITE));
    }

    private Sql upsert(Upsert upsert, List<RowWrite> rows) {
        boolean arePermanent = layout.arePermanent(rows);
        return withRows(Sql.of(text(upsert, arePermanent)), rows, arePermanent);
    }

    private String text(Upsert upsert, boolean arePermanent) {
        return arePermanent
                ? permanent.computeIfAbsent(upsert, first -> layout.fillPermanent(template(first)))
                : timed.computeIfAbsent(upsert, first -> layout.fill(template(first)));
    }

    private String template(Upsert upsert) {
        String value = layout.value().fromParameter("batch.value");
        String end = layout.endValues("batch.ttl", "batch.idle");
        return switch (upsert) {
            case PUT_ONE -> PUT.formatted(value, end, ONE, MAY_WRITE);
            case PUT_MANY -> PUT.formatted(value, end, MANY, MAY_WRITE);
            case ATTEMPTS ->
                ATTEMPT.replace("{and_arrays}", "")
                        .replace("{and_ids}", "")
                        .formatted(
                                value,
                                RowGuard.takenNow("batch.id"),
                                end,
                                NOW,
                                NOW,
                                MAY_WRITE,
                                RowGuard.REMEMBER,
                                RowGuard.NOT_TAKEN);
            case COMBINED_ATTEMPTS ->
                ATTEMPT.replace("{and_arrays}", ", ?::bigint[], ?::bigint[], ?::bigint[]")
                        .replace("{and_ids}", ", id2, id3, id4")
                        .formatted(
                                value,
                                TAKEN_TOGETHER.formatted(NOW),
                                end,
                                NOW,
                                NOW,
                                MAY_WRITE,
                                RowGuard.REMEMBER,
                                RowGuard.NOT_TAKEN + NONE_TAKEN);
        };
    }

    @Override
    public Sql put(List<RowWrite> rows) {
        if (rows.size() > 1 || rows.get(0).address().key() instanceof LongKey) {
            return upsert(Upsert.PUT_MANY, rows);
        }
        RowWrite row = rows.get(0);
        boolean arePermanent = layout.arePermanent(rows);
        Sql sql = layout.withKey(
                        Sql.of(text(Upsert.PUT_ONE, arePermanent)),
                        row.address().key())
                .with(partition(row))
                .with(layout.value(), column(row));
        return arePermanent
                ? sql
                : sql.with(row.expiry().ttlMillis()).with(row.expiry().maxIdleMillis());
    }

    @Override
    public Sql absent(List<RowWrite> rows) {
        return layout.withKeysOf(Sql.of(absent), rows);
    }

    @Override
    public Sql delete(List<RowWrite> rows) {
        return layout.withKeysOf(Sql.of(delete), rows).then(layout.withKeysOf(Sql.of(tombstone), rows));
    }

    @Override
    public Sql attempt(List<RowWrite> rows, Duration maxClockSkew) {
        List<Attempt> attempts =
                rows.stream().map(row -> Objects.requireNonNull(row.attempt())).toList();
        Long[] deadlines = attempts.stream().map(Attempt::deadline).toArray(Long[]::new);
        Long[] ids = attempts.stream().map(Attempt::id).toArray(Long[]::new);
        boolean combined = rows.stream().anyMatch(row -> !row.overwritten().isEmpty());
        Sql write = upsert(combined ? Upsert.COMBINED_ATTEMPTS : Upsert.ATTEMPTS, rows)
                .withArray("int8", deadlines)
                .withArray("int8", ids);
        Sql outcome;
        if (combined) {
            for (int place = 0; place < RowGuard.OPERATIONS - 1; place++) {
                write.withArray("int8", overwrittenIdsAt(place, rows));
            }
            write.with(maxClockSkew.toMillis())
                    .withNumbers(overwritten(rows), Attempt::id)
                    .then(forgetLate(rows));
            outcome =
                    Sql.of(layout.fill(ATTEMPT_OUTCOME.formatted(NOW, TIMELY))).with(maxClockSkew.toMillis());
        } else {
            write.with(maxClockSkew.toMillis());
            outcome = Sql.of(attemptOutcome);
        }
        return write.then(
                layout.withKeysOf(outcome, rows).withArray("int8", deadlines).withArray("int8", ids));
    }

    private Sql forgetLate(List<RowWrite> rows) {
        List<RowWrite> runs =
                rows.stream().filter(row -> !row.overwritten().isEmpty()).toList();
        List<Attempt> overwritten = overwritten(runs);
        Sql sql = Sql.of(layout.fill(FORGET_LATE))
                .withNumbers(overwritten, Attempt::deadline)
                .withNumbers(overwritten, Attempt::id);
        return layout.withKeysOf(sql, runs)
                .withNumbers(runs, row -> Objects.requireNonNull(row.attempt()).id())
                .withNumbers(
                        runs,
                        row -> row.overwritten().stream()
                                .mapToLong(Attempt::deadline)
                                .min()
                                .orElseThrow());
    }

    private static List<Attempt> overwritten(List<RowWrite> rows) {
        return rows.stream().flatMap(row -> row.overwritten().stream()).toList();
    }

    private static @Nullable Long[] overwrittenIdsAt(int place, List<RowWrite> rows) {
        @Nullable Long[] ids = new Long[rows.size()];
        for (int index = 0; index < ids.length; index++) {
            List<Attempt> overwritten = rows.get(index).overwritten();
            ids[index] = place < overwritten.size() ? overwritten.get(place).id() : null;
        }
        return ids;
    }

    @Override
    public Sql conditional(List<RowWrite> rows) {
        String text = conditional;
        if (text == null) {
            text = layout.fill(CONDITIONAL.formatted(
                    MAY_WRITE,
                    "{row_of_batch} AND {row.live}",
                    Fingerprint.inSql(layout.value().asBytes("row.value")),
                    layout.value().fromParameter("batch.value"),
                    layout.endValues("batch.ttl", "batch.idle"),
                    Fingerprint.ABSENT,
                    layout.setOrKeepEnd("batch.ttl", "batch.idle"),
                    SqlTerms.NOTE_LEFT_ALONE));
            conditional = text;
        }
        return withRows(Sql.of(text), rows, false)
                .withArray("int8", rows.stream().map(RowWrite::expected).toArray(Long[]::new));
    }

    private Sql withRows(Sql sql, List<RowWrite> rows, boolean arePermanent) {
        layout.withKeysOf(sql, rows)
                .withArray("int2", rows.stream().map(EntriesBatches::partition).toArray(Short[]::new))
                .withArray(
                        layout.value(),
                        rows.stream()
                                .<@Nullable Object>map(EntriesBatches::column)
                                .toList());
        return layout.longKeys().reserve(rows, MAY_WRITE).then(arePermanent ? sql : layout.withTimesOf(sql, rows));
    }

    private static short partition(RowWrite row) {
        return (short) row.address().partition();
    }

    private static @Nullable Object column(RowWrite row) {
        return row.value() == null ? null : row.value().column();
    }
}
