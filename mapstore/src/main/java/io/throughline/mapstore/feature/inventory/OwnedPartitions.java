package io.throughline.mapstore.feature.inventory;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import com.hazelcast.spi.impl.NodeEngineImpl;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The partitions that a member owned at one moment. Immutable. */
record OwnedPartitions(NodeEngineImpl engine, Set<Integer> ids) {

    static OwnedPartitions of(NodeEngineImpl engine) {
        return new OwnedPartitions(
                engine,
                IntStream.range(0, engine.getPartitionService().getPartitionCount())
                        .filter(partition -> engine.getPartitionService()
                                .getPartition(partition, false)
                                .isLocal())
                        .boxed()
                        .collect(Collectors.toUnmodifiableSet()));
    }

    boolean includes(int partition) {
        return ids.contains(partition);
    }

    /** For a structure that lives in the one partition of its name. */
    boolean includes(String name) {
        Data key = engine.getSerializationService().toData(name, StringPartitioningStrategy.INSTANCE);
        return includes(engine.getPartitionService().getPartitionId(key));
    }
}
