package io.throughline.mapstore.hazelcast;

import java.util.concurrent.CompletableFuture;

/** Keeps the thread that runs it, until it is closed. */
public final class Hang implements Runnable, AutoCloseable {
    public final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    public final CompletableFuture<Boolean> ended = new CompletableFuture<>();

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
