package io.throughline.torture.model.combining;

/** What a search lets go wrong, any number of times. Entries may expire or be evicted in every search. */
enum Fault {
    /** PostgreSQL refuses a value, or the shard takes no writes. */
    REFUSAL,
    LOST_ANSWER,
    /** Hazelcast turns a call away and delivers it again, which happens at most once to each call. */
    MIGRATION,
    /** Hazelcast turns a call away for good, as after a split. */
    REJECTION,
    CRASH,
    NEW_TRIGGER,
    /** One time to live passes between a commit and a turn. */
    STALL
}
