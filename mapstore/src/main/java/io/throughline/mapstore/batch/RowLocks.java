package io.throughline.mapstore.batch;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.statement.TableLocks;
import io.throughline.mapstore.statement.TableLocks.Row;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.writer.WriterStamp;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What others have locked of some writes' rows, each as far as it keeps that write from being done. */
final class RowLocks {

    /** Writes that share a look. */
    private record Kind(Table table, boolean deletes) {

        static Kind of(PendingWrite write) {
            return new Kind(write.row().table(), write.row().deletes());
        }
    }

    private RowLocks() {}

    /** Doesn't wait, but for a moment where a whole table is locked. */
    static Map<PendingWrite, Row> of(ShardConnection connection, Collection<PendingWrite> writes) throws SQLException {
        Map<PendingWrite, Row> found = new HashMap<>();
        for (var each : writes.stream().collect(Collectors.groupingBy(Kind::of)).entrySet()) {
            Kind kind = each.getKey();
            Map<Key, Row> rows = rowStates(connection, kind, each.getValue());
            each.getValue().forEach(write -> found.put(write, state(rows.getOrDefault(write.key(), Row.UNSEEN), kind)));
        }
        return found;
    }

    /** No delete waits for a row that it doesn't see. */
    private static Row state(Row found, Kind kind) {
        return found == Row.UNSEEN && kind.deletes() ? Row.FREE : found;
    }

    private static Map<Key, Row> rowStates(ShardConnection connection, Kind kind, List<PendingWrite> writes)
            throws SQLException {
        List<Key> keys = writes.stream().map(PendingWrite::key).toList();
        try {
            return new TableLocks(kind.table()).rowStates(connection.jdbc(), keys, kind.deletes());
        } catch (SQLException failure) {
            if (!isLocked(failure)) {
                throw failure;
            }
            connection.rollBack();
            return keys.stream().distinct().collect(Collectors.toMap(key -> key, key -> Row.LOCKED));
        }
    }

    static boolean isLocked(SQLException failure) {
        return TableLocks.LOCKED.equals(failure.getSQLState());
    }

    /**
     * Of a batch that has met a lock, the writes that it may have been. None where that was its writer's own row, or where the lock has
     * gone meanwhile.
     */
    static List<PendingWrite> heldUp(ShardConnection connection, WriterStamp stamp, List<PendingWrite> batch)
            throws SQLException {
        Map<PendingWrite, Row> rows = of(connection, batch);
        List<PendingWrite> locked = in(Row.LOCKED, batch, rows);
        if (!locked.isEmpty()) {
            return locked;
        }
        return TableLocks.holdUp(connection.jdbc(), stamp.member()) ? List.of() : in(Row.UNSEEN, batch, rows);
    }

    static List<PendingWrite> in(Row state, List<PendingWrite> writes, Map<PendingWrite, Row> rows) {
        return new ArrayList<>(
                writes.stream().filter(write -> rows.get(write) == state).toList());
    }
}
