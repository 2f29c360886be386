package io.throughline.mapstore.feature.interceptors;

import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.DurableStatement;
import io.throughline.mapstore.table.InterceptorMarks;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the marks of one shard in order, on a thread that exists only while there is work. Thread-safe. */
final class ShardMarks implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ShardMarks.class);

    private final InterceptorMarks marks = new InterceptorMarks();
    private final ShardPool pool;
    private final DurableStatement statement;
    private final ExecutorService thread;

    ShardMarks(ShardPool pool, CommitGuard guard) {
        this.pool = pool;
        this.statement = new DurableStatement(guard, InterceptorMarks.TABLE);
        this.thread = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
            Thread created = new Thread(work, "throughline-interceptors-" + pool.shard());
            created.setDaemon(true);
            return created;
        });
    }

    String name() {
        return pool.shard();
    }

    /** Only a warning depends on the result, so a failure does not stop the member. */
    List<String> read() {
        try (ShardConnection connection = pool.connect()) {
            return marks.all(connection.jdbc());
        } catch (SQLException failure) {
            log.warn("{}: {} cannot be read: {}", name(), InterceptorMarks.TABLE, failure.getMessage());
            return List.of();
        }
    }

    /** Tries until it succeeds or the member ends. */
    CompletableFuture<Void> set(String map, boolean marked) {
        return CompletableFuture.runAsync(
                () -> {
                    Optional<String> failure = send(map, marked);
                    failure.ifPresent(reason -> log.warn(
                            "{} has not recorded that the interceptors of map {} have changed, and is asked again."
                                    + " Resilient clients do not know of the change until then: {}",
                            name(),
                            map,
                            reason));
                    Backoff backoff = new Backoff();
                    while (failure.isPresent() && !thread.isShutdown()) {
                        backoff.pause();
                        failure = send(map, marked);
                    }
                },
                thread);
    }

    private Optional<String> send(String map, boolean marked) {
        try (ShardConnection connection = pool.connect()) {
            try {
                return marks.isInstalled(connection.jdbc())
                        ? statement.write(connection.jdbc(), InterceptorMarks.set(map, marked))
                        : Optional.of("it lacks " + InterceptorMarks.TABLE + ". Migrate the schema");
            } catch (SQLException failure) {
                connection.endFailedRead(failure); // A second copy of this write does no harm, as with a read.
                throw failure;
            }
        } catch (SQLException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
