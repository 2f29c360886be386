package io.throughline.mapstore.hazelcast.locks;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A caller's session, and the locks that its threads believe they hold. Thread-safe. */
final class Holds {

    /** One acquisition of a lock, which its thread has entered {@code count} times. */
    record Hold(Session session, long id, int count) {}

    private record Owner(String key, Thread thread) {}

    private final Caller caller;
    private final AtomicReference<Session> session = new AtomicReference<>();
    private final Map<Owner, Hold> holds = new ConcurrentHashMap<>();

    Holds(Caller caller) {
        this.caller = caller;
    }

    /** Returns a living session. Threads do not wait for each other here, or their patience would add up in an outage. */
    Session session() {
        while (true) {
            Session current = session.get();
            if (current != null && current.isAlive()) {
                return current;
            }
            Session opened = Session.open(caller);
            if (!session.compareAndSet(current, opened)) {
                opened.close();
            }
        }
    }

    @Nullable
    Hold ofThisThread(String key) {
        return holds.get(new Owner(key, Thread.currentThread()));
    }

    /** A count of zero forgets the hold. */
    void record(String key, Hold hold, int count) {
        holds.compute(
                new Owner(key, Thread.currentThread()),
                (owner, old) -> count == 0 ? null : new Hold(hold.session(), hold.id(), count));
    }

    void close() {
        Session last = session.getAndSet(null);
        if (last != null) {
            last.close();
        }
    }
}
