package io.throughline.mapstore.cluster;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.common.Daemons;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Terminates a member whose place others have taken. It does so once, on a thread of its own, after telling its listeners. Thread-safe. */
public final class Termination {

    private static final Logger log = LoggerFactory.getLogger(Termination.class);
    private static final long LOG_PATIENCE_MILLIS = 1_000;

    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean begun = new AtomicBoolean();

    /** @param listener receives the reason */
    public void addListener(Consumer<String> listener) {
        listeners.add(listener);
    }

    public void fenced(HazelcastInstance member, String shard) {
        begin(member, "has been fenced on " + shard);
    }

    public void merged(HazelcastInstance member) {
        begin(member, "was on the smaller side of a split and has lost its identity");
    }

    private void begin(HazelcastInstance member, String cause) {
        if (begun.compareAndSet(false, true)) {
            new Thread(() -> terminate(member, cause), "throughline-fenced").start();
        }
    }

    private void terminate(HazelcastInstance member, String cause) {
        String reason = "this member " + cause + ": it was silent or cut off, and others have taken its place. What it"
                + " holds is worthless; start it again, and it joins with a new identity";
        try {
            // An application's log may be blocked, which must not keep the member alive.
            Daemons.start("throughline-fenced-log", () -> log.error("{}", reason))
                    .join(LOG_PATIENCE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        listeners.forEach(listener -> listener.accept(reason));
        member.getLifecycleService().terminate();
    }
}
