package io.throughline.mapstore.table;

/** SQL expressions that a table's statements share with the transaction around them. */
public final class SqlTerms {

    /** Milliseconds since 1970 on the shard's clock. */
    public static final String NOW = "(extract(epoch FROM clock_timestamp()) * 1000)::bigint";

    /** The same in microseconds, which is how exact a row's {@code written_at} is. */
    public static final String NOW_MICROS = "(extract(epoch FROM clock_timestamp()) * 1000000)::bigint";

    /** The condition of every write. The guard at the start of the transaction sets it, and it is false if the writer has no row. */
    public static final String MAY_WRITE = "current_setting('throughline.may_write', true) = 'true'";

    /** What a member's batch has noted about its writes that did not apply. The notes commit with it, in case its answer is lost. */
    public static final String LEFT_ALONE = "current_setting('throughline.left_alone', true)";

    /** A column that notes the write at the position {@code number}. */
    public static final String NOTE_LEFT_ALONE = note("' ', number");

    /** The note for a row of a user's table that the batch has not written. */
    public static final String UNWRITTEN = "!";

    /** The condition of every read on a standby. An earlier statement of the round trip sets it if the standby has replayed enough. */
    public static final String FRESH = "current_setting('throughline.fresh', true)::boolean";

    /** The primary's time. A scan sets it in a standby's session before it reads there. */
    public static final String PRIMARY_TIME =
            "(SELECT coalesce(nullif(current_setting('throughline.primary_time', true), '')::timestamptz, now()))";

    private SqlTerms() {}

    /** Returns an expression that adds these values to {@link #LEFT_ALONE}. */
    public static String note(String values) {
        return "set_config('throughline.left_alone', concat(" + LEFT_ALONE + ", " + values + "), true)";
    }

    /** Returns a name as a string constant, whatever {@code standard_conforming_strings} says. */
    public static String literal(String name) {
        return (name.contains("\\") ? "E'" : "'") + name.replace("\\", "\\\\").replace("'", "''") + "'";
    }
}
