package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.internal.util.ThreadUtil;

/** A thread as Hazelcast's locks know it. A write passes its key's lock only if it carries the id of the thread that holds the lock. */
public record LockOwner(long threadId) {

    public static LockOwner current() {
        return new LockOwner(ThreadUtil.getThreadId());
    }

    /** Makes calls on the current thread that carry this owner's id. */
    public void run(Runnable calls) {
        long own = ThreadUtil.getThreadId();
        ThreadUtil.setThreadId(threadId);
        try {
            calls.run();
        } finally {
            ThreadUtil.setThreadId(own);
        }
    }
}
