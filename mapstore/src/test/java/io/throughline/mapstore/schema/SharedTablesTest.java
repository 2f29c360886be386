package io.throughline.mapstore.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.statement.TableLocks;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.entries.SharedTable;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The table of a pattern, and what happens when throughline.yaml changes over its rows. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SharedTablesTest {

    private static final String KV = "kv: {value-format: text}";
    private static final String ORDERS = "'orders-*': {value-format: text}";
    private static final String SHARD = "shard-1";

    private GridDatabase database;

    @BeforeAll
    void fill(GridDatabase database) {
        this.database = database;
        SchemaMigration.migrate(config(KV, ORDERS, "spare: {value-format: text}", "'spares-*': {value-format: text}"));
        database.execute(SHARD, """
                ALTER TABLE orders_any.entries SET (autovacuum_enabled = false);
                INSERT INTO orders_any.entries (map, key, partition, value, written_at)
                SELECT 'orders-' || n % 20, 'k' || n / 20, 0, 'v', now() FROM generate_series(0, 59) AS n
                UNION ALL SELECT 'orders-gone', 'k', 0, NULL, now();
                ANALYZE orders_any.entries;
                INSERT INTO kv.entries (key, partition, value, written_at) VALUES ('k', 0, 'v', now())""");
    }

    private GridConfig config(String... maps) {
        return database.config(
                database.yaml().replaceFirst("(?s)maps:.*", "maps: {" + String.join(", ", maps) + "}\n"));
    }

    private Connection connectAsMember() throws SQLException {
        GridConfig config = config(KV);
        return new ShardConnections(
                        config.database().name(), config.database().credentials(), config.connections(), "test")
                .primaryOf(config.shards().get(0))
                .getConnection();
    }

    private Table table(String map) {
        return Tables.of(config(ORDERS).map(map).orElseThrow());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                KV + ", " + ORDERS + ", orders-7: {value-format: text, schema: spare}|'orders-7' (now maps.orders-7)",
                KV + ", " + ORDERS
                        + ", 'orders-1*': {value-format: text, schema: spares_any}|'orders-13' (now maps.orders-1*) and 6 more",
                KV + ", '*': {value-format: text, schema: spares_any}|has rows of maps that",
                ORDERS + ", 'k*': {value-format: text, schema: spares_any}|Map 'kv' would seem empty",
                KV
                        + ", one: {value-format: text, schema: orders_any}|was made for a pattern, so maps.one cannot use it",
                "'kv*': {value-format: text, schema: kv}|was made for a single map, so maps.kv* cannot use it",
                "'orders-*': {value-format: text, key-format: long}|as maps.orders-* has key-format long"
            })
    void members_and_clients_refuse_a_file_that_would_hide_rows(String maps, String message) {
        GridConfig config = config(maps);

        assertThatThrownBy(() -> SchemaCheck.verify(config))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining(message);
        assertThatThrownBy(() -> SchemaCheck.placementOfAnyShard(config))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining(message);
    }

    @Test
    void rows_that_nothing_leads_to_any_more_give_a_warning() throws SQLException {
        try (Connection connection = connectAsMember()) {
            StrandedRows unchanged =
                    StrandedRows.on(connection, config(KV, "'ord*': {value-format: text, schema: orders_any}"));
            StrandedRows removed = StrandedRows.on(connection, config("'spares-*': {value-format: text}"));

            assertThat(unchanged).isEqualTo(new StrandedRows(List.of(), List.of()));
            assertThat(removed.refusals()).isEmpty();
            assertThat(removed.warnings())
                    .satisfiesExactly(
                            kv -> assertThat(kv).contains("\"kv\".entries has rows, but no map"),
                            orders -> assertThat(orders).contains("no longer writes through: 'orders-0'"));
        }
    }

    @Test
    void the_maps_that_exist_are_those_with_an_entry() throws SQLException {
        try (Connection connection = connectAsMember()) {
            assertThat(new SharedTable("orders_any").maps(connection))
                    .hasSize(20)
                    .doesNotContain("orders-gone");
            assertThat(new SharedTable("spares_any").maps(connection)).isEmpty();
            assertThat(table("orders-3").estimatedRows(connection)).isEqualTo(3);
        }
    }

    @Test
    void a_locked_row_does_not_lock_the_same_key_of_another_map() throws SQLException {
        Key key = table("orders-1").keyType().find("k0").orElseThrow();
        try (Connection other = database.connect(SHARD);
                Statement lock = other.createStatement();
                Connection connection = connectAsMember()) {
            other.setAutoCommit(false);
            lock.execute("SELECT FROM orders_any.entries WHERE map = 'orders-1' FOR UPDATE");

            // No transaction is a day old, so only the row itself can name a holder.
            Duration waited = Duration.ofDays(1);
            assertThat(new TableLocks(table("orders-1"))
                            .holders(connection, key, waited)
                            .sessions())
                    .hasSize(1);
            assertThat(new TableLocks(table("orders-2"))
                            .holders(connection, key, waited)
                            .sessions())
                    .isEmpty();
        }
    }

    /** A member keeps its plan while a map grows. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_load_searches_the_index_by_map_and_key_although_all_maps_are_small(int count) throws SQLException {
        Table table = table("orders-1");
        List<Key> keys = Collections.nCopies(count, table.keyType().find("k0").orElseThrow());
        String[] parts = table.reads().withSizes(keys).text().split("\\?", -1);
        String load = parts[0] + "$1" + parts[1] + "$2" + parts[2];
        StringBuilder plan = new StringBuilder();
        try (Connection connection = connectAsMember();
                Statement statement = connection.createStatement()) {
            statement.execute("PREPARE load AS " + load);
            try (var rows = statement.executeQuery("EXPLAIN EXECUTE load('{orders-1}', '{k0}')")) {
                while (rows.next()) {
                    plan.append(rows.getString(1)).append('\n');
                }
            }
        }

        assertThat(plan).containsPattern("Index Cond: \\(\\(map = .* AND \\(key = ");
    }
}
