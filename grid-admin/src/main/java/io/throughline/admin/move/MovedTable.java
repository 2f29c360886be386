package io.throughline.admin.move;

import static java.util.stream.Collectors.joining;

import io.throughline.admin.drift.ShardDescription;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table that sql/map has made, as the catalog describes it. COPY takes no parameters, so its conditions hold keys as constants.
 *
 * @param name as it stands in SQL
 * @param columns in the order of their names, which is the same on all shards
 * @param version changes when the table is replaced or rewritten, and with each trigger, rule or foreign key
 */
record MovedTable(String schema, String name, List<String> primaryKey, List<Column> columns, String version) {

    private static final String ALL = """
            SELECT nspname, quote_ident(nspname) || '.entries',
                ARRAY(SELECT attname::text FROM pg_index, unnest(indkey) WITH ORDINALITY AS part (number, place), pg_attribute
                    WHERE indrelid = entries.oid AND indisprimary AND attrelid = indrelid AND attnum = number ORDER BY place),
                concat_ws(' ', entries.oid, relfilenode, relhasrules, relhassubclass,
                    ARRAY(SELECT (oid, xmin, tgenabled) FROM pg_trigger WHERE tgrelid = entries.oid ORDER BY oid)),
                ARRAY(SELECT ARRAY[quote_ident(attname), typname || CASE atttypmod WHEN -1 THEN '' ELSE '(' || atttypmod || ')' END, attgenerated::text]
                    FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
                    WHERE attrelid = entries.oid AND attnum > 0 AND NOT attisdropped ORDER BY attname)
            FROM (%s) AS entries JOIN pg_namespace AS schema ON schema.oid = relnamespace
            ORDER BY nspname""".formatted(ShardDescription.MAP_TABLES);

    private static final Set<String> HASHED_TYPES =
            Set.of("text", "bytea", "serialized", "int2", "int4", "int8", "_int8", "uuid", "timestamptz");

    /** What a row needs beside its key and value. */
    private static final int ROW_BYTES = 50;

    private static final long SCANNED_BYTES = 32 << 20;

    record Column(String name, String type, boolean generated) {}

    /**
     * A row's primary key as text.
     *
     * @param map empty unless the table is shared
     */
    record RowKey(String map, String key) {}

    /** The keys after the first one, up to and with the second. Null means no bound. */
    record Range(@Nullable RowKey after, @Nullable RowKey last) {}

    static List<MovedTable> allOn(Session session) throws SQLException {
        return session.query(
                ALL,
                row -> new MovedTable(
                        row.getString(1),
                        row.getString(2),
                        List.of((String[]) row.getArray(3).getArray()),
                        Stream.of((String[][]) row.getArray(5).getArray())
                                .map(column -> new Column(column[0], column[1], !column[2].isEmpty()))
                                .toList(),
                        row.getString(4)));
    }

    boolean isShared() {
        return primaryKey.size() == 2;
    }

    /** Returns an empty text if there is no such column. */
    String typeOf(String column) {
        return columns.stream()
                .filter(each -> each.name().equals(column))
                .map(Column::type)
                .findFirst()
                .orElse("");
    }

    String copiedColumns() {
        return columns.stream()
                .filter(column -> !column.generated())
                .map(Column::name)
                .collect(joining(", "));
    }

    /** PostgreSQL keeps these hashes the same in all versions, because hash partitioning needs that. */
    String hash() {
        return columns.stream()
                .map(column -> column.name() + (HASHED_TYPES.contains(column.type()) ? "" : "::text"))
                .collect(joining(", ", "hash_record_extended(ROW(", "), 0)"));
    }

    /** This expression does not read a large value. */
    String storedBytes() {
        return ROW_BYTES + "::bigint + pg_column_size(key) + coalesce(pg_column_size(value), 0)"
                + (typeOf("long_key").isEmpty() ? "" : " + coalesce(pg_column_size(long_key), 0)");
    }

    private String keyColumns() {
        return String.join(", ", primaryKey);
    }

    private String constant(RowKey key) {
        return "(" + (isShared() ? SqlTerms.literal(key.map()) + ", " : "") + SqlTerms.literal(key.key()) + "::"
                + typeOf("key") + ")";
    }

    String among(Collection<RowKey> keys) {
        return keys.isEmpty()
                ? "false"
                : keys.stream().map(this::constant).collect(joining(", ", "(" + keyColumns() + ") IN (VALUES ", ")"));
    }

    /** An index scan for {@code (map, key) <= (…)} stops only at the end of that map, so the last map gets a condition of its own. */
    List<String> conditionsOf(Range range) {
        RowKey after = range.after();
        RowKey last = range.last();
        String lower = after == null ? "true" : "(" + keyColumns() + ") > " + constant(after);
        if (last == null) {
            return List.of(lower);
        }
        String upper = " AND key <= " + SqlTerms.literal(last.key());
        if (!isShared()) {
            return List.of(lower + upper);
        }
        String map = SqlTerms.literal(last.map());
        return after != null && after.map().equals(last.map())
                ? List.of("map = " + map + " AND key > " + SqlTerms.literal(after.key()) + upper)
                : List.of(lower + " AND map < " + map, "map = " + map + upper);
    }

    /** Returns the next range whose rows have about so many bytes. JSON does not tell its size without being read, so that is a guess. */
    Range rangeAfter(Session session, @Nullable RowKey after, long bytes) throws SQLException {
        String unpacked =
                HASHED_TYPES.contains(typeOf("value")) ? "octet_length(value)" : "10::bigint * pg_column_size(value)";
        String sql = """
                SELECT %s, key::text FROM (
                    SELECT %2$s, sum(least(%3$s + CASE WHEN pg_column_compression(value) IS NULL THEN 0 ELSE %4$s END, %7$s)::integer)
                        OVER (ORDER BY %2$s ROWS UNBOUNDED PRECEDING) AS total
                    FROM %5$s WHERE %6$s) AS rows
                WHERE total >= %7$s LIMIT 1""".formatted(
                        isShared() ? "map" : "''",
                        keyColumns(),
                        storedBytes(),
                        unpacked,
                        name,
                        conditionsOf(new Range(after, null)).get(0),
                        bytes);
        List<RowKey> last = session.query(sql, row -> new RowKey(row.getString(1), row.getString(2)));
        return new Range(after, last.isEmpty() ? null : last.get(0));
    }

    @FunctionalInterface
    interface Part {
        void visit(String condition) throws SQLException;
    }

    /** Covers all possible keys, so the conditions also fit another shard's table. */
    void byKeys(Session session, long bytes, Part part) throws SQLException {
        RowKey after = null;
        do {
            Range range = rangeAfter(session, after, bytes);
            for (String condition : conditionsOf(range)) {
                part.visit(condition);
            }
            after = range.last();
        } while (after != null);
    }

    /** This is faster than {@link #byKeys}, but can miss a row that is updated meanwhile. */
    void byPages(Session session, Part part) throws SQLException {
        byPages(session, SCANNED_BYTES, part);
    }

    /** @param bytes of an average part, with the values that are stored outside its pages */
    void byPages(Session session, long bytes, Part part) throws SQLException {
        long pages = session.number("SELECT pg_relation_size(?::regclass) / current_setting('block_size')::int", name);
        long step = 1 + bytes * pages / Math.max(1, session.number("SELECT pg_table_size(?::regclass)", name));
        long first = 0;
        for (; first + step < pages; first += step) {
            part.visit("ctid >= '(" + first + ",0)' AND ctid < '(" + (first + step) + ",0)'");
        }
        part.visit("ctid >= '(" + first + ",0)'");
    }
}
