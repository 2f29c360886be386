package io.throughline.client;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.FallbackConfig;
import io.throughline.mapstore.hazelcast.access.Evictor;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** What all maps of a client share. Thread-safe. */
final class Fallbacks implements AutoCloseable {

    private static final int CORES = Math.max(2, Runtime.getRuntime().availableProcessors());
    private static final int BLOCKING_CALLS = 16;

    /** A sweep would make a shorter delay more than a tenth longer. */
    private static final Duration SHORTEST_SWEPT = Timeouts.SWEEP.multipliedBy(10);

    private final FallbackConfig config;
    private final Duration patienceWithMembers;
    private final DirectGrid shards;
    private final DirectLanes lanes;
    private final MemberBreakers breakers;
    private final Overlay overlay;
    private final Invalidations invalidations;
    private final ReadReports readReports = new ReadReports();
    private final ClientMeters meters;
    private final FallbackReports reports;
    private final ScheduledThreadPoolExecutor timer = newTimer();
    private final Timeouts timeouts = new Timeouts();
    private final ExecutorService stages = newPool("throughline-client", CORES);
    private final Completions completions = new Completions(stages, CORES);
    private final ExecutorService deserializers = newPool("throughline-client-deserializer", CORES);
    private final ExecutorService blockingCalls = newPool("throughline-client-call", BLOCKING_CALLS);
    private final ExecutorService turns = newPoolOfTurns();
    private final KeyOrder order;
    private volatile boolean closed;

    Fallbacks(HazelcastInstance hazelcast, DirectGrid shards, MeterRegistry registry) {
        this.config = shards.config().fallback();
        // A shard refuses a deadline that is further ahead than the skew.
        this.patienceWithMembers = Collections.min(List.of(
                config.directTimeout(),
                shards.config().attempts().maxClockSkew().dividedBy(2)));
        this.shards = shards;
        this.lanes = new DirectLanes(config);
        // A stock client's writes would wait at the member, so the same number may wait here.
        this.order = new KeyOrder(shards.config().write().queueLimit(), config.cacheTimeout(), turns);
        this.breakers = new MemberBreakers(hazelcast);
        Evictor evictor = Evictor.of(hazelcast);
        this.overlay = new Overlay(config.overlay(), evictor::partitionOf);
        this.invalidations = new Invalidations(evictor, overlay, timer, LostEvictions.toLog());
        this.meters = new ClientMeters(registry);
        meters.gauges(breakers, overlay);
        shards.onShards(names -> meters.showLanes(names.stream().map(lanes::of).toList(), shards));
        long seconds = FallbackReports.EVERY_SECONDS;
        this.reports = new FallbackReports(hazelcast, meters, breakers);
        Runnable round = new PeriodicTask("reports fallbacks to the members").around(reports);
        var unused = timer.scheduleWithFixedDelay(round, seconds, seconds, TimeUnit.SECONDS);
    }

    /** What comes after it was closed is run by whoever brings it: an outcome must not get lost. */
    private static ThreadPoolExecutor newPool(String name, int threads) {
        return new ThreadPoolExecutor(
                threads,
                threads,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Daemons.named(name),
                (task, closed) -> task.run());
    }

    /** This pool is never shut down, because writes that fail at once would then start each other on one stack. Its idle threads end. */
    private static ExecutorService newPoolOfTurns() {
        ThreadPoolExecutor pool = newPool("throughline-client-turn", CORES);
        pool.setKeepAliveTime(1, TimeUnit.SECONDS);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static ScheduledThreadPoolExecutor newTimer() {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, Daemons.named("throughline-client-timer"));
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    /** Call this right after a member has opened a map. */
    void mapOpened() {
        reports.prepare();
    }

    /** @throws RefusedException if this client has been closed */
    void refuseIfClosed() {
        if (isClosed()) {
            throw new RefusedException(
                    ErrorCode.CLIENT_CLOSED, "this client has been closed. Nothing was sent. Open another.", null);
        }
    }

    /** Tells whether a write was refused for overload. Nothing of it can reach the row, and an eviction would only add to the load. */
    static boolean wasNotLetIn(Throwable failure) {
        return failure instanceof RefusedException refused && refused.code() == ErrorCode.OVERLOADED;
    }

    boolean isClosed() {
        return closed;
    }

    int keysInOneQuery() {
        return shards.config().read().batchLimit();
    }

    FallbackConfig config() {
        return config;
    }

    DirectLane lane(String shard) {
        return lanes.of(shard);
    }

    MemberBreakers breakers() {
        return breakers;
    }

    KeyOrder order() {
        return order;
    }

    Overlay overlay() {
        return overlay;
    }

    Invalidations invalidations() {
        return invalidations;
    }

    ReadReports readReports() {
        return readReports;
    }

    ClientMeters meters() {
        return meters;
    }

    /** Whether a direct operation that began then shows that its shard is well. */
    boolean quick(long begunNanos) {
        return System.nanoTime() - begunNanos < config.cacheTimeout().toNanos();
    }

    /** Runs something short; not at all if it is cancelled before, and at once where this client is being closed. */
    Future<?> after(Duration delay, Runnable task) {
        if (delay.compareTo(SHORTEST_SWEPT) >= 0) {
            return timeouts.after(delay, task);
        }
        try {
            return timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closing) {
            task.run();
            return CompletableFuture.completedFuture(null);
        }
    }

    Completions completions() {
        return completions;
    }

    /** Where objects that came from a shard are deserialized. That can wait for a member's Compact schema, which no lane may do. */
    Executor deserializers() {
        return deserializers;
    }

    /** Returns how long a call waits for a member if no shard can serve it. */
    Duration patienceWithMembers() {
        return patienceWithMembers;
    }

    /** Where the calls of an IMap run that have no asynchronous form. */
    Executor blockingCalls() {
        return blockingCalls;
    }

    @Override
    public void close() {
        closed = true;
        order.awaitIdle(config.cacheTimeout().plus(config.directTimeout()));
        timer.shutdown(); // what waits for the cache still goes to its shard in time
        try {
            Duration patience = config.cacheTimeout().plusSeconds(2);
            timeouts.close(patience);
            if (!timer.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                timer.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shards.finishWrites();
        invalidations.close();
        lanes.close();
        reports.cancel();
        blockingCalls.shutdown();
        deserializers.shutdown();
        stages.shutdown();
    }
}
