package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;

/**
 * A resilient client's question whether the members store a map, which on a drop-in grid only they know. A client asks whether {@link #KEY}
 * is locked, and a member that keeps the map in memory refuses that. Clients of every language can send this request, and it needs no shard
 * and only the right to read. A member of 0.6.0 just answers no. Stateless.
 */
public final class StorageQuestion {

    /** Clients of other releases and languages send it too. It also names a member's {@link Answer} in its user context. */
    public static final String KEY = "throughline.is-stored";

    /** What a member gives to the application in which it is embedded. */
    @FunctionalInterface
    public interface Answer {

        /** @throws com.hazelcast.core.HazelcastException with the code {@code ENVELOPE_INVALID}, if the map stays in memory */
        void requireStored(String map);
    }

    private StorageQuestion() {}

    /** Waits for a member, and throws what its {@link Answer} throws. */
    public static void ask(HazelcastInstance hazelcast, String name) {
        IMap<Object, Object> map = hazelcast.getMap(name); // From now on, added settings cannot keep it in memory.
        if (hazelcast.getUserContext().get(KEY) instanceof Answer member) {
            member.requireStored(name);
            return;
        }
        try {
            map.isLocked(KEY);
        } catch (SplitBrainProtectionException expected) {
            // A member checks its majority only after it has found the map stored.
        }
    }
}
