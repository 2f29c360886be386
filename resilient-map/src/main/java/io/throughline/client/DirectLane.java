package io.throughline.client;

import io.throughline.client.direct.RowLockedException;
import io.throughline.client.direct.Turns;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.FallbackConfig;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's direct reads on one shard: as many at a time as there are connections, and a bounded number that wait, so that a slow cache
 * can't become a storm on PostgreSQL. Reads that meet a locked table go on beside the others. Writes have a lane of their own. Thread-safe.
 */
final class DirectLane implements Turns, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DirectLane.class);

    private final String shard;
    private final DirectLanes lanes;
    private final int limit;
    private final Duration patience;
    private final ThreadPoolExecutor threads;
    private final ThreadPoolExecutor threadsOfLocked;

    DirectLane(String shard, FallbackConfig config, DirectLanes lanes) {
        this.lanes = lanes;
        this.shard = shard;
        this.limit = config.queueLimit();
        this.patience = config.directTimeout().plusSeconds(5);
        this.threads = threads("throughline-direct-" + shard, config.connections(), limit);
        this.threadsOfLocked = threads("throughline-locked-" + shard, config.connections(), limit);
    }

    private static ThreadPoolExecutor threads(String name, int size, int limit) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                size, size, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(limit), Daemons.named(name));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    String shard() {
        return shard;
    }

    int waiting() {
        return threads.getQueue().size() + threadsOfLocked.getQueue().size();
    }

    /** So that one that waits is found again. */
    private record Turn(Runnable operation, DirectLane lane) implements Runnable {

        @Override
        public void run() {
            lane.run(operation);
        }
    }

    /** False where too many wait already. */
    @Override
    public boolean offer(Runnable operation) {
        try {
            threads.execute(new Turn(operation, this));
            return true;
        } catch (RejectedExecutionException full) {
            return false;
        }
    }

    @Override
    public void withdraw(Runnable operation) {
        threads.remove(new Turn(operation, this));
    }

    @Override
    public Turns of(String other) {
        return lanes.of(other);
    }

    private void run(Runnable operation) {
        try {
            operation.run();
        } catch (RowLockedException locked) {
            try {
                threadsOfLocked.execute(new Turn(operation, this));
            } catch (RejectedExecutionException full) {
                run(operation);
            }
        }
    }

    /** What an operation that was not let in says. */
    String overloaded() {
        return threads.isShutdown()
                ? "this client has been closed"
                : limit + " reads of this client wait for " + shard + " already, which is fallback.queue-limit";
    }

    /** Lets in no more, and returns when what was let in has its outcome. */
    @Override
    public void close() {
        end(threads);
        end(threadsOfLocked); // to which the others may have handed something on
    }

    private void end(ThreadPoolExecutor pool) {
        pool.shutdown();
        try {
            if (!pool.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("operations on {} have not ended within {} s", shard, patience.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
