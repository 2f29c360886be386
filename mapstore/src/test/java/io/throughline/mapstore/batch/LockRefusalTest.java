package io.throughline.mapstore.batch;

import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.sql.Connection;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.PGConnection;

/** A write that has waited for a lock for a third of write.timeout is refused, and its error names the lock's holder. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class LockRefusalTest {

    private static final String SHARD = "shard-1";

    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private IMap<String, String> kv;
    private Connection psql;
    private int pid;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + "write: {timeout: 9s}\n");
        client = grid.newClient();
        kv = client.getMap("kv");
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    @BeforeEach
    void begin() throws Exception {
        psql = grid.database().connect(SHARD);
        pid = psql.unwrap(PGConnection.class).getBackendPID();
        execute("SET application_name = 'psql'");
        psql.setAutoCommit(false);
    }

    @AfterEach
    void end() throws Exception {
        psql.close();
    }

    private void execute(String sql) throws Exception {
        try (Statement statement = psql.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void the_error_names_the_session_that_has_selected_shared_updated_or_inserted_the_row() throws Exception {
        List<String> keys = grid.keysOn(grid.member(0), SHARD, "row", 4);
        String selected = keys.get(0);
        String shared = keys.get(1);
        String updated = keys.get(2);
        String inserted = keys.get(3);
        List.of(selected, shared, updated).forEach(key -> kv.set(key, "before"));
        execute("SELECT FROM kv.entries WHERE key = '" + selected + "' FOR UPDATE");
        String share = "SELECT FROM kv.entries WHERE key = '" + shared + "' FOR SHARE";
        execute(share);
        // After a second session has shared the row, the row names a group of transactions.
        grid.database().execute(SHARD, share);
        assertPutsAreRefused(List.of(selected, shared));
        psql.rollback();

        execute("UPDATE kv.entries SET value = 'by hand' WHERE key = '" + updated + "'");
        int partition = client.getPartitionService().getPartition(inserted).getPartitionId();
        execute("INSERT INTO kv.entries (key, partition, value, written_at) VALUES ('" + inserted + "', " + partition
                + ", 'by hand', now())");
        CompletableFuture<Void> delete =
                CompletableFuture.runAsync(() -> kv.delete(updated), task -> new Thread(task).start());
        // The member already knows the selected row from its first refusal.
        execute("SELECT FROM kv.entries WHERE key = '" + selected + "' FOR UPDATE");
        assertPutsAreRefused(List.of(inserted, selected));
        assertThatThrownBy(() -> resultOf(delete))
                .hasMessageContaining("[REFUSED ROW_LOCKED] remove of key '" + updated)
                .hasMessageContaining("session " + pid);
        psql.rollback();

        kv.delete(updated);
        List.of(selected, shared, inserted).forEach(key -> kv.set(key, "after"));
        assertThat(keys.stream().map(kv::get)).containsExactly("after", "after", null, "after");
    }

    private void assertPutsAreRefused(List<String> keys) {
        Map<String, CompletableFuture<Void>> puts = new HashMap<>();
        keys.forEach(key -> puts.put(key, kv.setAsync(key, "new").toCompletableFuture()));
        puts.forEach((key, put) -> assertThatThrownBy(() -> resultOf(put))
                .cause()
                .isInstanceOf(HazelcastException.class)
                .hasMessageContaining("[REFUSED ROW_LOCKED] put of key '" + key + "' in map 'kv'")
                .hasMessageContaining("its row is locked by session " + pid + " (user postgres, application psql")
                .hasMessageContaining("idle in transaction, in a transaction for ")
                .hasMessageContaining("Nothing was stored")
                .hasMessageContaining("SELECT pg_terminate_backend(" + pid + ")"));
    }

    @Test
    void the_error_names_the_table_in_which_a_foreign_key_needs_a_lock() throws Exception {
        String key = grid.keysOn(grid.member(0), SHARD, "referred-to", 1).get(0);
        kv.set(key, "before");
        execute("CREATE TABLE kv.orders (key text COLLATE \"C\" REFERENCES kv.entries ON DELETE CASCADE)");
        execute("INSERT INTO kv.orders VALUES ('" + key + "')");
        psql.commit();
        execute("SELECT FROM kv.orders FOR UPDATE");
        assertThatThrownBy(() -> kv.delete(key))
                .hasMessageContaining("[REFUSED ROW_LOCKED] remove of key '" + key)
                .hasMessageContaining("\"kv\".\"orders\"");
        execute("DROP TABLE kv.orders");
        psql.commit();
    }

    @Test
    void the_error_names_the_session_that_has_locked_the_table() throws Exception {
        execute("LOCK TABLE kv.entries IN SHARE MODE");
        assertThatThrownBy(() -> kv.set(grid.keyOn(grid.member(0), SHARD), "new"))
                .hasMessageContaining("[REFUSED ROW_LOCKED]")
                .hasMessageContaining("table \"kv\".entries is locked by session " + pid);
    }
}
