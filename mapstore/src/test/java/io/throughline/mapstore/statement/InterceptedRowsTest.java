package io.throughline.mapstore.statement;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** One batch writes to two tables, of which only one has a trigger. */
@ExtendWith(SharedShards.class)
class InterceptedRowsTest {

    private static final String SHARD = "shard-1";

    @Test
    void a_later_write_to_the_table_without_a_trigger_is_not_taken_for_an_altered_one(GridDatabase database)
            throws Exception {
        GridConfig config = database.config(database.yaml() + "  words: {value-format: text}\n");
        SchemaMigration.migrate(config);
        WriterStamp stamp = new WriterStamp(UUID.randomUUID(), 0);
        database.execute(SHARD, "INSERT INTO throughline.writer (member) VALUES ('" + stamp.member() + "')");
        database.execute(SHARD, """
                CREATE FUNCTION words.skip() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END';
                CREATE TRIGGER skip BEFORE INSERT ON words.entries FOR EACH ROW EXECUTE FUNCTION words.skip()""");
        RowWrite skipped = put(config, "words");
        WriteStatement batch = WriteStatement.of(
                List.of(put(config, "kv"), skipped), CommitGuard.STANDBYS, Duration.ofMinutes(1), BatchRights.ALL);

        try (Connection member = database.connect(SHARD);
                Connection holder = database.connect(SHARD);
                Statement gate = holder.createStatement()) {
            gate.execute("SELECT pg_advisory_lock(1)");
            FutureTask<BatchReply> reply = new FutureTask<>(() -> batch.execute(member, stamp));
            new Thread(reply, "batch").start();
            awaitWaiting(database, 1);
            // The table's lock puts this write between the batch's commit and its look at the rows.
            CompletableFuture<Void> later = CompletableFuture.runAsync(() ->
                    database.execute(SHARD, "BEGIN; LOCK kv.entries; UPDATE kv.entries SET value = 'later'; COMMIT"));
            awaitWaiting(database, 2);
            gate.execute("SELECT pg_advisory_unlock(1)");
            later.join();

            assertThat(reply.get().altered()).containsExactly(skipped.address());
            assertThat(database.query(SHARD, "SELECT value FROM kv.entries")).containsExactly("later");
        }
    }

    private static RowWrite put(GridConfig config, String map) {
        Table table = Tables.of(config.map(map).orElseThrow());
        return new RowWrite(RowAddress.of(Verb.PUT, table, "key", 0, SHARD), new ColumnValue("first", 5), null);
    }

    private static void awaitWaiting(GridDatabase database, int sessions) {
        String waiting =
                "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        await().until(() -> database.sum(waiting) == sessions);
    }
}
