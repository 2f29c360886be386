package io.throughline.torture.model.lease;

import static io.throughline.torture.model.lease.Fact.ANSWER;
import static io.throughline.torture.model.lease.Fact.ANSWER_MISSES_PUT;
import static io.throughline.torture.model.lease.Fact.ENTRY;
import static io.throughline.torture.model.lease.Fact.ENTRY_MISSES_PUT;
import static io.throughline.torture.model.lease.Fact.ENTRY_RECENT;
import static io.throughline.torture.model.lease.Fact.FENCED;
import static io.throughline.torture.model.lease.Fact.LATE_BATCH;
import static io.throughline.torture.model.lease.Fact.LOADING;
import static io.throughline.torture.model.lease.Fact.MAJORITY_LOST_RECENTLY;
import static io.throughline.torture.model.lease.Fact.NO_MAJORITY;
import static io.throughline.torture.model.lease.Fact.OWNER;
import static io.throughline.torture.model.lease.Fact.STORING;
import static io.throughline.torture.model.lease.Mechanism.MIGRATION_ENDS_LEASE;
import static io.throughline.torture.model.lease.Scenario.MIGRATIONS;
import static io.throughline.torture.model.lease.Scenario.REPLACEMENT;

/** What the other members do: they take the partition over, hand it back, or replace the member. */
record ClusterRules(Design design) {

    void next(Facts now, Steps steps) {
        // A member that is cut off receives neither copies nor partitions.
        if (design.allows(MIGRATIONS) && !now.has(NO_MAJORITY)) {
            migrate(now, steps);
        }
        if (design.allows(REPLACEMENT)) {
            replace(now, steps);
        }
    }

    private void migrate(Facts now, Steps steps) {
        if (!now.has(OWNER)) {
            steps.add("The other owner stores a put, which is not logged.", now.written());
            steps.add(
                    "The member receives a copy of the entry.",
                    now.withoutEntry().with(ENTRY, ENTRY_RECENT));
            steps.add(
                    "The member regains the partition, with a batch of the other owner in flight.",
                    now.with(OWNER, LATE_BATCH));
        } else if (now.hasNone(LOADING, STORING)) {
            Facts moved = now.without(OWNER);
            steps.add(
                    "The partition moves to another member.",
                    design.has(MIGRATION_ENDS_LEASE) ? moved.withoutLease(design) : moved);
        }
    }

    private static void replace(Facts now, Steps steps) {
        Facts stored = now.with(FENCED).without(LATE_BATCH).written();
        if (!now.has(NO_MAJORITY)) {
            steps.add("The member stops hearing a majority.", now.with(NO_MAJORITY, MAJORITY_LOST_RECENTLY));
            // After a lost link the member is replaced without a wait, so only the bound of one TTL is promised.
            steps.add("The member is dropped after a lost link. Its successor fences it and stores a put.", stored);
        } else if (!now.has(MAJORITY_LOST_RECENTLY)) {
            steps.add(
                    "The member is replaced. Its successor fences it and acknowledges a put.",
                    stored.withIf(now.has(ENTRY), ENTRY_MISSES_PUT).withIf(now.has(ANSWER), ANSWER_MISSES_PUT));
        }
    }
}
