package io.throughline.mapstore.statement;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/** The SQL on a shard's list of committed batches. A batch and its entry commit together, so a failover keeps both or neither. */
public final class CommittedBatches {

    private static final String ADD = """
            INSERT INTO throughline.committed_batch (member, number, left_alone)
            SELECT ?, ?, concat(%s) WHERE %s RETURNING %s""".formatted(SqlTerms.LEFT_ALONE, SqlTerms.MAY_WRITE, Cutoff.FAIL_IF_MISSED);

    /** The entries of a fenced writer may have been purged. */
    private static final String FIND = """
            SELECT epoch, (SELECT left_alone FROM throughline.committed_batch WHERE member = writer.member AND number = ?)
            FROM throughline.writer WHERE member = ? AND NOT fenced""";

    /** The lower bound spares the dead rows that a user's long transaction keeps from the vacuum. */
    private static final String PURGE =
            "DELETE FROM throughline.committed_batch WHERE member = ? AND number >= ? AND number < ?";

    private static final String PURGE_FENCED = """
            DELETE FROM throughline.committed_batch WHERE member NOT IN (SELECT member FROM throughline.writer WHERE NOT fenced)""";

    private CommittedBatches() {}

    /** Returns the statement that must follow a batch's writes. It checks the cutoff too, which saves a statement. */
    static Sql add(UUID member, BatchTicket ticket) {
        Sql sql = ticket.isListed()
                ? Sql.of(ADD).with(member).with(ticket.number())
                : Sql.of("SELECT " + Cutoff.FAIL_IF_MISSED);
        return sql.with(ticket.toLock().millis());
    }

    /**
     * What the list says of one batch.
     *
     * @param isFinal false if the batch can still commit, or if its writer is fenced
     * @param leftAlone is empty if the batch has not committed
     */
    public record Entry(boolean isFinal, Optional<String> leftAlone) {}

    /** @param sent the stamp that the batch carried */
    public static Entry find(Connection connection, WriterStamp sent, long number) throws SQLException {
        try (PreparedStatement statement =
                        Sql.of(FIND).with(number).with(sent.member()).prepare(connection);
                ResultSet row = statement.executeQuery()) {
            return row.next()
                    ? new Entry(sent.isOutdatedBy(row.getLong(1)), Optional.ofNullable(row.getString(2)))
                    : new Entry(false, Optional.empty());
        }
    }

    /** Removes a member's entries from the first number up to the second, which stays. */
    public static void purge(Connection connection, UUID member, long from, long until) throws SQLException {
        execute(connection, Sql.of(PURGE).with(member).with(from).with(until));
    }

    public static void purgeThoseOfFencedWriters(Connection connection) throws SQLException {
        execute(connection, Sql.of(PURGE_FENCED));
    }

    /** Gives back the space that the list has taken beside an old snapshot, if that is over. Tells whether it has. */
    public static boolean shrink(Connection connection) throws SQLException {
        return Queries.holds(connection, "SELECT throughline.shrink_committed_batch()");
    }

    private static void execute(Connection connection, Sql sql) throws SQLException {
        try (PreparedStatement statement = sql.prepare(connection)) {
            statement.execute();
        }
    }
}
