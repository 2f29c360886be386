package io.throughline.mapstore.hazelcast;

import java.util.concurrent.CompletableFuture;

/** Keeps the thread that runs it, until it is closed. */
final class Hang implements Runnable, AutoCloseable {
    final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    @Override
    public void run() {
        begun.complete(true);
        ended.join();
    }

    @Override
    public void close() {
        ended.complete(true);
    }
}
