package io.throughline.mapstore.table;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One shard's list of the evictions that applications intend (docs/internals/write-path.md#spring-caches). Stateless. */
public final class IntentRows {

    public static final String TABLE = "throughline.eviction_intent";

    /** An intent that has not been written again for this long is taken to be a dead application's. */
    public static final Duration LEASE = Duration.ofSeconds(10);

    private static final String DUE = "clock_timestamp() + interval '" + LEASE.toSeconds() + " s'";

    /** An intent without the right to its map is left out, because it would fail the others. Its eviction is refused anyway. */
    private static final String WRITE = """
            INSERT INTO throughline.own_eviction_intent
            SELECT *, %s FROM unnest(?::uuid[], ?::text[], ?::text[], ?::text[]) AS given (id, map_schema, map, key)
            WHERE map_schema IN (TABLE throughline.writable_schema) AND %s
            ON CONFLICT (id) DO UPDATE SET due = excluded.due""".formatted(DUE, SqlTerms.MAY_WRITE);

    private static final String CLAIM = """
            UPDATE throughline.own_eviction_intent SET due = %s WHERE id = ANY (ARRAY(
                SELECT id FROM throughline.own_eviction_intent WHERE due < now() AND map_schema = ? AND map = ? FOR UPDATE SKIP LOCKED))
            RETURNING id, key""".formatted(DUE);

    /** @param key as its type prints it, or null for all keys */
    public record Row(UUID id, Table table, @Nullable String key) {}

    private IntentRows() {}

    /** Adds the intents, or renews their leases. */
    public static Sql write(List<Row> rows) {
        return Sql.of(WRITE)
                .withArray("uuid", rows.stream().map(Row::id).toArray(UUID[]::new))
                .withArray(
                        "text",
                        rows.stream().map(row -> row.table().config().schema()).toArray(String[]::new))
                .withArray("text", rows.stream().map(row -> row.table().map()).toArray(String[]::new))
                .withArray("text", rows.stream().<@Nullable String>map(Row::key).toArray(String[]::new));
    }

    public static Sql delete(List<UUID> ids) {
        return Sql.of("DELETE FROM throughline.own_eviction_intent WHERE id = ANY (?::uuid[])")
                .withArray("uuid", ids.toArray(UUID[]::new));
    }

    public static List<String> mapsWithOverdue(Connection connection) throws SQLException {
        return Queries.column(connection, "SELECT DISTINCT map FROM throughline.own_eviction_intent WHERE due < now()");
    }

    /** Renews a map's overdue intents and returns them, so that only one application carries each of them out. */
    public static List<Row> claim(Connection connection, Table table) throws SQLException {
        return Queries.prepared(connection, CLAIM, table.config().schema(), table.map())
                .list(row -> new Row(row.getObject(1, UUID.class), table, row.getString(2)));
    }
}
