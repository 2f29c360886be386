package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Daemons;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Does rare work for one shard in order, on a thread that exists only while there is some. Thread-safe. */
public final class ShardErrands implements Executor, AutoCloseable {

    /** A write whose second copy does no harm. */
    @FunctionalInterface
    public interface Write {
        /** Returns why the write is not durable, or nothing if it is. */
        Optional<String> send(Connection connection) throws SQLException;
    }

    private final ShardPool pool;
    private final ThreadPoolExecutor thread;
    private volatile Optional<String> lastFailure = Optional.empty();

    public ShardErrands(String name, ShardPool pool) {
        this.pool = pool;
        this.thread = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Daemons.named(name + pool.shard()),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    public void execute(Runnable work) {
        thread.execute(work);
    }

    /** Repeats a write until it is durable, which completes the result, or until the member ends. */
    public CompletableFuture<Void> write(Write write, Consumer<String> onFirstFailure) {
        CompletableFuture<Void> durable = new CompletableFuture<>();
        thread.execute(() -> {
            Optional<String> failure = send(write);
            failure.ifPresent(onFirstFailure);
            Backoff backoff = new Backoff();
            while (failure.isPresent() && !thread.isShutdown()) {
                backoff.pause();
                failure = send(write);
            }
            if (failure.isEmpty()) {
                durable.complete(null);
            }
        });
        return durable;
    }

    /** Returns why the latest write has failed, or nothing if it has not. */
    public Optional<String> lastFailure() {
        return lastFailure;
    }

    private Optional<String> send(Write write) {
        try (ShardConnection connection = pool.connect()) {
            try {
                lastFailure = write.send(connection.jdbc());
            } catch (SQLException failure) {
                connection.endFailedRead(failure); // A second copy does no harm, as with a read.
                throw failure;
            }
        } catch (SQLException failure) {
            lastFailure = Optional.of(String.valueOf(failure.getMessage()));
        }
        return lastFailure;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
