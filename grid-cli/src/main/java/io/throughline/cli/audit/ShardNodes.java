package io.throughline.cli.audit;

import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.shards.NodeState.Role;
import io.throughline.cli.shards.NodeStatements;
import io.throughline.cli.shards.ReplicationPosition;
import io.throughline.cli.shards.ServerErrors;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one shard, kept connected. A failover is gone along with; a standby that stays down or behind for longer than
 * the patience is left out from then on, with the reason. Not thread-safe.
 */
final class ShardNodes implements AutoCloseable {

    private static final int ANSWER_SECONDS = 60;
    private static final Duration FAILOVER = Duration.ofSeconds(30);
    private static final long REPLAY_NANOS = 2_000_000L;
    private static final long RECONNECT_NANOS = 250_000_000L;

    /** Asks one node. */
    @FunctionalInterface
    interface Query<T> {
        T ask(Connection connection) throws SQLException;
    }

    private final NodeConnections connections;
    private final ShardConfig shard;
    private final Function<HostAndPort, String> names;
    private final Duration patience;
    private final Map<HostAndPort, Connection> standbys = new LinkedHashMap<>();
    private final Map<String, String> leftOut = new LinkedHashMap<>();
    private final Set<String> unawaited = new HashSet<>();
    private @Nullable Connection primary;

    /** @param patience for each standby */
    ShardNodes(NodeConnections connections, ShardConfig shard, Function<HostAndPort, String> names, Duration patience) {
        this.connections = connections;
        this.shard = shard;
        this.names = names;
        this.patience = patience;
    }

    String shard() {
        return shard.name();
    }

    /** Forgets which nodes were left out or not awaited. The connections stay. */
    void beginAnew() {
        leftOut.clear();
        unawaited.clear();
    }

    /** Why nodes were left out, by their names. */
    Map<String, String> leftOut() {
        return leftOut;
    }

    /** Asks the primary, and again where that failed: a new primary may be on its way. */
    <T> T onPrimary(Query<T> query) throws SQLException {
        Deadline deadline = Deadline.after(FAILOVER);
        while (true) {
            try {
                return query.ask(primary());
            } catch (SQLException e) {
                close();
                if (ServerErrors.isLasting(e)
                        || deadline.hasPassed()
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    private Connection primary() throws SQLException {
        Connection open = primary;
        if (open == null) {
            open = connections.primary(shard, ANSWER_SECONDS, FAILOVER);
            primary = open;
        }
        return open;
    }

    /** Where the primary's log ends: whatever it has shown before is in it. */
    ReplicationPosition position() throws SQLException {
        return onPrimary(connection -> ReplicationPosition.ofPrimary(connection)
                .orElseThrow(() -> new SQLException("the primary of " + shard() + " has become a standby")));
    }

    /** Asks each standby as soon as it has replayed up to the position; its answer by its name. */
    <T> Map<String, T> onStandbys(ReplicationPosition position, Query<T> query) {
        Map<String, T> answers = new LinkedHashMap<>();
        for (HostAndPort host : shard.hosts()) {
            String name = names.apply(host);
            if (!leftOut.containsKey(name)) {
                askPatiently(host, name, position, query).ifPresent(answer -> answers.put(name, answer));
            }
        }
        return answers;
    }

    private <T> Optional<T> askPatiently(HostAndPort host, String name, ReplicationPosition position, Query<T> query) {
        Deadline deadline = Deadline.after(patience);
        while (true) {
            String reason;
            long pause = REPLAY_NANOS;
            try {
                Connection connection = standby(host);
                if (NodeStatements.role(connection) == Role.PRIMARY) {
                    return Optional.empty();
                }
                Optional<String> missing = missing(position, connection, name);
                if (missing.isEmpty()) {
                    return Optional.of(query.ask(connection));
                }
                reason = "behind: " + missing.get();
            } catch (SQLException e) {
                reason = ServerErrors.explain(e);
                pause = RECONNECT_NANOS;
                forget(host);
            }
            if (deadline.hasPassed() || Thread.currentThread().isInterrupted()) {
                leftOut.put(name, reason);
                return Optional.empty();
            }
            LockSupport.parkNanos(pause);
        }
    }

    /** A standby whose replay can't be seen is asked at once. If its rows agree, that is as good as with any other. */
    private Optional<String> missing(ReplicationPosition position, Connection standby, String name)
            throws SQLException {
        try {
            return position.missingOn(standby);
        } catch (SQLFeatureNotSupportedException e) {
            unawaited.add(name);
            return Optional.empty();
        }
    }

    /** The names of the standbys that were asked without waiting for their replay. A row that differs there may only be late. */
    Set<String> unawaited() {
        return unawaited;
    }

    private Connection standby(HostAndPort host) throws SQLException {
        Connection open = standbys.get(host);
        if (open == null) {
            open = connections.node(host, ANSWER_SECONDS);
            standbys.put(host, open);
        }
        return open;
    }

    private void forget(HostAndPort host) {
        Connection gone = standbys.remove(host);
        if (gone != null) {
            end(gone);
        }
    }

    /** Ends all connections; the next question opens new ones. */
    @Override
    public void close() {
        standbys.values().forEach(ShardNodes::end);
        standbys.clear();
        if (primary != null) {
            end(primary);
            primary = null;
        }
    }

    private static void end(Connection connection) {
        try {
            connection.close();
        } catch (SQLException gone) {
            return; // it was lost before
        }
    }
}
