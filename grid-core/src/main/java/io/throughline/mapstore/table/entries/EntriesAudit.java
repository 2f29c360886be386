package io.throughline.mapstore.table.entries;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.row.ColumnType;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.AuditedRow;
import io.throughline.mapstore.table.HeldValue;
import io.throughline.mapstore.table.RowsSum;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Range;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads sizes and hashes from {@code entries}. Each query is short, because a standby cancels a query that holds up its replay. */
final class EntriesAudit implements Table.Audit {

    /**
     * A hash of all columns. The key comes last, because only it can contain the separator. The hash is the same on all nodes of a shard,
     * which are copies of each other, byte for byte.
     */
    private static final String SIGNATURE = """
            hashtextextended(concat_ws('/', partition, coalesce(md5(%s), '-'), not_before, coalesce(attempts::text, '-'),
                extract(epoch FROM written_at), [[coalesce(extract(epoch FROM expires_at)::text, '-'), ]]<[md5(long_key), ]>key), 0)""";

    private static final String ROWS = """
            SELECT {whole_key}, partition, coalesce(%s, -1), coalesce(md5(%s), ''), coalesce(%s, ''),
                   (extract(epoch FROM written_at) * 1000000)::bigint, %s, value IS NOT NULL AND NOT ({live})
            FROM {table}""";

    private final EntriesLayout layout;
    private final ValuePreview preview;
    private final String rows;
    private final String sum;
    private final String inPartitions;

    EntriesAudit(EntriesLayout layout, Collection<Integer> partitions, boolean withBeginning) {
        ColumnType value = layout.value();
        String signature = SIGNATURE.formatted(value.asWritten("value"));
        this.preview = new ValuePreview(layout.valueType(), withBeginning ? HeldValue.SHOWN : 0);
        this.layout = layout;
        this.rows = layout.fill(
                ROWS.formatted(value.bytes("value"), value.asWritten("value"), preview.sql("value"), signature));
        this.sum = layout.fill("SELECT count(*), coalesce(bit_xor(" + signature + "), 0) FROM {table}");
        this.inPartitions = partitions.isEmpty()
                ? "true"
                : partitions.stream().map(String::valueOf).collect(joining(", ", "partition IN (", ")"));
    }

    @Override
    public List<AuditedRow> page(Connection connection, @Nullable String after, int limit) throws SQLException {
        return read(
                connection,
                within(new Range(after, null), rows, " ORDER BY key LIMIT ?").with(limit));
    }

    @Override
    public List<AuditedRow> rows(Connection connection, Range range) throws SQLException {
        return read(connection, within(range, rows, ""));
    }

    @Override
    public RowsSum sum(Connection connection, Range range) throws SQLException {
        try (PreparedStatement statement = within(range, sum, "").prepare(connection);
                ResultSet row = statement.executeQuery()) {
            row.next();
            return new RowsSum(row.getLong(1), row.getLong(2));
        }
    }

    private Sql within(Range range, String select, String order) {
        Sql sql = layout.withMap(Sql.of(select
                + layout.fill(" WHERE <<map = ? AND >>")
                + inPartitions
                + (range.after() == null ? "" : " AND key > ?")
                + (range.to() == null ? "" : " AND key <= ?")
                + order));
        Stream.of(range.after(), range.to())
                .filter(Objects::nonNull)
                .forEach(bound -> sql.with(layout.keyType(), layout.bound(bound)));
        return sql;
    }

    @Override
    public Map<String, AuditedRow> rows(Connection connection, Collection<String> keys) throws SQLException {
        Map<String, AuditedRow> found = new LinkedHashMap<>();
        keys.forEach(key -> found.put(key, AuditedRow.missing(key)));
        List<Key> possible = keys.stream()
                .map(layout.keyType()::find)
                .flatMap(Optional::stream)
                .toList();
        Sql sql = layout.withKeys(Sql.of(rows + layout.fill(" WHERE {keys}")), possible);
        read(connection, sql).forEach(row -> found.put(row.key(), row));
        return found;
    }

    private List<AuditedRow> read(Connection connection, Sql sql) throws SQLException {
        List<AuditedRow> found = new ArrayList<>();
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                Key key = Objects.requireNonNull(layout.keyType().read(row, 1));
                HeldValue value =
                        new HeldValue(row.getInt(3), row.getString(4), preview.text(row.getString(5), row.getInt(3)));
                found.add(new AuditedRow(
                        key.text(), row.getInt(2), value, row.getLong(6), row.getLong(7), row.getBoolean(8)));
            }
        }
        return found;
    }
}
