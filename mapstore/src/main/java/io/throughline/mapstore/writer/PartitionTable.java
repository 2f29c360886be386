package io.throughline.mapstore.writer;

import java.util.Set;
import java.util.UUID;

/** Hazelcast's partition table as this member sees it now. Thread-safe. */
public interface PartitionTable {

    Ownership.State stateOf(int partition);

    /** The members that hold a replica of any partition. */
    Set<UUID> holders();
}
