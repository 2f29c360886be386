package io.throughline.mapstore.statement;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.config.ValueFormat;

/**
 * The table of a map and the statements on it.
 *
 * @param name as it stands in SQL
 */
public record MapTable(
        String map,
        String name,
        ValueFormat format,
        String upsert,
        String upsertOne,
        String attempt,
        String attemptOutcome,
        String delete,
        String bury,
        String select,
        String selectOnStandby,
        String readOnStandby,
        ReadFrom readFrom) {

    /** An array a column instead of a parameter a value, so that every batch size is the same prepared statement. */
    private static final String BATCH = "SELECT * FROM unnest(?::text[], ?::smallint[], ?::%s[])";

    /** For a lone put: for one row, arrays cost PostgreSQL more than parameters (docs/performance.md). */
    private static final String ONE = "SELECT ?::text, ?::smallint, ?::%s";

    public static MapTable of(GridMapConfig map) {
        String table = map.table();
        ValueFormat format = map.valueFormat();
        return new MapTable(
                map.name(),
                table,
                format,
                upsert(table, format, BATCH.formatted(columnType(format))),
                upsert(table, format, ONE.formatted(columnType(format))),
                attempt(table, format),
                attemptOutcome(table),
                delete(table),
                bury(table),
                select(table, format),
                onStandby(table, format, "throughline.writer", "writer.member = ? AND "),
                onStandby(table, format, "(SELECT 0 AS epoch, false AS fenced)", ""),
                map.readFrom());
    }

    /** A plain put leaves {@code not_before} and {@code attempts} as they are. */
    private static String upsert(String table, ValueFormat format, String rows) {
        return """
                INSERT INTO %s AS row (key, partition, value, written_at)
                SELECT batch.key, batch.partition, batch.value%s, clock_timestamp()
                FROM (%s) AS batch (key, partition, value)
                WHERE %s
                ON CONFLICT (key) DO UPDATE
                SET partition = excluded.partition, value = excluded.value, written_at = excluded.written_at""".formatted(table, cast(format), rows, WriterGuard.MAY_WRITE);
    }

    // json arrives as text: a json[] would be parsed twice.
    private static String cast(ValueFormat format) {
        return format == ValueFormat.JSON ? "::json" : "";
    }

    private static String columnType(ValueFormat format) {
        return format == ValueFormat.BINARY ? "bytea" : "text";
    }

    /**
     * The row guards itself, in the insert and in the update branch alike: it takes an attempt unless its deadline has
     * passed, a later one has been taken, or this operation has. An attempt leaves {@code not_before} as it is; where it makes
     * the row, its deadline stands there negated, which refuses nothing and is how the update branch gets at it.
     */
    private static String attempt(String table, ValueFormat format) {
        return """
                INSERT INTO %s AS row (key, partition, value, not_before, attempts, written_at)
                SELECT batch.key, batch.partition, batch.value%s, -batch.deadline, %s, clock_timestamp()
                FROM unnest(?::text[], ?::smallint[], ?::%s[], ?::bigint[], ?::bigint[])
                    AS batch (key, partition, value, deadline, id)
                WHERE batch.deadline BETWEEN %s AND %s + ? AND %s
                ON CONFLICT (key) DO UPDATE
                SET partition = excluded.partition, value = excluded.value, written_at = excluded.written_at,
                    attempts = %s
                WHERE row.not_before < -excluded.not_before AND %s""".formatted(
                        table,
                        cast(format),
                        RowGuard.takenNow("batch.id"),
                        columnType(format),
                        WriterGuard.NOW,
                        WriterGuard.NOW,
                        WriterGuard.MAY_WRITE,
                        RowGuard.REMEMBER,
                        RowGuard.NOT_TAKEN);
    }

    /**
     * What became of each attempt, a row each by its place in the batch. In the same transaction: the statement before has
     * locked every row, also those that refused, so what is read here is what it decided on.
     */
    private static String attemptOutcome(String table) {
        return """
                SELECT batch.number, CASE
                    WHEN row.xmin = pg_current_xact_id_if_assigned()::xid AND batch.id = row.attempts[1] THEN 'APPLIED'
                    WHEN batch.id = ANY (row.attempts) THEN 'REPEATED'
                    WHEN row.not_before >= batch.deadline OR batch.deadline <= %s THEN 'OVERTAKEN'
                    ELSE 'AHEAD' END
                FROM unnest(?::text[], ?::bigint[], ?::bigint[]) WITH ORDINALITY AS batch (key, deadline, id, number)
                LEFT JOIN %s AS row ON row.key = batch.key""".formatted(WriterGuard.NOW, table);
    }

    private static String delete(String table) {
        return "DELETE FROM %s WHERE key = ANY (?::text[]) AND not_before <= 0 AND attempts IS NULL AND %s"
                .formatted(table, WriterGuard.MAY_WRITE);
    }

    /**
     * A late attempt must not bring the key back, so a row that has seen attempts stays, without its value. After the
     * delete, not before: what an attempt makes such a row of in between would be missed by both.
     */
    private static String bury(String table) {
        return """
                UPDATE %s SET value = NULL, written_at = clock_timestamp()
                WHERE key = ANY (?::text[]) AND value IS NOT NULL AND (not_before > 0 OR attempts IS NOT NULL) AND %s""".formatted(table, WriterGuard.MAY_WRITE);
    }

    /**
     * A value of null is a tombstone: the key is absent. Always returns the writer's state, in a row without a key where
     * there is nothing else to return. Of a value that is larger than the first parameter it returns only the size. {@code OFFSET 0}
     * keeps PostgreSQL from computing that size twice.
     */
    private static String select(String table, ValueFormat format) {
        return """
                SELECT row.key, CASE WHEN row.bytes <= ? THEN row.value END, writer.epoch, writer.fenced, row.bytes
                FROM throughline.writer AS writer
                LEFT JOIN LATERAL (
                    SELECT key, value, %s AS bytes FROM %s
                    WHERE key = ANY (?::text[]) AND value IS NOT NULL OFFSET 0) AS row ON true
                WHERE writer.member = ?""".formatted(valueBytes(format), table);
    }

    /** PostgreSQL knows the length of text and bytea without reading the value. A json value has to be read and decompressed. */
    private static String valueBytes(ValueFormat format) {
        return format == ValueFormat.JSON ? "octet_length(value::text)" : "octet_length(value)";
    }

    /**
     * The same on a standby that was found to be fresh; else there is no row at all, not even the writer's. Rows are left out that may be later
     * than what its primary showed: such a row's commit waits for standbys, and whoever reads it here, and then the primary, would see the value
     * before it return.
     *
     * @param writer where the reader's row as a writer is; a client has none, and is never fenced
     * @param which picks that row
     */
    private static String onStandby(String table, ValueFormat format, String writer, String which) {
        return """
                SELECT row.key, CASE WHEN row.bytes <= ? THEN row.value END, writer.epoch, writer.fenced, row.bytes
                FROM %s AS writer
                LEFT JOIN LATERAL (
                    SELECT key, value, %s AS bytes FROM %s AS entry
                    WHERE key = ANY (?::text[]) AND value IS NOT NULL AND age(entry.xmin) > age(?::xid) OFFSET 0) AS row ON true
                WHERE %scurrent_setting('throughline.fresh', true)::boolean""".formatted(writer, valueBytes(format), table, which);
    }
}
