package io.throughline.mapstore.table;

import io.throughline.mapstore.row.Key;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a table through a cursor. A cursor fetches a fixed number of rows, whatever their size. So it brings only small values,
 * and large ones are read by their keys, as many at a time as fit. Long keys are read by their digests in the same way.
 */
public record CursorScans(Table table, Queries queries, int pieceBytes) implements Table.Scans {

    /** The SQL of one kind of table. */
    public interface Queries {

        /** Returns the FROM and WHERE clauses that find all entries. */
        Sql entries();

        /** Returns the key's columns, for an ORDER BY. */
        String key();

        /** Returns the condition that a row comes after the key that is its one parameter. */
        default String isAfterKey() {
            return key() + " > ?";
        }

        default Queries within(Set<Integer> partitions) {
            throw new UnsupportedOperationException("this table does not store partitions");
        }

        /**
         * Returns a query that ends in its WHERE clause. Its columns are those of {@link ScannedRow}.
         *
         * @param largest a value with more bytes than this is returned as null
         */
        Sql select(Connection connection, Selection selection, int largest) throws SQLException;
    }

    private static final int ROWS_PER_FETCH = 500;

    @Override
    public Table.Scans within(Set<Integer> partitions) {
        return new CursorScans(table, queries.within(partitions), pieceBytes);
    }

    @Override
    public long count(Connection connection) throws SQLException {
        return queries.entries().between("SELECT count(*)", "").number(connection);
    }

    @Override
    public boolean hasMoreThan(Connection connection, int entries) throws SQLException {
        return queries.entries()
                        .between("SELECT EXISTS (SELECT", " OFFSET " + entries + ")::int")
                        .number(connection)
                > 0;
    }

    @Override
    public void readAll(Connection connection, Selection selection, Predicate<ScannedRow> rows) throws SQLException {
        read(connection, selection, select(connection, selection), rows);
    }

    @Override
    public void readInOrder(
            Connection connection, Selection selection, @Nullable Key after, Predicate<ScannedRow> rows, int expected)
            throws SQLException {
        Sql select = select(connection, selection);
        String order = " ORDER BY " + queries.key() + " LIMIT ?";
        Key last = after;
        do {
            Sql sql = last == null
                    ? select.between("", order)
                    : select.between("", " AND " + queries.isAfterKey() + order).with(table.keyType(), last);
            Progress progress = read(connection, selection, sql.with(expected), rows);
            last = progress.found() == expected && !progress.stopped() ? progress.last() : null;
        } while (last != null);
    }

    private Sql select(Connection connection, Selection selection) throws SQLException {
        return queries.select(connection, selection, pieceBytes / ROWS_PER_FETCH);
    }

    /** @param found also counts rows that were deleted before their large value could be read */
    private record Progress(int found, @Nullable Key last, boolean stopped) {}

    private Progress read(Connection connection, Selection selection, Sql query, Predicate<ScannedRow> rows)
            throws SQLException {
        try (PreparedStatement statement = query.prepare(connection)) {
            statement.setFetchSize(ROWS_PER_FETCH);
            try (ResultSet cursor = statement.executeQuery()) {
                int found = 0;
                Key last = null;
                for (List<ScannedRow> piece = nextPiece(cursor, selection);
                        !piece.isEmpty();
                        piece = nextPiece(cursor, selection)) {
                    found += piece.size();
                    last = piece.get(piece.size() - 1).key();
                    List<ScannedRow> whole = withWholeKeys(connection, piece);
                    for (ScannedRow row : selection.withValues() ? withLargeValues(connection, whole) : whole) {
                        if (!rows.test(row)) {
                            return new Progress(found, last, true);
                        }
                    }
                }
                return new Progress(found, last, false);
            }
        }
    }

    private List<ScannedRow> nextPiece(ResultSet cursor, Selection selection) throws SQLException {
        List<ScannedRow> piece = new ArrayList<>();
        long bytes = 0;
        while (piece.size() < ROWS_PER_FETCH && bytes < pieceBytes && cursor.next()) {
            Key key = Objects.requireNonNull(table.keyType().read(cursor, 1));
            Object column = selection.withValues() ? table.valueType().column().read(cursor, 4) : null;
            piece.add(new ScannedRow(key, cursor.getInt(2), cursor.getInt(3), column));
            bytes += cursor.getInt(3) + (key.isOnlyDigest() ? key.estimatedBytes() : 0);
        }
        return piece;
    }

    /** A row that has been deleted since the cursor found it is left out. */
    private List<ScannedRow> withLargeValues(Connection connection, List<ScannedRow> piece) throws SQLException {
        List<Key> keys = piece.stream()
                .filter(row -> row.column() == null)
                .map(ScannedRow::key)
                .toList();
        if (keys.isEmpty()) {
            return piece;
        }
        try (PreparedStatement statement =
                        table.reads().valuesEvenIfExpired(keys).prepare(connection);
                ResultSet values = statement.executeQuery()) {
            Map<Key, Object> large = table.readValues(values);
            return piece.stream()
                    .map(row -> row.column() != null
                            ? row
                            : new ScannedRow(row.key(), row.partition(), row.bytes(), large.get(row.key())))
                    .filter(row -> row.column() != null)
                    .toList();
        }
    }

    /** This too leaves out a row that has been deleted meanwhile. */
    private List<ScannedRow> withWholeKeys(Connection connection, List<ScannedRow> piece) throws SQLException {
        List<Key> digests =
                piece.stream().map(ScannedRow::key).filter(Key::isOnlyDigest).toList();
        if (digests.isEmpty()) {
            return piece;
        }
        Map<Key, Key> whole = table.wholeKeys(connection, digests);
        return piece.stream()
                .map(row -> new ScannedRow(
                        whole.getOrDefault(row.key(), row.key()), row.partition(), row.bytes(), row.column()))
                .filter(row -> !row.key().isOnlyDigest())
                .toList();
    }
}
