package io.throughline.mapstore.writer;

import java.time.Duration;

/**
 * Knows the partitions in which a store may be a second run, whose failure must not be called refused. Hazelcast repeats what was under way
 * when a partition moved, at its new owner, or at the old one if it stayed after all. {@code AtMostOnce} prevents that after the store, but a
 * stock client with {@code redo-operation} still sends its writes again. Thread-safe.
 */
public final class MigrationRetries {

    private final Ownership ownership;
    private final Duration within;
    private final PartitionTimes expected = new PartitionTimes();

    /** @param within how long after a partition has come */
    public MigrationRetries(Ownership ownership, Duration within) {
        this.ownership = ownership;
        this.within = within;
    }

    /** What was under way in this partition is run again from now on. */
    public void expect(int partition) {
        expected.begin(partition, within);
    }

    /**
     * A store of this partition is done. If the partition is on its way, or just a backup of it is, Hazelcast doesn't finish the operation
     * but runs it again, here too.
     */
    public void stored(int partition) {
        if (ownership.of(partition) == Ownership.State.MIGRATING) {
            expect(partition);
        }
    }

    public boolean mayCome(int partition) {
        return expected.runs(partition);
    }
}
