package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.config.cp.CPSubsystemConfig;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.PeriodicTask;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows that a holder of locks is alive. It is an entry with a time to live, which a thread of its own prolongs. The shard's clock ends
 * it, and {@code setTtl} does not revive an entry that a reader has seen ended. Thread-safe.
 */
final class Session {

    private static final Logger log = LoggerFactory.getLogger(Session.class);

    private final Caller caller;
    private final String id;
    private final Duration length;
    private final long intervalMillis;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Queue<Runnable> errands = new ConcurrentLinkedQueue<>();

    /** Until then, the session has at least half of its length left. */
    private volatile Deadline fresh;

    private Session(Caller caller, CPSubsystemConfig settings) {
        this.caller = caller;
        this.id = caller.id() + "-" + caller.nextNumber();
        this.length = Duration.ofSeconds(settings.getSessionTimeToLiveSeconds());
        this.intervalMillis = Math.min(1000L * settings.getSessionHeartbeatIntervalSeconds(), length.toMillis() / 3);
        this.fresh = Deadline.after(length.dividedBy(2));
    }

    /** Each try has a new id, so a write that arrives late cannot revive a session. */
    static Session open(Caller caller) {
        Session session = caller.ask(keyOf(caller.id()), map -> {
            Session tried = new Session(caller, caller.settings());
            map.set(keyOf(tried.id), "1", tried.length.toSeconds(), TimeUnit.SECONDS);
            return tried;
        });
        Daemons.start("throughline-locks-session", session::keepRenewing);
        return session;
    }

    /** Unlike a get, {@code containsKey} leaves no copy in a Near Cache. */
    static boolean exists(Caller caller, String id, BooleanSupplier isAbandoned) {
        return caller.ask(keyOf(id), map -> map.containsKey(keyOf(id)), isAbandoned);
    }

    static String keyOf(String id) {
        return "session:" + id;
    }

    String id() {
        return id;
    }

    /** Asks the grid only if the renewals have fallen behind. */
    boolean isAlive() {
        return ended.getCount() > 0 && (!fresh.hasPassed() || caller.ask(keyOf(id), this::renew));
    }

    /** Runs a task after the next renewal, if the session lives that long. */
    void later(Runnable errand) {
        errands.add(errand);
    }

    private void keepRenewing() {
        if (caller.heartbeatTimeout().compareTo(length.dividedBy(2)) > 0) {
            log.warn(
                    "This client can lose its locks while it waits for a frozen member. Set hazelcast.client.heartbeat.timeout to at most {} ms.",
                    length.toMillis() / 2);
        }
        PeriodicTask task = new PeriodicTask("renews the locks' session " + id);
        try {
            while (!ended.await(intervalMillis, TimeUnit.MILLISECONDS) && caller.isOpen()) {
                task.run(this::renewAndRunErrands);
            }
        } catch (InterruptedException e) {
            ended.countDown();
        }
    }

    private void renewAndRunErrands() {
        try {
            if (renew(caller.map())) {
                for (int due = errands.size(); due > 0; due--) {
                    Daemons.start("throughline-locks", errands.remove());
                }
            }
        } catch (RuntimeException failure) {
            log.warn(
                    "The session {} of this program's locks was not renewed, and ends if that lasts for {} s: {}",
                    id,
                    length.toSeconds(),
                    failure.toString());
        }
    }

    private boolean renew(IMap<String, String> map) {
        Deadline next = Deadline.after(length.dividedBy(2));
        boolean alive = map.setTtl(keyOf(id), length.toSeconds(), TimeUnit.SECONDS);
        if (alive) {
            fresh = next;
        } else {
            ended.countDown();
        }
        return alive;
    }

    /** Frees the session's locks. If that fails or takes long, the time to live does it. */
    void close() {
        ended.countDown();
        CompletableFuture.runAsync(() -> caller.map().delete(keyOf(id)), caller.workers())
                .orTimeout(5, TimeUnit.SECONDS)
                .exceptionally(failure -> null)
                .join();
    }
}
