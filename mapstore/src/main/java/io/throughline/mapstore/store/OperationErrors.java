package io.throughline.mapstore.store;

import com.hazelcast.core.HazelcastException;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.hazelcast.shared.StoreErrors;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;

/** The errors of one map's operations that fail outside its store. Thread-safe. */
record OperationErrors(MapWiring map, Refusals refusals) implements StoreErrors {

    @Override
    public HazelcastException refused(Call call, String key, ErrorCode code, String what, String wayOut) {
        return refusals.answer(rowOperation(call, key).refused(code, what, wayOut, null));
    }

    @Override
    public HazelcastException movedAfterStore(Call call, Object key) {
        map.evict(key);
        return refusals.answer(rowOperation(call, map.table().keyType().print(key))
                .unknown(
                        ErrorCode.PARTITION_MOVED,
                        "the partition migrated during the store, and repeating this call could apply it twice",
                        "Read the key to see what became of it.",
                        null));
    }

    private RowOperation rowOperation(Call call, String key) {
        Verb write = call.removes() ? Verb.REMOVE : Verb.PUT;
        int partition = call.partition();
        return new RowOperation(
                call.reads() ? Verb.LOAD : write,
                map.table().map(),
                key,
                partition,
                map.lanesOf(partition).shard());
    }
}
