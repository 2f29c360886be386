package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.spi.impl.PartitionSpecificRunnable;

/**
 * Work for a partition's thread. Each time needs a new one: where Hazelcast's {@code SlowOperationDetector} finds the same object
 * running again, it warns that it has run all the while.
 */
public record PartitionTask(int partition, Runnable work) implements PartitionSpecificRunnable {

    @Override
    public int getPartitionId() {
        return partition;
    }

    @Override
    public void run() {
        work.run();
    }
}
