package io.throughline.cli.shards;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Optional;

/**
 * How far a primary's log has come. All that it acknowledged before is in it.
 *
 * @param timeline counts promotions: a standby that follows another timeline follows another primary
 * @param position as PostgreSQL writes it, {@code 0/3000060}
 */
public record ReplicationPosition(long timeline, String position) {

    /** The position of a primary that does not tell it, because its WAL functions fail. No standby can be waited for then. */
    private static final ReplicationPosition UNKNOWN = new ReplicationPosition(0, "");

    private static final String NOT_TOLD = "the servers do not tell how far it has replayed";

    /** The first eight digits of a segment's name are its timeline. */
    private static final String OF_PRIMARY =
            "SELECT pg_walfile_name(pg_current_wal_flush_lsn()), pg_current_wal_flush_lsn()::text";

    /** A role outside pg_read_all_stats sees the receiver's row without values, and has to take the timeline on trust. */
    private static final String OF_STANDBY = """
            SELECT coalesce(pg_last_wal_replay_lsn() >= ?::pg_lsn, false), pg_last_wal_replay_lsn()::text,
                   coalesce((SELECT coalesce(received_tli, ?) FROM pg_stat_wal_receiver
                             WHERE coalesce(status = 'streaming', true)), 0)""";

    /** Empty where the node is a standby. */
    public static Optional<ReplicationPosition> ofPrimary(Connection connection) throws SQLException {
        if (NodeStatements.role(connection) == NodeState.Role.STANDBY) {
            return Optional.empty();
        }
        try {
            return Queries.plain(connection, OF_PRIMARY)
                    .one(row -> Optional.of(
                            new ReplicationPosition(Long.parseLong(row.getString(1), 0, 8, 16), row.getString(2))));
        } catch (SQLException e) {
            if (ServerErrors.isNotAvailable(e)) {
                return Optional.of(UNKNOWN);
            }
            throw e;
        }
    }

    /**
     * Why the standby doesn't show all of it yet; empty where it does.
     *
     * @throws SQLFeatureNotSupportedException if the WAL functions of the primary or of the standby fail
     */
    public Optional<String> missingOn(Connection standby) throws SQLException {
        if (equals(UNKNOWN)) {
            throw new SQLFeatureNotSupportedException(NOT_TOLD);
        }
        try (PreparedStatement statement = standby.prepareStatement(OF_STANDBY)) {
            statement.setString(1, position);
            statement.setLong(2, timeline);
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                long receives = row.getLong(3);
                if (receives != timeline) {
                    return Optional.of(
                            receives == 0 ? "it doesn't stream from a primary" : "it follows another primary");
                }
                return row.getBoolean(1)
                        ? Optional.empty()
                        : Optional.of("it has replayed up to " + row.getString(2) + ", not up to " + position);
            }
        } catch (SQLException e) {
            throw ServerErrors.isNotAvailable(e) ? new SQLFeatureNotSupportedException(NOT_TOLD, e) : e;
        }
    }
}
