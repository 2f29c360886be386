package io.throughline.mapstore.hazelcast.correction;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.ExceptionUtil;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.recordstore.Storage;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.operationservice.MutatingOperation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Evicts entries whose rows others have changed, also locked ones. It waits in the queue of its map and partition, so it comes after every
 * load that may have read an old row. It runs on the owner and is never sent.
 */
final class ForgetOperation extends MapOperation implements MutatingOperation {

    private final boolean everything;
    private final List<Data> keys;

    /** @param keys null for all entries */
    ForgetOperation(String map, @Nullable List<Data> keys) {
        super(map);
        this.everything = keys == null;
        this.keys = keys == null ? new ArrayList<>() : keys;
    }

    List<Data> keys() {
        return keys;
    }

    /** Evicts on the calling thread, which must be the partition's. It passes the queue, and works while the partition is migrating. */
    void runNow(NodeEngine engine, int partition) {
        setNodeEngine(engine)
                .setPartitionId(partition)
                .setCallerUuid(engine.getLocalMember().getUuid());
        try {
            beforeRun();
            run();
            afterRun();
        } catch (Exception failure) {
            throw ExceptionUtil.rethrow(failure);
        }
    }

    @Override
    protected void runInternal() {
        if (everything) {
            Storage<?, ?> storage = recordStore.getStorage();
            storage.mutationTolerantIterator().forEachRemaining(entry -> keys.add(entry.getKey()));
        }
        for (Data key : keys) {
            Object value = recordStore.evict(key, false);
            if (value != null) {
                mapEventPublisher.publishEvent(
                        getNodeEngine().getThisAddress(), name, EntryEventType.EVICTED, key, value, null);
                if (!everything) {
                    invalidateNearCache(key); // The record store does that for an absent key.
                }
            }
        }
        if (everything && recordStore instanceof GridRecordStore store) {
            store.invalidateNearCaches(null); // They may remember any key as absent.
        }
    }

    /** The feed ends the partition's lease when it gets the failure as the answer. */
    @Override
    public void logError(Throwable failure) {}

    @Override
    public int getClassId() {
        throw new UnsupportedOperationException("it stays on its member");
    }
}
