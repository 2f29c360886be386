package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.row.ColumnType;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import io.throughline.mapstore.table.ClearMarks;
import io.throughline.mapstore.table.CursorScans;
import io.throughline.mapstore.table.ReadTime;
import io.throughline.mapstore.table.RowSummary;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The table {@code entries} that {@code sql/map} creates for each map. A row whose value is null is a tombstone. */
public final class EntriesTable implements Table {

    private final GridMapConfig config;
    private final EntriesLayout layout;
    private final Batches batches;
    private final DirectWrites directWrites;
    private final Reads reads;
    private final @Nullable Ends ends;

    public EntriesTable(GridMapConfig config) {
        this.config = config;
        this.layout = new EntriesLayout(
                config.table(),
                config.isPlain() ? KeyType.withLongKeys(config.keyFormat()) : KeyType.of(config.keyFormat()),
                ValueType.of(config.valueFormat()),
                config.sharesTable() ? config.name() : null,
                config.rowsExpire(),
                config.isPlain());
        this.batches = new EntriesBatches(layout);
        this.directWrites = new EntriesDirectWrites(layout);
        this.reads = new EntriesReads(layout);
        this.ends = config.rowsExpire() ? new EntriesEnds(layout, config.name()) : null;
    }

    @Override
    public GridMapConfig config() {
        return config;
    }

    @Override
    public boolean has(Trait trait) {
        return switch (trait) {
            case COMPUTED_ROWS, PARTIAL_PUTS, CONSTRAINTS, CHANGING_COLUMNS -> false;
            case ROW_ENDS -> layout.rowsExpire();
            case PLAIN -> layout.plain();
            case CHANGE_NOTES -> config.isWatched();
        };
    }

    @Override
    public KeyType keyType() {
        return layout.keyType();
    }

    @Override
    public ValueType valueType() {
        return layout.valueType();
    }

    /** Returns the columns that the table must have, each with its type as PostgreSQL's {@code format_type} names it. */
    public Map<String, String> columns() {
        Map<String, String> columns = new LinkedHashMap<>();
        columns.put("key", layout.key().sqlName());
        columns.put("partition", "smallint");
        columns.put("value", valueType().declaredType());
        columns.put("not_before", "bigint");
        columns.put("attempts", "bigint[]");
        columns.put("written_at", "timestamp with time zone");
        if (config.rowsExpire()) {
            columns.put("expires_at", "timestamp with time zone");
        }
        if (layout.hasOwnLifetime()) {
            columns.put("lifetime", "bigint[]");
        }
        if (layout.plain()) {
            columns.put("ttl_ms", "bigint");
            columns.put("max_idle_ms", "bigint");
            columns.put("ttl_start", "timestamp with time zone");
            columns.put("long_key", "bytea");
        }
        return columns;
    }

    @Override
    public Batches batches() {
        return batches;
    }

    @Override
    public DirectWrites directWrites() {
        return directWrites;
    }

    @Override
    public Reads reads() {
        return reads;
    }

    @Override
    public Ends ends() {
        return Objects.requireNonNull(ends, "the map lacks entry-ttl: row");
    }

    @Override
    public Lifetimes lifetimes() {
        return new EntriesLifetimes(layout, config.name());
    }

    @Override
    public Map<Key, Key> wholeKeys(Connection connection, List<Key> digests) throws SQLException {
        return layout.longKeys().read(connection, digests);
    }

    /** Tells whether a fill with this time would be stored. */
    public boolean isUnchanged(Connection connection, Key key, ReadTime read) throws SQLException {
        Sql cleared = ClearMarks.lastOf(this);
        Sql sql = Sql.of(layout.fill(
                        "SELECT (%s >= ? AND timestamptz 'epoch' + ? * interval '1 microsecond' > greatest(%s,"
                                        .formatted(SqlTerms.NOW_MICROS, cleared.text())
                                + " (SELECT written_at FROM {table} WHERE <<map = ? AND >>key = ?::{key})))::int"))
                .with(read.reached())
                .with(read.earliest())
                .withParametersOf(cleared);
        return layout.withKey(sql, key).number(connection) == 1;
    }

