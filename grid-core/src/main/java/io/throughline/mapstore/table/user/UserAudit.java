package io.throughline.mapstore.table.user;

import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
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
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a user's table for an audit. The hashes of values are made here, because members may hold them as Compact records. */
record UserAudit(Table table, UserLayout layout, boolean withBeginning, ToIntFunction<String> partitionOf)
        implements Table.Audit {

    @Override
    public List<AuditedRow> page(Connection connection, @Nullable String after, int limit) throws SQLException {
        return read(
                connection,
                within(new Range(after, null))
                        .between(
                                "SELECT " + columns(),
                                " ORDER BY " + layout.key().order() + " LIMIT ?")
                        .with(limit));
    }

    @Override
    public List<AuditedRow> rows(Connection connection, Range range) throws SQLException {
        return read(connection, within(range).between("SELECT " + columns(), ""));
    }

    @Override
    public RowsSum sum(Connection connection, Range range) throws SQLException {
        Sql sql = within(range).between("SELECT count(*), coalesce(bit_xor(" + signature() + "), 0)", "");
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet row = statement.executeQuery()) {
            row.next();
            return new RowsSum(row.getLong(1), row.getLong(2));
        }
    }

    @Override
    public Map<String, AuditedRow> rows(Connection connection, Collection<String> keys) throws SQLException {
        Map<String, AuditedRow> found = new LinkedHashMap<>();
        keys.forEach(key -> found.put(key, AuditedRow.missing(key)));
        List<Key> possible = keys.stream()
                .flatMap(key -> layout.keyType().find(key).stream())
                .toList();
        Sql sql = Sql.of(layout.forKeys(columns(), "")).withArray(layout.keyType(), possible);
        read(connection, sql).forEach(row -> found.put(row.key(), row));
        return found;
    }

    private String columns() {
        return layout.readKey() + ", " + layout.document() + ", " + signature();
    }

    /** With the writer's transaction in it, the signature also changes if a row gets an earlier value back. */
    private String signature() {
        return "hashtextextended(concat_ws('/', " + (layout.shape().view() ? "" : "target.xmin, ") + layout.document()
                + ", " + layout.key().sent() + ") COLLATE \"C\", 0)";
    }

    /** A bound was printed from a row, so it is taken as it is, even if no entry can have it as its key. */
    private Sql within(Range range) {
        Sql sql = Sql.of(layout.entries()
                + (range.after() == null
                        ? ""
                        : " AND " + layout.key().value() + " > " + layout.key().bound("?"))
                + (range.to() == null
                        ? ""
                        : " AND " + layout.key().value() + " <= " + layout.key().bound("?")));
        Stream.of(range.after(), range.to())
                .filter(Objects::nonNull)
                .forEach(bound -> sql.with(
                        layout.keyType(),
                        layout.keyType()
                                .fromColumn(
                                        KeyType.of(table.config().keyFormat()).parse(bound))));
        return sql;
    }

    private List<AuditedRow> read(Connection connection, Sql sql) throws SQLException {
        List<AuditedRow> found = new ArrayList<>();
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                String key =
                        Objects.requireNonNull(layout.keyType().read(row, 1)).text();
                found.add(new AuditedRow(
                        key, partitionOf.applyAsInt(key), held(row.getString(2)), 0, row.getLong(3), false));
            }
        }
        return found;
    }

    private HeldValue held(String document) {
        try {
            return HeldValue.of(table.value(document), withBeginning);
        } catch (InvalidRowException noMemberCanHoldIt) {
            return HeldValue.of(document, withBeginning);
        }
    }
}
