package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.HostAndPort;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.WeakHashMap;
import org.postgresql.PGConnection;

/**
 * Remembers which host of a shard was primary last, and on which timeline. Each promotion begins a higher timeline, so another host that
 * takes writes on a lower one was replaced and does not know it. The higher timeline may be one that this process has seen, or one that
 * another host of the shard tells now ({@link HostSurvey}). Thread-safe.
 */
final class NewestPrimary {

    /**
     * The driver's {@code targetServerType} would believe the parameter {@code in_hot_standby}, of which PgBouncer reports the value from
     * before a promotion.
     */
    private static final String ROLE = "SELECT pg_is_in_recovery(), current_setting('transaction_read_only')::boolean";

    private static final int UNKNOWN = 0;

    private final HostSurvey survey;
    private final Map<PGConnection, Integer> timelines = new WeakHashMap<>();
    private HostAndPort host;
    private int timeline = UNKNOWN;

    /** The highest timeline that {@link #host} has had. A higher one than it has now was undone by a restore in place. */
    private int highest = UNKNOWN;

    NewestPrimary(HostAndPort first, HostSurvey survey) {
        this.survey = survey;
        this.host = first;
    }

    synchronized HostAndPort host() {
        return host;
    }

    /** @throws SQLException unless the candidate is the primary, and takes writes */
    void admit(HostAndPort candidate, Connection connection) throws SQLException {
        if (isReadOnly(connection)) {
            throw new NoPrimary.ReadOnlyHost(candidate);
        }
        admit(candidate, connection, true);
    }

    /** Admits a host that may be read-only, after all other hosts have answered as standbys. */
    void admitOnlyPrimary(HostAndPort candidate, Connection connection) throws SQLException {
        boolean writable = !isReadOnly(connection);
        admit(candidate, connection, writable);
    }

    /** @throws NoPrimary.StandbyHost if the server is no primary at all */
    private static boolean isReadOnly(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(ROLE)) {
            if (!row.next() || row.getBoolean(1)) {
                throw new NoPrimary.StandbyHost();
            }
            return row.getBoolean(2);
        }
    }

    private void admit(HostAndPort candidate, Connection connection, boolean writable) throws SQLException {
        HostHistory history =
                survey.hasOneHost() ? null : HostHistory.of(connection).orElse(null);
        if (history != null) {
            refuseIfReplaced(candidate, history);
        }
        int found = history == null ? timelineOf(connection) : history.timeline();
        remember(candidate, connection.unwrap(PGConnection.class), found, writable);
    }

    /** Tells whether a connection was admitted on a lower timeline than the newest. */
    synchronized boolean isReplaced(PGConnection connection) {
        int admittedOn = timelines.getOrDefault(connection, UNKNOWN);
        return admittedOn != UNKNOWN && admittedOn < timeline;
    }

    private void refuseIfReplaced(HostAndPort candidate, HostHistory history) throws SQLException {
        HostAndPort replaced;
        int undone;
        synchronized (this) {
            replaced = timeline != UNKNOWN && timeline < history.timeline() ? host : null;
            undone = candidate.equals(host) ? highest : UNKNOWN;
        }
        try {
            var successor = history.successorAmong(survey.beside(candidate, history, replaced), undone);
            if (successor.isPresent()) {
                throw new NoPrimary.FormerHost(
                        candidate,
                        history.timeline(),
                        history.evidenceOf(successor.get())
                                + ". Stop it. If the shard was restored there, stop the other host instead, and clone it again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("the wait for the other hosts' timelines was interrupted", "08001", e);
        }
    }

    /** The same host may go back to a lower timeline if it takes writes, because a restore in place does that. */
    private synchronized void remember(HostAndPort candidate, PGConnection connection, int found, boolean writable)
            throws SQLException {
        if (found != UNKNOWN && found < timeline && !(writable && candidate.equals(host))) {
            throw new NoPrimary.FormerHost(
                    candidate,
                    found,
                    host + " was on " + timeline
                            + ". Stop it, or restart this process if the shard was restored or rebuilt there");
        }
        highest = candidate.equals(host) ? Math.max(highest, found) : found;
        host = candidate;
        timeline = found;
        timelines.put(connection, found);
    }

    /** Amazon Aurora, for one, raises errors in PostgreSQL's WAL functions. */
    private static int timelineOf(Connection connection) throws SQLException {
        try {
            return Queries.plain(connection, "SELECT " + Timeline.CURRENT)
                    .first(row -> row.getInt(1))
                    .orElse(UNKNOWN);
        } catch (SQLException failure) {
            if (connection.isClosed()) {
                throw failure;
            }
            return UNKNOWN;
        }
    }
}
