package io.throughline.mapstore.statement;

/**
 * What stands around the rows of a batch. The lock comes first and is held until the commit, so what the parts find
 * when they run, each with a snapshot of its own, can't change any more.
 */
final class WriterGuard {

    /** Milliseconds since 1970 on the shard's clock. */
    static final String NOW = "(extract(epoch FROM clock_timestamp()) * 1000)::bigint";

    /**
     * Whether a commit waits until standbys have flushed it. With {@code remote_write} it waits until their operating systems
     * have it, and without WAL senders not at all, whatever the names say.
     */
    static final String REPLICATED = "current_setting('synchronous_standby_names') <> ''"
            + " AND current_setting('synchronous_commit') IN ('on', 'remote_apply')"
            + " AND current_setting('max_wal_senders') <> '0'";

    /**
     * Locks the writer's row, and keeps for the parts whether they may write: nothing can change that until the commit, and a setting
     * is looked at more cheaply than the row. Nor may they look at the replication themselves: PostgreSQL takes up changed settings
     * between the messages of one round trip, and the answer must be what the parts went by.
     *
     * <p>FOR SHARE: a fence, which is a plain update, waits for it. FOR KEY SHARE would not hold the fence
     * back. Where this has waited for a fence, PostgreSQL works the columns out again, from the row as it is then.
     *
     * <p>Parameters: the writer's epoch, whether replication must be in force, and the writer.
     */
    static final String LOCK = "SELECT epoch, fenced, set_config('throughline.may_write',"
            + " (epoch = ? AND NOT fenced AND (NOT ?::boolean OR (" + REPLICATED + ")))::text, true)::boolean"
            + " FROM throughline.writer WHERE member = ? FOR SHARE";

    /** Empty where the writer has no row. */
    static final String MAY_WRITE = "current_setting('throughline.may_write', true) = 'true'";

    /** After the commit: what was in force when it was released. */
    static final String AFTER = "SELECT " + REPLICATED;

    private WriterGuard() {}
}
