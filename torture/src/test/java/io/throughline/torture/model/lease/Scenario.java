package io.throughline.torture.model.lease;

/** What may happen besides gets, polls and outside writes. A search allows one or more of these, each any number of times. */
enum Scenario {
    /** Nothing else happens, but every step may be slow. */
    DELAYS,
    /** The member stores puts, and an answer may be lost. */
    PUTS,
    /** An eviction may fail. */
    FAILED_EVICTIONS,
    /** The partition may move to another member and come back. */
    MIGRATIONS,
    /** The member may be replaced, after it has lost the majority or only its link to one member. */
    REPLACEMENT,
    /** The feed may lose its connection, and a standby may be promoted once while the old primary keeps running. */
    FAILOVER,
    /** The triggers may be disabled and enabled. */
    TRIGGER_CHANGES,
    /** The retention may pass, so that changes are purged or the triggers stop logging. */
    LONG_GAPS,
    /** The member may load from a standby, and the outside writer may commit without waiting for the flush. */
    STANDBY_LOADS
}
