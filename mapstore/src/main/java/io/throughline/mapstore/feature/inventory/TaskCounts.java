package io.throughline.mapstore.feature.inventory;

import com.hazelcast.durableexecutor.impl.DistributedDurableExecutorService;
import com.hazelcast.durableexecutor.impl.DurableExecutorContainer;
import com.hazelcast.durableexecutor.impl.DurableExecutorPartitionContainer;
import com.hazelcast.scheduledexecutor.impl.AbstractScheduledExecutorContainerHolder;
import com.hazelcast.scheduledexecutor.impl.DistributedScheduledExecutorService;
import com.hazelcast.scheduledexecutor.impl.ScheduledExecutorContainer;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.inventory.Structure.Kind;
import java.util.Map;
import java.util.stream.Stream;

/** The part of a {@link StructureCount} for the executors that keep their tasks. For one thread. */
record TaskCounts(NodeEngineImpl engine, OwnedPartitions owned, Tally tally) {

    void scheduledExecutors() {
        DistributedScheduledExecutorService service =
                engine.getService(DistributedScheduledExecutorService.SERVICE_NAME);
        Stream.concat(owned.ids().stream(), Stream.of(DistributedScheduledExecutorService.MEMBER_BIN))
                .forEach(place -> ((AbstractScheduledExecutorContainerHolder) service.getPartitionOrMemberBin(place))
                        .getContainers()
                        .forEach(part -> tally.add(
                                Kind.SCHEDULED_EXECUTOR,
                                part.getName(),
                                () -> ServiceFields.sizeOf(ScheduledExecutorContainer.class, "tasks", part))));
    }

    void durableExecutors() {
        DistributedDurableExecutorService service = engine.getService(DistributedDurableExecutorService.SERVICE_NAME);
        for (int partition : owned.ids()) {
            Map<String, DurableExecutorContainer> parts = ServiceFields.byName(
                    DurableExecutorPartitionContainer.class,
                    "executorContainerMap",
                    service.getPartitionContainer(partition));
            parts.forEach((name, part) -> tally.add(
                    Kind.DURABLE_EXECUTOR, name, () -> part.getRingBuffer().getTaskSize()));
        }
    }
}
