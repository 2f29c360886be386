package io.throughline.mapstore.feature.wholemap;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.LiveRoutes;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.shard.FailureKind;
import io.throughline.mapstore.shard.MissingPartitions;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.shard.ShardPrimary;
import io.throughline.mapstore.shard.StandbyConnection;
import io.throughline.mapstore.shard.Standbys;
import io.throughline.mapstore.statement.PrimaryPosition;
import io.throughline.mapstore.statement.StandbyLoadStatement;
import io.throughline.mapstore.table.JsonIndexes;
import io.throughline.mapstore.table.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs scans on one shard, a few at a time. A scan sees every write that was acknowledged before it began. One that fails because its
 * server is lost begins again, so its result is never a partial one.
 *
 * <p>Each scan needs a connection, and a scan of a large map also needs a turn. There is one turn fewer than connections, so large maps never
 * keep a small one waiting. Thread-safe.
 */
public final class ShardScanner implements AutoCloseable {

    private static final int AT_ONCE = ConnectionsConfig.FOR_SCANS;

    /** A map with at most this many entries on the shard is small. */
    static final int SMALL_MAP = 1_000;

    /** A healthy standby is a moment behind its primary. The pauses between these looks add up to 60 ms. */
    private static final int LOOKS_AT_STANDBY = 3;

    private static final String STATEMENT_TIMEOUT = "57014";

    private final String shard;
    private final LiveRoutes routes;
    private final Duration timeout;
    private final ScanSessions sessions;
    private final ShardPool primary;
    private final Standbys standbys;
    private final JsonIndexes jsonIndexes = new JsonIndexes();
    private final Semaphore freeConnections = new Semaphore(AT_ONCE, true);
    private final Semaphore turns = new Semaphore(AT_ONCE - 1, true);

    /** Many quick queries through an index would otherwise each pay for a look at their map's size. */
    private final Cache<String, Boolean> largeMaps = Caffeine.newBuilder()
            .expireAfterWrite(Duration.ofSeconds(1))
            .executor(Runnable::run)
            .build();

    ShardScanner(
            ShardConfig shard,
            GridConfig config,
            ShardPrimary search,
            ShardConnections connections,
            LiveRoutes routes) {
        this.routes = routes;
        this.shard = shard.name();
        this.timeout = config.read().timeout();
        this.sessions = new ScanSessions(search.evenIfReadOnly(), timeout);
        this.primary = new ShardPool(
                shard.name() + " (scans)",
                sessions,
                0,
                AT_ONCE,
                config.connections().connectTimeout(),
                new CompositeMeterRegistry());
        boolean onStandbys =
                config.tables().stream().anyMatch(map -> map.isScanned() && map.readFrom() != ReadFrom.PRIMARY);
        this.standbys = new Standbys(shard, connections, onStandbys ? 1 : 0);
    }

    public JsonIndexes jsonIndexes() {
        return jsonIndexes;
    }

    /**
     * @param rows tells whether the map is small, which matters only while all turns are taken
     * @throws RefusedException if the shard gives no complete answer
     */
    <T> T runInTurn(GridMapConfig map, Share share, Table.Scans rows, Share.Query<T> scan) {
        if (turns.hasQueuedThreads() || !turns.tryAcquire()) {
            if (isSmall(map, share, rows)) {
                return run(map, share, scan);
            }
            acquire(turns, map);
        }
        try {
            return run(map, share, scan);
        } finally {
            turns.release();
        }
    }

    private boolean isSmall(GridMapConfig map, Share share, Table.Scans rows) {
        if (largeMaps.getIfPresent(map.name()) != null) {
            return false;
        }
        boolean large = run(map, share, connection -> rows.hasMoreThan(connection, SMALL_MAP));
        if (large) {
            largeMaps.put(map.name(), true);
        }
        return !large;
    }

    /**
     * Runs a scan that reads few rows, without a turn.
     *
     * @throws RefusedException if the shard gives no complete answer
     */
    public <T> T run(GridMapConfig map, Share share, Share.Query<T> scan) {
        acquire(freeConnections, map);
        try {
            return insist(map, share, scan);
        } finally {
            freeConnections.release();
        }
    }

