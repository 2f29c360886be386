package io.throughline.mapstore.feature.excuses;

import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.DurableStatement;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Records on the shards that a backup is excused, or that it is trusted to keep its copies. One claim bars the other until it ends.
 *
 * <p>A claim needs every shard. It then holds for all partitions wherever they move, and two members meet on some shard even if one of them
 * has not heard of an added or removed one. Thread-safe.
 */
final class Claims {

    private static final String TABLE = "throughline.backup_claim";

    /** Several owners excuse the same backup at once, and each holds the row until a standby has its commit. */
    private static final String WAIT_FOR_OTHERS = "SET LOCAL lock_timeout = '1s'";

    private static final String PURGE = """
            DELETE FROM %1$s WHERE member IN (SELECT member FROM %1$s WHERE ends_at < now() - interval '1 day' FOR UPDATE SKIP LOCKED)
                AND %2$s""".formatted(TABLE, SqlTerms.MAY_WRITE);

    /** An earlier claim of the same kind is never shortened, because another member may be acting on it. */
    private static final String CLAIM = """
            INSERT INTO %s AS old (member, excused, ends_at) SELECT ?, ?, clock_timestamp() + ? * interval '1 ms' WHERE %s
            ON CONFLICT (member) DO UPDATE SET excused = excluded.excused, ends_at = greatest(old.ends_at, excluded.ends_at)
            WHERE old.excused = excluded.excused OR old.ends_at < clock_timestamp()""".formatted(TABLE, SqlTerms.MAY_WRITE);

    /**
     * A request to the shards.
     *
     * @param usableUntil until when its sender may act on it, by {@link System#nanoTime}
     * @param refusal completes with the first shard's reason against it, or with nothing when all have granted it
     */
    record Claim(long usableUntil, CompletableFuture<Optional<String>> refusal) {

        boolean isGranted() {
            return refusal.isDone() && refusal.join().isEmpty();
        }

        long nanosLeft() {
            return usableUntil - System.nanoTime();
        }
    }

    private final Supplier<List<ShardPool>> shards;
    private final DurableStatement statement;
    private final Executor threads;

    Claims(Supplier<List<ShardPool>> shards, CommitGuard guard, Executor threads) {
        this.shards = shards;
        this.statement = new DurableStatement(guard, TABLE);
        this.threads = threads;
    }

    /** @param beyond how long the shards keep the claim after its {@code use} has ended */
    Claim excuse(UUID backup, Duration use, Duration beyond) {
        return claim(backup, true, use, beyond);
    }

    /** As {@link #excuse}. */
    Claim trust(UUID backup, Duration use, Duration beyond) {
        return claim(backup, false, use, beyond);
    }

    private Claim claim(UUID backup, boolean excused, Duration use, Duration beyond) {
        Claim claim = new Claim(System.nanoTime() + use.toNanos(), new CompletableFuture<>());
        CompletableFuture<?>[] answers = shards.get().stream()
                .map(shard -> CompletableFuture.runAsync(
                        () -> write(shard, backup, excused, use.plus(beyond))
                                .ifPresent(
                                        reason -> claim.refusal().complete(Optional.of(shard.shard() + ": " + reason))),
                        threads))
                .toArray(CompletableFuture<?>[]::new);
        var unused = CompletableFuture.allOf(answers)
                .whenComplete((all, fault) ->
                        claim.refusal().complete(Optional.ofNullable(fault).map(Throwable::toString)));
        return claim;
    }

    private Optional<String> write(ShardPool shard, UUID backup, boolean excused, Duration length) {
        Sql sql =
                Sql.of(WAIT_FOR_OTHERS, PURGE, CLAIM).with(backup).with(excused).with(length.toMillis());
        String opposed = excused
                ? "that member has just been promoted"
                : "recent writes have not waited for this member's backup replicas";
        try (ShardConnection connection = shard.connectToWrite()) {
            try {
                return statement.write(connection.jdbc(), sql, Optional.of(opposed));
            } catch (SQLException failure) {
                connection.endFailedRead(failure); // A claim that arrives late only makes others more careful.
                throw failure;
            }
        } catch (SQLException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }
}
