package io.throughline.mapstore.writer;

import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Whether a partition is this member's: everything that wants to know asks here. Thread-safe. */
public final class Ownership {

    /** Whose a partition is. */
    public enum State {
        MINE,
        /** Being handed over: that may be done already at the other end, or be rolled back. */
        MIGRATING,
        NOT_MINE
    }

    private final PartitionTable partitions;
    private final Set<UUID> everPlaced = ConcurrentHashMap.newKeySet();

    public Ownership(PartitionTable partitions) {
        this.partitions = partitions;
    }

    public State of(int partition) {
        return partitions.stateOf(partition);
    }

    /** To be called now and then, for {@link #tableShows}. */
    void notePlaces() {
        everPlaced.addAll(partitions.holders());
    }

    /**
     * Whether the table has a place for every member of the list. The master removes who left from the whole table before
     * it has others promoted: so a member that the list shows and the table doesn't may have left, and the list be late.
     * Or it has just joined, and is given partitions within moments. Where the cluster's state forbids that, only members
     * that had a place before can be missed.
     */
    boolean tableShows(Membership membership) {
        if (membership.isMaster()) {
            return true;
        }
        Set<UUID> expected = membership.dataMembers();
        if (!membership.mayMigrate()) {
            expected.retainAll(everPlaced);
        }
        return partitions.holders().containsAll(expected);
    }
}
