package io.throughline.mapstore;

/**
 * The stable code of an error, second word of its message: {@code [REFUSED VALUE_TOO_LARGE] …}. Codes are added, never
 * renamed, so that an alert or a client in another language may match on them.
 */
public enum ErrorCode {
    /** The key is no {@code String}. */
    KEY_TYPE,
    /** The key is empty, longer than 512 bytes of UTF-8, or holds a NUL or a lone surrogate. */
    KEY_INVALID,
    /** The value's type is not the one that the map's {@code value-format} calls for. */
    VALUE_TYPE,
    /** The value has more bytes than {@code max-value-bytes}. */
    VALUE_TOO_LARGE,
    /** The text holds a NUL or a lone surrogate, which PostgreSQL can't keep. */
    VALUE_TEXT_INVALID,
    /** The value is not well-formed JSON, or nested too deeply. */
    VALUE_JSON_INVALID,
    /** The map is not in throughline.yaml, so that nothing of it would be stored. */
    MAP_UNDECLARED,
    /** More operations wait for this shard than {@code queue-limit} allows. */
    OVERLOADED,
    /** The shard could not be reached, or found unable to write, for the whole timeout; nothing was sent to it. */
    SHARD_UNAVAILABLE,
    /** PostgreSQL refused this very row or table: a constraint, a missing right, a missing table. */
    DATABASE_REFUSED,
    /** Another session has locked the row, or its table, and did not let it go in time. */
    ROW_LOCKED,
    /** The write would not be as durable as {@code durability} promises: no standby would have it, or it would not be flushed. */
    NOT_REPLICATED,
    /** This member has been fenced, or may not join: others write in its place. */
    FENCED,
    /** The key's partition has moved to another member, to which Hazelcast sends the operation by itself. */
    PARTITION_MOVED,
    /** The write was sent, and its answer did not come within {@code write.timeout}; of an attempt, it was lost. */
    WRITE_TIMEOUT,
    /** What came is no envelope that this member can open. */
    ENVELOPE_INVALID,
    /** The row has taken a later deadline than this attempt's. */
    ATTEMPT_OVERTAKEN,
    /** The operation took effect when it was sent before, and another may have written since. */
    ATTEMPT_REPEATED,
    /** The deadline is further ahead of the shard's clock than {@code attempts.max-clock-skew}. */
    CLOCK_SKEW,
    /** The resilient client has been closed. */
    CLIENT_CLOSED,
    /** A trigger or a rule of the map's table has skipped or changed the write. */
    WRITE_ALTERED,
    /** The value in the key's row does not match its checksum, so something other than Throughline has changed it. */
    ROW_DAMAGED,
    /** The value is a Compact object whose schema no shard has. */
    SCHEMA_MISSING,
    /** The call concerns the whole map, and the map has {@code whole-map-calls: refuse}. Or Jet or Hazelcast's SQL would scan its memory. */
    WHOLE_MAP_REFUSED,
    /** The answer to a call on a whole map does not fit into a member's heap. */
    ANSWER_TOO_LARGE,
    /** A call that writes several keys has stopped after it may have changed some entries. */
    CALL_INCOMPLETE,
    /** The map can't keep this time to live or max-idle time, because of its {@code entry-ttl}. */
    EXPIRY_UNSUPPORTED,
    /** The map has an interceptor, which only members can run, and no member has served the resilient client's call. */
    MAP_INTERCEPTED,
    /** Another program has changed a row that the write depends on, and the call could not decide again. */
    ROW_CHANGED,
    /** The map's table is missing or does not fit, or a role lacks rights on it. The grid's other maps are not affected. */
    MAP_OUT_OF_SERVICE,
    /** An evict on a plain map may come from a resilient client of release 0.2.0 or earlier, which does not mean to delete the row. */
    EARLIER_CLIENT,
    /** The user could not log in, or lacks a right for this call. */
    ACCESS_DENIED
}
