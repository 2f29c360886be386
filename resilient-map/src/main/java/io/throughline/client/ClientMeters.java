package io.throughline.client;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.throughline.client.direct.DirectGrid;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.UnknownOutcomeException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** What a client counts, in the application's own registry. Thread-safe. */
final class ClientMeters {

    /** A client's operations, as their meters name them. */
    enum Operation {
        PUT,
        GET,
        REMOVE,
        PUT_IF_ABSENT,
        REPLACE
    }

    private record Labels(Operation operation, @Nullable ServedBy servedBy, String outcome) {}

    private final MeterRegistry registry;
    private final Map<Labels, Timer> timers = new ConcurrentHashMap<>();
    private final Map<DirectLane, Gauge> laneGauges = new HashMap<>();
    private final LongAdder fallbacks = new LongAdder();
    private final Counter timeouts;

    ClientMeters(MeterRegistry registry) {
        this.registry = registry;
        this.timeouts = Counter.builder("throughline.client.timeouts")
                .description("calls that their member has not answered in time")
                .register(registry);
    }

    void timedOut() {
        timeouts.increment();
    }

    /** Gives these lanes a gauge, and removes those of all others. */
    synchronized void showLanes(Collection<DirectLane> lanes, DirectGrid shards) {
        laneGauges.forEach((lane, gauge) -> {
            if (!lanes.contains(lane)) {
                registry.remove(gauge);
            }
        });
        laneGauges.keySet().retainAll(lanes);
        lanes.forEach(shown -> laneGauges.computeIfAbsent(
                shown,
                lane -> Gauge.builder(
                                "throughline.client.direct.waiting",
                                lane,
                                reads -> reads.waiting() + shards.waitingWrites(reads.shard()))
                        .description("direct reads and writes that wait for the shard")
                        .tag("shard", lane.shard())
                        .register(registry)));
    }

    void gauges(MemberBreakers breakers, Overlay overlay) {
        Gauge.builder("throughline.client.breakers.open", breakers, MemberBreakers::open)
                .description("members known to be slow, for each shard, for reads and writes")
                .register(registry);
        Gauge.builder("throughline.client.overlay.keys", overlay, Overlay::size)
                .description("keys that are read from their shards")
                .register(registry);
    }

    void done(Operation operation, long begunNanos, @Nullable ServedBy servedBy, @Nullable Throwable failure) {
        if (servedBy == ServedBy.SHARD) {
            fallbacks.increment();
        }
        timer(new Labels(operation, servedBy, outcome(failure)))
                .record(System.nanoTime() - begunNanos, TimeUnit.NANOSECONDS);
    }

    /** Returns what counts each get that a message has just answered. */
    Runnable getsFromCache(long begunNanos) {
        Timer timer = timer(new Labels(Operation.GET, ServedBy.CACHE, outcome(null)));
        long nanos = System.nanoTime() - begunNanos;
        return () -> timer.record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer timer(Labels labels) {
        Timer known = timers.get(labels); // computeIfAbsent may lock even if the timer is known.
        return known == null ? timers.computeIfAbsent(labels, this::register) : known;
    }

    private Timer register(Labels labels) {
        return Timer.builder("throughline.client.operation")
                .description("operations of the resilient map")
                .tag("operation", lower(labels.operation()))
                .tag("served", labels.servedBy() == null ? "none" : lower(labels.servedBy()))
                .tag("outcome", labels.outcome())
                .register(registry);
    }

    /** Operations so far that a shard answered. */
    long fallbacks() {
        return fallbacks.sum();
    }

    private static String outcome(@Nullable Throwable failure) {
        if (failure == null) {
            return "done";
        }
        return failure instanceof ThroughlineException && !(failure instanceof UnknownOutcomeException)
                ? "refused"
                : "unknown";
    }

    private static String lower(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT);
    }
}
