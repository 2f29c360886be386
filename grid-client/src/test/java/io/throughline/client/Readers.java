package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Another client that reads random keys, 200 a second, and how stale what it reads is: how long before the read a newer value
 * had been acknowledged to the writers.
 */
final class Readers implements AutoCloseable {

    private static final long BETWEEN_MICROS = 5_000;
    private static final int MOST_IN_FLIGHT = 2_000;

    private final Function<String, CompletionStage<Reading<String>>> read;
    private final Writers writers;
    private final List<String> keys;
    private final Random random = new Random(3);
    private final AtomicLong reads = new AtomicLong();
    private final AtomicLong stalest = new AtomicLong();
    private final Map<Long, String> keysInFlight = new ConcurrentSkipListMap<>();
    private final Queue<Throwable> faults = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    private Readers(Function<String, CompletionStage<Reading<String>>> read, Writers writers, List<String> keys) {
        this.read = read;
        this.writers = writers;
        this.keys = keys;
    }

    static Readers start(Function<String, CompletionStage<Reading<String>>> read, Writers writers, List<String> keys) {
        Readers readers = new Readers(read, writers, keys);
        var unused = readers.clock.scheduleAtFixedRate(readers::next, 0, BETWEEN_MICROS, TimeUnit.MICROSECONDS);
        return readers;
    }

    /** As any Hazelcast client reads. */
    static Function<String, CompletionStage<Reading<String>>> plain(IMap<String, String> map) {
        return key -> map.getAsync(key).thenApplyAsync(value -> new Reading<>(value, ServedBy.CACHE), Runnable::run);
    }

    private void next() {
        if (keysInFlight.size() >= MOST_IN_FLIGHT) {
            return; // a plain client's reads wait for as long as a member hangs
        }
        String key = keys.get(random.nextInt(keys.size()));
        long begun = System.nanoTime();
        keysInFlight.put(begun, key);
        var unused = CompletableFuture.completedFuture(key)
                .thenCompose(wanted -> read.apply(wanted)
                        .handle((reading, failure) -> failure == null ? note(key, reading, begun) : 0))
                .whenComplete((count, fault) -> {
                    if (fault != null) {
                        faults.add(fault);
                    }
                    keysInFlight.remove(begun);
                });
    }

    private long note(String key, Reading<String> reading, long begun) {
        String value = reading.value();
        stalest.accumulateAndGet(writers.staleNanos(key, value == null ? 0 : Long.parseLong(value), begun), Math::max);
        return reads.incrementAndGet();
    }

    /** Starts no more, and returns when what is under way has ended. A read may fail, but it must end, and with a number. */
    void stop() {
        clock.shutdown();
        // Hazelcast's client retries a read for 120 s, so this needs more patience than that.
        await().untilAsserted(() -> {
            assertThat(clock.isTerminated()).isTrue();
            assertThat(keysInFlight.values())
                    .as("keys whose reads have not ended")
                    .isEmpty();
        });
        assertThat(faults).isEmpty();
    }

    long reads() {
        return reads.get();
    }

    long stalestMillis() {
        return stalest.get() / 1_000_000;
    }

    @Override
    public void close() {
        stop();
    }
}
