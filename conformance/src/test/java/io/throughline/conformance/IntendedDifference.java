package io.throughline.conformance;

/** How a grid is meant to differ from stock members without a store. Each allowance in the differential test names one of these. */
enum IntendedDifference {
    MEMORY_IS_A_CACHE(
            "Unless the map is plain, memory is only a cache. `evict`, `evictAll`, `destroy`, `putTransient`, and a time to live without"
                    + " `entry-ttl: row` change no row. `getEntryView`, `localKeySet` and the events `loaded`, `evicted` and"
                    + " `expired` describe memory. An entry that only leaves memory does not reach `interceptRemove`."),
    BLIND_WRITES(
            "`set` and `delete` do not read the row, unless the map is plain or has an interceptor. If the entry is not"
                    + " in memory, listeners hear `added` instead of `updated`, and nothing of a `delete`."),
    FULLER_DELETES("Unless the map is plain, the event of a `delete` has the old value. Hazelcast leaves it out."),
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
            case MEMORY_IS_A_CACHE, FULLER_DELETES -> !setup.table().isPlain();
            case BLIND_WRITES -> !setup.table().isPlain() && setup.interceptor() == Interceptor.NONE;
            case SET_TTL -> setup.interceptor() != Interceptor.NONE;
            case LOCKING_READS, INDEXED_INTERCEPTORS -> setup.interceptor() == Interceptor.BRACKETS;
            case OWN_KEYS -> setup.embedded() && setup.table().keyFormat().equals("any");
            case OWN_LOCKS -> !setup.embedded() && setup.transactions() == Setup.Transactions.ONE_PHASE;
            case LARGE_INTEGERS -> setup.values() == Values.JSON;
        };
    }
}
