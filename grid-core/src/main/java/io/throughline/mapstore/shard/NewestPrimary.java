package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.HostAndPort;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Remembers which host of a shard was primary last, and on which timeline. Each promotion begins a higher timeline, so another host that
 * takes writes on a lower one was replaced and does not know it. Thread-safe.
 */
final class NewestPrimary {

    /**
     * The driver's {@code targetServerType} would believe the parameter {@code in_hot_standby}, of which PgBouncer reports the value from
     * before a promotion.
     */
    private static final String ROLE = "SELECT pg_is_in_recovery(), current_setting('transaction_read_only')::boolean";

    private static final int UNKNOWN = 0;

    private HostAndPort host;
    private int timeline = UNKNOWN;

    NewestPrimary(HostAndPort first) {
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
        admit(candidate, timelineOf(connection), true);
    }

    /** Admits a host that may be read-only, after all other hosts have answered as standbys. */
    void admitOnlyPrimary(HostAndPort candidate, Connection connection) throws SQLException {
        boolean writable = !isReadOnly(connection);
        admit(candidate, timelineOf(connection), writable);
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

    /** The same host may go back to a lower timeline if it takes writes, because a restore in place does that. */
    private synchronized void admit(HostAndPort candidate, int found, boolean writable) throws SQLException {
        if (found != UNKNOWN && found < timeline && !(writable && candidate.equals(host))) {
            throw NoPrimary.otherRole("is a former primary: it is on timeline " + found + ", and " + host + " was on "
                    + timeline + ". Stop it, or restart this process if the shard was restored or rebuilt there");
        }
        host = candidate;
        timeline = found;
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
