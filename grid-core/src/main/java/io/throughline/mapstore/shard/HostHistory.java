package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.HostAndPort;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a host of a shard tells about its WAL history. From the histories of the other hosts, a primary is known to be a former one.
 *
 * @param cluster PostgreSQL's system identifier. The timelines of different clusters cannot be compared.
 * @param timeline on a standby, it can be too low, but never too high
 * @param replicates whether a primary has a standby, or a standby receives WAL
 * @param follows the timeline that a standby receives, or 0 if it receives none or the role may not see that
 */
record HostHistory(long cluster, int timeline, boolean replicates, int follows, boolean standby) {

    /**
     * Every role may run this. A standby's control file learns of a timeline only when the standby next writes a page or makes a restart
     * point. Its receiver knows at once, but shows a role outside pg_read_all_stats only its pid, and the senders do the same. A logical
     * sender has a database, and pg_receivewal reports no replay.
     */
    private static final String QUERY = """
            SELECT (pg_control_system()).system_identifier,
                   CASE WHEN pg_is_in_recovery()
                        THEN greatest((pg_control_checkpoint()).timeline_id, (pg_control_recovery()).min_recovery_end_timeline, received_tli)
                        ELSE %s END,
                   CASE WHEN pg_is_in_recovery() THEN receiver.pid IS NOT NULL
                        ELSE EXISTS (SELECT FROM pg_stat_replication AS sender JOIN pg_stat_activity AS session USING (pid)
                                     WHERE session.datid IS NULL AND (sender.state IS NULL OR sender.replay_lsn IS NOT NULL)) END,
                   coalesce(received_tli, 0),
                   pg_is_in_recovery()
            FROM (SELECT) AS one LEFT JOIN pg_stat_wal_receiver AS receiver ON coalesce(status, 'streaming') = 'streaming'""".formatted(Timeline.CURRENT);

    /** Returns nothing if the server does not tell. Amazon Aurora, for one, raises errors in PostgreSQL's WAL functions. */
    static Optional<HostHistory> of(Connection connection) throws SQLException {
        try {
            return Queries.plain(connection, QUERY)
                    .first(row -> new HostHistory(
                            row.getLong(1), row.getInt(2), row.getBoolean(3), row.getInt(4), row.getBoolean(5)));
        } catch (SQLException failure) {
            if (connection.isClosed()) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /**
     * Returns a host whose history shows that this primary was replaced. A higher timeline shows that, unless this primary has a standby
     * and nothing replicates the higher one. That is a standby that was promoted by mistake, or a server that a restore has left behind.
     *
     * @param undone the highest timeline that a restore of this primary is known to have undone, or 0
     */
    Optional<Map.Entry<HostAndPort, HostHistory>> successorAmong(Map<HostAndPort, HostHistory> others, int undone) {
        List<Map.Entry<HostAndPort, HostHistory>> newer = others.entrySet().stream()
                .filter(other -> other.getValue().cluster == cluster && isBehind(other.getValue(), undone))
                .toList();
        if (replicates && newer.stream().noneMatch(other -> other.getValue().replicates)) {
            return Optional.empty();
        }
        return newer.stream().max(Comparator.comparingInt(other -> other.getValue().timeline));
    }

    /** Says what {@link #successorAmong} has found, in words that follow this primary's own timeline. */
    String evidenceOf(Map.Entry<HostAndPort, HostHistory> successor) {
        int found = successor.getValue().timeline;
        return successor.getKey() + " is on " + found + (found == timeline ? " too, with a standby" : "");
    }

    /**
     * A standby that has not heard of the last promotion gives its own timeline the same number. Of two such primaries, only the one
     * with a standby can commit.
     */
    private boolean isBehind(HostHistory other, int undone) {
        return other.timeline == timeline
                ? !replicates && other.replicates && !other.standby && undone <= timeline
                : other.timeline > Math.max(timeline, undone);
    }

    /** Whether this primary and the standbys on its timeline are most of the shard's hosts, so that the others need not be awaited. */
    boolean leadsMostOf(int hosts, Collection<HostHistory> others) {
        long followers = others.stream()
                .filter(other -> other.cluster == cluster && other.follows == timeline)
                .count();
        return replicates && 2 * (followers + 1) > hosts;
    }
}
