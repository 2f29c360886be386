package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.internal.locksupport.LockResource;
import io.throughline.mapstore.table.Fingerprint;
import java.lang.invoke.VarHandle;

/**
 * Keeps a {@link Fingerprint} in one of Hazelcast's locks, in place of the time at which it was taken. Hazelcast 5.7.0 never looks at that
 * time, but it moves it with the partition and clears it with the lock ({@code LockResourceImpl}). Only the partition's thread may call.
 */
public final class LockNotes {

    private static final VarHandle TIME = time();

    private LockNotes() {}

    /** Throws a {@link LinkageError} now, and not during an operation, if this Hazelcast has other fields. */
    public static void link() {}

    private static VarHandle time() {
        try {
            return PrivateFields.handle(
                    Class.forName(LockResource.class.getName() + "Impl"), "acquireTime", long.class);
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError(missing.toString(), missing);
        }
    }

    /** Returns {@link Fingerprint#ANY} for a lock without a note. */
    public static long of(LockResource lock) {
        return Fingerprint.isOne(lock.getAcquireTime()) ? lock.getAcquireTime() : Fingerprint.ANY;
    }

    public static void set(LockResource lock, long fingerprint) {
        TIME.set(lock, fingerprint);
    }
}
