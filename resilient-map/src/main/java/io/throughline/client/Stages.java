package io.throughline.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What follows on a future, on whichever thread completes it: Hazelcast's own too, so it has to be short. */
final class Stages {

    private Stages() {}

    /**
     * With an executor of our own making, as Hazelcast would else run it in the common pool, which on two cores gives every
     * callback a new thread.
     */
    // What is done by then has its own ways to fail.
    @SuppressWarnings("FutureReturnValueIgnored")
    static <T> void whenDone(CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> then) {
        future.whenCompleteAsync(then, Runnable::run);
    }

    /** Turns what a call throws into a failed future. */
    static <T> CompletableFuture<T> started(Supplier<CompletableFuture<T>> call) {
        try {
            return call.get();
        } catch (RuntimeException notStarted) {
            return CompletableFuture.failedFuture(notStarted);
        }
    }

    static <T> void complete(CompletableFuture<T> staged, T result, @Nullable Throwable failure) {
        if (failure == null) {
            staged.complete(result);
        } else {
            staged.completeExceptionally(
                    failure instanceof CompletionException && failure.getCause() != null
                            ? failure.getCause()
                            : failure);
        }
    }
}
