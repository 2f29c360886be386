package io.throughline.torture.model.combining;

import io.throughline.torture.model.Property;
import java.util.Set;

/** The safety rules of combining, each with the promise that breaks without it and the faults that this takes. */
enum Mechanism {
    COMMIT_BEFORE_TURNS(Property.DURABLE),
    UNBROKEN_RUN(Property.ONE_AT_A_TIME),
    KNOWN_INPUT(Property.ONE_AT_A_TIME),
    INPUT_FROM_EARLIER_CALL(Property.ONE_AT_A_TIME),
    EVERY_VALUE_CHECKED(Property.ONE_AT_A_TIME),
    NO_LOAD_AFTER_COMMIT(Property.ONE_AT_A_TIME),
    SINGLY_AFTER_REFUSAL(Property.OWN_REFUSAL, Fault.REFUSAL),
    RESULT_KEPT(Property.PROCESSED_ONCE, Fault.REFUSAL),
    PROCESSOR_NEEDS_STORED_INPUT(Property.ONE_AT_A_TIME, Fault.REFUSAL),
    GET_KEEPS_INPUT(Property.ONE_AT_A_TIME, Fault.MIGRATION, Fault.NEW_TRIGGER),
    ALL_UNKNOWN(Property.REFUSED_IS_NEVER_STORED, Fault.LOST_ANSWER, Fault.REJECTION),
    EVICTION_AFTER_LOST_ANSWER(Property.MEMORY_FOLLOWS_ROW, Fault.LOST_ANSWER),
    STORED_IS_NOT_REFUSED(Property.REFUSED_IS_NEVER_STORED, Fault.REJECTION),
    EVICTION_AFTER_TURNING_AWAY(Property.MEMORY_FOLLOWS_ROW, Fault.REJECTION),
    GET_NEEDS_FINISHED_WRITE(Property.ONE_AT_A_TIME, Fault.REJECTION),
    PROCESSOR_NOT_REPEATED(Property.PROCESSED_ONCE, Fault.MIGRATION),
    REPETITION_EXPECTED(Property.REFUSED_IS_NEVER_STORED, Fault.MIGRATION, Fault.REFUSAL),
    CATALOG_READ_FOR_EACH_BATCH(Property.EVERY_VALUE_SEEN, Fault.NEW_TRIGGER),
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
        return this == GET_KEEPS_INPUT ? 3 : 2;
    }

    Set<Fault> faults() {
        return faults;
    }
}
