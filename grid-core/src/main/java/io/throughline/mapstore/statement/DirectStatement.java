package io.throughline.mapstore.statement;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.DirectCopy;
import io.throughline.mapstore.table.DirectWrite;
import io.throughline.mapstore.table.IdleColumn;
import io.throughline.mapstore.table.InterceptorMarks;
import io.throughline.mapstore.table.PartitionChecks;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's own writes to one map, in one round trip: BEGIN, the {@link CommitGuard}, the guarded writes, a seal for each row that an earlier
 * copy may still reach, what the rows say now, the {@link Cutoff}, COMMIT, and a look at the replication that the commit was released by.
 *
 * <p>The row is the guard: there is no writer to be fenced. A later deadline refuses every copy with an earlier one.
 *
 * @param maxClockSkew how far ahead of the shard's clock a deadline may be
 * @param holdsPartition whether the write first makes sure that the shard serves the row until the commit
 * @param clock hears the shard's time after the writes, in microseconds since 1970
 */
public record DirectStatement(
        Duration maxClockSkew, CommitGuard guard, TimeLimit limit, boolean holdsPartition, LongConsumer clock) {

    public DirectStatement(Duration maxClockSkew, CommitGuard guard) {
        this(maxClockSkew, guard, TimeLimit.NONE, false, _ -> {});
    }

    /**
     * Returns a reply for each copy.
     *
     * @param copies as {@link Table.DirectWrites#write} takes them
     */
    public List<DirectReply> write(Connection connection, List<DirectCopy> copies, Cutoff cutoff) throws SQLException {
        DirectWrite first = copies.get(0).write();
        // A remove has no value that an interceptor could change.
        return send(
                connection,
                copies,
                cutoff,
                first.value() == null
                        ? Sql.of("false")
                        : InterceptorMarks.condition(first.table().map()));
    }

    /** Only seals the row, and reads what it has taken. The reply is that of a map which is left to the members. */
    public DirectReply seal(Connection connection, DirectCopy copy, Cutoff cutoff) throws SQLException {
        return send(connection, List.of(copy), cutoff, Sql.of("true")).get(0);
    }

    private List<DirectReply> send(Connection connection, List<DirectCopy> copies, Cutoff cutoff, Sql marked)
            throws SQLException {
        Table table = copies.get(0).write().table();
        Sql rows = table.directWrites().write(copies, maxClockSkew);
        Sql hold = holdsPartition
                ? PartitionChecks.hold(
                        copies.stream().map(copy -> copy.write().address()).toList())
                : Sql.of();
        Sql sql = Sql.of("BEGIN")
                .then(hold)
                .then(Sql.of(check(table, marked)))
                .withParametersOf(marked)
                .then(limit.impose())
                .then(rows)
                .then(cutoff.check(table))
                .then(WriterGuard.commit(guard, limit));
        try (PreparedStatement statement = sql.prepare(connection)) {
            statement.execute();
            hold.skipToLastResult(statement);
            return replies(statement, table, rows, copies);
        }
    }

    private String check(Table table, Sql marked) {
        return "SELECT guard.obstacle, guard.intercepted, marked, set_config('throughline.may_write', CASE WHEN ("
                + guard.allows(List.of(table))
                + ") IS NOT TRUE THEN 'false' WHEN marked THEN 'seal' ELSE 'true' END, true) FROM (SELECT "
                + marked.text()
                + " AS marked) AS map, " + guard.inspect(List.of(table));
    }

    /** What the last statement of the writes says about one row. */
    private record Row(
            boolean taken, long notBefore, @Nullable Object column, List<Long> attempts, long now) {}

    /** The results are, in order: BEGIN, the guard, the writes and seals, the rows, the cutoff, COMMIT, the replication. */
    private List<DirectReply> replies(PreparedStatement statement, Table table, Sql writes, List<DirectCopy> copies)
            throws SQLException {
        statement.getMoreResults();
        Obstacle obstacle;
        boolean intercepted;
        boolean marked;
        try (ResultSet row = statement.getResultSet()) {
            row.next();
            obstacle = Obstacle.valueOf(row.getString(1));
            intercepted = row.getBoolean(2);
            marked = row.getBoolean(3);
        }
        limit.impose().skipToLastResult(statement);
        writes.skipToLastResult(statement);
        List<Row> rows = new ArrayList<>(copies.size());
        try (ResultSet row = statement.getResultSet()) {
            while (row.next()) {
                rows.add(new Row(
                        row.getBoolean(1),
                        row.getLong(2),
                        table.valueType().column().read(row, 3),
                        attempts(row.getArray(4)),
                        row.getLong(5)));
            }
        }
        statement.getMoreResults();
        try (ResultSet cutoff = statement.getResultSet()) {
            cutoff.next();
            clock.accept(cutoff.getLong(1));
        }
        // Without a seal, a write that its row has not taken has changed nothing.
        boolean changed = rows.stream().anyMatch(Row::taken) || copies.stream().anyMatch(DirectCopy::seal);
        boolean durable = changed && obstacle == Obstacle.NONE && isDurable(statement);
        return rows.stream()
                .map(row -> new DirectReply(
                        row.taken(),
                        row.notBefore(),
                        row.column(),
                        row.attempts(),
                        row.now(),
                        obstacle,
                        intercepted,
                        marked,
                        durable))
                .toList();
    }

    private boolean isDurable(PreparedStatement statement) throws SQLException {
        statement.getMoreResults(); // SET CONSTRAINTS
        limit.lift().skipToLastResult(statement);
        statement.getMoreResults(); // COMMIT
        statement.getMoreResults();
        try (ResultSet after = statement.getResultSet()) {
            return !CancelledWait.warnedOf(statement) && guard.confirm(statement.getConnection(), after);
        } catch (SQLException failure) {
            throw CommitGuard.failedAfterCommit(failure);
        }
    }

    private static List<Long> attempts(@Nullable Array attempts) throws SQLException {
        return attempts == null ? List.of() : List.of((Long[]) attempts.getArray());
    }

    /** Returns the value's column or an {@link IdleColumn} for each key that has a value. The shard must serve the given partitions. */
    public static Map<Key, Object> read(Connection connection, Table table, List<Key> keys, List<Integer> partitions)
            throws SQLException {
        try (PreparedStatement statement = PartitionChecks.requiring(
                                table, partitions, table.reads().values(keys))
                        .prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            return IdleColumn.readValues(table, rows);
        }
    }
}
