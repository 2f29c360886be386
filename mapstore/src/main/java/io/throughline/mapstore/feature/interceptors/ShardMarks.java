package io.throughline.mapstore.feature.interceptors;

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

    /** Only a warning depends on the result, so a failure does not stop the member. */
    List<String> read() {
        try (ShardConnection connection = pool.connect()) {
            return InterceptorMarks.all(connection.jdbc());
        } catch (SQLException failure) {
            log.warn("{}: {} cannot be read: {}", name(), InterceptorMarks.TABLE, failure.getMessage());
            return List.of();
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
