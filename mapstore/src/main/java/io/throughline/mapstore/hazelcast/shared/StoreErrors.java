package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.map.impl.operation.BaseRemoveOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.spi.impl.operationservice.ReadonlyOperation;
import io.throughline.mapstore.ErrorCode;

/** Makes errors with a code for operations that fail before or after their store, in the same form as the store's own. */
public interface StoreErrors {

    /** A map store that has such errors. */
    interface Source {
        StoreErrors errors();
    }

    /** The operation that has failed. It is a write unless it is a read or a removal. */
    record Call(int partition, boolean reads, boolean removes) {

        public static Call of(MapOperation operation) {
            return new Call(
                    operation.getPartitionId(),
                    operation instanceof ReadonlyOperation,
                    operation instanceof BaseRemoveOperation);
        }
    }

    /** @param key the key as the message shows it */
    HazelcastException refused(Call call, String key, ErrorCode code, String what, String wayOut);

    /** Also evicts the key at its new owner, whose memory may be older than the row. */
    HazelcastException movedAfterStore(Call call, Object key);

    static StoreErrors of(MapOperation operation) {
        return ((Source) operation
                        .getMapContainer()
                        .getMapStoreContext()
                        .getMapStoreWrapper()
                        .getImpl())
                .errors();
    }
}
