package io.throughline.mapstore.feature.interceptors;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardErrands;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.DurableStatement;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.table.InterceptorMarks;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the marks of one shard in order. Thread-safe. */
final class ShardMarks implements MemberShard.Task {

    private static final Logger log = LoggerFactory.getLogger(ShardMarks.class);

    private final ShardPool pool;
    private final DurableStatement statement;
    private final ShardErrands errands;

    ShardMarks(ShardPool pool, CommitGuard guard) {
        this.pool = pool;
        this.statement = new DurableStatement(guard, InterceptorMarks.TABLE);
        this.errands = new ShardErrands("throughline-interceptors-", pool);
    }

    String name() {
        return pool.shard();
    }

    /** @throws StartRefusedException if the shard does not answer in time, because the member would serve its maps without their interceptors */
    List<String> read(Deadline patience) {
        Backoff backoff = new Backoff();
        while (true) {
            try (ShardConnection connection = pool.connect()) {
                try {
                    return InterceptorMarks.all(connection.jdbc());
                } catch (SQLException failure) {
                    connection.endFailedRead(failure);
                    throw failure;
                }
            } catch (SQLException failure) {
                if (patience.hasPassed()) {
                    throw new StartRefusedException(
                            name() + ": " + InterceptorMarks.TABLE
                                    + " cannot be read, so the maps with interceptors are unknown: "
                                    + failure.getMessage() + ". Start the member again when the shard answers.",
                            failure);
                }
                backoff.pause();
            }
        }
    }

    /** Tries until it succeeds or the member ends. */
    CompletableFuture<Void> set(String map, boolean marked) {
        return errands.write(
                connection -> statement.write(connection, InterceptorMarks.set(map, marked)),
                reason -> log.warn(
                        "{} has not recorded that the interceptors of map {} have changed, and is asked again."
                                + " Resilient clients do not know of the change until then: {}",
                        name(),
                        map,
                        reason));
    }

    @Override
    public void start() {}

    @Override
    public void close() {
        errands.close();
    }
}
