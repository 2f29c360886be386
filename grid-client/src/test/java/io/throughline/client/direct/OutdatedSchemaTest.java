package io.throughline.client.direct;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.OwnedGrid;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.mapstore.shard.SchemaVersion;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Members, resilient clients and commands refuse a shard that lacks a schema migration. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class OutdatedSchemaTest {

    private static final String REFUSAL = "shard-1: " + SchemaVersion.OUTDATED;
    private static final String IMPATIENT =
            "connections: {connect-timeout: 1s, socket-timeout: 2s}\nwrite: {timeout: 4s}\n";

    /** Like a restore, this also ends all sessions. */
    private static void undoLastMigration(GridDatabase database) {
        database.execute("shard-1", """
                DROP TABLE throughline.prepared_part;
                DELETE FROM throughline.flyway_schema_history WHERE version IS NULL OR version::int >= 17""");
        database.execute("shard-1", """
                SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
                WHERE datname = current_database() AND usename = 'throughline'""");
    }

    @Test
    void nothing_starts_until_the_shard_is_migrated(GridDatabase database) {
        GridConfig config = database.config(database.yaml() + IMPATIENT);
        SchemaMigration.migrate(config);
        undoLastMigration(database);

        for (ThrowingCallable start : List.<ThrowingCallable>of(
                () -> SchemaCheck.verify(config),
                () -> DirectGrid.open(config, new SimpleMeterRegistry()).close(),
                () -> DirectGrid.openAsUser(config, () -> false, new SimpleMeterRegistry())
                        .close(),
                () -> OwnedGrid.with(config, false, false, OwnedGrid::id))) {
            assertThatThrownBy(start)
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessage("Throughline may not start here:\n  " + REFUSAL);
        }

        SchemaMigration.migrate(config);
        SchemaCheck.verify(config);
    }

    @Test
    void a_newer_schema_is_accepted(GridDatabase database) {
        SchemaMigration.migrate(database.config());
        database.execute("shard-1", """
                CREATE TABLE throughline.newer ();
                ALTER TABLE throughline.committed_batch ADD newer text;
                INSERT INTO throughline.flyway_schema_history
                VALUES (999, '999', 'newer', 'SQL', 'V999__newer.sql', 1, 'throughline_owner', now(), 1, true)""");

        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1);
                DirectGrid client = DirectGrid.open(database.config(), new SimpleMeterRegistry())) {
            String key = grid.keyOn(grid.member(0), "shard-1");
            grid.kv().set(key, "of the member");
            DirectOperation replace = client.map("kv", String.class).replace(key, "of the member", "of the client");

            assertThat(replace.run(null, new Sending(Duration.ofMinutes(1))).applied())
                    .isTrue();
        }
    }

    @Test
    void a_shard_that_comes_back_with_an_old_schema_is_refused_alone_and_serves_once_it_is_migrated(
            GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> yaml + IMPATIENT);
                DirectGrid client =
                        DirectGrid.open(database.config(database.yaml() + IMPATIENT), new SimpleMeterRegistry())) {
            String key = grid.keyOn(grid.member(0), "shard-1");
            DirectMap direct = client.map("kv", String.class);
            List<Runnable> writes = List.of(
                    () -> grid.kv().set(key, "of the member"),
                    () -> direct.put(key, "of the client").run(null, new Sending(Duration.ofSeconds(3))));

            undoLastMigration(database);

            for (Runnable write : writes) {
                await().untilAsserted(() -> assertThatThrownBy(write::run).hasMessageContaining(REFUSAL));
            }
            assertThat(database.query("shard-1", "SELECT value FROM kv.entries"))
                    .isEmpty();
            await().ignoreExceptions()
                    .untilAsserted(() -> grid.kv().set(grid.keyOn(grid.member(0), "shard-2"), "elsewhere"));

            SchemaMigration.migrate(database.config());

            writes.forEach(write -> await().ignoreExceptions().untilAsserted(write::run));
            assertThat(database.query("shard-1", "SELECT value FROM kv.entries"))
                    .containsExactly("of the client");
        }
    }
}
