package io.throughline.torture.model.lease;

import static io.throughline.torture.model.lease.Fact.ANSWER;
import static io.throughline.torture.model.lease.Fact.ANSWER_MISSES_PUT;
import static io.throughline.torture.model.lease.Fact.ANSWER_OVERDUE;
import static io.throughline.torture.model.lease.Fact.ANSWER_RECENT;
import static io.throughline.torture.model.lease.Fact.ANSWER_REPLACED;
import static io.throughline.torture.model.lease.Fact.BARRIER_QUEUED;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_OLD_ROW;
import static io.throughline.torture.model.lease.Fact.ENTRY;
import static io.throughline.torture.model.lease.Fact.ENTRY_MISSES_PUT;
import static io.throughline.torture.model.lease.Fact.ENTRY_OVERDUE;
import static io.throughline.torture.model.lease.Fact.ENTRY_RECENT;
import static io.throughline.torture.model.lease.Fact.ENTRY_REPLACED;
import static io.throughline.torture.model.lease.Fact.EVICTION_QUEUED;
import static io.throughline.torture.model.lease.Fact.FAILED_OVER;
import static io.throughline.torture.model.lease.Fact.FEED_ON_DEPOSED;
import static io.throughline.torture.model.lease.Fact.FEED_PROVEN;
import static io.throughline.torture.model.lease.Fact.FEED_RUNNING;
import static io.throughline.torture.model.lease.Fact.FENCED;
import static io.throughline.torture.model.lease.Fact.LATE_BATCH;
import static io.throughline.torture.model.lease.Fact.LEASED;
import static io.throughline.torture.model.lease.Fact.LOADING;
import static io.throughline.torture.model.lease.Fact.LOAD_ON_DEPOSED;
import static io.throughline.torture.model.lease.Fact.NO_MAJORITY;
import static io.throughline.torture.model.lease.Fact.OWNER;
import static io.throughline.torture.model.lease.Fact.PROVEN;
import static io.throughline.torture.model.lease.Fact.STORING;
import static io.throughline.torture.model.lease.Fact.UNFLUSHED;
import static io.throughline.torture.model.lease.Mechanism.AGE_FROM_SENDING;
import static io.throughline.torture.model.lease.Mechanism.BARRIER_DROPS_ENTRIES;
import static io.throughline.torture.model.lease.Mechanism.BARRIER_NEEDS_FEED;
import static io.throughline.torture.model.lease.Mechanism.BARRIER_WAITS;
import static io.throughline.torture.model.lease.Mechanism.DUTIES_FIRST;
import static io.throughline.torture.model.lease.Mechanism.EVICTION_WAITS;
import static io.throughline.torture.model.lease.Mechanism.FAILED_EVICTION_ENDS_LEASE;
import static io.throughline.torture.model.lease.Mechanism.LOADS_FOLLOW_FEED;
import static io.throughline.torture.model.lease.Mechanism.LOADS_SEE_UNFLUSHED_COMMITS;
import static io.throughline.torture.model.lease.Mechanism.UNKNOWN_STORE_ENDS_LEASE;
import static io.throughline.torture.model.lease.Scenario.FAILED_EVICTIONS;
import static io.throughline.torture.model.lease.Scenario.PUTS;

/**
 * The key's partition on the member: loads, stores, evictions and the barrier.
 *
 * <p>One load or store runs at a time. A queued eviction or barrier waits for it. Later loads, stores and hits may overtake them, which
 * allows more orders than Hazelcast's queue does.
 */
record PartitionRules(Design design) {

    void next(Facts now, Steps steps) {
        if (now.has(ANSWER)) {
            receiveAnswer(now, steps);
        } else if (now.has(LOADING)) {
            runLoad(now, steps);
        } else if (now.has(STORING)) {
            if (!now.has(FENCED)) {
                steps.add(
                        "The member's batch commits, and is not logged.",
                        now.written().with(ANSWER));
            }
        } else if (now.has(OWNER) && !now.has(NO_MAJORITY)) {
            send(now, steps);
        }
        if (now.has(LOADING)) {
            steps.add("The load fails.", idle(now));
        }
        if (now.has(STORING)) {
            Facts unknown = idle(now).withIf(!now.has(ANSWER), LATE_BATCH);
            steps.add(
                    "The store ends as unknown.",
                    design.has(UNKNOWN_STORE_ENDS_LEASE) ? unknown.withoutLease(design) : unknown);
        }
        if (now.has(ENTRY)) {
            steps.add("The entry leaves memory.", now.withoutEntry());
        }
        evict(now, steps);
        beginLease(now, steps);
    }

