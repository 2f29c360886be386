package io.throughline.torture.model.lease;

import static io.throughline.torture.model.lease.Fact.CATALOG_CHANGED;
import static io.throughline.torture.model.lease.Fact.CHANGE_PURGEABLE;
import static io.throughline.torture.model.lease.Fact.CHANGE_UNSEEN;
import static io.throughline.torture.model.lease.Fact.CHECK_FOUND_TRIGGERS_OFF;
import static io.throughline.torture.model.lease.Fact.CHECK_RECENT;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_CHANGED_CATALOG;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_FENCE;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_RECENT_HEARTBEAT;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_TRIGGERS_OFF;
import static io.throughline.torture.model.lease.Fact.ENTRY;
import static io.throughline.torture.model.lease.Fact.EVICTION_QUEUED;
import static io.throughline.torture.model.lease.Fact.FEED_ON_DEPOSED;
import static io.throughline.torture.model.lease.Fact.FEED_PROVEN;
import static io.throughline.torture.model.lease.Fact.FEED_RUNNING;
import static io.throughline.torture.model.lease.Fact.FENCED;
import static io.throughline.torture.model.lease.Fact.HEARTBEAT_RECENT;
import static io.throughline.torture.model.lease.Fact.NO_MAJORITY;
import static io.throughline.torture.model.lease.Fact.OWNER;
import static io.throughline.torture.model.lease.Fact.OWN_NOTE_FRESH;
import static io.throughline.torture.model.lease.Fact.POLL_RAN;
import static io.throughline.torture.model.lease.Fact.POLL_RECENT;
import static io.throughline.torture.model.lease.Fact.POLL_SAW_CHANGE;
import static io.throughline.torture.model.lease.Fact.POLL_SAW_FENCE;
import static io.throughline.torture.model.lease.Fact.POLL_SAW_RECENT_HEARTBEAT;
import static io.throughline.torture.model.lease.Fact.POLL_SENT;
import static io.throughline.torture.model.lease.Fact.PREVIOUS_POLL_FRESH;
import static io.throughline.torture.model.lease.Fact.PROVEN;
import static io.throughline.torture.model.lease.Fact.SEQUENCE_FRESH;
import static io.throughline.torture.model.lease.Fact.START_LOCKED;
import static io.throughline.torture.model.lease.Fact.START_NOTED;
import static io.throughline.torture.model.lease.Fact.TRIGGERS_OFF;
import static io.throughline.torture.model.lease.Fact.WRITER_HOLDS_LOCK;
import static io.throughline.torture.model.lease.Fact.WRITER_LOGGED;
import static io.throughline.torture.model.lease.Mechanism.CATALOG_CHANGE_ENDS_LEASE;
import static io.throughline.torture.model.lease.Mechanism.CHECK_BOUNDS_PROVEN;
import static io.throughline.torture.model.lease.Mechanism.EVICTION_ALWAYS_QUEUED;
import static io.throughline.torture.model.lease.Mechanism.HEARTBEAT_BOUNDS_PROVEN;
import static io.throughline.torture.model.lease.Mechanism.HEARTBEAT_ON_POLLED_SERVER;
import static io.throughline.torture.model.lease.Mechanism.HEARTBEAT_ON_QUORUM;
import static io.throughline.torture.model.lease.Mechanism.LATE_NOTE_DOES_NOT_COUNT;
import static io.throughline.torture.model.lease.Mechanism.NEW_CONNECTION_ENDS_LEASE;
import static io.throughline.torture.model.lease.Mechanism.OLD_NOTE_RESTARTS_FEED;
import static io.throughline.torture.model.lease.Mechanism.POLL_ASKS_FOR_OPEN_TRANSACTIONS;
import static io.throughline.torture.model.lease.Mechanism.POLL_CHECKS_FENCE;
import static io.throughline.torture.model.lease.Mechanism.POLL_CHECKS_MAJORITY;
import static io.throughline.torture.model.lease.Mechanism.POLL_GAP_RESTARTS_FEED;
import static io.throughline.torture.model.lease.Mechanism.POLL_NEEDS_TRIGGERS;
import static io.throughline.torture.model.lease.Mechanism.PROVEN_FROM_SENDING;
import static io.throughline.torture.model.lease.Mechanism.PROVEN_WAITS_FOR_EVICTIONS;
import static io.throughline.torture.model.lease.Mechanism.START_NOTES_FIRST;
import static io.throughline.torture.model.lease.Mechanism.START_TAKES_LOCK;
import static io.throughline.torture.model.lease.Scenario.FAILOVER;

