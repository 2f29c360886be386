package io.throughline.mapstore.feature.security;

import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.shard.ShardErrands;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.DurableStatement;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.table.SecuredMark;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets one shard's {@link SecuredMark} in the mode require, and clears it in the mode accept. Thread-safe. */
final class ModeRecorder implements MemberShard.Task {

    private static final Logger log = LoggerFactory.getLogger(ModeRecorder.class);

    private final String shard;
    private final Supplier<Mode> mode;
    private final DurableStatement statement;
    private final ShardErrands errands;
    private @Nullable Mode recorded;

    ModeRecorder(ShardPool pool, CommitGuard guard, Supplier<Mode> mode) {
        this.shard = pool.shard();
        this.mode = mode;
        this.statement = new DurableStatement(guard, SecuredMark.TABLE);
        this.errands = new ShardErrands("throughline-security-mode-", pool);
    }

    @Override
    public void start() {}

    /** Returns at once. The write is repeated until it succeeds or the member ends. */
    synchronized void record() {
        Mode now = mode.get();
        if (now == recorded || now == Mode.PREFER) {
            return;
        }
        recorded = now;
        var _ = errands.write(
                connection -> statement.write(connection, SecuredMark.set(now == Mode.REQUIRE)),
                reason -> log.warn(
                        "{} has not recorded the security mode {}, and is asked again: {}", shard, now.key(), reason));
    }

    @Override
    public void close() {
        errands.close();
    }
}
