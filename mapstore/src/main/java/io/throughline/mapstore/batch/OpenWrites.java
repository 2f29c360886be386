package io.throughline.mapstore.batch;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardMetrics;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.TableLocks;
import io.throughline.mapstore.table.RowAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Waits until no other transaction is writing some rows of a shard. A load would not see what such a transaction is about to commit. Thread-safe. */
public final class OpenWrites {

    private final ShardPool pool;
    private final ShardMetrics metrics;
    private final Duration patience;

    OpenWrites(ShardPool pool, ShardMetrics metrics, Duration writeTimeout) {
        this.pool = pool;
        this.metrics = metrics;
        this.patience = writeTimeout.dividedBy(BatchWriter.LOCK_SHARE);
    }

    /**
     * @param rows of one map
     * @throws RefusedException if a row stays locked for as long as a write would wait
     */
    public void awaitNone(List<RowAddress> rows) {
        Deadline deadline = Deadline.after(patience);
        Backoff backoff = new Backoff();
        for (RowAddress busy = anyBusy(rows); busy != null; busy = anyBusy(rows)) {
            if (deadline.hasPassed()) {
                throw busy.operation(Verb.PUT)
                        .refused(
                                ErrorCode.ROW_LOCKED,
                                "another session has kept its row locked for " + patience.toMillis() + " ms",
                                "Commit or roll back there, and repeat the transaction.",
                                null);
            }
            metrics.retried();
            backoff.pause();
        }
    }

    /** Returns null also if the shard cannot tell. The loads and writes that follow wait for a failover, or report the cause. */
    private @Nullable RowAddress anyBusy(List<RowAddress> rows) {
        try (ShardConnection connection = pool.connectToWrite()) {
            try {
                Key key = new TableLocks(rows.get(0).table())
                        .anyBusy(
                                connection.jdbc(),
                                rows.stream().map(RowAddress::key).toList());
                return rows.stream()
                        .filter(row -> row.key().equals(key))
                        .findAny()
                        .orElse(null);
            } catch (SQLException failure) {
                connection.endFailedRead(failure);
                return TableLocks.LOCKED.equals(failure.getSQLState()) ? rows.get(0) : null;
            }
        } catch (SQLException notConnected) {
            return null;
        }
    }
}
