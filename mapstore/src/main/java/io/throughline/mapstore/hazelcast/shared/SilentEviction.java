package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.EvictOperation;

/**
 * Drops a copy, and tells only Near Caches, even if an entry processor calls it and it runs without steps. At another member it arrives as
 * Hazelcast's own class, whose steps do the same there.
 */
public class SilentEviction extends EvictOperation {

    public SilentEviction(String map, Data key, boolean asyncBackup) {
        super(map, key, asyncBackup);
    }

    @Override
    public void afterRunInternal() {}
}