    private void acquire(Semaphore permits, GridMapConfig map) {
        try {
            if (permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw refused(map, ErrorCode.OVERLOADED, "the thread was interrupted while it waited for its turn.", e);
        }
        throw refused(
                map,
                ErrorCode.OVERLOADED,
                "a member runs " + (AT_ONCE - 1)
                        + " scans on a shard at a time and one more for small maps, and others took their turns for "
                        + describeTimeout() + ". Make fewer calls on whole maps at once, or add an index for them.",
                null);
    }

    private <T> T insist(GridMapConfig map, Share share, Share.Query<T> scan) {
        Backoff backoff = new Backoff();
        long deadline = 0;
        for (boolean first = true; ; first = false) {
            try {
                Optional<T> onStandby = first ? onStandby(map, share, scan) : Optional.empty();
                return onStandby.isPresent() ? onStandby.get() : onPrimary(connection -> share.read(connection, scan));
            } catch (SQLException failure) {
                // A shard that has been drained may never answer again.
                if (Share.hasMoved(failure) || share.isOutdatedBy(routes.placement())) {
                    throw new MovedException(shard, failure.getMessage());
                }
                deadline = first ? System.nanoTime() + timeout.toNanos() : deadline;
                refuseIfFinal(map, failure, deadline);
                backoff.pause();
            }
        }
    }

    private void refuseIfFinal(GridMapConfig map, SQLException failure, long deadline) {
        if (STATEMENT_TIMEOUT.equals(failure.getSQLState())) {
            throw refused(
                    map,
                    ErrorCode.SHARD_UNAVAILABLE,
                    "PostgreSQL stopped the query (" + failure.getMessage() + "). A query may search for "
                            + describeTimeout() + " without finding rows. Add an index for it, or raise read.timeout.",
                    failure);
        }
        if (FailureKind.of(failure) == FailureKind.ROW) {
            throw refused(
                    map,
                    ErrorCode.DATABASE_REFUSED,
                    "PostgreSQL refused it with SQLState " + failure.getSQLState() + ": " + failure.getMessage()
                            + (MissingPartitions.REFUSED.equals(failure.getSQLState())
                                    ? "."
                                    : ". Correct the table or the role's rights."),
                    failure);
        }
        if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
            throw refused(
                    map,
                    ErrorCode.SHARD_UNAVAILABLE,
                    "there was no answer for " + describeTimeout() + ": " + failure.getMessage()
                            + ". Try again when the shard has a primary.",
                    failure);
        }
    }

    private <T> T onPrimary(Share.Query<T> scan) throws SQLException {
        try (ShardConnection connection = primary.connect()) {
            try {
                return scan.on(connection.jdbc());
            } catch (SQLException failure) {
                if (FailureKind.of(failure) == FailureKind.MAYBE_STORED) {
                    connection.discard();
                }
                throw failure;
            }
        }
    }

    /** The result is empty if the primary has to do the scan. A standby also fails a scan that conflicts with its recovery. */
    private <T> Optional<T> onStandby(GridMapConfig map, Share share, Share.Query<T> scan) throws SQLException {
        if (map.readFrom() == ReadFrom.PRIMARY) {
            return Optional.empty();
        }
        try (StandbyConnection standby = standbys.next(map.readFrom() == ReadFrom.ANY)) {
            if (standby == null) {
                return Optional.empty();
            }
            Optional<PrimaryPosition> position = onPrimary(jdbc -> Optional.ofNullable(PrimaryPosition.of(jdbc)));
            try {
                if (position.isEmpty() || !catchesUp(standby, position.get())) {
                    standby.behind();
                    return Optional.empty();
                }
                standby.upToDate();
                sessions.setUp(standby.jdbc());
                if (map.rowsExpire()) {
                    ScanSessions.setPrimaryTime(standby.jdbc(), onPrimary(ScanSessions::time));
                }
                return Optional.of(share.read(standby.jdbc(), scan));
            } catch (SQLException failure) {
                if (!Share.hasMoved(failure)) {
                    standby.discard(String.valueOf(failure.getMessage()));
                }
                return Optional.empty();
            }
        }
    }

    private static boolean catchesUp(StandbyConnection standby, PrimaryPosition position) throws SQLException {
        Backoff backoff = new Backoff();
        for (int look = 1; !StandbyLoadStatement.isFresh(standby.jdbc(), position); look++) {
            if (look == LOOKS_AT_STANDBY) {
                return false;
            }
            backoff.pause();
        }
        return true;
    }

    private String describeTimeout() {
        return timeout.toMillis() + " ms (read.timeout)";
    }

    private RefusedException refused(GridMapConfig map, ErrorCode code, String story, @Nullable Throwable cause) {
        return new RefusedException(code, "scan of map '" + map.name() + "' (" + shard + "): " + story, cause);
    }

    @Override
    public void close() {
        standbys.close();
        primary.close();
    }
}
