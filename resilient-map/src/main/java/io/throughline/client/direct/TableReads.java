package io.throughline.client.direct;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.shard.FailureKind;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.DirectStatement;
import io.throughline.mapstore.table.InterceptorMarks;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reads of one table at one shard. Whoever is next to get a connection reads for all that wait, with one query: reads pile up just
 * when a member is lost, and the shard has enough to do then. Thread-safe.
 */
final class TableReads {

    /** So many rows cost the primary no more than to say how far it is, and their readers one round trip less. */
    private static final int FEW = 4;

    /** What comes meanwhile waits, and is read together; behind a connection that hangs there is another one. */
    private static final int QUERIES_AT_ONCE = 2;

    /**
     * A query costs about the same for one key as for this many. After one with fewer, the next waits for company for two query times, or busy
     * cores would do little else. A lone caller never waits.
     */
    private static final int ENOUGH = 32;

    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Table table;
    private final DirectShard shard;
    private final ShardPool pool;
    private final StandbyReads standbys;
    private final @Nullable OwnRights rights;
    private final int batchLimit;
    private final Map<PendingRead, Turns> waiting = new LinkedHashMap<>();
    private final Semaphore queries = new Semaphore(QUERIES_AT_ONCE);

    /** @param batchLimit keys in one query */
    TableReads(
            Table table,
            DirectShard shard,
            ShardPool pool,
            StandbyReads standbys,
            @Nullable OwnRights rights,
            int batchLimit) {
        this.table = table;
        this.shard = shard;
        this.pool = pool;
        this.standbys = standbys;
        this.rights = rights;
        this.batchLimit = batchLimit;
    }

    /**
     * @param lane gives it its turn, which can't come before it waits here
     * @return false where the lane has no place for it
     */
    synchronized boolean add(PendingRead read, Turns lane) {
        if (!lane.offer(read)) {
            return false;
        }
        waiting.put(read, lane);
        return true;
    }

    /** Gives these reads a query of their own. Returns false if the lane has no place for them. */
    boolean addTogether(List<PendingRead> reads, Turns lane) {
        PendingRead first = reads.get(0);
        return lane.offer(() -> {
            if (!first.heldUp().isEmpty()) {
                readOrFail(reads, true);
            } else if (mayQuery(first)) {
                try {
                    readOrFail(reads, false);
                } catch (RowLockedException locked) {
                    first.heldUp(reads);
                    throw locked;
                } finally {
                    queries.release();
                }
            } else {
                reads.forEach(read -> read.fail(read.failures().timedOut(false)));
            }
        });
    }

    /** This one, as long as it waits, and those that have waited longest. */
    private synchronized List<PendingRead> nextWith(PendingRead read) {
        if (!waiting.containsKey(read)) {
            return List.of();
        }
        List<PendingRead> next = Stream.concat(Stream.of(read), waiting.keySet().stream())
                .distinct()
                .limit(batchLimit)
                .toList();
        for (PendingRead each : next) {
            Turns lane = waiting.remove(each);
            if (lane != null) {
                lane.withdraw(each);
            }
        }
        return next;
    }

    /**
     * Ends this one, and others with it; nothing, where another's turn has done so. Blocks, as long as the reads may take.
     *
     * @throws RowLockedException if the table is locked: the next time they wait for it
     */
    void run(PendingRead read) {
        if (!read.heldUp().isEmpty()) {
            readOrFail(read.heldUp(), true);
            return;
        }
        if (!mayQuery(read)) {
            return;
        }
        List<PendingRead> reads = nextWith(read);
        try {
            long begun = System.nanoTime();
            readOrFail(reads, false);
            if (reads.size() > 1 && reads.size() < ENOUGH) {
                LockSupport.parkNanos(Math.min(2 * (System.nanoTime() - begun), LONGEST_PAUSE_NANOS));
            }
        } catch (RowLockedException locked) {
            read.heldUp(reads);
            throw locked;
        } finally {
            queries.release();
        }
    }

