package io.throughline.mapstore.statement;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowTimes;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the rows of many keys of one table, and the reader's own row as a writer in the same snapshot. */
public record LoadStatement(Table table) {

    /**
     * @param columns the value's column for each key that has a value
     * @param sizes the size in bytes of each key's value, also of those that were too large to be among the columns
     * @param times those of each entry that is not endless
     */
    public record Reply(WriterRow writer, Map<Key, Object> columns, Map<Key, Integer> sizes, Map<Key, RowTimes> times) {

        /** Whether the rows may be used: a fenced member, or an older epoch, must not fill the cache. */
        public boolean valid(WriterStamp stamp) {
            return !writer.fenced() && writer.epoch() == stamp.epoch();
        }

        /** With the rows of other keys, which were read later. */
        public Reply and(Reply later) {
            Map<Key, Object> all = new HashMap<>(columns);
            all.putAll(later.columns);
            Map<Key, Integer> allSizes = new HashMap<>(sizes);
            allSizes.putAll(later.sizes);
            Map<Key, RowTimes> allTimes = new HashMap<>(times);
            allTimes.putAll(later.times);
            return new Reply(later.writer, all, allSizes, allTimes);
        }
    }

    /** @param largest of a value with more bytes than this, only the size is read */
    public Reply execute(Connection connection, WriterStamp stamp, List<Key> keys, int largest) throws SQLException {
        return execute(connection, stamp, keys, largest, TimeLimit.NONE);
    }

    /** The statements of one round trip share a transaction, with which the limit ends. */
    public Reply execute(Connection connection, WriterStamp stamp, List<Key> keys, int largest, TimeLimit limit)
            throws SQLException {
        Sql sql = limit.impose().then(withWriter(table.reads().withSizes(keys), "", stamp, largest));
        try (PreparedStatement statement = sql.prepare(connection)) {
            statement.execute();
            limit.impose().skipToLastResult(statement);
            try (ResultSet rows = statement.getResultSet()) {
                return reply(rows);
            }
        }
    }

    /**
     * Joins the rows to the writer's state. If no key has a row, the state comes in a row without a key. {@code OFFSET 0} keeps PostgreSQL
     * from computing a value's size twice.
     *
     * @param condition empty, or SQL that starts with AND. If it is false, not even the writer's state is returned.
     */
    Sql withWriter(Sql rows, String condition, WriterStamp stamp, int largest) {
        return Sql.of(
                        "SELECT row.key, CASE WHEN row.bytes <= ? THEN row.value END, writer.epoch, writer.fenced, row.bytes"
                                + table.reads().timeColumns() + "\n"
                                + "FROM throughline.writer AS writer LEFT JOIN LATERAL (" + rows.text()
                                + " OFFSET 0) AS row ON true\n"
                                + "WHERE writer.member = ?" + condition)
                .with(largest)
                .withParametersOf(rows)
                .with(stamp.member());
    }

    Reply reply(ResultSet rows) throws SQLException {
        WriterRow writer = WriterRow.MISSING;
        Map<Key, Object> columns = new HashMap<>();
        Map<Key, Integer> sizes = new HashMap<>();
        Map<Key, RowTimes> times = new HashMap<>();
        while (rows.next()) {
            writer = new WriterRow(rows.getLong(3), rows.getBoolean(4));
            Key key = table.keyType().read(rows, 1);
            if (key != null) {
                if (sizes.put(key, rows.getInt(5)) != null) {
                    throw table.foundTwice(key);
                }
                RowTimes found = table.has(Trait.ROW_ENDS) ? table.reads().times(rows, 6) : null;
                if (found != null && !found.isEndless()) {
                    times.put(key, found);
                }
                Object column = table.valueType().column().read(rows, 2);
                if (column != null) {
                    columns.put(key, column);
                }
            }
        }
        return new Reply(writer, columns, sizes, times);
    }
}
