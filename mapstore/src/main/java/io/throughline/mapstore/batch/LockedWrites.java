package io.throughline.mapstore.batch;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.LockHolders;
import io.throughline.mapstore.statement.TableLocks;
import io.throughline.mapstore.statement.TableLocks.Row;
import io.throughline.mapstore.table.RowAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where writes wait whose rows somebody else has locked: a forgotten {@code BEGIN; SELECT … FOR UPDATE} must hold up its own key and no
 * other.
 *
 * <p><b>Invariants.</b> (1) Nothing of a write that waits here has been sent: what is sent meanwhile only looks, and holds no writer's
 * row, for which a fence would wait. (2) Writes of one row stay in order: while one of them is here the next ones come here too, and a row
 * counts as locked until the lane has what waited for it.
 *
 * <p>Thread-safe.
 */
final class LockedWrites implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(LockedWrites.class);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    /** Forgetting one costs its lane a wait for its lock, once more. */
    private static final int ROWS_REMEMBERED = 10_000;

    private record Locked(PendingWrite write, long since) {

        /** Its client goes to the shard itself, where it waits better. */
        boolean isAttempt() {
            return write.row().attempt() != null;
        }

        Duration waited() {
            return Duration.ofNanos(System.nanoTime() - since);
        }
    }

    private final ShardPool pool;
    private final Duration patience;
    private final Consumer<PendingWrite> lane;
    private final Set<RowAddress> rows = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Locked> came = new LinkedBlockingQueue<>();
    private final List<Locked> waiting = new ArrayList<>();
    private final Thread thread;
    private volatile int size;

    /**
     * @param patience how long a write waits for its row
     * @param lane takes those back whose rows are free
     */
    LockedWrites(ShardPool pool, Duration patience, Consumer<PendingWrite> lane) {
        this.pool = pool;
        this.patience = patience;
        this.lane = lane;
        this.thread = new Thread(this::run, "throughline-" + pool.shard() + "-locked");
        thread.setDaemon(true);
        thread.start();
    }

    /** Whether the write's row was locked when it was last looked at. */
    boolean know(PendingWrite write) {
        return !rows.isEmpty() && rows.contains(write.address());
    }

    /** Takes a write whose row is locked. */
    void add(PendingWrite write) {
        rows.add(write.address());
        if (!write.isOnItsLane()) {
            write.setAside(true);
            came.add(new Locked(write, System.nanoTime()));
        } else if (write.mayBeStored()) {
            write.fail(write.failure(ErrorCode.ROW_LOCKED, "its row is locked", "Read the key to see.", null));
        } else {
            write.beginAgain();
        }
    }

    int waiting() {
        return size + came.size();
    }

    private void run() {
        while (true) {
            try {
                recheckLocks();
            } catch (InterruptedException closed) {
                log.debug("closed");
                return;
            } catch (RuntimeException
                    | Error fault) { // without this thread no write of a row that it knows would end well again
                log.error("locks on {} are looked at again", pool.shard(), fault);
            }
        }
    }

    private void recheckLocks() throws InterruptedException {
        if (waiting.isEmpty() && came.isEmpty() && rows.size() > ROWS_REMEMBERED) {
            rows.clear();
        }
        Locked next = waiting.isEmpty() ? came.take() : came.poll(BETWEEN_LOOKS.toMillis(), TimeUnit.MILLISECONDS);
        if (next != null) {
            waiting.add(next);
            came.drainTo(waiting);
        }
        waiting.removeIf(locked -> !locked.write.wanted());
        checkLocks();
        size = waiting.size();
    }

    private void checkLocks() {
        if (waiting.isEmpty()) {
            return;
        }
        try (ShardConnection connection = pool.connect()) {
            checkLocks(connection);
        } catch (SQLException notConnected) {
            waiting.forEach(locked -> locked.write.notStored(notConnected));
        }
    }

    /** What a look can't tell, the lane finds out. */
    private void checkLocks(ShardConnection connection) {
        try {
            List<PendingWrite> writes = waiting.stream().map(Locked::write).toList();
            Map<PendingWrite, Row> found = RowLocks.of(connection, writes);
            RowLocks.in(Row.FREE, writes, found).forEach(this::giveBack);
            for (PendingWrite write : RowLocks.in(Row.UNSEEN, writes, found)) {
                if (!isBeingInserted(connection, write)) {
                    giveBack(write);
                }
            }
            for (Locked locked : List.copyOf(waiting)) {
                if (locked.isAttempt() || locked.waited().compareTo(patience) > 0) {
                    refuse(connection, locked);
                }
            }
        } catch (SQLException | RuntimeException | Error failure) {
            log.debug("looking at locks on {}", pool.shard(), failure);
            connection.discard();
            List.copyOf(waiting).forEach(locked -> giveBack(locked.write));
        }
    }

    private static boolean isBeingInserted(ShardConnection connection, PendingWrite write) throws SQLException {
        try {
            new TableLocks(write.row().table()).awaitInserts(connection.jdbc(), write.row());
            return false;
        } catch (SQLException failure) {
            if (!RowLocks.isLocked(failure)) {
                throw failure;
            }
            connection.rollBack();
            return true;
        }
    }

    private void giveBack(PendingWrite write) {
        waiting.removeIf(locked -> locked.write == write);
        write.setAside(false);
        lane.accept(write);
        rows.remove(write.address());
    }

    /** Not where it is a commit that waits for the standbys: that ends as other writes do, and they wait for it as well. */
    private void refuse(ShardConnection connection, Locked locked) throws SQLException {
        PendingWrite write = locked.write;
        LockHolders holders =
                new TableLocks(write.row().table()).holders(connection.jdbc(), write.key(), locked.waited());
        if (holders.sessions().isEmpty()
                && RowLocks.of(connection, List.of(write)).get(write) == Row.FREE) {
            giveBack(write); // whoever had it has let go of it just now
            return;
        }
        if (holders.commit() && !locked.isAttempt()) {
            write.notStored(new SQLException(holders.story(), TableLocks.LOCKED));
            return;
        }
        waiting.remove(locked);
        write.fail(write.failure(
                ErrorCode.ROW_LOCKED,
                holders.story() + "; this write has waited for "
                        + locked.waited().toMillis() + " ms",
                holders.wayOut(),
                null));
    }

    /** What still waits gives up by itself. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
