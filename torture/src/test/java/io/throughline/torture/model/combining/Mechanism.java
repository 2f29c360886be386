package io.throughline.torture.model.combining;

import io.throughline.torture.model.Property;
import java.util.Set;

/** The safety rules of combining, each with the promise that breaks without it and the faults that this takes. */
enum Mechanism {
    /** No call takes its turn before the commit. */
    COMMIT_BEFORE_TURNS(Property.DURABLE),
    /** A run stops at a call that does not combine. Otherwise a set could overtake a delete. */
    UNBROKEN_RUN(Property.ONE_AT_A_TIME),
    /** A run stops at a call whose input is not known. */
    KNOWN_INPUT(Property.ONE_AT_A_TIME),
    /** A call's input is the output of the write before it. */
    INPUT_FROM_EARLIER_CALL(Property.ONE_AT_A_TIME),
    /** Overwritten values are checked too. */
    EVERY_VALUE_CHECKED(Property.ONE_AT_A_TIME),
    /** No call loads after the commit. Otherwise a put would return its own value as the old one. */
    NO_LOAD_AFTER_COMMIT(Property.ONE_AT_A_TIME),
    /** If PostgreSQL refuses the last value, the calls store singly. */
    SINGLY_AFTER_REFUSAL(Property.OWN_REFUSAL, Fault.REFUSAL),
    /** A processor that stores singly keeps its result, and does not run again. */
    RESULT_KEPT(Property.PROCESSED_ONCE, Fault.REFUSAL),
    /** A processor whose input was not stored is refused. */
    PROCESSOR_NEEDS_STORED_INPUT(Property.ONE_AT_A_TIME, Fault.REFUSAL),
    /** When the calls store singly, a get keeps its input, unless the write of that has failed. */
    GET_KEEPS_INPUT(Property.ONE_AT_A_TIME, Fault.MIGRATION, Fault.NEW_TRIGGER),
    /** A write that may be stored is unknown, even if Hazelcast turns it away. */
    ALL_UNKNOWN(Property.REFUSED_IS_NEVER_STORED, Fault.LOST_ANSWER, Fault.REJECTION),
    /** The key is evicted after a lost answer. */
    EVICTION_AFTER_LOST_ANSWER(Property.MEMORY_FOLLOWS_ROW, Fault.LOST_ANSWER),
    /** A stored write is unknown if Hazelcast turns it away. */
    STORED_IS_NOT_REFUSED(Property.REFUSED_IS_NEVER_STORED, Fault.REJECTION),
    /** The key is evicted if Hazelcast turns a stored write away. */
    EVICTION_AFTER_TURNING_AWAY(Property.MEMORY_FOLLOWS_ROW, Fault.REJECTION),
    /** A get is repeated if the write before it was turned away. */
    GET_NEEDS_FINISHED_WRITE(Property.ONE_AT_A_TIME, Fault.REJECTION),
    /** A stored write is not repeated. */
    STORED_IS_NOT_REPEATED(Property.PROCESSED_ONCE, Fault.MIGRATION),
    /** Each batch that skips values reads the catalog, so that a new trigger misses no value. */
    CATALOG_READ_FOR_EACH_BATCH(Property.EVERY_VALUE_SEEN, Fault.NEW_TRIGGER),
    /** The time to live counts from before the commit, because a fallback may have replaced the value since. */
    TIME_FROM_BEFORE_COMMIT(Property.NEVER_PROLONGED, Fault.STALL);

    private final Property protects;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<Fault> faults;

    Mechanism(Property protects, Fault... faults) {
        this.protects = protects;
        this.faults = Set.of(faults);
    }

    Property protects() {
        return protects;
    }

    /** Returns how many calls are enough for a counterexample. */
    int calls() {
        return this == GET_KEEPS_INPUT ? 4 : 2;
    }

    Set<Fault> faults() {
        return faults;
    }
}