    private void send(Facts now, Steps steps) {
        Facts sent = (design.has(DUTIES_FIRST) ? now.without(LATE_BATCH) : now).with(ANSWER_RECENT);
        if (!now.has(ENTRY)) {
            steps.add("A get misses, and the member sends a load.", sent.with(LOADING));
            if (now.has(FEED_ON_DEPOSED) || (now.has(FAILED_OVER) && design.lacks(LOADS_FOLLOW_FEED))) {
                steps.add(
                        "A get misses, and the member sends a load over an old connection.",
                        sent.with(LOADING, LOAD_ON_DEPOSED));
            }
        }
        if (design.allows(PUTS)) {
            steps.add("The member sends a put's batch.", sent.with(STORING));
        }
    }

    /** An old row from another server counts as replaced at the load, so only the time that the lease adds is judged. */
    private void runLoad(Facts now, Steps steps) {
        Facts read = now.with(ANSWER);
        if (!now.has(FENCED)) {
            steps.add("The load reads the row.", read);
        }
        if (now.has(LOAD_ON_DEPOSED) && now.has(DEPOSED_HAS_OLD_ROW)) {
            steps.add("The load reads the old row on the deposed primary.", read.with(ANSWER_REPLACED));
        }
        if (now.has(UNFLUSHED) && design.lacks(LOADS_SEE_UNFLUSHED_COMMITS)) {
            steps.add("The load reads the old row on a standby that has all flushed WAL.", read.with(ANSWER_REPLACED));
        }
    }

    private void receiveAnswer(Facts now, Steps steps) {
        steps.add(
                "The answer arrives, and the member keeps the value.",
                idle(now)
                        .with(ENTRY)
                        .set(ENTRY_RECENT, now.has(ANSWER_RECENT) || design.lacks(AGE_FROM_SENDING))
                        .set(ENTRY_REPLACED, now.has(ANSWER_REPLACED))
                        .set(ENTRY_OVERDUE, now.has(ANSWER_OVERDUE))
                        .set(ENTRY_MISSES_PUT, now.has(ANSWER_MISSES_PUT)));
    }

    private void evict(Facts now, Steps steps) {
        if (!now.has(EVICTION_QUEUED) || (design.has(EVICTION_WAITS) && !now.hasNone(LOADING, STORING))) {
            return;
        }
        Facts ended = now.without(EVICTION_QUEUED).withIf(now.has(FEED_PROVEN), PROVEN);
        steps.add("The eviction runs.", ended.withoutEntry());
        if (design.allows(FAILED_EVICTIONS)) {
            steps.add(
                    "The eviction fails.", design.has(FAILED_EVICTION_ENDS_LEASE) ? ended.withoutLease(design) : ended);
        }
    }

    private void beginLease(Facts now, Steps steps) {
        if (now.has(BARRIER_QUEUED)) {
            if (now.hasNone(LOADING, STORING) || design.lacks(BARRIER_WAITS)) {
                Facts leased = now.without(BARRIER_QUEUED).with(LEASED);
                steps.add(
                        "The barrier runs, and the lease begins.",
                        design.has(BARRIER_DROPS_ENTRIES) ? leased.withoutEntry() : leased);
            }
        } else if (now.has(OWNER) && !now.has(LEASED) && (now.has(FEED_RUNNING) || design.lacks(BARRIER_NEEDS_FEED))) {
            steps.add("The member queues the barrier.", now.with(BARRIER_QUEUED));
        }
    }

    private static Facts idle(Facts now) {
        return now.without(
                LOADING,
                LOAD_ON_DEPOSED,
                STORING,
                ANSWER,
                ANSWER_RECENT,
                ANSWER_REPLACED,
                ANSWER_OVERDUE,
                ANSWER_MISSES_PUT);
    }
}