    /** False, and it fails unless another has taken it along, where its time ends behind queries that hang. */
    private boolean mayQuery(PendingRead read) {
        try {
            if (queries.tryAcquire(read.nanosLeft(), TimeUnit.NANOSECONDS)) {
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (remove(read)) {
            read.fail(read.failures().timedOut(false));
        }
        return false;
    }

    private synchronized boolean remove(PendingRead read) {
        return waiting.remove(read) != null;
    }

    void readOrFail(List<PendingRead> reads, boolean awaitsLock) {
        try {
            read(reads, awaitsLock);
        } catch (RowLockedException locked) {
            throw locked;
        } catch (RuntimeException | Error fault) {
            reads.forEach(read -> read.fail(fault));
        }
    }

    private void read(List<PendingRead> batch, boolean awaitsLock) {
        long begun = System.nanoTime();
        Backoff backoff = new Backoff();
        for (List<PendingRead> reads = stillHere(batch); !reads.isEmpty(); reads = stillHere(reads)) {
            try (ShardConnection connection = pool.connect()) {
                if (rights != null && refuse(reads, rights.before(connection, table, Verb.LOAD))) {
                    return;
                }
                if (read(connection, reads, begun)) {
                    return;
                }
            } catch (SQLException notConnected) {
                reads.forEach(read -> read.failures().note(notConnected));
                if (rights != null && refuse(reads, rights.ofConnecting(notConnected))) {
                    return;
                }
                backoff.pause();
                continue;
            }
            boolean locked = reads.get(0).failures().metLock(); // the table, as no read waits for a row
            if (locked && !awaitsLock) {
                throw new RowLockedException();
            }
            if (!locked
                    && !reads.get(0).failures().wasNotServed()
                    && reads.size() > 1) { // one row may be at fault, and the others are not to share its lot
                reads.forEach(read -> read(List.of(read), awaitsLock));
                return;
            }
            backoff.pause();
        }
    }

    /** Returns whether there was a denial to end them with. */
    private static boolean refuse(List<PendingRead> reads, @Nullable Denial denial) {
        if (denial == null) {
            return false;
        }
        reads.forEach(read -> read.fail(read.failures().denied(denial, false)));
        return true;
    }

    private List<PendingRead> stillHere(List<PendingRead> reads) {
        return reads.stream()
                .filter(read -> read.isInTime() && !read.leaves(shard))
                .toList();
    }

    /** False where it has to be tried again. */
    private boolean read(ShardConnection connection, List<PendingRead> reads, long begun) {
        try {
            Map<Key, Object> columns = columns(connection.jdbc(), reads);
            boolean marked = !columns.isEmpty() && InterceptorMarks.has(connection.jdbc(), table.map());
            for (PendingRead read : reads) {
                Object column = columns.get(read.key());
                if (marked && column != null) {
                    read.fail(read.failures().leftToMembers());
                } else {
                    read.found(column, begun);
                }
            }
            return true;
        } catch (SQLException failure) {
            FailureKind kind = connection.endFailedRead(failure);
            reads.forEach(read -> read.failures().note(failure));
            if (rights != null && refuse(reads, rights.ofStatement(table, Verb.LOAD, failure))) {
                return true;
            }
            if (shard.refreshIfNotServed(table, failure)) {
                return false;
            }
            DirectFailures first = reads.get(0).failures();
            boolean refused = reads.size() == 1
                    && (kind == FailureKind.ROW || (kind == FailureKind.NOT_STORED && first.keepsFailing(failure)));
            if (refused) {
                reads.get(0).fail(first.refusedByDatabase(failure, false));
            }
            return refused;
        }
    }

    private Map<Key, Object> columns(Connection primary, List<PendingRead> reads) throws SQLException {
        List<Key> keys = reads.stream().map(PendingRead::key).toList();
        // The primary's connection decides for the standbys too, whose sessions may be older than "shards enable".
        List<Integer> partitions = shard.checks(primary, table)
                ? reads.stream().map(PendingRead::partition).distinct().toList()
                : List.of();
        Map<Key, Object> columns = new HashMap<>();
        if (keys.size() > FEW) {
            columns.putAll(standbys.read(primary, table, keys, partitions));
        }
        List<Key> others =
                keys.stream().filter(key -> !columns.containsKey(key)).toList();
        if (!others.isEmpty()) {
            columns.putAll(DirectStatement.read(primary, table, others, partitions));
        }
        return columns;
    }
}