/** The member's change feed: its start, its polls, and the heartbeats, notes and catalog checks that a poll relies on. */
record FeedRules(Design design) {

    void next(Facts now, Steps steps) {
        if (!now.has(FEED_RUNNING)) {
            start(now, steps);
        } else if (now.has(POLL_RAN)) {
            receivePoll(now, steps);
        } else if (now.has(POLL_SENT)) {
            runPoll(now, steps);
        } else if (mayHaveMissedChanges(now)) {
            steps.add(
                    "The feed stops, because its previous poll or note is too old.",
                    stopped(now).withoutLease(design));
        } else {
            steps.add("The member sends a poll.", now.with(POLL_SENT, POLL_RECENT, PREVIOUS_POLL_FRESH));
        }
        steps.add("The member's heartbeat commits on the quorum.", now.with(HEARTBEAT_RECENT));
        steps.add(
                "A member notes the time in the sequence.",
                now.with(SEQUENCE_FRESH).withIf(design.lacks(LATE_NOTE_DOES_NOT_COUNT), OWN_NOTE_FRESH));
        checkCatalog(now, steps);
        if (design.allows(FAILOVER)) {
            reconnect(now, steps);
        }
    }

    private boolean mayHaveMissedChanges(Facts now) {
        return (!now.has(PREVIOUS_POLL_FRESH) && design.has(POLL_GAP_RESTARTS_FEED))
                || (!now.has(OWN_NOTE_FRESH) && design.has(OLD_NOTE_RESTARTS_FEED));
    }

    private void start(Facts now, Steps steps) {
        if (!now.has(START_NOTED)) {
            steps.add("The starting feed sets the sequence.", now.with(START_NOTED, SEQUENCE_FRESH, OWN_NOTE_FRESH));
        }
        boolean mayLock = now.has(START_NOTED) || design.lacks(START_NOTES_FIRST);
        if (mayLock && !now.has(WRITER_HOLDS_LOCK)) {
            steps.add("The starting feed gets the exclusive lock for an instant.", now.with(START_LOCKED));
        }
        if (now.has(START_NOTED) && (now.has(START_LOCKED) || design.lacks(START_TAKES_LOCK))) {
            steps.add(
                    "The feed takes its first snapshot.",
                    snapshot(now).without(START_NOTED, START_LOCKED).with(FEED_RUNNING, PREVIOUS_POLL_FRESH));
        }
    }

    private void runPoll(Facts now, Steps steps) {
        boolean deposed = now.has(FEED_ON_DEPOSED);
        Fact heartbeat =
                deposed && design.has(HEARTBEAT_ON_POLLED_SERVER) ? DEPOSED_HAS_RECENT_HEARTBEAT : HEARTBEAT_RECENT;
        steps.add(
                deposed ? "The poll runs on the deposed primary." : "The poll runs.",
                snapshot(now)
                        .with(POLL_RAN)
                        .set(POLL_SAW_CHANGE, now.has(CHANGE_UNSEEN))
                        .set(POLL_SAW_FENCE, now.has(deposed ? DEPOSED_HAS_FENCE : FENCED))
                        .set(POLL_SAW_RECENT_HEARTBEAT, now.has(heartbeat)));
    }

    private Facts snapshot(Facts now) {
        Facts seen = now.without(CHANGE_UNSEEN, CHANGE_PURGEABLE);
        return design.has(POLL_ASKS_FOR_OPEN_TRANSACTIONS) ? seen : seen.without(WRITER_LOGGED);
    }

