package io.throughline.bench.load.generator;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A map in memory that answers after a while, and can be told to fail, to stand still, or to lie. */
public final class SimulatedMap implements Target, AutoCloseable {

    private final Map<String, String> entries = new ConcurrentHashMap<>();
    private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();
    private final long answerMicros;
    volatile Predicate<String> losesPutsOf = key -> false;
    volatile @Nullable RuntimeException failure;
    private Duration nextStandstill = Duration.ZERO;
    private long stillUntil;
    private long serviceMicros;
    private long busyUntilMicros;

    public SimulatedMap(Duration answersAfter) {
        this.answerMicros = TimeUnit.NANOSECONDS.toMicros(answersAfter.toNanos());
    }

    /** Answers no more than this in a second. */
    public SimulatedMap limitedTo(int operationsPerSecond) {
        serviceMicros = TimeUnit.SECONDS.toMicros(1) / operationsPerSecond;
        return this;
    }

    /** Answers nothing for this long from the next operation on, however late that comes. */
    synchronized void standStill(Duration time) {
        nextStandstill = time;
    }

    private synchronized long stillMicros() {
        if (!nextStandstill.isZero()) {
            stillUntil = System.nanoTime() + nextStandstill.toNanos();
            nextStandstill = Duration.ZERO;
        }
        return TimeUnit.NANOSECONDS.toMicros(stillUntil - System.nanoTime());
    }

    @Override
    public CompletionStage<Answer> put(String key, String value) {
        return answer(() -> {
            if (!losesPutsOf.test(key)) {
                entries.put(key, value);
            }
            return "";
        });
    }

    @Override
    public CompletionStage<Answer> get(String key) {
        return answer(() -> entries.get(key));
    }

    private interface Work {
        @Nullable
        String now();
    }

    private CompletableFuture<Answer> answer(Work work) {
        CompletableFuture<Answer> promise = new CompletableFuture<>();
        long still = stillMicros();
        var unused = later.schedule(
                () -> {
                    RuntimeException error = failure;
                    return error == null
                            ? promise.complete(new Answer(work.now(), false))
                            : promise.completeExceptionally(error);
                },
                Math.max(answerMicros + queue(), still),
                TimeUnit.MICROSECONDS);
        return promise;
    }

    private synchronized long queue() {
        long now = TimeUnit.NANOSECONDS.toMicros(System.nanoTime());
        busyUntilMicros = Math.max(now, busyUntilMicros) + serviceMicros;
        return busyUntilMicros - now;
    }

    @Override
    public void close() {
        later.shutdownNow();
    }
}
