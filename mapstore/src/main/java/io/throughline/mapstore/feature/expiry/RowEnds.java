package io.throughline.mapstore.feature.expiry;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.steps.engine.StepRunner;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.access.HazelcastRuntime;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.row.Lifetime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Ends the expired entries of a member's own partitions, and tells the listeners. Keys and values are as a store has them. Thread-safe. */
final class RowEnds {

    private final NodeEngineImpl engine;
    private final MemberMaps maps;

    RowEnds(MemberInternals member) {
        this.maps = new MemberMaps(member);
        this.engine = member.engine();
    }

    /** Starts one {@link ExpireOperation} for each partition of the keys. It fails if this member does not own that partition. */
    List<CompletableFuture<?>> expire(String map, List<Object> keys) {
        return keys.stream()
                .map(this::data)
                .collect(Collectors.groupingBy(engine.getPartitionService()::getPartitionId))
                .entrySet()
                .stream()
                .<CompletableFuture<?>>map(
                        partition -> new ExpireOperation(map, partition.getValue()).start(engine, partition.getKey()))
                .toList();
    }

    /**
     * Publishes {@code expired} on the partition thread. If a store calls this before it returns, the event comes before that of the
     * store's own operation.
     */
    void announce(String map, int partition, Object key, @Nullable Object oldValue) {
        Data keyData = data(key);
        Data valueData = oldValue == null ? null : data(oldValue);
        MapService service = engine.getService(MapService.SERVICE_NAME);
        PartitionTask event = new PartitionTask(partition, () -> {
            if (service.getMapServiceContext().getExistingRecordStore(partition, map)
                    instanceof EntryRecordStore store) {
                store.rowExpired(keyData, valueData);
            }
        });
        // A gathered write ends its store between two operations, and changes memory within the same task.
        if (HazelcastRuntime.isRunningOnPartitionThread()
                && !StepRunner.isStepRunnerCurrentlyExecutingOnPartitionThread()) {
            event.run();
        } else {
            engine.getOperationService().execute(event);
        }
    }

    private Data data(Object object) {
        return engine.toData(Serialization.forHazelcast(object));
    }

    /** Every member learns of a map that a program has opened, and of a listener that is not local to another member. */
    AwaitedMaps.Stage stageOf(String map) {
        if (maps.hasExpiryListener(map)) {
            return AwaitedMaps.Stage.HEARD;
        }
        return engine.getProxyService().existsDistributedObject(MapService.SERVICE_NAME, map)
                ? AwaitedMaps.Stage.OPENED
                : AwaitedMaps.Stage.UNOPENED;
    }

    /** Tells whether a map has other settings than those of the entry {@code default}. */
    boolean isConfigured(String map) {
        return !engine.getConfig().findMapConfig(map).getName().equals("default");
    }

    /** Returns the lifetime that Hazelcast's settings give the entries of a plain map. */
    Lifetime lifetimeOf(String map) {
        return EntryRecordStore.lifetimeOf(engine.getConfig().findMapConfig(map));
    }
}
