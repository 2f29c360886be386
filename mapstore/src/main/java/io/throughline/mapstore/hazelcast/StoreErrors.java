package io.throughline.mapstore.hazelcast;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.MapOperation;
import io.throughline.mapstore.ErrorCode;

/** Makes errors with a code for operations that fail before or after their store, in the same form as the store's own. */
public interface StoreErrors {

    /** A map store that has such errors. */
    interface Source {
        StoreErrors errors();
    }

    /** @param key the key as the message shows it */
    HazelcastException refused(MapOperation operation, String key, ErrorCode code, String what, String wayOut);

    /** Also evicts the key at its new owner, whose memory may be older than the row. */
    HazelcastException movedAfterStore(MapOperation operation, Data key);

    static StoreErrors of(MapOperation operation) {
        return ((Source) operation
                        .getMapContainer()
                        .getMapStoreContext()
                        .getMapStoreWrapper()
                        .getImpl())
                .errors();
    }
}
