package io.throughline.torture.model.combining;

import io.throughline.torture.model.Property;

/** The rules by which attempts join a run, each with the promise that breaks without it. */
enum AttemptMechanism {
    EACH_DEADLINE_JUDGED(Property.NOTHING_LATE),
    LAST_IDS_RECORDED(Property.ONCE),
    EACH_ID_CHECKED(Property.ONCE),
    ID_ONCE_IN_A_RUN(Property.ONCE),
    NO_PLAIN_WRITE_AFTER_ATTEMPT(Property.ONCE),
    STORED_ATTEMPT_NOT_REPEATED(Property.ONCE),
    FORWARDED_ATTEMPT_STAYS_OUT(Property.ONCE),
    REPEATED_IS_NOT_SHARED(Property.DURABLE),
    TIME_OF_THE_COMMIT_RECORDED(Property.DURABLE),
    ONLY_OLD_ATTEMPTS_OVERWRITTEN(Property.DECIDED);

    private final Property protects;

    AttemptMechanism(Property protects) {
        this.protects = protects;
    }

    Property protects() {
        return protects;
    }
}
