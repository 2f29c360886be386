package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.KeyBasedMapOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.operationservice.ReadonlyOperation;
import java.util.Set;

/** Tells whether an operation may overtake the queue of its map and partition. Only the partition thread may ask. */
public final class QueuedWrites {

    /** Looking through a longer queue would take the partition's thread for long. */
    private static final int MOST_PASSED = 64;

    private QueuedWrites() {}

    /** Whether it is certain that no running or waiting operation writes the key. */
    public static boolean noneFor(RecordStore<?> store, Data key) {
        Set<MapOperation> queue = store.getOffloadedOperations();
        return queue.isEmpty()
                || (queue.size() <= MOST_PASSED && queue.stream().noneMatch(before -> mayWrite(before, key)));
    }

    private static boolean mayWrite(MapOperation before, Data key) {
        return before instanceof KeyBasedMapOperation ofOneKey
                ? ofOneKey.getKey().equals(key)
                : !(before instanceof ReadonlyOperation);
    }
}
