package io.throughline.mapstore.statement;

import static java.util.stream.Collectors.groupingBy;

import io.throughline.mapstore.internal.Lists;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What has become of the writes of a batch that has committed, and whose {@link BatchReply} was lost. It does not judge attempts.
 *
 * @param leftAlone the writes that certainly did not apply, because their rows were not as expected or refused them
 * @param absent the deletes that found no entry
 * @param unclear the writes that a trigger may have skipped or changed, and whose rows do not prove otherwise or are in a locked table
 * @param userRows the rows of users' tables as they are now
 */
public record LostReply(Set<RowAddress> leftAlone, Set<RowAddress> absent, Set<RowAddress> unclear, UserRows userRows) {

    /**
     * @param notes the batch's entry among the {@link CommittedBatches}
     * @param wanted some of its writes
     */
    public static LostReply of(
            Connection connection, CommitGuard guard, WriteStatement batch, String notes, List<RowWrite> wanted)
            throws SQLException {
        Set<RowAddress> leftAlone = batch.leftAlone(notes.replace(SqlTerms.UNWRITTEN, ""));
        Set<RowAddress> absent = new HashSet<>();
        for (RowWrite write : wanted) {
            if (write.looksForEntry() && leftAlone.remove(write.address())) {
                absent.add(write.address());
            }
        }
        Set<RowAddress> unclear = new HashSet<>();
        UserRows userRows = new UserRows();
        for (List<RowWrite> writes : wanted.stream()
                .filter(write -> !leftAlone.contains(write.address()))
                .collect(groupingBy(write -> write.table().map()))
                .values()) {
            Table table = writes.get(0).table();
            try {
                if (table.has(Trait.COMPUTED_ROWS)) {
                    userRows.readLater(connection, table, writes, !notes.contains(SqlTerms.UNWRITTEN));
                    unclear.addAll(userRows.altered(connection, table, writes));
                } else if (intercepts(connection, guard, table)) {
                    unclear.addAll(
                            InterceptedRows.among(connection, Lists.filter(writes, WriteStatement::writesValue)));
                }
            } catch (SQLException failure) {
                // Waiting for a locked table would hold up the lane, and so the writes to all other tables.
                if (!TableLocks.LOCKED.equals(failure.getSQLState())) {
                    throw failure;
                }
                writes.forEach(write -> unclear.add(write.address()));
            }
        }
        return new LostReply(leftAlone, absent, unclear, userRows);
    }

    private static boolean intercepts(Connection connection, CommitGuard guard, Table table) throws SQLException {
        try (PreparedStatement statement = Sql.of("SELECT guard.intercepted FROM " + guard.inspect(List.of(table)))
                        .prepare(connection);
                ResultSet row = statement.executeQuery()) {
            return row.next() && row.getBoolean(1);
        }
    }
}
