package io.throughline.mapstore.statement;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.Sending;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.fixture.OneServerGrid;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A server without standbys, and what its administrator can do to settings and tables that would lose writes in silence. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class OneServerTest {

    private HandMadeServer server;
    private OneServerGrid grid;

    @BeforeAll
    void start() {
        server = HandMadeServer.start();
        grid = new OneServerGrid(server, "durability: single\nwrite: {on-degraded: warn}\n");
    }

    @AfterAll
    void stop() {
        try {
            grid.close();
        } finally {
            server.close();
        }
    }

    private static void run(DirectOperation operation) {
        operation.run(null, new Sending(Duration.ofSeconds(15)));
    }

    private static void assertTakesWrites(OneServerGrid grid, String key) {
        await().ignoreExceptions().untilAsserted(() -> {
            grid.map("kv").set(key, "through a member");
            assertThat(grid.row(key)).isEqualTo("through a member");
            run(grid.direct("kv").put(key, "directly"));
            assertThat(grid.row(key)).isEqualTo("directly");
            assertThat(grid.health().writable()).isTrue();
        });
    }

    private static void assertRefusesWrites(OneServerGrid grid, String key, String message, String reason) {
        await().untilAsserted(() -> {
            assertThatThrownBy(() -> grid.map("kv").set(key, "lost"))
                    .hasMessageContainingAll("[REFUSED NOT_REPLICATED]", message);
            assertThatThrownBy(() -> run(grid.direct("kv").put(key, "lost")))
                    .hasMessageContainingAll("[REFUSED NOT_REPLICATED]", message);
            assertThat(grid.health().reason()).contains(reason);
        });
        assertThat(grid.health().writable()).isFalse();
    }

    @Test
    void a_single_server_is_healthy_without_any_right_to_see_replication() {
        assertTakesWrites(grid, "single");
        assertThat(grid.health().reason()).isEmpty();
    }

    @Test
    void a_commit_that_is_not_flushed_is_refused_whatever_on_degraded_says() {
        grid.execute("ALTER DATABASE " + grid.database() + " SET synchronous_commit = off");
        grid.endSessions();
        try {
            assertRefusesWrites(grid, "off", "before it is on disk", "synchronous_commit is off");
        } finally {
            grid.execute("ALTER DATABASE " + grid.database() + " RESET synchronous_commit");
            grid.endSessions();
        }
        assertTakesWrites(grid, "off");
    }

    @Test
    void fsync_must_be_on_for_a_single_server_and_is_left_to_a_provider() {
        try (OneServerGrid managed = new OneServerGrid(server, "durability: provider\n")) {
            grid.execute("ALTER SYSTEM SET fsync = off", "SELECT pg_reload_conf()");
            // On Aurora such functions raise errors.
            managed.execute("REVOKE EXECUTE ON FUNCTION pg_stat_get_wal_senders, pg_get_replication_slots,"
                    + " pg_current_wal_flush_lsn FROM PUBLIC");

            assertRefusesWrites(grid, "fsync", "before it is on disk", "fsync is off");
            assertTakesWrites(managed, "fsync");
            assertThat(managed.health().reason()).isEmpty();
        } finally {
            grid.execute("ALTER SYSTEM RESET fsync", "SELECT pg_reload_conf()");
        }
        assertTakesWrites(grid, "fsync");
    }

    @Test
    void a_shard_that_acknowledges_with_a_warning_says_so_and_is_writable() {
        try (OneServerGrid warning = new OneServerGrid(server, "write: {on-degraded: warn}\n")) {
            assertTakesWrites(warning, "warned");
            assertThat(warning.health().reason())
                    .contains("on one machine only", "set durability to provider or single");
        }
    }

    @Test
    void an_unlogged_table_takes_no_writes_and_other_maps_go_on() {
        assertTakesWrites(grid, "logged");
        grid.execute("ALTER TABLE kv.entries SET UNLOGGED");
        try {
            assertRefusesWrites(grid, "unlogged", "table is unlogged", "ALTER TABLE kv.entries SET LOGGED");
            assertThat(grid.row("unlogged")).isEqualTo("null");

            Map<String, CompletableFuture<Void>> puts = new HashMap<>();
            IntStream.range(0, 200)
                    .forEach(number -> List.of("kv", "other")
                            .forEach(map -> puts.put(
                                    map + number,
                                    grid.map(map).setAsync("k" + number, "v").toCompletableFuture())));
            for (int number = 0; number < 200; number++) {
                requireNonNull(puts.get("other" + number)).join();
                assertThatThrownBy(requireNonNull(puts.get("kv" + number))::join)
                        .hasMessageContaining("[REFUSED NOT_REPLICATED]");
            }
        } finally {
            grid.execute("ALTER TABLE kv.entries SET LOGGED");
        }
        assertTakesWrites(grid, "unlogged");
    }

    @Test
    void the_partitions_of_a_table_are_checked_too() {
        try (OneServerGrid partitioned = new OneServerGrid(server, "durability: single\n")) {
            partitioned.execute("""
                    ALTER TABLE kv.entries RENAME TO part;
                    CREATE TABLE kv.entries (LIKE kv.part INCLUDING ALL) PARTITION BY HASH (key);
                    ALTER TABLE kv.entries ATTACH PARTITION kv.part FOR VALUES WITH (MODULUS 1, REMAINDER 0);
                    GRANT ALL ON kv.entries TO throughline;
                    CREATE FUNCTION kv.skip() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RETURN NULL; END$$;
                    CREATE TRIGGER skip BEFORE INSERT ON kv.part FOR EACH ROW WHEN (NEW.key = 'skipped') EXECUTE FUNCTION kv.skip()""");
            assertTakesWrites(partitioned, "partitioned");
            assertAltered(() -> partitioned.map("kv").set("skipped", "v"));

            partitioned.execute("ALTER TABLE kv.part SET UNLOGGED");
            assertRefusesWrites(partitioned, "partitioned", "table is unlogged", "ALTER TABLE kv.part SET LOGGED");
        }
    }

    @Test
    void an_upgrade_does_not_queue_behind_a_dump() throws SQLException {
        grid.execute("DELETE FROM throughline.flyway_schema_history WHERE version::int >= 3");
        try (Connection dump = server.connect(grid.database());
                Statement statement = dump.createStatement()) {
            statement.execute("BEGIN; LOCK throughline.grid IN ACCESS SHARE MODE");
            assertThatThrownBy(() -> Throughline.migrate(grid.settings(), null))
                    .hasMessageContaining("such as pg_dump");
        }
        Throughline.migrate(grid.settings(), null);
    }

    @Test
    void a_write_that_a_trigger_skips_or_changes_is_not_acknowledged() {
        grid.map("kv").set("kept", "before");
        grid.execute("""
                CREATE FUNCTION kv.meddle() RETURNS trigger LANGUAGE plpgsql AS $$
                BEGIN
                    IF TG_OP = 'DELETE' OR NEW.value = 'skipped' THEN RETURN NULL; END IF;
                    NEW.value := lower(NEW.value);
                    RETURN NEW;
                END $$;
                CREATE TRIGGER meddle BEFORE INSERT OR UPDATE OR DELETE ON kv.entries
                FOR EACH ROW EXECUTE FUNCTION kv.meddle()""");
        try {
            assertAltered(() -> grid.map("kv").set("a", "skipped"));
            assertAltered(() -> grid.map("kv").set("b", "CHANGED"));
            assertAltered(() -> grid.map("kv").delete("kept"));
            assertAltered(() -> run(grid.direct("kv").put("c", "skipped")));
            assertAltered(() -> run(grid.direct("kv").put("d", "CHANGED")));
            assertThat(grid.map("kv").get("b")).isEqualTo("changed");
            assertTakesWrites(grid, "left alone");
        } finally {
            grid.execute("DROP FUNCTION kv.meddle() CASCADE");
        }
    }

    @Test
    void a_delete_that_a_rule_skips_is_not_acknowledged() {
        grid.map("other").set("kept", "before");
        grid.execute("CREATE RULE keep AS ON DELETE TO other.entries DO INSTEAD NOTHING");
        try {
            assertAltered(() -> grid.map("other").delete("kept"));
        } finally {
            grid.execute("DROP RULE keep ON other.entries");
        }
    }

    private static void assertAltered(ThrowingCallable write) {
        assertThatThrownBy(write).hasMessageContainingAll("[UNKNOWN WRITE_ALTERED]", "trigger or a rule");
    }

    @Test
    void a_row_that_a_policy_hides_is_an_error_and_not_an_absent_key() {
        grid.map("kv").set("hidden", "there");
        grid.map("kv").evict("hidden");
        grid.execute("ALTER TABLE kv.entries ENABLE ROW LEVEL SECURITY");
        try {
            assertThatThrownBy(() -> grid.map("kv").get("hidden"))
                    .hasMessageContainingAll("DATABASE_REFUSED", "row-level security");
            assertThatThrownBy(() -> grid.map("kv").delete("hidden")).hasMessageContaining("row-level security");
            assertThat(grid.health().reason()).contains("ALTER TABLE kv.entries DISABLE ROW LEVEL SECURITY");
        } finally {
            grid.execute("ALTER TABLE kv.entries DISABLE ROW LEVEL SECURITY");
        }
        assertThat(grid.map("kv").get("hidden")).isEqualTo("there");
    }

    @Test
    void sessions_read_committed_rows_whatever_the_database_prefers() {
        grid.execute(
                "ALTER DATABASE " + grid.database() + " SET default_transaction_isolation = serializable",
                "ALTER TABLE other.entries ADD CONSTRAINT isolation"
                        + " CHECK (current_setting('transaction_isolation') = 'read committed') NOT VALID");
        grid.endSessions();
        try {
            grid.map("other").set("isolation", "through a member");
            run(grid.direct("other").put("isolation", "directly"));
        } finally {
            grid.execute(
                    "ALTER DATABASE " + grid.database() + " RESET default_transaction_isolation",
                    "ALTER TABLE other.entries DROP CONSTRAINT isolation");
        }
    }

    @Test
    void every_table_can_be_published_and_a_second_start_changes_nothing() {
        grid.execute("CREATE PUBLICATION changes FOR ALL TABLES", "UPDATE throughline.grid SET shard = shard");
        assertThat(server.one(grid.database(), """
                        SELECT coalesce(string_agg(oid::regclass::text, ', '), '') FROM pg_class
                        WHERE relkind = 'r' AND relpersistence = 'p' AND relowner = 'throughline_owner'::regrole AND relreplident <> 'f'
                          AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = pg_class.oid AND indisprimary)""")).isEmpty();

        grid.execute("""
                CREATE FUNCTION kv.complain() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RAISE 'a start has written'; END$$;
                CREATE TRIGGER complain BEFORE INSERT OR UPDATE ON throughline.grid EXECUTE FUNCTION kv.complain()""");
        try {
            Throughline.migrate(grid.settings(), null);
        } finally {
            grid.execute("DROP FUNCTION kv.complain() CASCADE", "DROP PUBLICATION changes");
        }
    }
}
