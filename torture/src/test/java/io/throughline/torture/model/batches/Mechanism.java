package io.throughline.torture.model.batches;

import static io.throughline.torture.model.batches.Fault.LOST_ANSWER;
import static io.throughline.torture.model.batches.Fault.NEW_TRIGGER;
import static io.throughline.torture.model.batches.Fault.OTHER_WRITER;
import static io.throughline.torture.model.batches.Fault.TICK;
import static io.throughline.torture.model.batches.Fault.WRONG_CLOCK;

import io.throughline.torture.model.Property;
import java.util.Set;

/** The safety rules of a batch, each with the promise that breaks without it, and with the keys and faults that this takes. */
enum Mechanism {
    /** Without this rule and the next three, every row of a batch gets what belongs to the first. */
    OWN_DEADLINE(Property.ONCE, "ab", OTHER_WRITER),
    OWN_ID(Property.DURABLE, "abb", LOST_ANSWER),
    OWN_FORGOTTEN_FROM(Property.ONCE, "ab", OTHER_WRITER),
    OWN_VERDICT(Property.DURABLE, "ab", OTHER_WRITER),
    SEAL_IN_THE_COMMIT(Property.NOTHING_LATE, "a", OTHER_WRITER, TICK),
    NEWEST_IS_SENT(Property.DURABLE, "aa"),
    DEADLINE_OUTLASTS_SKIPPED(Property.NOTHING_LATE, "aa"),
    SKIPPED_NEED_WRITTEN(Property.DURABLE, "aa", OTHER_WRITER),
    SKIPPED_NEED_SEAL(Property.NOTHING_LATE, "aa", WRONG_CLOCK),
    SKIPPED_WAITED_BEFORE(Property.DURABLE, "aa"),
    NO_SKIP_WITH_TRIGGER(Property.EVERY_VALUE_SEEN, "aa", NEW_TRIGGER),
    LATER_DEADLINE_ON_RESEND(Property.NOTHING_LATE, "a", LOST_ANSWER, OTHER_WRITER, TICK),
    LOST_COPY_EXPECTED(Property.ONCE, "a", LOST_ANSWER, OTHER_WRITER),
    OVERLAY_BEFORE_ANSWER(Property.READ_YOUR_WRITES, "a");

    private final Property protects;
    private final String keys;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<Fault> faults;

    Mechanism(Property protects, String keys, Fault... faults) {
        this.protects = protects;
        this.keys = keys;
        this.faults = Set.of(faults);
    }

    Property protects() {
        return protects;
    }

    Design without() {
        return new Design(keys, faults, Set.of(this));
    }
}
