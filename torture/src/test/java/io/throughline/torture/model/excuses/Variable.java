package io.throughline.torture.model.excuses;

/** What a {@link State} consists of. Each variable has a small number for each value, backup or claim. */
enum Variable {
    /** The number of the last put. The key's first value has the number 0. */
    WRITTEN,
    /** The number of the last put that has returned. */
    RETURNED,
    /** The ticks until a value expires, in every memory. Its put stops waiting for the backups at the same time. */
    LIFE,
    /** The value that a backup holds, plus one. It is 0 if the backup holds none. */
    COPY,
    /** Whether a put is on its way to a backup. */
    SENT,
    /** How many acknowledgements the waiting put has counted. */
    COUNTED,
    /** Whether the owner has passed on an acknowledgement of the waiting put for a backup. */
    ANSWERED,
    /** A backup's {@link Role}. */
    ROLE,
    HANDED_OVER,
    /** The {@link Claim} that a shard has on a backup. */
    ROW,
    /** The ticks for which that claim lasts. */
    ROW_LASTS,
    /** Whether a failover can take that claim back. */
    UNCONFIRMED,
    /** Whether a member waits for the shards' answers to a claim. */
    ASKING,
    /** The shards that have granted it, one bit for each. */
    GRANTED_BY,
    /** The ticks for which it will be usable, counted from when it was sent. */
    WILL_LAST,
    /** The ticks for which a member may act on a claim that it has won. */
    USABLE
}
