package io.throughline.mapstore.feature.expiry;

import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.table.RowAddress;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the ends of one shard's rows after reads, for entries with a max-idle time. It has a thread of its own, so that neither reads nor
 * puts wait for it. It keeps a batch until the shard has taken it. Thread-safe.
 */
final class Renewals implements MemberShard.Task {

    private static final Logger log = LoggerFactory.getLogger(Renewals.class);

    /** The reads of this time share their statements. It is far below half of {@link Lifetime#LEAST_GRACE_MILLIS}. */
    private static final long GATHER_MILLIS = 25;

    private static final long RETRY_MILLIS = 200;
    private static final long FAREWELL_MILLIS = 1_000;
    private static final int ROWS_EACH_STATEMENT = 1_000;

    /** A shard that answers reads and takes no writes must not fill the heap. */
    private static final long MOST_BYTES = 16 << 20;

    private static final int ROW_OVERHEAD_BYTES = 128;

    /** The rows of one table that wait together. */
    private static final class Batch {
        final Set<RowAddress> rows = new LinkedHashSet<>();
        final CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        long bytes;
    }

    private final ShardPool pool;
    private final Thread thread;

    /** Both are by the table's name. Only the own thread uses the second. */
    private final Map<String, Batch> waiting = new HashMap<>();

    private final Map<String, Batch> sending = new HashMap<>();

    private volatile boolean closed;
    private boolean failing;

    Renewals(ShardPool pool) {
        this.pool = pool;
        this.thread = new Thread(this::run, "throughline-" + pool.shard() + "-renewals");
    }

    /** The result completes when the row's batch is written. It never fails. */
    synchronized CompletableFuture<?> renew(RowAddress row) {
        if (waiting.isEmpty()) {
            notifyAll();
        }
        Batch batch = waiting.computeIfAbsent(row.table().name(), table -> new Batch());
        if (batch.bytes < MOST_BYTES && batch.rows.add(row)) {
            batch.bytes += ROW_OVERHEAD_BYTES + row.key().estimatedBytes();
            if (batch.bytes >= MOST_BYTES) {
                log.warn(
                        "Too many reads of {} wait to be noted on {}. Further entries with a max-idle time can end early",
                        row.table().name(),
                        pool.shard());
            }
        }
        return batch.done;
    }

    @Override
    public void start() {
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            boolean last = false;
            while (!last) {
                awaitWork();
                last = closed;
                Thread.sleep(last ? 0 : failing ? RETRY_MILLIS : GATHER_MILLIS);
                take();
                sending.values().removeIf(this::send);
                failing = !sending.isEmpty();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void awaitWork() throws InterruptedException {
        while (!closed && waiting.isEmpty() && sending.isEmpty()) {
            wait();
        }
    }

    private synchronized void take() {
        waiting.entrySet().removeIf(table -> sending.putIfAbsent(table.getKey(), table.getValue()) == null);
    }

    /** A locked row goes into the next batch. The purge skips it too. */
    private boolean send(Batch batch) {
        try (ShardConnection connection = pool.connect()) {
            while (!batch.rows.isEmpty()) {
                List<RowAddress> rows =
                        batch.rows.stream().limit(ROWS_EACH_STATEMENT).toList();
                for (RowAddress locked : rows.get(0).table().lifetimes().renew(connection.jdbc(), rows)) {
                    var unused = renew(locked);
                }
                rows.forEach(batch.rows::remove);
            }
        } catch (SQLException | RuntimeException | Error failure) {
            if (!failing && !closed) {
                log.warn(
                        "Reads of entries with a max-idle time could not be noted on {}. The member tries again: {}",
                        pool.shard(),
                        failure.getMessage());
            }
            return false;
        }
        batch.done.complete(null);
        return true;
    }

    /** Sends what is waiting once more. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            thread.join(FAREWELL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
