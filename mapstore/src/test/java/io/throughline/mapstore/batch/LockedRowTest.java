package io.throughline.mapstore.batch;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/** Somebody has locked a row in psql, and forgotten it. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class LockedRowTest {

    private static final String SHARD = "shard-1";

    /** With these limits, an operation waits for a lock until the test releases it. */
    private static final String LIMITS =
            "connections: {socket-timeout: 9m}\nwrite: {timeout: 10m}\nread: {timeout: 10m}\n";

    private final List<Duration> latencies = new ArrayList<>();
    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private IMap<String, String> kv;
    private Connection psql;
    private int prefixes;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + LIMITS);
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

    private String query(String sql) throws Exception {
        try (Statement statement = psql.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }

    /** Of other partitions than the key's, on the same shard. */
    private List<String> others(String key, int count) {
        int partition = partition(key);
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> key + "-other-" + number)
                .filter(other -> partition(other) != partition && partition(other) % 2 == 0)
                .limit(count)
                .toList();
    }

    private int partition(String key) {
        return grid.member(0).getPartitionService().getPartition(key).getPartitionId();
    }

    private CompletableFuture<Duration> put(String key, String value) {
        long begin = System.nanoTime();
        return kv.setAsync(key, value)
                .toCompletableFuture()
                .thenApply(done -> Duration.ofNanos(System.nanoTime() - begin));
    }

    private void finish(List<CompletableFuture<Duration>> puts) throws Exception {
        for (CompletableFuture<Duration> put : puts) {
            latencies.add(resultOf(put));
        }
    }

    private void putInGroups(List<String> keys) throws Exception {
        for (int first = 0; first < keys.size(); first += 30) {
            finish(keys.stream().skip(first).limit(30).map(key -> put(key, "v")).toList());
        }
    }

    @Test
    @Tag("soak")
    @Tag("latency")
    void the_other_operations_take_only_a_moment() throws Throwable {
        assertLatencies(2, this::a_locked_row_holds_up_no_other_key);
        assertLatencies(2, this::nor_does_a_row_that_is_inserted_and_not_committed);
        assertLatencies(3, this::nor_do_many_that_are_inserted_and_not_committed);
        assertLatencies(2, this::nor_does_a_row_that_several_share);
        assertLatencies(2, this::a_row_that_somebody_refers_to_is_written);
        assertLatencies(3, this::a_lock_that_a_foreign_key_needs_holds_up_the_others_for_a_moment);
        assertLatencies(3, this::a_put_goes_on_as_soon_as_its_row_is_let_go);
        assertLatencies(4, this::a_table_that_nobody_may_read_holds_up_no_load_of_another_map);
        assertLatencies(2, this::a_locked_table_holds_up_no_other_map);
    }

    private void assertLatencies(int seconds, Executable test) throws Throwable {
        latencies.clear();
        test.execute();
        psql.rollback();
        assertThat(Collections.max(latencies)).isLessThan(Duration.ofSeconds(seconds));
    }

    /** The lane must not wait for the store of one of its partitions. */
    @Test
    void of_a_putAll_the_others_are_written_meanwhile() throws Exception {
        String held = grid.keyOn(grid.member(0), SHARD);
        kv.set(held, "old");
        execute("SELECT key FROM kv.entries WHERE key = '" + held + "' FOR UPDATE");
        Map<String, String> entries = new HashMap<>();
        others(held, 40).forEach(key -> entries.put(key, "new"));
        entries.put(held, "new");
        CompletableFuture<Void> putAll = kv.putAllAsync(entries).toCompletableFuture();
        String written = "SELECT count(*) FROM kv.entries WHERE value = 'new' AND key LIKE '" + held + "-other-%'";
        await().until(() -> query(written).equals("40"));
        assertThat(putAll).isNotDone();
        psql.rollback();
        resultOf(putAll);
        assertThat(kv.getAll(entries.keySet())).isEqualTo(entries);
    }

    private void onlyItsKeyWaits(String key) throws Exception {
        List<String> others = others(key, 340);
        List<CompletableFuture<Duration>> begunWithIt = new ArrayList<>();
        others.subList(0, 20).forEach(other -> begunWithIt.add(put(other, "v")));
        CompletableFuture<Duration> held = put(key, "new");
        others.subList(20, 40).forEach(other -> begunWithIt.add(put(other, "v")));
        finish(begunWithIt);
        putInGroups(others.subList(40, 340));
        assertWaitsUntilRollback(held);
        finish(List.of(put(key, "after")));
        assertThat(grid.database().query(SHARD, "SELECT value FROM kv.entries WHERE key = '" + key + "'"))
                .containsExactly("after");
    }

    private void assertWaitsUntilRollback(CompletableFuture<?> write) throws Exception {
        assertThat(write).isNotDone();
        psql.rollback();
        resultOf(write);
    }

    private String fresh(String prefix) {
        prefixes++;
        return prefix + prefixes + "-";
    }

    private String key(String prefix) {
        return grid.keysOn(grid.member(0), SHARD, fresh(prefix), 1).get(0);
    }

    @Test
    void a_locked_row_holds_up_no_other_key() throws Exception {
        String key = key("selected");
        kv.set(key, "before");
        execute("SELECT FROM kv.entries WHERE key = '" + key + "' FOR UPDATE");
        onlyItsKeyWaits(key);
    }

    /** No look at rows shows it: the others see none. */
    @Test
    void nor_does_a_row_that_is_inserted_and_not_committed() throws Exception {
        String key = key("inserted");
        execute("INSERT INTO kv.entries (key, partition, value, written_at) VALUES ('" + key + "', " + partition(key)
                + ", 'by hand', now())");
        onlyItsKeyWaits(key);
    }

    /** As while an import by SQL runs. What comes to the shard together with their keys must not wait until each of them was asked about. */
    @Test
    void nor_do_many_that_are_inserted_and_not_committed() throws Exception {
        List<String> keys = grid.keysOn(grid.member(0), SHARD, fresh("imported"), 130);
        for (String key : keys.subList(0, 100)) {
            execute("INSERT INTO kv.entries (key, partition, value, written_at) VALUES ('" + key + "', "
                    + partition(key) + ", 'by hand', now())");
        }
        List<CompletableFuture<Duration>> puts =
                keys.stream().map(key -> put(key, "new")).toList();
        finish(puts.subList(100, 130));
        assertThat(puts.subList(0, 100)).noneMatch(CompletableFuture::isDone);
        psql.rollback();
        for (CompletableFuture<Duration> put : puts) {
            resultOf(put);
        }
    }

    /** Then the row names no transaction, but a group of them. */
    @Test
    void nor_does_a_row_that_several_share() throws Exception {
        String key = key("shared");
        kv.set(key, "before");
        try (Connection other = grid.database().connect(SHARD);
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT FROM kv.entries WHERE key = '" + key + "' FOR SHARE");
            execute("SELECT FROM kv.entries WHERE key = '" + key + "' FOR SHARE");
            other.rollback();
            onlyItsKeyWaits(key);
        }
    }

    /** A foreign key's check, say. */
    @Test
    void a_row_that_somebody_refers_to_is_written() throws Exception {
        String key = key("referred");
        kv.set(key, "before");
        execute("SELECT FROM kv.entries WHERE key = '" + key + "' FOR KEY SHARE");
        finish(List.of(put(key, "new")));
    }

    /** Here a row that refers to the deleted one, and goes with it. No look at the map's own table shows it. */
    @Test
    void a_lock_that_a_foreign_key_needs_holds_up_the_others_for_a_moment() throws Exception {
        String key = key("referred-to");
        kv.set(key, "before");
        execute("CREATE TABLE kv.orders (key text COLLATE \"C\" REFERENCES kv.entries ON DELETE CASCADE)");
        execute("INSERT INTO kv.orders VALUES ('" + key + "')");
        psql.commit();
        execute("SELECT FROM kv.orders FOR UPDATE");
        CompletableFuture<Void> delete =
                CompletableFuture.runAsync(() -> kv.delete(key), task -> new Thread(task).start());
        putInGroups(others(key, 90));
        assertWaitsUntilRollback(delete);
        assertThat(query("SELECT count(*) FROM kv.orders")).isEqualTo("0");
        execute("DROP TABLE kv.orders");
        psql.commit();
    }

    @Test
    void a_put_goes_on_as_soon_as_its_row_is_let_go() throws Exception {
        String key = key("released");
        kv.set(key, "before");
        execute("UPDATE kv.entries SET value = 'by hand' WHERE key = '" + key + "'");
        CompletableFuture<Duration> put = put(key, "new");
        assertThatThrownBy(() -> put.get(1, TimeUnit.SECONDS))
                .isInstanceOf(java.util.concurrent.TimeoutException.class);
        psql.commit();
        finish(List.of(put));
        assertThat(kv.get(key)).isEqualTo("new");
    }

    /** As ALTER TABLE locks it. */
    @Test
    void a_table_that_nobody_may_read_holds_up_no_load_of_another_map() throws Exception {
        execute("LOCK TABLE kv.entries IN ACCESS EXCLUSIVE MODE");
        List<CompletableFuture<String>> held = others("unread", 10).stream()
                .map(key -> kv.getAsync(key).toCompletableFuture())
                .toList();
        IMap<String, byte[]> blobs = client.getMap("blobs");
        long begin = System.nanoTime();
        others("read", 10).forEach(blobs::get);
        latencies.add(Duration.ofNanos(System.nanoTime() - begin));
        assertThat(held).noneMatch(CompletableFuture::isDone);
        psql.rollback();
        for (CompletableFuture<String> get : held) {
            assertThat(resultOf(get)).isNull();
        }
    }

    @Test
    void a_locked_table_holds_up_no_other_map() throws Exception {
        String key = key("of-a-locked-table");
        execute("LOCK TABLE kv.entries IN SHARE MODE"); // as CREATE INDEX does
        CompletableFuture<Duration> held = put(key, "new");
        IMap<String, byte[]> blobs = client.getMap("blobs");
        long begin = System.nanoTime();
        for (String other : others(key, 30)) {
            blobs.set(other, new byte[] {1});
        }
        latencies.add(Duration.ofNanos(System.nanoTime() - begin));
        assertWaitsUntilRollback(held);
    }
}
