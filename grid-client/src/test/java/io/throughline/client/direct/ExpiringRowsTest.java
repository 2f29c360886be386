package io.throughline.client.direct;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tables that were switched to entry-ttl: row while a client was open. No member runs, so expired rows stay. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExpiringRowsTest {

    private static final String MAPS = """
              codes: {value-format: text, entry-ttl: %1$s}
              "carts-*": {value-format: text, entry-ttl: %1$s}
            """;
    private static final Duration HOUR = Duration.ofHours(1);

    private GridDatabase database;
    private DirectGrid before;
    private DirectGrid after;

    @BeforeAll
    void switchTheTables(GridDatabase database) {
        this.database = database;
        SchemaMigration.migrate(config("memory"));
        before = DirectGrid.open(config("memory"), new SimpleMeterRegistry());
        run(before.map("codes", String.class).put("old", "kept"));
        assertThatThrownBy(() -> DirectGrid.open(config("row"), new SimpleMeterRegistry()))
                .hasMessageContainingAll("has no column expires_at", "grid-member migrate");
        database.execute("shard-2", """
                INSERT INTO throughline.writer (member, address) VALUES (gen_random_uuid(), 'there:5701')""");
        // The index of a table of this size is built apart.
        database.execute("shard-2", """
                INSERT INTO codes.entries (key, partition, written_at) SELECT 'gone-' || number, 0, now() FROM generate_series(1, 30000) AS number""");
        SchemaMigration.migrate(config("row"));
        SchemaMigration.migrate(config("row"));
        after = DirectGrid.open(config("row"), new SimpleMeterRegistry());
        DirectOperation early = IntStream.range(0, 100)
                .mapToObj(number -> after.map("codes", String.class).put("early-" + number, "v", HOUR))
                .filter(put -> put.shard().equals("shard-2"))
                .findFirst()
                .orElseThrow();
        assertThatThrownBy(() -> run(early)).hasMessageContainingAll("[REFUSED EXPIRY_UNSUPPORTED]", "there:5701");
        database.execute("shard-2", "UPDATE throughline.writer SET fenced = true");
        SchemaMigration.migrate(config("row"));
    }

    @AfterAll
    void close() {
        before.close();
        after.close();
    }

    private GridConfig config(String entryTtl) {
        return database.config(database.yaml() + MAPS.formatted(entryTtl));
    }

    private static DirectOutcome run(DirectOperation operation) {
        return operation.run(null, new Sending(Duration.ofMinutes(1)));
    }

    private long rows(String schema, String key, String condition) {
        return database.sum(
                "SELECT count(*) FROM %s.entries WHERE key = '%s' AND %s".formatted(schema, key, condition));
    }

    @Test
    void an_expired_row_is_absent_for_conditional_writes() {
        Map.of("codes", "codes", "carts-1", "carts_any").forEach((name, schema) -> {
            DirectMap map = after.map(name, String.class);
            run(map.put("k", "first", HOUR));
            assertThat(rows(schema, "k", "round(extract(epoch FROM expires_at - written_at) / 60) = 60"))
                    .isOne();
            assertThat(run(map.putIfAbsent("k", "second")).current()).isEqualTo("first");

            for (String shard : database.hosts().keySet()) {
                database.execute(shard, "UPDATE " + schema + ".entries SET expires_at = '2000-01-01' WHERE key = 'k'");
            }

            assertThat(run(map.replace("k", "first", "second"))).isEqualTo(new DirectOutcome(false, null));
            assertThat(run(map.putIfAbsent("k", "second", HOUR)).applied()).isTrue();
            assertThat(run(map.replace("k", "second", "third")).applied()).isTrue();
            assertThat(rows(schema, "k", "expires_at IS NULL")).isOne();
        });
    }

    @Test
    void a_client_from_before_the_switch_cannot_leave_an_old_end_on_a_new_value() {
        run(after.map("codes", String.class).put("stale", "ending", HOUR));

        assertThatThrownBy(() -> run(before.map("codes", String.class).put("stale", "permanent")))
                .hasMessageContainingAll("[REFUSED DATABASE_REFUSED]", "writer_needs_entry_ttl_row");
        assertThat(rows("codes", "stale", "value = 'ending'")).isOne();
        assertThat(rows("codes", "old", "value = 'kept' AND expires_at IS NULL"))
                .isOne();
    }

    @Test
    void a_client_from_before_the_switch_reads_no_expired_row() throws SQLException {
        for (String name : List.of("codes", "carts-stale")) {
            DirectOperation put = after.map(name, String.class).put("over", "v", HOUR);
            run(put);
            Table table = Tables.of(config("memory").map(name).orElseThrow());
            Sql read = table.reads()
                    .values(List.of(table.keyType().find("over").orElseThrow()))
                    .between("SELECT count(*) FROM (", ") AS found");
            try (Connection connection = database.connect(put.shard())) {
                assertThat(read.number(connection)).isOne();
                database.execute(
                        put.shard(), "UPDATE " + table.name() + " SET expires_at = '2000-01-01' WHERE key = 'over'");
                assertThat(read.number(connection)).isZero();
            }
            assertThatThrownBy(() -> run(before.map(name, String.class).putIfAbsent("over", "other")))
                    .hasMessageContaining("writer_needs_entry_ttl_row");
        }
    }

    @Test
    void the_switch_leaves_the_index_of_the_purge_and_no_wait_for_members() {
        assertThat(
                        database.sum(
                                "SELECT count(*) FROM pg_index WHERE indexrelid = 'codes.entries_expires_at'::regclass AND indisvalid"))
                .isEqualTo(database.hosts().size());
        assertThat(database.sum("SELECT count(*) FROM pg_constraint WHERE conname = 'writer_needs_restarted_members'"))
                .isZero();
    }

    /** A scan on a standby sets this time. */
    @Test
    void a_scan_judges_expiry_by_the_time_of_the_primary() throws SQLException {
        DirectOperation put = after.map("carts-scanned", String.class).put("scanned", "v", HOUR);
        run(put);
        Table.Scans scans =
                Tables.of(config("row").map("carts-scanned").orElseThrow()).scans(1_000);
        try (Connection connection = database.connect(put.shard());
                Statement statement = connection.createStatement()) {
            assertThat(scans.count(connection)).isOne();
            statement.execute("SELECT set_config('throughline.primary_time', (now() + '2 hours')::text, false)");
            assertThat(scans.count(connection)).isZero();
        }
    }

    @Test
    void only_the_tables_that_need_it_have_the_column() {
        assertThat(
                        database.query(
                                "shard-1",
                                "SELECT table_schema FROM information_schema.columns WHERE table_name = 'entries' AND column_name = 'expires_at'"))
                .containsExactlyInAnyOrder("codes", "carts_any");
    }

    @Test
    void a_client_whose_file_lacks_the_setting_does_not_open() {
        assertThatThrownBy(() -> DirectGrid.open(config("memory"), new SimpleMeterRegistry()))
                .hasMessageContainingAll("its map lacks entry-ttl: row", "docs/guides/expiry.md");
    }

    @Test
    void a_time_to_live_that_would_not_be_kept_is_refused() {
        assertThatThrownBy(() -> after.map("kv", String.class).put("k", "v", HOUR))
                .hasMessageContainingAll("[REFUSED EXPIRY_UNSUPPORTED]", "entry-ttl: row");
        assertThatThrownBy(() -> after.map("codes", String.class).put("k", "v", Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
