package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One search for a shard's primary, in which no host waits for another.
 *
 * <p>The last known primary is asked first, and {@link NewestPrimary} judges each answer. If it fails, or has not answered after half a second, all other
 * hosts are asked, each on a thread of its own. While a silent host is still awaited, those that have answered are asked again every
 * half second, because one of them is about to be promoted. The search ends with the first primary, or when every host has failed once.
 * A connection that arrives after the end is closed.
 */
final class PrimarySearch {

    private static final Logger log = LoggerFactory.getLogger(PrimarySearch.class);
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ShardConfig shard;
    private final Function<HostAndPort, DataSource> sources;
    private final NewestPrimary newest;
    private final Set<HostAndPort> awaited = new HashSet<>();
    private final Map<HostAndPort, SQLException> failures = new HashMap<>();

    // A monitor would pin a virtual thread while it waits.
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answered = lock.newCondition();
    private @Nullable Connection found;
    private boolean ended;

    PrimarySearch(ShardConfig shard, Function<HostAndPort, DataSource> sources, NewestPrimary newest) {
        this.shard = shard;
        this.sources = sources;
        this.newest = newest;
    }

    Connection run() throws SQLException {
        lock.lock();
        try {
            ask(newest.host());
            long nextRound = System.nanoTime() + ROUND_NANOS;
            while (found == null) {
                if (failures.keySet().containsAll(shard.hosts())) {
                    throw NoPrimary.of(shard, failures);
                }
                if (System.nanoTime() - nextRound >= 0) {
                    shard.hosts().forEach(this::ask);
                    nextRound = System.nanoTime() + ROUND_NANOS;
                } else if (!failures.isEmpty()) {
                    shard.hosts().stream()
                            .filter(host -> !failures.containsKey(host))
                            .forEach(this::ask);
                }
                var unused = answered.awaitNanos(nextRound - System.nanoTime());
            }
            return found;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (found != null) {
                return found;
            }
            throw new SQLException("the search for the primary of " + shard.name() + " was interrupted", "08001", e);
        } finally {
            ended = true;
            lock.unlock();
        }
    }

    private void ask(HostAndPort host) {
        if (awaited.add(host)) {
            Daemons.start("throughline-" + shard.name() + "-connect", () -> connect(host));
        }
    }

    private void connect(HostAndPort host) {
        try {
            Connection connection = primaryAt(host);
            if (!offer(connection)) {
                connection.close();
            }
        } catch (SQLException e) {
            failed(host, e);
        } catch (RuntimeException | Error fault) { // Without an answer from this thread the search would never end.
            log.warn("Connecting to {} failed unexpectedly", host, fault);
            failed(host, new SQLException(fault.toString(), "08001", fault));
        }
    }

    private Connection primaryAt(HostAndPort host) throws SQLException {
        Connection connection = sources.apply(host).getConnection();
        try {
            newest.admit(host, connection);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private boolean offer(Connection primary) {
        lock.lock();
        try {
            if (ended || found != null) {
                return false;
            }
            found = primary;
            answered.signal();
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void failed(HostAndPort host, SQLException failure) {
        lock.lock();
        try {
            awaited.remove(host);
            failures.put(host, failure);
            answered.signal();
        } finally {
            lock.unlock();
        }
    }
}
