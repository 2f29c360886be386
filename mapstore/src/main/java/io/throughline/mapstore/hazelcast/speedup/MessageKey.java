package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.spi.impl.NodeEngineImpl;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One key of a message that has the keys of many partitions.
 *
 * @param index the key's place in its message
 */
record MessageKey(int index, Data key, int partition) {

    /** Returns one list for each partition thread that has any of the keys. */
    static Collection<List<MessageKey>> byThread(NodeEngineImpl engine, List<Data> keys) {
        int threads = engine.getOperationService().getPartitionThreadCount();
        Map<Integer, List<MessageKey>> byThread = new HashMap<>();
        for (int index = 0; index < keys.size(); index++) {
            int partition = engine.getPartitionService().getPartitionId(keys.get(index));
            // Partitions are dealt out to the threads in turn (OperationExecutorImpl).
            byThread.computeIfAbsent(partition % threads, thread -> new ArrayList<>())
                    .add(new MessageKey(index, keys.get(index), partition));
        }
        return byThread.values();
    }
}
