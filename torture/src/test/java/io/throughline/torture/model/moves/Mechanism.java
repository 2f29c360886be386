package io.throughline.torture.model.moves;

import io.throughline.torture.model.Property;

/** What a move relies on, with a scenario and a property that need it. */
enum Mechanism {
    /** The switch locks the source's writers. Otherwise a write could follow the last copy. */
    LOCK(Scenario.MOVE, Property.DURABLE),
    /** The lock covers the table and not only its rows. Otherwise a registering member would keep an old epoch. */
    LOCK_OF_THE_TABLE(Scenario.REGISTRATION, Property.DURABLE),
    /** A new version gives all writers new epochs. */
    NEW_EPOCHS(Scenario.MOVE, Property.DURABLE),
    /** The new epoch keeps the count of the old one. Otherwise a second adoption after a failover could take back a raise. */
    KEPT_COUNT(Scenario.HAND_OVER_AND_FAILOVER, Property.NOTHING_LATE),
    /** A member sends a row only if its routes describe the version of its epoch. */
    VERSION_CHECK(Scenario.MOVE, Property.DURABLE),
    /** A member accepts the epoch of an earlier version, and so notices that a failover has undone an adoption. */
    EARLIER_EPOCH(Scenario.FAILOVER, Property.SERVED_IN_THE_END),
    /** A trigger records the keys that change during the copy. */
    NOTES(Scenario.MOVE, Property.DURABLE),
    /** The mover removes exactly the change records that it has read. */
    EXACT_NOTES(Scenario.MOVE, Property.DURABLE),
    /** A direct write holds its partition until it commits. */
    DIRECT_HOLD(Scenario.MOVE, Property.DURABLE),
    /** A direct read checks the routes in the snapshot of its row. */
    DIRECT_SNAPSHOT(Scenario.MOVE, Property.READ_YOUR_WRITES),
    /** Each transaction of a mover checks its token. Otherwise a replaced mover could delete or overwrite a served row. */
    TOKEN(Scenario.SECOND_MOVER, Property.DURABLE),
    /** A mover does not trust its unchecked commits after a failover. */
    NEW_COPY_AFTER_FAILOVER(Scenario.FAILOVER, Property.DURABLE),
    /** The receiver's last commit is durable before the decision. */
    DURABLE_RECEIVER(Scenario.FAILOVER, Property.SERVED_IN_THE_END),
    /** A shard adopts only the id that the caller names. Otherwise a late call could adopt a move that nobody has decided. */
    PREPARED_ID(Scenario.SECOND_MOVER, Property.SERVED_IN_THE_END),
    /** The mover publishes only a durable decision. */
    MOVER_CONFIRMS(Scenario.FAILOVER, Property.ONE_SHARD_SERVES),
    /** A member confirms a decision before it learns it. */
    MEMBER_CONFIRMS(Scenario.FAILOVER, Property.ONE_SHARD_SERVES),
    /** The switch copies the fences, so that no replaced member writes to the receiver. */
    COPIED_FENCES(Scenario.FENCE, Property.NOTHING_LATE),
    /** A new owner raises epochs on all shards, because the earlier owner may have known newer routes. */
    GAINS_ON_ALL_SHARDS(Scenario.HAND_OVER, Property.NOTHING_LATE),
    /** Members publish a decided version, in case the mover dies. */
    MEMBERS_PUBLISH(Scenario.MOVE, Property.SERVED_IN_THE_END);

    final Scenario scenario;
    final Property protects;

    Mechanism(Scenario scenario, Property protects) {
        this.scenario = scenario;
        this.protects = protects;
    }
}
