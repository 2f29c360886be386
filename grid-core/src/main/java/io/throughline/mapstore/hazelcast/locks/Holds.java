package io.throughline.mapstore.hazelcast.locks;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A caller's session, and the locks that its threads believe they hold. Thread-safe. */
final class Holds {

    /** One acquisition of a lock, which its thread has entered {@code count} times. */
    record Hold(Session session, long id, int count) {}

    private record Owner(String key, Thread thread) {}

    private final Caller caller;
    private final AtomicReference<@Nullable CompletableFuture<Session>> session = new AtomicReference<>();
    private final Map<Owner, Hold> holds = new ConcurrentHashMap<>();

    Holds(Caller caller) {
        this.caller = caller;
    }

    /** Returns a living session. Threads that need one at the same time share the try, so their patience does not add up in an outage. */
    Session session() {
        while (true) {
            CompletableFuture<Session> current = session.get();
            if (current != null && Register.join(current).isAlive()) {
                return current.join();
            }
            CompletableFuture<Session> next = new CompletableFuture<>();
            if (session.compareAndSet(current, next)) {
                open(next);
            }
        }
    }

    private void open(CompletableFuture<Session> next) {
        try {
            next.complete(Session.open(caller));
        } catch (RuntimeException | Error failure) {
            session.compareAndSet(next, null);
            next.completeExceptionally(failure);
            throw failure;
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

    /** Forgets and returns the holds of this thread, and of threads that have ended. */
    List<Hold> takeOwnAndOrphaned(String key) {
        return holds.keySet().stream()
                .filter(owner -> owner.key().equals(key)
                        && (owner.thread().equals(Thread.currentThread())
                                || !owner.thread().isAlive()))
                .map(holds::remove)
                .filter(Objects::nonNull)
                .toList();
    }

    void close() {
        CompletableFuture<Session> last = session.getAndSet(null);
        if (last != null) {
            var unused = last.thenAccept(Session::close);
        }
    }
}
