package io.throughline.torture.history;

/** The client call that carries one {@link Action} for each of its keys. */
public enum Call {
    /** The action's own method, such as {@code get}, {@code set} or {@code delete}.  */
    SINGLE("", true),
    /** The asynchronous form of that method, in a burst. A burst's operations share their invocation, and their ids give their order. */
    PIPELINED("pipelined", true),
    GET_ALL("getAll", false),
    PUT_ALL("putAll", false),
    PUT_ALL_DIRECT("putAllDirect", false),
    REMOVE_ALL("removeAll", true),
    EXECUTE_ON_KEY("executeOnKey", true),
    EXECUTE_ON_KEYS("executeOnKeys", true),
    EXECUTE_ON_ENTRIES("executeOnEntries", true),
    COMPUTE("compute", true),
    MERGE("merge", true),
    /** {@code lock}, {@code get}, {@code set} and {@code unlock}. */
    LOCK("lock", false),
    TRY_LOCK("tryLock", false),
    /** Takes a lock, which its thread holds through other calls. */
    TAKE_LOCK("take lock", true),
    RELEASE_LOCK("release lock", true),
    TRANSACTION("transaction", true),
    ONE_PHASE_TRANSACTION("one-phase transaction", true),
    XA_TRANSACTION("XA transaction", true),
    ONE_PHASE_XA_TRANSACTION("one-phase XA transaction", true),
    /** A transaction that writes and is rolled back. */
    ROLLBACK("rollback", false),
    /** A {@code set} with {@link OwnTimes#MAX_IDLE} on a plain map. */
    SET_MAX_IDLE("with max-idle", true),
    /** A {@code set} with the time to live {@link OwnTimes#LASTING} on a cache map, whose row does not expire. */
    SET_LASTING("with a long time in memory", true),
    SET_TTL("setTtl", true),
    EVICT("evict", true),
    /** Destroys the whole map, which keeps its rows. */
    DESTROY("destroy", true),
    /** Reads the memory of the backup that would take the key's partition over. */
    READ_BACKUP("backup", false),
    SIZE("size", false),
    ENTRY_SET("entrySet", false),
    /** {@code entrySet} with a predicate that selects the call's keys. */
    QUERY("query", false),
    ITERATOR("iterator", false);

    private final String text;
    private final boolean refusedAsWhole;

    Call(String text, boolean refusedAsWhole) {
        this.text = text;
        this.refusedAsWhole = refusedAsWhole;
    }

    /** The name in reports; empty for {@link #SINGLE}. */
    public String text() {
        return text;
    }

    /** Whether a refusal proves that nothing was stored. The other calls may have stored some of their keys or steps. */
    public boolean isRefusedAsWhole() {
        return refusedAsWhole;
    }

    public boolean commits() {
        return this == TRANSACTION
                || this == ONE_PHASE_TRANSACTION
                || this == XA_TRANSACTION
                || this == ONE_PHASE_XA_TRANSACTION;
    }

    /** Whether it writes under a lock. */
    public boolean locks() {
        return this == LOCK || this == TRY_LOCK || commits();
    }

    /** Whether it reads the rows of a whole map. */
    public boolean readsWholeMap() {
        return this == SIZE || this == ENTRY_SET || this == QUERY || this == ITERATOR;
    }
}