    private void receivePoll(Facts now, Steps steps) {
        boolean evicts =
                now.has(POLL_SAW_CHANGE) && now.has(OWNER) && (now.has(ENTRY) || design.has(EVICTION_ALWAYS_QUEUED));
        Facts next = withoutPoll(now)
                .withIf(evicts, EVICTION_QUEUED)
                .withIf(isGood(now) && provesRecentTime(now), FEED_PROVEN);
        boolean heldBack = next.has(EVICTION_QUEUED) && design.has(PROVEN_WAITS_FOR_EVICTIONS);
        steps.add(
                evicts ? "The poll's answer arrives, and the member queues an eviction." : "The poll's answer arrives.",
                next.withIf(next.has(FEED_PROVEN) && !heldBack, PROVEN));
    }

    private boolean isGood(Facts now) {
        return (!now.has(POLL_SAW_FENCE) || design.lacks(POLL_CHECKS_FENCE))
                && (!now.has(NO_MAJORITY) || design.lacks(POLL_CHECKS_MAJORITY))
                && (!now.has(CHECK_FOUND_TRIGGERS_OFF) || design.lacks(POLL_NEEDS_TRIGGERS));
    }

    /** Whether the earliest of the poll, the heartbeat and the catalog check is recent. */
    private boolean provesRecentTime(Facts now) {
        return (now.has(POLL_RECENT) || design.lacks(PROVEN_FROM_SENDING))
                && (now.has(POLL_SAW_RECENT_HEARTBEAT) || design.lacks(HEARTBEAT_BOUNDS_PROVEN))
                && (now.has(CHECK_RECENT) || design.lacks(CHECK_BOUNDS_PROVEN));
    }

    /** The check runs on the feed's connection. */
    private void checkCatalog(Facts now, Steps steps) {
        boolean deposed = now.has(FEED_ON_DEPOSED);
        Fact changed = deposed ? DEPOSED_HAS_CHANGED_CATALOG : CATALOG_CHANGED;
        boolean off = now.has(deposed ? DEPOSED_HAS_TRIGGERS_OFF : TRIGGERS_OFF);
        Facts checked = now.with(CHECK_RECENT).without(changed).set(CHECK_FOUND_TRIGGERS_OFF, off);
        boolean endsLease = now.has(changed) && design.has(CATALOG_CHANGE_ENDS_LEASE);
        steps.add("The member checks the catalog.", endsLease ? checked.withoutLease(design) : checked);
    }

    private void reconnect(Facts now, Steps steps) {
        Facts lost = design.has(NEW_CONNECTION_ENDS_LEASE) ? stopped(now).withoutLease(design) : stopped(now);
        steps.add("The feed loses its connection, and connects to the same server.", lost);
        if (now.has(FEED_ON_DEPOSED)) {
            steps.add(
                    "The feed connects to the new primary.",
                    lost.without(FEED_ON_DEPOSED, DEPOSED_HAS_RECENT_HEARTBEAT)
                            .without(DEPOSED_HAS_FENCE, DEPOSED_HAS_TRIGGERS_OFF, DEPOSED_HAS_CHANGED_CATALOG));
            if (design.lacks(HEARTBEAT_ON_QUORUM)) {
                steps.add("A heartbeat commits on the deposed primary alone.", now.with(DEPOSED_HAS_RECENT_HEARTBEAT));
            }
        }
    }

    private static Facts stopped(Facts now) {
        return withoutPoll(now).without(START_NOTED, START_LOCKED, FEED_RUNNING, PREVIOUS_POLL_FRESH, OWN_NOTE_FRESH);
    }

    private static Facts withoutPoll(Facts now) {
        return now.without(
                POLL_SENT, POLL_RAN, POLL_RECENT, POLL_SAW_CHANGE, POLL_SAW_FENCE, POLL_SAW_RECENT_HEARTBEAT);
    }
}
