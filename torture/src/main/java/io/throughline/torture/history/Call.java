package io.throughline.torture.history;

/** The client call that carries one {@link Action} for each of its keys. */
public enum Call {
    /** The action's own method, such as {@code get}, {@code set} or {@code delete}.  */
    SINGLE(""),
    /** The asynchronous form of that method, in a burst. A burst's operations share their invocation, and their ids give their order. */
    PIPELINED("pipelined"),
    GET_ALL("getAll"),
    PUT_ALL("putAll"),
    REMOVE_ALL("removeAll"),
    EXECUTE_ON_KEY("executeOnKey"),
    EXECUTE_ON_KEYS("executeOnKeys"),
    EXECUTE_ON_ENTRIES("executeOnEntries"),
    COMPUTE("compute"),
    MERGE("merge"),
    /** {@code lock}, {@code get}, {@code set} and {@code unlock}. */
    LOCK("lock"),
    TRY_LOCK("tryLock"),
    TRANSACTION("transaction"),
    ONE_PHASE_TRANSACTION("one-phase transaction"),
    XA_TRANSACTION("XA transaction"),
    ONE_PHASE_XA_TRANSACTION("one-phase XA transaction"),
    /** A transaction that writes and is rolled back. */
    ROLLBACK("rollback"),
    /** Gives the entry no time to live, which every map accepts. Where rows can expire, that is written to the row. */
    SET_TTL("setTtl"),
    EVICT("evict"),
    /** Destroys the whole map, which keeps its rows. */
    DESTROY("destroy"),
    PUT_ALL_DIRECT("putAllDirect"),
    GET_ALL_DIRECT("getAllDirect"),
    /** Takes a lock, which its thread holds through other calls. */
    TAKE_LOCK("take lock"),
    RELEASE_LOCK("release lock"),
    /** A {@code set} with {@link OwnTimes#MAX_IDLE}. */
    SET_MAX_IDLE("with max-idle"),
    /** Reads the memory of the backup that would take the key's partition over. */
    READ_BACKUP("backup"),
    SIZE("size"),
    ENTRY_SET("entrySet"),
    /** {@code entrySet} with a predicate that selects the call's keys. */
    QUERY("query"),
    ITERATOR("iterator"),
    ATOMIC_LONG("IAtomicLong"),
    FENCED_LOCK("FencedLock");

    private final String text;

    Call(String text) {
        this.text = text;
    }

    /** The name in reports; empty for {@link #SINGLE}. */
    public String text() {
        return text;
    }

    public boolean commits() {
        return this == TRANSACTION
                || this == ONE_PHASE_TRANSACTION
                || this == XA_TRANSACTION
                || this == ONE_PHASE_XA_TRANSACTION;
    }

    /** Whether what it reads and writes is compared with the row, whatever its action is. */
    public boolean isDecidedByRow() {
        return this == EXECUTE_ON_KEY
                || this == EXECUTE_ON_KEYS
                || this == EXECUTE_ON_ENTRIES
                || this == COMPUTE
                || this == MERGE
                || commits();
    }

    /** Whether it writes under a lock. */
    public boolean locks() {
        return this == LOCK || this == TRY_LOCK || commits();
    }

    /** Whether its key names a counter or a fenced lock, so that the request's map has no meaning. */
    public boolean usesCpSubsystem() {
        return this == ATOMIC_LONG || this == FENCED_LOCK;
    }

    /** Whether it reads the rows of a whole map. */
    public boolean readsWholeMap() {
        return this == SIZE || this == ENTRY_SET || this == QUERY || this == ITERATOR;
    }
}
