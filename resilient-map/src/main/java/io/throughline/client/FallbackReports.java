package io.throughline.client;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.topic.ITopic;
import io.throughline.mapstore.common.Daemons;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the members how often this client went past them, for their console (docs/operations/monitoring.md#the-console): they don't hear of it otherwise. Says
 * nothing while there is nothing to say. Thread-safe.
 */
final class FallbackReports implements Runnable {

    /** Each member listens to it. */
    static final String TOPIC = "throughline-fallbacks";

    static final int EVERY_SECONDS = 5;

    private static final Logger log = LoggerFactory.getLogger(FallbackReports.class);

    private final HazelcastInstance hazelcast;
    private final ClientMeters meters;
    private final MemberBreakers breakers;
    private final AtomicBoolean isTelling = new AtomicBoolean();
    private final AtomicBoolean prepared = new AtomicBoolean();
    private long told;
    private volatile @Nullable Thread teller;

    FallbackReports(HazelcastInstance hazelcast, ClientMeters meters, MemberBreakers breakers) {
        this.hazelcast = hazelcast;
        this.meters = meters;
        this.breakers = breakers;
    }

    /**
     * Gets the topic while the members answer. If a client is shut down while it waits for a new proxy, that call throws before it has
     * finished (5.7.0, {@code ProxyManager.destroy}), and a report is likely to wait. The first call waits for a second at most.
     */
    void prepare() {
        if (!prepared.getAndSet(true) && isTelling.compareAndSet(false, true)) {
            Thread opener = Daemons.start("throughline-client-report", () -> useTopic(topic -> {}));
            teller = opener;
            try {
                opener.join(1_000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns at once. */
    @Override
    public void run() {
        long fallbacks = meters.fallbacks();
        long open = breakers.open();
        if ((fallbacks > told || open > 0) && isTelling.compareAndSet(false, true)) {
            told = fallbacks;
            // Of its own: with members that are stalled it may wait for minutes, and then it alone.
            teller = Daemons.start("throughline-client-report", () -> tell(fallbacks, open));
        }
    }

    /** Ends a report that still waits for a member. Call it after the last run. */
    void cancel() {
        Thread last = teller;
        if (last != null) {
            last.interrupt();
        }
    }

    private void tell(long fallbacks, long open) {
        useTopic(topic -> topic.publish(hazelcast.getLocalEndpoint().getUuid() + " " + fallbacks + " " + open));
    }

    private void useTopic(Consumer<ITopic<String>> use) {
        try {
            use.accept(hazelcast.getTopic(TOPIC));
        } catch (RuntimeException e) {
            log.debug("no member heard of the fallbacks", e);
        } finally {
            isTelling.set(false);
        }
    }
}
