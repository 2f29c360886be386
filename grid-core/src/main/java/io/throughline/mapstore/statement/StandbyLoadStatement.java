package io.throughline.mapstore.statement;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.IdleColumn;
import io.throughline.mapstore.table.PartitionChecks;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Reads rows on a standby as its primary showed them at a certain moment, or not at all. Of those that it leaves out the primary has to
 * say whether they are there.
 *
 * <p>First it is looked whether the standby has replayed enough, then it is read: two statements in one round trip, each with a snapshot
 * of its own. In a single statement the snapshot is older than the position that is looked at, and can lack what that has.
 */
public record StandbyLoadStatement(Table table) {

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
    public record Reply<T>(boolean standby, long behind, boolean fresh, T rows) {}

    @FunctionalInterface
    private interface Reader<T> {
        T read(ResultSet rows) throws SQLException;
    }

    /** @param largest of a value with more bytes than this, only the size is read */
    public Reply<LoadStatement.Reply> execute(
            Connection standby, PrimaryPosition primary, WriterStamp stamp, List<Key> keys, int largest)
            throws SQLException {
        Sql rows = table.reads().withSizesOnStandby(keys, primary.oldest());
        LoadStatement load = new LoadStatement(table);
        Sql query = load.withWriter(rows, " AND " + SqlTerms.FRESH, stamp, largest);
        return execute(standby, primary, query, load::reply);
    }

    /** Reads the value's column for each key. A client is no writer, so it has no writer's row to check. */
    public Reply<Map<Key, Object>> executeForClient(
            Connection standby, PrimaryPosition primary, List<Key> keys, List<Integer> partitions) throws SQLException {
        return execute(
                standby,
                primary,
                PartitionChecks.requiring(table, partitions, table.reads().valuesOnStandby(keys, primary.oldest())),
                rows -> IdleColumn.readValues(table, rows));
    }

    /** Returns whether a standby's next statements will see everything that the primary showed. */
    public static boolean isFresh(Connection standby, PrimaryPosition primary) throws SQLException {
        try (PreparedStatement statement = look(primary).prepare(standby);
                ResultSet look = statement.executeQuery()) {
            return look.next() && look.getBoolean(3);
        }
    }

    private static Sql look(PrimaryPosition primary) {
        return Sql.of(LOOK).with(primary.log()).with(primary.log()).with(primary.timeline());
    }

    private static <T> Reply<T> execute(Connection standby, PrimaryPosition primary, Sql query, Reader<T> reader)
            throws SQLException {
        try (PreparedStatement statement = look(primary).then(query).prepare(standby)) {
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
                return new Reply<>(inRecovery, behind, fresh, reader.read(rows));
            }
        }
    }
}
