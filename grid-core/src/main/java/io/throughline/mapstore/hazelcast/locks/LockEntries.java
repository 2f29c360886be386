package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.config.LocksMap;
import org.jspecify.annotations.Nullable;

/** What the commands need to know of the entries in the map of locks. An entry of an unknown form is left as it is. Stateless. */
public final class LockEntries {

    private LockEntries() {}

    public static boolean isSession(String key) {
        return key.startsWith(Session.keyOf(""));
    }

    public static boolean isLock(String key) {
        return key.startsWith("lock:");
    }

    /** Returns a lock's entry with its fence, and without its holder. */
    public static String freed(String entry) {
        LockState lock = lockOf(entry);
        return lock == null ? entry : withLock(entry, LockState.free(lock.fence()));
    }

    /** Returns what a lock's entry becomes if another is imported over it. A holder keeps the lock, and its fence does not fall. */
    public static String afterImport(String present, String imported) {
        LockState held = lockOf(present);
        if (held == null || held.isFree()) {
            return imported;
        }
        LockState other = lockOf(imported);
        long fence = Math.max(held.fence(), other == null ? 0 : other.fence());
        return withLock(present, new LockState(fence, held.session(), held.hold(), held.count(), held.wanted()));
    }

    /** Reads a counter without the write that its own {@code get} makes. */
    public static long counter(HazelcastInstance hazelcast, String name) {
        String entry = hazelcast
                .<String, String>getMap(LocksMap.NAME)
                .get(ObjectName.parse(name).key("counter"));
        return entry == null ? 0 : Long.parseLong(ObjectEntry.parse(entry).state());
    }

    /**
     * Returns the one spelling that all names of an object share.
     *
     * @throws IllegalArgumentException if no object can have this name
     */
    public static String usualName(String name) {
        return ObjectName.parse(name).text();
    }

    private static @Nullable LockState lockOf(String entry) {
        try {
            return LockState.parse(ObjectEntry.parse(entry).state());
        } catch (IllegalArgumentException unknownForm) {
            return null;
        }
    }

    private static String withLock(String entry, LockState lock) {
        return new ObjectEntry(lock.text(), ObjectEntry.parse(entry).writes()).text();
    }
}
