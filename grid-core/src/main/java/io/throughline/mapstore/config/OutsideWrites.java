package io.throughline.mapstore.config;

/** When members notice a change that was not made through them. */
public enum OutsideWrites {
    /** Triggers note the changed keys, and members read those notes all the time. */
    SEEN_AT_ONCE,
    /** The entry is read anew when its time to live is over. */
    AFTER_TTL
}
