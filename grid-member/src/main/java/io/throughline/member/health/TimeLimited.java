package io.throughline.member.health;

import io.throughline.mapstore.common.Daemons;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Puts a time limit on a call that may never return and cannot be interrupted. Each call runs on a new thread, which is abandoned when the
 * time is up.
 */
public record TimeLimited<T>(Supplier<T> question, Duration timeout) implements Supplier<T> {

    /** @throws IllegalStateException without an answer in time */
    @Override
    public T get() {
        CompletableFuture<T> answer = CompletableFuture.supplyAsync(question, Daemons.threadPerTask("health-question"));
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException("no answer in " + timeout.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
