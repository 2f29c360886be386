package io.throughline.torture.model.lease;

import static io.throughline.torture.model.Property.BOUNDED_STALENESS;
import static io.throughline.torture.model.Property.READ_YOUR_WRITES;
import static io.throughline.torture.model.lease.Scenario.DELAYS;
import static io.throughline.torture.model.lease.Scenario.FAILED_EVICTIONS;
import static io.throughline.torture.model.lease.Scenario.FAILOVER;
import static io.throughline.torture.model.lease.Scenario.LONG_GAPS;
import static io.throughline.torture.model.lease.Scenario.MIGRATIONS;
import static io.throughline.torture.model.lease.Scenario.PUTS;
import static io.throughline.torture.model.lease.Scenario.REPLACEMENT;
import static io.throughline.torture.model.lease.Scenario.STANDBY_LOADS;
import static io.throughline.torture.model.lease.Scenario.TRIGGER_CHANGES;

import io.throughline.torture.model.Property;

/** What the lease rests on. Each mechanism names a scenario in which a property breaks without it. */
enum Mechanism {
    /** An entry's age counts from when its load or store was sent, not from the answer. */
    AGE_FROM_SENDING(DELAYS),
    /** A get waits for a running store of its key. */
    HIT_WAITS_FOR_STORE(PUTS),
    /** {@code proven} never passes the time at which the poll was sent. */
    PROVEN_FROM_SENDING(LONG_GAPS),
    /** A poll also asks for the transactions that were in progress at the previous snapshot. */
    POLL_ASKS_FOR_OPEN_TRANSACTIONS(DELAYS),
    /** An eviction is queued even if the key is not in memory. */
    EVICTION_ALWAYS_QUEUED(DELAYS),
    /** An eviction runs behind the loads and stores that began before it. */
    EVICTION_WAITS(DELAYS),
    /** A partition's {@code proven} is held back until its evictions are done. */
    PROVEN_WAITS_FOR_EVICTIONS(DELAYS),
    /** The barrier drops the partition's entries. */
    BARRIER_DROPS_ENTRIES(DELAYS),
    /** The barrier runs behind the loads and stores that began before it. */
    BARRIER_WAITS(DELAYS),
    /** The barrier is queued only after the feed's first snapshot. */
    BARRIER_NEEDS_FEED(DELAYS),
    /** Whatever ends a lease also cancels a barrier that is still queued. */
    BARRIER_CANCELLED(FAILOVER),
    /** A store that ends as unknown ends the lease. */
    UNKNOWN_STORE_ENDS_LEASE(PUTS),
    /** A member fences and raises epochs before its next load or store. */
    DUTIES_FIRST(MIGRATIONS),
    /** A failed eviction ends the lease. */
    FAILED_EVICTION_ENDS_LEASE(FAILED_EVICTIONS),
    /** Losing the partition ends the lease. */
    MIGRATION_ENDS_LEASE(MIGRATIONS),
    /** A poll proves nothing if the member's writer row is fenced. */
    POLL_CHECKS_FENCE(REPLACEMENT),
    /** A poll proves nothing if the member hears no majority. */
    POLL_CHECKS_MAJORITY(REPLACEMENT, READ_YOUR_WRITES),
    /** A new connection of the feed ends the lease. */
    NEW_CONNECTION_ENDS_LEASE(FAILOVER),
    /** {@code proven} never passes the member's last heartbeat. */
    HEARTBEAT_BOUNDS_PROVEN(FAILOVER),
    /** Only a heartbeat that the quorum has acknowledged counts. */
    HEARTBEAT_ON_QUORUM(FAILOVER),
    /** Only a heartbeat that the polled server shows counts. */
    HEARTBEAT_ON_POLLED_SERVER(FAILOVER),
    /** Once the feed has reached the new primary, no load is sent to the deposed one. */
    LOADS_FOLLOW_FEED(FAILOVER),
    /** A load sees every commit that the primary shows, also one that is not flushed yet. */
    LOADS_SEE_UNFLUSHED_COMMITS(STANDBY_LOADS),
    /** A poll proves nothing if the last catalog check found the triggers disabled. */
    POLL_NEEDS_TRIGGERS(TRIGGER_CHANGES),
    /** {@code proven} never passes the last catalog check. */
    CHECK_BOUNDS_PROVEN(TRIGGER_CHANGES),
    /** Any change of the catalog ends the lease, even if the triggers are enabled again. */
    CATALOG_CHANGE_ENDS_LEASE(TRIGGER_CHANGES),
    /** A change is purged only when the retention has passed since its commit. */
    PURGE_WAITS(LONG_GAPS),
    /** The feed starts again after a long gap between two polls. */
    POLL_GAP_RESTARTS_FEED(LONG_GAPS),
    /** The feed starts again if the member's last note in the sequence is old. */
    OLD_NOTE_RESTARTS_FEED(LONG_GAPS),
    /** A note that comes too late does not prevent that restart. */
    LATE_NOTE_DOES_NOT_COUNT(LONG_GAPS),
    /** A starting feed waits for the exclusive lock, and so for the transactions that logged nothing. */
    START_TAKES_LOCK(LONG_GAPS),
    /** A starting feed sets the sequence before it takes the lock. */
    START_NOTES_FIRST(LONG_GAPS),
    /** A trigger reads the sequence again after it has taken the shared lock. */
    TRIGGER_READS_AGAIN(LONG_GAPS);

    private final Scenario scenario;
    private final Property protects;

    Mechanism(Scenario scenario) {
        this(scenario, BOUNDED_STALENESS);
    }

    Mechanism(Scenario scenario, Property protects) {
        this.scenario = scenario;
        this.protects = protects;
    }

    Scenario scenario() {
        return scenario;
    }

    Property protects() {
        return protects;
    }
}
