package io.throughline.mapstore.statement;

import io.throughline.mapstore.writer.WriterStamp;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * Reads rows on a standby as its primary showed them at a certain moment, or not at all. Of those that it leaves out the primary has to
 * say whether they are there.
 *
 * <p>First it is looked whether the standby has replayed enough, then it is read: two statements in one round trip, each with a snapshot
 * of its own. In a single statement the snapshot is older than the position that is looked at, and can lack what that has.
 */
public record StandbyLoadStatement(MapTable table) {

    /**
     * Of its timeline a standby tells everyone what its control file has, which is behind until a restartpoint at the latest, and
     * members of pg_read_all_stats what it receives. Neither runs ahead: it asks for a timeline only if that goes on from all that it
     * has replayed ({@code rescanLatestTimeLine} in PostgreSQL). The function behind pg_stat_wal_receiver costs half of what the view does.
     */
    private static final String LOOK = """
            SELECT pg_is_in_recovery(),
                   greatest(?::pg_lsn - pg_last_wal_replay_lsn(), 0)::bigint,
                   set_config('throughline.fresh', coalesce(
                       pg_is_in_recovery() AND pg_last_wal_replay_lsn() >= ?::pg_lsn
                       AND greatest((pg_control_recovery()).min_recovery_end_timeline,
                                    (pg_stat_get_wal_receiver()).received_tli) = ?, false)::text, true)::boolean""";

    /**
     * @param standby false where it has become a primary
     * @param behind bytes of the primary's log that it had still to replay
     * @param rows not valid where it isn't fresh
     */
    public record Reply(boolean standby, long behind, boolean fresh, LoadStatement.Reply rows) {}

    /** @param largest of a value with more bytes than this, only the size is read */
    public Reply execute(Connection standby, PrimaryPosition primary, WriterStamp stamp, List<String> keys, int largest)
            throws SQLException {
        try (PreparedStatement statement = prepare(standby, table.selectOnStandby(), primary, keys, largest)) {
            statement.setObject(7, stamp.member());
            return reply(statement);
        }
    }

    /** For a client, which is no writer. */
    public Reply executeForClient(Connection standby, PrimaryPosition primary, List<String> keys) throws SQLException {
        try (PreparedStatement statement = prepare(standby, table.readOnStandby(), primary, keys, Integer.MAX_VALUE)) {
            return reply(statement);
        }
    }

    private static PreparedStatement prepare(
            Connection standby, String select, PrimaryPosition primary, List<String> keys, int largest)
            throws SQLException {
        PreparedStatement statement = standby.prepareStatement(LOOK + ";\n" + select);
        statement.setString(1, primary.log());
        statement.setString(2, primary.log());
        statement.setInt(3, primary.timeline());
        statement.setInt(4, largest);
        statement.setArray(5, standby.createArrayOf("text", keys.toArray(String[]::new)));
        statement.setString(6, primary.oldest());
        return statement;
    }

    private Reply reply(PreparedStatement statement) throws SQLException {
        statement.execute();
        boolean inRecovery;
        long behind;
        boolean fresh;
        try (ResultSet look = statement.getResultSet()) {
            look.next();
            inRecovery = look.getBoolean(1);
            behind = look.getLong(2);
            fresh = look.getBoolean(3);
        }
        statement.getMoreResults();
        try (ResultSet rows = statement.getResultSet()) {
            return new Reply(inRecovery, behind, fresh, new LoadStatement(table).reply(rows));
        }
    }
}
