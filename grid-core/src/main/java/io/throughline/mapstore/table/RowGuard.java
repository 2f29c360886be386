package io.throughline.mapstore.table;

import java.util.List;

/**
 * The conditions by which a row of {@code entries} takes each operation only once (docs/internals/write-path.md). They are the same for an attempt
 * through a member and for a client's direct write. They stand in the update branch of an upsert, where {@code excluded} is the new row
 * and {@code row} is the existing one.
 */
public final class RowGuard {

    /** An id and the time when it was taken, for each of the last four operations. */
    public static final int REMEMBERED = 8;

    public static final int OPERATIONS = REMEMBERED / 2;

    public static final String REMEMBER = "(excluded.attempts || row.attempts)[1:" + REMEMBERED + "]";

    public static final String NOT_TAKEN = "(row.attempts IS NULL OR excluded.attempts[1] <> ALL (row.attempts))";

    /** Its parameter is the time from which an earlier copy may have been taken and then pushed out of the array. */
    public static final String NOT_FORGOTTEN = "coalesce(row.attempts[" + REMEMBERED + "], 0) < ?";

    private RowGuard() {}

    /**
     * Returns {@link #NOT_FORGOTTEN} for a batch. The update branch sees only the table's columns, so it finds each row's time by the id.
     *
     * @param id SQL for the id of the new row's operation
     */
    public static Sql notForgotten(List<DirectCopy> copies, String id) {
        return Sql.of(NOT_FORGOTTEN.replace("?", "(?::bigint[])[array_position(?::bigint[], " + id + ")]"))
                .withNumbers(copies, DirectCopy::forgottenFrom)
                .withNumbers(copies, copy -> copy.write().id());
    }

    /** Returns SQL for what the row remembers of the operation with this id. */
    public static String takenNow(String id) {
        return "ARRAY[" + id + ", " + SqlTerms.NOW + "]";
    }

    /**
     * As {@link #REMEMBER}, for a direct write whose new row has an odd time. That time becomes even if the old row had an entry, which tells
     * the client what listeners must hear. PostgreSQL 15 has no other way to return a locked row's old state without a second lookup.
     */
    public static String rememberWhether(String hadEntry) {
        return "(ARRAY[excluded.attempts[1], excluded.attempts[2] - (" + hadEntry + ")::integer] || row.attempts)[1:"
                + REMEMBERED + "]";
    }
}
