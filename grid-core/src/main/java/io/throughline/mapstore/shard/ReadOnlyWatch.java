package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a pool from reading a read-only primary that has been replaced. A provider makes a server read-only when its disk is full, but an
 * operator does the same before promoting another host, and the server cannot tell which it was.
 *
 * <p>So a read-only connection is lent only if a search for the primary, begun after the borrower came, ends at the same server. No other
 * host had then acknowledged a write before the read began. Borrowers that wait together share a search. Thread-safe.
 */
final class ReadOnlyWatch {

    private static final Logger log = LoggerFactory.getLogger(ReadOnlyWatch.class);

    /** The start time tells apart the servers behind one name. */
    private static final String READ_ONLY_SERVER =
            "SELECT extract(epoch FROM pg_postmaster_start_time())::text WHERE current_setting('transaction_read_only')::boolean";

    /** An only host is replaced by moving its name, which no search sees at once. A login for each read would gain nothing. */
    private static final long ONE_HOST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DataSource primary;
    private final long searchHoldsNanos;

    // A monitor would pin a virtual thread while it waits.
    private final ReentrantLock lock = new ReentrantLock();

    private volatile @Nullable Long sinceNanos;
    private long searchedNanos = System.nanoTime() - ONE_HOST_NANOS;
    private Optional<String> found = Optional.empty();

    ReadOnlyWatch(DataSource primary) {
        this.primary = primary;
        this.searchHoldsNanos = primary instanceof ConnectionSource source && source.hasOneHost() ? ONE_HOST_NANOS : 0;
    }

    /**
     * Returns for how long the primary has been read-only, or nothing if it takes writes. That case costs no round trip.
     *
     * @throws SQLException if this connection must not be used any more
     */
    Optional<Duration> check(ShardConnection connection) throws SQLException {
        Optional<String> server =
                connection.isReportedReadOnly() ? readOnlyServer(connection.jdbc()) : Optional.empty();
        Long since = sinceNanos;
        if (server.isEmpty()) {
            if (since != null) {
                sinceNanos = null;
            }
            return Optional.empty();
        }
        long now = System.nanoTime();
        if (!server.equals(search(now))) {
            throw NoPrimary.otherRole("the connection leads to a read-only server that may have been replaced");
        }
        if (since == null) {
            sinceNanos = now;
        }
        return Optional.of(Duration.ofNanos(since == null ? 0 : now - since));
    }

    private Optional<String> search(long askedNanos) {
        lock.lock();
        try {
            if (askedNanos - searchedNanos >= searchHoldsNanos) {
                searchedNanos = System.nanoTime();
                found = Optional.empty();
                try (Connection fresh = primary.getConnection()) {
                    found = readOnlyServer(fresh);
                } catch (SQLException e) {
                    log.debug("A read-only primary was not found again, and the pool's next connect will say why", e);
                }
            }
            return found;
        } finally {
            lock.unlock();
        }
    }

    private static Optional<String> readOnlyServer(Connection connection) throws SQLException {
        return Queries.plain(connection, READ_ONLY_SERVER).first(row -> row.getString(1));
    }
}
