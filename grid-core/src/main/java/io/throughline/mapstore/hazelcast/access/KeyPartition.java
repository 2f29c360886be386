package io.throughline.mapstore.hazelcast.access;

import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.KeyType;

/**
 * A key's partition as Hazelcast has it, without asking a client that may have lost every member. The same in every
 * language: clients/vectors/keys.json.
 */
public final class KeyPartition {

    private KeyPartition() {}

    /** Returns the partition of a text key. */
    public static int of(String key, int partitionCount) {
        return of(KeyType.text(), key, partitionCount);
    }

    /** @param key an object of the type's class, which need not be a valid key */
    public static int of(KeyType type, Object key, int partitionCount) {
        if (key instanceof Serialized whole && whole.partitionHash() != 0) {
            return HazelcastRuntime.partitionOfHash(whole.partitionHash(), partitionCount);
        }
        byte[] serialized = type.serialize(key);
        return HazelcastRuntime.partitionOf(serialized, partitionCount);
    }
}
