package io.throughline.mapstore.feature.expiry;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.store.RouteFollower;
import io.throughline.mapstore.table.RowAddress;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the ends of one shard's rows after reads, for entries with a max-idle time. It has a thread of its own, so that neither reads nor
 * puts wait for it. It keeps a batch until the shard has taken it. Thread-safe.
 */
final class Renewals implements MemberShard.Task {

    private static final Logger log = LoggerFactory.getLogger(Renewals.class);

    /** The reads of this time share their statements. It is far below half of {@code Lifetime.LEAST_GRACE_MILLIS}. */
    private static final long GATHER_MILLIS = 25;

    private static final long RETRY_MILLIS = 200;
    private static final long FAREWELL_MILLIS = 1_000;
    private static final int ROWS_EACH_STATEMENT = 1_000;

    /** A shard that answers reads and takes no writes must not fill the heap. */
    private static final long MOST_BYTES = 16 << 20;

    private static final int ROW_OVERHEAD_BYTES = 128;

    /** The rows of one table that wait together. */
    private static final class Batch {
        final Map<RowAddress, CompletableFuture<Boolean>> rows = new LinkedHashMap<>();
        long bytes;
    }

    private final ShardPool pool;
    private final Function<RowAddress, Renewals> ofRow;
    private final RouteFollower follower;
    private final Thread thread;

    /** Both are by the table's name. Only the own thread uses the second. */
    private final Map<String, Batch> waiting = new HashMap<>();

    private final Map<String, Batch> sending = new HashMap<>();

    private volatile boolean closed;
    private boolean failing;

    /** @param ofRow gives the renewals of the shard that has a row now */
    Renewals(ShardPool pool, Function<RowAddress, Renewals> ofRow, RouteFollower follower) {
        this.ofRow = ofRow;
        this.follower = follower;
        this.pool = pool;
        this.thread = Daemons.unstarted("throughline-" + pool.shard() + "-renewals", this::run);
    }

    /** The result completes when the row is written, or at once if too many rows wait. It never fails. */
    synchronized CompletableFuture<?> renew(RowAddress row) {
        if (waiting.isEmpty()) {
            notifyAll();
        }
        Batch batch = waiting.computeIfAbsent(row.table().name(), table -> new Batch());
        if (batch.bytes < MOST_BYTES && batch.rows.putIfAbsent(row, new CompletableFuture<>()) == null) {
            batch.bytes += ROW_OVERHEAD_BYTES + row.key().estimatedBytes();
            if (batch.bytes >= MOST_BYTES) {
                log.warn(
                        "Too many reads of {} wait to be recorded on {}. Further entries with a max-idle time can expire early",
                        row.table().name(),
                        pool.shard());
            }
        }
        return batch.rows.getOrDefault(row, CompletableFuture.completedFuture(false));
    }

    @Override
    public void start() {
        thread.start();
    }

    private void run() {
        PeriodicTask task = new PeriodicTask("records reads of entries on " + pool.shard(), () -> closed);
        try {
            boolean last = false;
            while (!last) {
                awaitWork();
                last = closed;
                Thread.sleep(last ? 0 : failing ? RETRY_MILLIS : GATHER_MILLIS);
                task.run(() -> {
                    sending.values().removeIf(this::handOver);
                    take();
                    sending.values().removeIf(batch -> handOver(batch) || send(batch));
                });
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

    /** Passes the rows that have moved to their new shards, and tells whether none is left. */
    private boolean handOver(Batch batch) {
        for (RowAddress row : List.copyOf(batch.rows.keySet())) {
            Renewals current = ofRow.apply(row);
            if (!equals(current)) {
                current.repeat(row, Objects.requireNonNull(batch.rows.remove(row)));
            }
        }
        return batch.rows.isEmpty();
    }

    /** A locked row goes into the next batch. */
    private boolean send(Batch batch) {
        try (ShardConnection connection = pool.connect()) {
            while (!batch.rows.isEmpty()) {
                List<RowAddress> rows =
                        batch.rows.keySet().stream().limit(ROWS_EACH_STATEMENT).toList();
                Set<RowAddress> locked =
                        Set.copyOf(rows.get(0).table().lifetimes().renew(connection.jdbc(), rows));
                for (RowAddress row : rows) {
                    CompletableFuture<Boolean> done = Objects.requireNonNull(batch.rows.remove(row));
                    if (locked.contains(row)) {
                        repeat(row, done);
                    } else {
                        done.complete(true);
                    }
                }
            }
        } catch (SQLException | RuntimeException | Error failure) {
            if (Share.hasMoved(failure)) {
                follower.follow(pool.shard());
                return handOver(batch);
            }
            if (!failing && !closed) {
                log.warn(
                        "Reads of entries with a max-idle time could not be recorded on {}. The member tries again: {}",
                        pool.shard(),
                        failure.getMessage());
            }
            return false;
        }

        return true;
    }

    /** The row keeps its first future, so that no chain of futures grows while it stays locked. */
    private synchronized void repeat(RowAddress row, CompletableFuture<Boolean> done) {
        notifyAll();
        Batch batch = waiting.computeIfAbsent(row.table().name(), table -> new Batch());
        CompletableFuture<Boolean> later = batch.rows.put(row, done);
        if (later == null) {
            batch.bytes += ROW_OVERHEAD_BYTES + row.key().estimatedBytes();
        } else {
            var unused = done.thenAccept(later::complete);
        }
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
