package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.spi.impl.operationservice.SplitBrainProtectionCheckAwareOperation;
import io.throughline.mapstore.hazelcast.access.CopyEviction;

/**
 * Drops a copy that this member itself no longer trusts. It needs neither the lease nor a majority, because a get could overtake its retry.
 * A client's eviction needs both, because its answer tells the client that the key's owner has no old copy.
 */
public final class OwnEviction extends SilentEviction implements SplitBrainProtectionCheckAwareOperation {

    public OwnEviction(String map, Data key) {
        super(map, key, false);
        setThreadId(CopyEviction.THREAD_ID);
    }

    @Override
    public boolean shouldCheckSplitBrainProtection() {
        return false;
    }
}
