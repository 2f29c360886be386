package io.throughline.client.direct;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.fixture.Shop.SHARD;
import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.FaultProxy.Held;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.table.open.Tables;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of attempts and direct writes whose answer never arrives, on a table of ours and on a user's. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class UnansweredWritesTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(50);

    private GridDatabase database;
    private String maps;
    private EmbeddedGrid grid;
    private DirectGrid shards;

    @BeforeAll
    void start(GridDatabase gridDatabase) {
        database = gridDatabase;
        Shop.create(database, "CREATE TABLE orders (id text PRIMARY KEY, state text)");
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + Shop.map("orders"));
        maps = Shop.map("orders");
        shards = DirectGrid.open(database.config(database.yaml() + maps), new SimpleMeterRegistry());
    }

    @AfterAll
    void stop() {
        shards.close();
        grid.close();
    }

    private static HazelcastJsonValue state(String state) {
        return json("{'state':'" + state + "'}");
    }

    private static DirectOperation put(DirectGrid client, String map, String key, String state) {
        return client.map(map, String.class).put(key, state(state));
    }

    private String freshKey(String map) {
        return Stream.generate(() -> UUID.randomUUID().toString())
                .filter(key -> put(shards, map, key, "").shard().equals(SHARD))
                .findFirst()
                .orElseThrow();
    }

    private IMap<String, Object> member(String map) {
        return grid.member(0).getMap(map);
    }

    private List<String> row(String map, String key) {
        String query = map.equals("orders")
                ? "SELECT state FROM shop.orders WHERE id = '%s'"
                : "SELECT value ->> 'state' FROM documents.entries WHERE key = '%s'";
        return database.query(SHARD, query.formatted(key));
    }

    private static void run(DirectOperation operation, @Nullable SentAttempt attempt) {
        assertThat(operation.run(attempt, new Sending(TIMEOUT))).isEqualTo(DirectOutcome.APPLIED);
    }

    private FaultProxy proxy() throws IOException {
        Node primary = database.shards().shard(SHARD).primary();
        return FaultProxy.to(() -> new InetSocketAddress(primary.host(), primary.port()));
    }

    /** Returns a client with an open connection, whose cutoffs are so many seconds ahead. */
    private DirectGrid clientBehind(FaultProxy proxy, String map, int seconds) {
        Map<String, List<String>> hosts = new TreeMap<>(database.hosts());
        hosts.put(SHARD, List.of(proxy.address()));
        DirectGrid client = DirectGrid.open(
                database.config("connections: {socket-timeout: " + seconds + "s, connect-timeout: 1s}\n"
                        + database.yaml(hosts) + database.maps() + maps),
                new SimpleMeterRegistry());
        run(put(client, map, freshKey(map), "warm"), null);
        return client;
    }

    private static CompletableFuture<DirectOutcome> startImpatiently(DirectOperation write) {
        return write.start(null, new Sending(Duration.ofSeconds(2)));
    }

    /** The client loses its connection at once, so it would give up long before the cutoff if it did not wait for that. */
    @ParameterizedTest
    @ValueSource(strings = {"documents", "orders"})
    void a_write_that_has_failed_as_unknown_does_not_overwrite_a_later_put(String map) throws IOException {
        String key = freshKey(map);
        try (FaultProxy proxy = proxy();
                DirectGrid client = clientBehind(proxy, map, 4)) {
            Held held = proxy.holdFrom("throughline.may_write");
            var abandoned = startImpatiently(put(client, map, key, "open"));
            await().until(held::hasBytes);
            proxy.refuseNew(true);
            held.closeClients();
            assertThatThrownBy(abandoned::join).hasCauseInstanceOf(UnknownOutcomeException.class);

            member(map).set(key, state("paid"));
            held.deliver();
            await().until(held::answered);
        }
        assertThat(row(map, key)).containsExactly("paid");
    }

    @Test
    void a_fallback_fails_as_unknown_only_after_the_deadline_of_its_attempt() {
        String key = freshKey("documents");
        try (DirectGrid client = DirectGrid.open(database.config(), new SimpleMeterRegistry())) {
            DirectOperation put = put(client, "documents", key, "open");
            client.finishWrites();
            SentAttempt attempt = put.attempt(Duration.ofSeconds(1));

            assertThatThrownBy(() -> run(put, attempt)).isInstanceOf(UnknownOutcomeException.class);
            assertThatThrownBy(() -> send("documents", key, attempt, "open")).hasMessageContaining("ATTEMPT_OVERTAKEN");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"documents", "orders"})
    void a_delete_waits_for_an_abandoned_insert_whose_commit_waits_for_the_standbys(String map) throws IOException {
        String key = freshKey(map);
        List<Node> standbys = database.shards().shard(SHARD).standbys();
        CompletableFuture<Void> delete;
        try (FaultProxy proxy = proxy();
                DirectGrid client = clientBehind(proxy, map, 2)) {
            member(map).set(freshKey(map), state("warm"));
            standbys.forEach(database.shards()::pause);
            assertThatThrownBy(startImpatiently(put(client, map, key, "open"))::join)
                    .hasCauseInstanceOf(UnknownOutcomeException.class);

            delete = CompletableFuture.runAsync(() -> member(map).delete(key));
            await().pollInterval(Duration.ofMillis(10))
                    .until(() -> !database.query(SHARD, """
                    SELECT pid FROM pg_stat_activity JOIN pg_locks USING (pid)
                    WHERE datname = current_database() AND wait_event IN ('advisory', 'SyncRep')
                      AND relation = 'throughline.writer'::regclass AND mode = 'RowShareLock'""").isEmpty());
        } finally {
            standbys.forEach(database.shards()::resume);
        }
        delete.join();
        assertThat(row(map, key)).doesNotContain("open");
    }

    @Test
    void a_delete_ignores_the_advisory_lock_of_a_session_that_does_not_write_to_its_table() throws SQLException {
        String key = freshKey("documents");
        member("documents").set(key, state("old"));
        try (Connection stranger = database.connect(SHARD);
                Statement statement = stranger.createStatement()) {
            statement.execute(
                    "SELECT pg_advisory_lock_shared(('documents.entries'::regclass::oid::bigint & 262143 | 262144) << 44)");
            member("documents").delete(key);
        }
        assertThat(row("documents", key)).isEmpty();
    }

    @Test
    void a_client_that_is_behind_the_shards_clock_misses_its_cutoff_and_reads_the_clock_again() {
        String key = freshKey("documents");
        run(put(shards, "documents", key, "first"), null);
        DirectOperation put = put(shards, "documents", key, "second");
        ShardClock clock = shards.shardOf(
                        Tables.of(database.config().map("documents").orElseThrow()), put.partition())
                .clock();
        clock.set(clock.now() - 3_600_000, System.nanoTime(), System.nanoTime());

        run(put, null);

        assertThat(row("documents", key)).containsExactly("second");
    }

    private void send(String map, String key, SentAttempt attempt, String state) {
        member(map).set(key, new AttemptEnvelope(attempt.attempt(), state(state)));
    }

    /** The row remembers four operations, so it forgets all that came before these. */
    private void putFiveTimes(String map, String key) {
        IntStream.range(0, 5).forEach(number -> run(put(shards, map, key, "later"), null));
    }

    private void awaitReceipts() {
        await().until(() -> database.query(
                        SHARD, "SELECT throughline.taken_attempts('{}', " + (System.currentTimeMillis() - 500) + ")")
                .contains("{}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"documents", "orders"})
    void a_fallback_on_a_busy_key_is_written_if_and_only_if_its_attempt_was_not(String map) {
        awaitReceipts();
        String key = freshKey(map);
        DirectOperation taken = put(shards, map, key, "taken");
        DirectOperation stuck = put(shards, map, key, "stuck");
        SentAttempt ofTaken = taken.attempt(TIMEOUT);
        SentAttempt ofStuck = stuck.attempt(TIMEOUT);
        send(map, key, ofTaken, "taken");
        putFiveTimes(map, key);

        run(taken, ofTaken);
        assertThat(row(map, key)).containsExactly("later");
        run(stuck, ofStuck);
        assertThat(row(map, key)).containsExactly("stuck");
        assertThatThrownBy(() -> send(map, key, ofStuck, "stuck")).hasMessageContaining("ATTEMPT_REPEATED");
    }

    /** The first statement does what a failover does, and the second stands for a member of 0.4.0 that has just left. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM throughline.receipt; DELETE FROM throughline.receipt_writer",
                "INSERT INTO throughline.writer VALUES (gen_random_uuid(), 'earlier:5701', 0, true, NULL, now())"
            })
    void receipts_that_may_be_incomplete_decide_nothing(String gap) {
        awaitReceipts();
        String key = freshKey("orders");
        DirectOperation put = put(shards, "orders", key, "doubtful");
        SentAttempt attempt = put.attempt(TIMEOUT);
        putFiveTimes("orders", key);
        database.execute(SHARD, gap);
        awaitReceipts();

        assertThatThrownBy(() -> run(put, attempt)).hasMessageContaining("[UNKNOWN ATTEMPT_REPEATED]");
        assertThat(row("orders", key)).containsExactly("later");
    }

    @Test
    void a_receipt_is_purged_after_a_minute() {
        database.execute(SHARD, """
                INSERT INTO throughline.receipt SELECT extract(epoch FROM now()) * 1000 - age, ARRAY[age]
                FROM unnest('{1, 58000}'::bigint[]) AS age""");

        await().untilAsserted(() -> assertThat(
                        database.query(SHARD, "SELECT ids[1] FROM throughline.receipt WHERE ids[1] IN (1, 58000)"))
                .containsExactly("1"));
    }
}
