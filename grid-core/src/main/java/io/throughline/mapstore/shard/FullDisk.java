package io.throughline.mapstore.shard;

import io.throughline.mapstore.shard.ShardFault.Effect;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Tells whether a primary's disk is full. SQL cannot ask for the free space, so this class goes by what fails. Thread-safe. */
final class FullDisk {

    private static final String DISK_FULL = "53100";

    /** A table may be on another disk than the one that {@link #test} tries, so a refusal counts by itself for this long. */
    private static final Duration REFUSAL_COUNTS = Duration.ofSeconds(5);

    /** A function's rows go to a temporary file when they exceed work_mem. That needs no right, and writes no WAL. */
    private static final String WRITE_A_SMALL_FILE =
            "SELECT set_config('work_mem', '64kB', true); SELECT count(*) FROM generate_series(1, 30000)";

    private static final ShardFault FAULT = new ShardFault(
            Effect.NOT_TAKEN,
            "disk",
            "a disk of its primary is full, so PostgreSQL refuses writes that need room. Free some space, or enlarge the disk");

    private record Refusal(long nanos) {}

    private final AtomicReference<@Nullable Refusal> latest = new AtomicReference<>();

    /** Tries to write a file of about 400 kB on the database's disk. */
    static Optional<ShardFault> test(Connection primary) throws SQLException {
        try (Statement statement = primary.createStatement()) {
            statement.execute(WRITE_A_SMALL_FILE);
        } catch (SQLException failure) {
            if (DISK_FULL.equals(failure.getSQLState())) {
                return Optional.of(FAULT);
            }
            // A low temp_file_limit, for example, says nothing about the disk.
            if (!FailureKind.leavesSessionIntact(failure)) {
                throw failure;
            }
        }
        return Optional.empty();
    }

    /** Takes note of a failed write. A trigger can raise any state, which says nothing about the disk. */
    void note(SQLException failure) {
        ServerErrorMessage message = failure instanceof PSQLException known ? known.getServerErrorMessage() : null;
        if (DISK_FULL.equals(failure.getSQLState())
                && message != null
                && !"exec_stmt_raise".equals(message.getRoutine())) {
            latest.set(new Refusal(System.nanoTime()));
        }
    }

    /** Members ask each second, so this tests the disk only from a refused write until there is room again. */
    Optional<ShardFault> sinceARefusal(Connection primary) throws SQLException {
        Refusal refused = latest.get();
        if (refused == null) {
            return Optional.empty();
        }
        if (System.nanoTime() - refused.nanos() < REFUSAL_COUNTS.toNanos()
                || test(primary).isPresent()) {
            return Optional.of(FAULT);
        }
        latest.compareAndSet(refused, null);
        return Optional.empty();
    }
}
