package io.throughline.mapstore.store;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.BaseRemoveOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.spi.impl.operationservice.ReadonlyOperation;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.hazelcast.StoreErrors;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;

/** The errors of one map's operations that fail outside its store. Thread-safe. */
record OperationErrors(MapWiring map, Refusals refusals) implements StoreErrors {

    @Override
    public HazelcastException refused(MapOperation operation, String key, ErrorCode code, String what, String wayOut) {
        return refusals.answer(rowOperation(operation, key).refused(code, what, wayOut, null));
    }

    @Override
    public HazelcastException movedAfterStore(MapOperation operation, Data key) {
        String text = operation.getNodeEngine().toObject(key);
        map.evict(text);
        return refusals.answer(rowOperation(operation, text)
                .unknown(
                        ErrorCode.PARTITION_MOVED,
                        "the partition moved during the store, and repeating this call could apply it twice",
                        "Read the key to see what became of it.",
                        null));
    }

    private RowOperation rowOperation(MapOperation operation, String key) {
        Verb write = operation instanceof BaseRemoveOperation ? Verb.REMOVE : Verb.PUT;
        int partition = operation.getPartitionId();
        return new RowOperation(
                operation instanceof ReadonlyOperation ? Verb.LOAD : write,
                map.table().map(),
                key,
                partition,
                map.lanesOf(partition).shard());
    }
}
