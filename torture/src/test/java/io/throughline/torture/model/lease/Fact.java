package io.throughline.torture.model.lease;

/**
 * Something that is true or false in a state of the model.
 *
 * <p>The model has no clock. A time is <em>recent</em> until the step in which one time to live (TTL) passes, and <em>fresh</em> until the
 * step in which the retention passes. The later of two times is then an "or" of two facts, and the earlier one an "and".
 */
enum Fact {
    // The entry in memory, and the value that a running load or store will put there.
    // REPLACED: a later write has committed. OVERDUE: a TTL has passed since then. MISSES_PUT: a later put was
    // acknowledged.
    ENTRY,
    ENTRY_RECENT,
    ENTRY_REPLACED,
    ENTRY_OVERDUE,
    ENTRY_MISSES_PUT,
    ANSWER,
    ANSWER_RECENT,
    ANSWER_REPLACED,
    ANSWER_OVERDUE,
    ANSWER_MISSES_PUT,

    // The partition on the member.
    OWNER,
    LOADING,
    STORING,
    EVICTION_QUEUED,
    BARRIER_QUEUED,
    LEASED,
    /** The partition's {@code proven} is recent. */
    PROVEN,
    /** The feed's {@code proven} is recent. The partition adopts it when its evictions are done. */
    FEED_PROVEN,

    // The feed's start, and its poll.
    START_NOTED,
    START_LOCKED,
    FEED_RUNNING,
    POLL_SENT,
    POLL_RAN,
    POLL_RECENT,
    POLL_SAW_CHANGE,
    POLL_SAW_FENCE,
    POLL_SAW_RECENT_HEARTBEAT,
    /** The time at which the last poll was sent, or the first snapshot was taken, is fresh. */
    PREVIOUS_POLL_FRESH,

    // What else the member knows.
    OWN_NOTE_FRESH,
    HEARTBEAT_RECENT,
    CHECK_RECENT,
    CHECK_FOUND_TRIGGERS_OFF,
    NO_MAJORITY,
    MAJORITY_LOST_RECENTLY,

    // The outside writer's open transaction.
    WRITER_OPEN,
    /** Its trigger has found the sequence old, and has not taken the shared lock yet. */
    WRITER_SAW_OLD_SEQUENCE,
    WRITER_HOLDS_LOCK,
    WRITER_LOGGED,

    // The shard.
    /** The change table has a committed row for the key that the feed's previous snapshot could not see. */
    CHANGE_UNSEEN,
    CHANGE_PURGEABLE,
    SEQUENCE_FRESH,
    TRIGGERS_OFF,
    CATALOG_CHANGED,
    FENCED,
    /** A batch that nobody waits for can still commit. */
    LATE_BATCH,
    /** The primary shows a commit that it has not flushed, so no standby has it. */
    UNFLUSHED,

    // The deposed primary.
    FAILED_OVER,
    FEED_ON_DEPOSED,
    LOAD_ON_DEPOSED,
    DEPOSED_HAS_OLD_ROW,
    DEPOSED_HAS_FENCE,
    DEPOSED_HAS_TRIGGERS_OFF,
    DEPOSED_HAS_CHANGED_CATALOG,
    DEPOSED_HAS_RECENT_HEARTBEAT
}
