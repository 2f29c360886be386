package io.throughline.mapstore.feature.inventory;

import com.hazelcast.cardinality.impl.CardinalityEstimatorService;
import com.hazelcast.collection.LocalQueueStats;
import com.hazelcast.collection.impl.collection.CollectionContainer;
import com.hazelcast.collection.impl.collection.CollectionService;
import com.hazelcast.collection.impl.list.ListContainer;
import com.hazelcast.collection.impl.list.ListService;
import com.hazelcast.collection.impl.queue.QueueContainer;
import com.hazelcast.collection.impl.queue.QueueService;
import com.hazelcast.collection.impl.set.SetContainer;
import com.hazelcast.collection.impl.set.SetService;
import com.hazelcast.internal.crdt.pncounter.PNCounterImpl;
import com.hazelcast.internal.crdt.pncounter.PNCounterService;
import com.hazelcast.ringbuffer.impl.RingbufferService;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.inventory.Structure.Calls;
import io.throughline.mapstore.inventory.Structure.Kind;
import io.throughline.mapstore.inventory.Structure.Storage;
import java.util.Map;

/** The part of a {@link StructureCount} for collections and counters, which a member holds whole. For one thread. */
record CollectionCounts(NodeEngineImpl engine, OwnedPartitions owned, Tally tally) {

    void queues() {
        Object service = engine.getService(QueueService.SERVICE_NAME);
        Map<String, QueueContainer> queues = ServiceFields.byName(QueueService.class, "containerMap", service);
        queues.forEach((name, queue) -> tally.add(
                Kind.QUEUE,
                name,
                queue.getStore() != null && queue.getStore().isEnabled() ? Storage.OWN_STORE : Storage.MEMORY,
                () -> owned.includes(name)
                        ? Math.max(
                                ServiceFields.sizeOf(QueueContainer.class, "itemQueue", queue),
                                ServiceFields.sizeOf(QueueContainer.class, "backupMap", queue))
                        : 0));
        Map<String, LocalQueueStats> statistics = ServiceFields.byName(QueueService.class, "statsMap", service);
        statistics.forEach((name, calls) -> tally.addCalls(
                Kind.QUEUE, name, new Calls(calls.getPollOperationCount(), calls.getOfferOperationCount(), 0, 0)));
    }

    void lists() {
        collections(Kind.LIST, ListService.SERVICE_NAME, ListContainer.class, "itemList");
    }

    void sets() {
        collections(Kind.SET, SetService.SERVICE_NAME, SetContainer.class, "itemSet");
    }

    private void collections(Kind kind, String service, Class<?> container, String items) {
        engine.<CollectionService>getService(service)
                .getContainerMap()
                .forEach((name, collection) -> tally.add(
                        kind,
                        name,
                        () -> owned.includes(name)
                                ? Math.max(
                                        ServiceFields.sizeOf(container, items, collection),
                                        ServiceFields.sizeOf(CollectionContainer.class, "itemMap", collection))
                                : 0));
    }

    /** The event journals of maps are ringbuffers too, in another namespace. */
    @SuppressWarnings("rawtypes") // Hazelcast declares the containers so.
    void ringbuffers(Kind kind, String prefix) {
        engine.<RingbufferService>getService(RingbufferService.SERVICE_NAME)
                .getContainers()
                .forEach((partition, buffers) -> buffers.forEach((namespace, buffer) -> {
                    String name = namespace.getObjectName();
                    if (owned.includes(partition)
                            && namespace.getServiceName().equals(RingbufferService.SERVICE_NAME)
                            && name.startsWith(prefix)) {
                        boolean stored =
                                buffer.getStore() != null && buffer.getStore().isEnabled();
                        tally.add(
                                kind,
                                name.substring(prefix.length()),
                                stored ? Storage.OWN_STORE : Storage.MEMORY,
                                buffer::size);
                    }
                }));
    }

    void counters() {
        Map<String, PNCounterImpl> counters = ServiceFields.byName(
                PNCounterService.class, "counters", engine.getService(PNCounterService.SERVICE_NAME));
        counters.forEach((name, counter) -> tally.add(
                Kind.PN_COUNTER, name, () -> Math.min(1, ServiceFields.sizeOf(PNCounterImpl.class, "state", counter))));
    }

    /** Asking for the estimate would change the estimator, so each one counts as holding data. */
    void estimators() {
        ServiceFields.byName(
                        CardinalityEstimatorService.class,
                        "containers",
                        engine.getService(CardinalityEstimatorService.SERVICE_NAME))
                .keySet()
                .forEach(name -> tally.add(Kind.CARDINALITY_ESTIMATOR, name, () -> owned.includes(name) ? 1 : 0));
    }
}
