package io.throughline.torture.model.lease;

import static io.throughline.torture.model.lease.Fact.ANSWER_OVERDUE;
import static io.throughline.torture.model.lease.Fact.ANSWER_RECENT;
import static io.throughline.torture.model.lease.Fact.ANSWER_REPLACED;
import static io.throughline.torture.model.lease.Fact.CHANGE_PURGEABLE;
import static io.throughline.torture.model.lease.Fact.CHANGE_UNSEEN;
import static io.throughline.torture.model.lease.Fact.CHECK_RECENT;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_RECENT_HEARTBEAT;
import static io.throughline.torture.model.lease.Fact.ENTRY_OVERDUE;
import static io.throughline.torture.model.lease.Fact.ENTRY_RECENT;
import static io.throughline.torture.model.lease.Fact.ENTRY_REPLACED;
import static io.throughline.torture.model.lease.Fact.FEED_PROVEN;
import static io.throughline.torture.model.lease.Fact.FEED_RUNNING;
import static io.throughline.torture.model.lease.Fact.HEARTBEAT_RECENT;
import static io.throughline.torture.model.lease.Fact.MAJORITY_LOST_RECENTLY;
import static io.throughline.torture.model.lease.Fact.OWN_NOTE_FRESH;
import static io.throughline.torture.model.lease.Fact.POLL_RECENT;
import static io.throughline.torture.model.lease.Fact.POLL_SAW_RECENT_HEARTBEAT;
import static io.throughline.torture.model.lease.Fact.POLL_SENT;
import static io.throughline.torture.model.lease.Fact.PREVIOUS_POLL_FRESH;
import static io.throughline.torture.model.lease.Fact.PROVEN;
import static io.throughline.torture.model.lease.Fact.SEQUENCE_FRESH;
import static io.throughline.torture.model.lease.Fact.UNFLUSHED;
import static io.throughline.torture.model.lease.Scenario.FAILOVER;
import static io.throughline.torture.model.lease.Scenario.LONG_GAPS;
import static io.throughline.torture.model.lease.Scenario.TRIGGER_CHANGES;

/** Time passes in steps of its own, between any two other steps. */
record TimeRules(Design design) {

    void next(Facts now, Steps steps) {
        Facts later = now.withIf(now.has(ENTRY_REPLACED), ENTRY_OVERDUE)
                .withIf(now.has(ANSWER_REPLACED), ANSWER_OVERDUE)
                .without(
                        ENTRY_RECENT,
                        ANSWER_RECENT,
                        PROVEN,
                        FEED_PROVEN,
                        POLL_RECENT,
                        MAJORITY_LOST_RECENTLY,
                        UNFLUSHED)
                .without(POLL_SAW_RECENT_HEARTBEAT, DEPOSED_HAS_RECENT_HEARTBEAT)
                // In the other scenarios a heartbeat and a check follow at once. That saves states, and only prolongs
                // more entries.
                .set(HEARTBEAT_RECENT, !design.allows(FAILOVER))
                .set(CHECK_RECENT, !design.allows(TRIGGER_CHANGES));
        steps.add("One time to live passes.", later);
        if (design.allows(LONG_GAPS)) {
            Facts unpolled = later.without(PREVIOUS_POLL_FRESH).withIf(now.has(CHANGE_UNSEEN), CHANGE_PURGEABLE);
            steps.add("The retention passes with notes, but without a poll.", unpolled);
            steps.add(
                    "The retention passes without a note or a poll.", unpolled.without(SEQUENCE_FRESH, OWN_NOTE_FRESH));
            if (now.has(FEED_RUNNING) && now.hasNone(POLL_SENT, CHANGE_UNSEEN)) {
                steps.add(
                        "The retention passes with polls, but without a note.",
                        later.without(SEQUENCE_FRESH, OWN_NOTE_FRESH));
            }
        }
    }
}