    /** Returns the next keys that have entries, in the order of the index. The first page follows null. */
    public List<Key> keysAfter(Connection connection, @Nullable Key last, int limit) throws SQLException {
        Sql sql =
                layout.withMap(Sql.of(layout.fill("SELECT {whole_key} FROM {table} AS row WHERE <<map = ? AND >>{live}"
                        + (last == null ? "" : " AND key > ?::{key}") + " ORDER BY row.key LIMIT ?")));
        try (PreparedStatement statement = (last == null ? sql : sql.with(keyType(), last))
                        .with(limit)
                        .prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            List<Key> keys = new ArrayList<>();
            while (rows.next()) {
                keys.add(Objects.requireNonNull(keyType().read(rows, 1)));
            }
            return keys;
        }
    }

    @Override
    public Locks locks() {
        return new EntriesLocks(layout);
    }

    @Override
    public Pages pages() {
        return new EntriesPages(layout);
    }

    @Override
    public Tombstones tombstones() {
        return new EntriesPages(layout);
    }

    @Override
    public Export export() {
        return new EntriesExport(layout);
    }

    @Override
    public Scans scans(int pieceBytes) {
        return new CursorScans(this, new EntriesScans(layout, null), pieceBytes);
    }

    @Override
    public Audit audit(Collection<Integer> partitions, boolean withBeginning, ToIntFunction<String> partitionOf) {
        return new EntriesAudit(layout, partitions, withBeginning);
    }

    @Override
    public long estimatedRows(Connection connection) throws SQLException {
        if (config.sharesTable()) {
            return new SharedTable(config.schema()).estimatedRows(connection, map());
        }
        return Table.super.estimatedRows(connection);
    }

    @Override
    public boolean hasExpiryColumn(Connection connection) throws SQLException {
        Sql sql = Sql.of("SELECT FROM pg_attribute WHERE attrelid = ?::regclass AND attname = 'expires_at'")
                .with(name());
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet row = statement.executeQuery()) {
            return row.next();
        }
    }

    @Override
    public Optional<RowSummary> lookUp(Connection connection, String key, int characters) throws SQLException {
        Optional<Key> checked = keyType().find(key);
        if (checked.isEmpty()) {
            return Optional.empty();
        }
        ColumnType value = layout.value();
        ValuePreview preview = new ValuePreview(valueType(), characters);
        String text =
                """
                SELECT partition, value IS NULL, coalesce(%s, 0), written_at, coalesce(%s, ''), value IS NOT NULL AND NOT ({live})
                    [[, CASE WHEN value IS NOT NULL AND isfinite(expires_at) THEN expires_at END]]<[, %s]><|, %s|>
                FROM {table} WHERE <<map = ? AND >>key = ?""".formatted(value.bytes("value"), preview.sql("value"), EntriesExport.MAX_IDLE, OwnLifetime.MAX_IDLE);
        Sql sql = layout.withKey(Sql.of(layout.fillForAnyRelease(connection, text)), checked.get());
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet row = statement.executeQuery()) {
            if (!row.next()) {
                return Optional.empty();
            }
            Timestamp expiresAt = layout.rowsExpire() ? row.getTimestamp(7) : null;
            return Optional.of(new RowSummary(
                    row.getInt(1),
                    row.getBoolean(2),
                    row.getLong(3),
                    row.getTimestamp(4).toInstant(),
                    preview.text(row.getString(5), row.getLong(3)),
                    expiresAt == null ? null : expiresAt.toInstant(),
                    row.getBoolean(6),
                    layout.rowsExpire() && !row.getBoolean(2) ? row.getLong(8) : 0));
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EntriesTable that && config.equals(that.config);
    }

    /** Every operation is hashed on its way into a batch, and a string caches its hash. */
    @Override
    public int hashCode() {
        return config.name().hashCode();
    }

    @Override
    public String toString() {
        return name();
    }
}
