package io.throughline.mapstore.table;

import java.sql.Connection;
import java.sql.SQLException;

/** Finds out whether anything in the database looks at each value that is written to one of our own tables. */
public final class ValueWatchers {

    /**
     * The query reads only catalogs, so it waits for no lock on the table. Foreign keys work by triggers. An index or a generated column can
     * refuse a value as a constraint does. A logical slot may be on a standby, where the primary cannot see it. The column of
     * {@code value-format: any} is a domain. The indexes and constraints that are named here are those of {@code sql/expiry}, which accept
     * all writes of a member or none.
     */
    private static final String NONE = """
            SELECT count(*) FROM pg_class AS entries
            WHERE oid = (SELECT to_regclass(?)) AND relkind = 'r' AND NOT (relispartition OR relhasrules OR relrowsecurity)
              AND %s
              AND NOT EXISTS (
                SELECT FROM pg_index WHERE indrelid = entries.oid AND NOT indisprimary
                  AND (SELECT relname FROM pg_class WHERE oid = indexrelid) NOT IN ('entries_expires_at', 'entries_without_lifetime'))
              AND NOT EXISTS (
                SELECT FROM pg_constraint WHERE conrelid = entries.oid AND contype = 'c' AND (conkey <@ ARRAY(
                  SELECT attnum FROM pg_attribute WHERE attrelid = entries.oid AND attname IN ('map', 'key', 'partition'))) IS NOT TRUE
                  AND conname NOT IN ('writer_needs_entry_ttl_row', 'writer_needs_semantics_plain', 'writer_needs_restarted_members'))
              AND NOT EXISTS (
                SELECT FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
                WHERE attrelid = entries.oid AND (attgenerated <> '' OR attname = 'value' AND (
                  attnotnull OR typnotnull OR EXISTS (SELECT FROM pg_constraint WHERE contypid = atttypid)
                  OR coalesce(nullif(typbasetype, 0), atttypid) NOT IN ('text'::regtype, 'bytea'::regtype, 'json'::regtype))))
              AND current_setting('wal_level') <> 'logical'""".formatted(noTriggerButAMoves("entries.oid"));

    private ValueWatchers() {}

    /** Returns a condition on a table's oid. The triggers of a move look only at keys, and stay behind disabled. */
    public static String noTriggerButAMoves(String oid) {
        return "NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = " + oid
                + " AND tgfoid IS DISTINCT FROM to_regproc('throughline.watch_move'))";
    }

    /** @param table as {@link Table#name} gives it */
    public static boolean noneOn(Connection connection, String table) throws SQLException {
        return Sql.of(NONE).with(table).number(connection) == 1;
    }
}
