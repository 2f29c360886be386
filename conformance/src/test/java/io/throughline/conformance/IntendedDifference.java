package io.throughline.conformance;

/** How a grid is meant to differ from stock members without a store. Each allowance in the differential test names one of these. */
enum IntendedDifference {
    ROWS_STAY("Unless the map is plain, `evict`, `evictAll`, `destroy` and `putTransient` change no row. Listeners hear"
            + " nothing of such an eviction."),
    NO_LIFETIMES("A map whose rows cannot expire refuses a time to live or a max-idle time with `EXPIRY_UNSUPPORTED`."),
    TRY_PUT("A `tryPut` that replaces a value is reported as `updated`. Hazelcast reports every `tryPut` as `added`."),
    SET_TTL("`setTtl` keeps the value. Hazelcast passes the stored value through `interceptPut` again."),
    LOCKING_READS(
            "A transaction's locking reads pass through `interceptGet`. These are `getForUpdate` and the writes that"
                    + " return or compare the old value. Hazelcast uses the stored form there."),
    INDEXED_INTERCEPTORS(
            "`executeOnEntries` and `removeAll` apply their predicate to the result of `interceptGet`. If an index"
                    + " serves that predicate, Hazelcast requires the stored form to match too."),
    OWN_WRITES(
            "A transaction's `replace(key, old, new)` and `size` take its own writes into account. Hazelcast gets them"
                    + " wrong once `replace` or `putIfAbsent` meets a key that the transaction has written."),
    OWN_KEYS("A transaction's `keySet` follows its own writes. Hazelcast keeps a key whose new value no longer matches"
            + " the predicate, and on an embedded member it does not recognize a key that is an array."),
    OWN_LOCKS(
            "A client's one-phase transaction can read a key that it has locked. In Hazelcast, that read waits for the"
                    + " transaction's own lock."),
    LARGE_INTEGERS(
            "A search of the rows fails if it reads a JSON integer beyond 64 bits. Hazelcast's queries fail too, but"
                    + " its indexes, `[any]`, `removeAll` and `executeOnEntries` take that number for null.");

    private final String description;

    IntendedDifference(String description) {
        this.description = description;
    }

    /** Returns the text of this difference in limits.md. */
    String description() {
        return description;
    }

    boolean appliesTo(Setup setup) {
        return switch (this) {
            case TRY_PUT, OWN_WRITES -> true;
            case ROWS_STAY -> !setup.table().isPlain();
            case NO_LIFETIMES -> !setup.table().rowsExpire();
            case SET_TTL -> setup.interceptor() != Interceptor.NONE;
            case LOCKING_READS, INDEXED_INTERCEPTORS -> setup.interceptor() == Interceptor.BRACKETS;
            case OWN_KEYS -> setup.embedded() && setup.table().keyFormat().equals("any");
            case OWN_LOCKS -> !setup.embedded() && setup.transactions() == Setup.Transactions.ONE_PHASE;
            case LARGE_INTEGERS -> setup.values() == Values.JSON;
        };
    }
}
