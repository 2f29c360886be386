package io.throughline.client.direct;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a client's own reads and writes do when partitions move. No member runs, so nothing is published unless a test does it. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class ClientRoutesTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String SOURCE = "shard-1";
    private static final String RECEIVER = "shard-2";

    /** A proxy may replace a session's name, so {@code shards enable} must find it by this lock. */
    private static final String SESSIONS =
            " FROM pg_stat_activity JOIN pg_locks USING (pid) WHERE datname = current_database() AND (classid, objid) = ("
                    + RoutesTable.CLIENT_LOCK + ")";

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private GridDatabase database;
    private DirectGrid client;
    private DirectMap kv;
    private String key;

    @BeforeEach
    void open(GridDatabase empty) throws SQLException {
        database = empty;
        SchemaMigration.migrate(database.config());
        client = DirectGrid.open(database.config(database.yaml() + "read: {from: standby}\n"), meters);
        kv = client.map("kv", String.class);
        key = keyOn(SOURCE);
        run(kv.put(key, "old"));
        StepwiseMove.enable(database, database.config());
        database.sum("SELECT count(pg_terminate_backend(pid, 60000))" + SESSIONS);
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void calls_wait_for_the_receiver_and_leave_the_sources_copy_alone() throws Exception {
        DirectOperation replace = kv.replace(key, "old", "new");
        SentAttempt attempt = replace.attempt(Duration.ofSeconds(1));
        StepwiseMove move = StepwiseMove.ofAll(database, SOURCE, RECEIVER).decide();
        List<String> copy = database.query(SOURCE, "SELECT entries FROM kv.entries");

        var replaced = CompletableFuture.supplyAsync(() -> replace.run(attempt, new Sending(TIMEOUT)));
        await().until(() -> replaced.isDone() || client.waitingWrites(RECEIVER) == 1);
        assertThat(replaced).isNotDone();
        move.publish();

        assertThat(replaced.get().applied()).isTrue();
        assertThat(database.query(RECEIVER, "SELECT value FROM kv.entries")).containsExactly("new");
        assertThat(database.query(SOURCE, "SELECT entries FROM kv.entries")).isEqualTo(copy);
    }

    @Test
    void a_shard_answers_no_read_of_a_partition_that_it_does_not_serve() throws SQLException {
        String absent = keyOn(SOURCE);
        await().until(() -> {
            assertThat(read(key, 5, TIMEOUT)).isEqualTo("old");
            return meters.get("throughline.client.standby.loads")
                            .tag("shard", SOURCE)
                            .counter()
                            .count()
                    > 0;
        });

        // The client cannot learn of this, so only the statements' own checks can stop it.
        database.execute(SOURCE, "UPDATE throughline.routes SET served = '{}'");

        awaitFailure(() -> read(key, 5, Duration.ofMillis(300)), "a move between shards");
        awaitFailure(() -> read(absent, 1, Duration.ofMillis(300)), "a move between shards");
    }

    @Test
    void the_wait_for_a_switch_is_no_locked_row_and_a_stored_copy_is_not_repeated() throws Exception {
        DirectOperation put = kv.put(key, "first");
        SentAttempt ofFastClock = put.attempt(Duration.ofSeconds(30));
        put.run(ofFastClock, new Sending(TIMEOUT));

        StepwiseMove.ofAll(database, SOURCE, RECEIVER)
                .decide(() -> awaitFailure(
                        () -> kv.remove(key).run(null, new Sending(Duration.ofMillis(400))), "a move between shards"))
                .publish();
        run(kv.put(key, "second"));

        assertThat(put.run(ofFastClock, new Sending(TIMEOUT)).applied()).isTrue();
        assertThat(read(key, 1, TIMEOUT)).isEqualTo("second");
    }

    @Test
    void a_fallback_finds_the_receipt_that_has_stayed_on_the_source() throws Exception {
        DirectOperation put = kv.put(key, "forgotten");
        SentAttempt attempt = put.attempt(Duration.ofSeconds(1));
        for (String shard : List.of(SOURCE, RECEIVER)) {
            database.execute(shard, "INSERT INTO throughline.receipt_writer VALUES (gen_random_uuid(), 0)");
        }
        database.execute(
                SOURCE,
                "INSERT INTO throughline.receipt VALUES (%d, '{%d}')"
                        .formatted(attempt.sentAt(), attempt.attempt().id()));
        for (int times = 0; times < 4; times++) {
            run(kv.replace(key, "old", "old"));
        }
        StepwiseMove.ofAll(database, SOURCE, RECEIVER).decide().publish();

        assertThat(put.run(attempt, new Sending(TIMEOUT)).applied()).isTrue();
        assertThat(read(key, 1, TIMEOUT)).isEqualTo("old");
    }

    @Test
    void a_client_goes_back_when_a_decision_vanishes_but_not_when_a_shard_is_restored() throws Exception {
        String undo = "DELETE FROM throughline.routes; INSERT INTO throughline.routes TABLE throughline.earlier";
        String onReceiver = keyOn(RECEIVER);
        database.hosts()
                .keySet()
                .forEach(shard ->
                        database.execute(shard, "CREATE TABLE throughline.earlier AS TABLE throughline.routes"));
        StepwiseMove.ofAll(database, SOURCE, RECEIVER).decide();
        var found = CompletableFuture.supplyAsync(() -> read(key, 1, TIMEOUT));
        await().until(() -> kv.read(key).shard(), RECEIVER::equals);

        database.execute(SOURCE, "UPDATE kv.entries SET value = 'stayed'; " + undo);
        assertThat(found.get()).isEqualTo("stayed");

        // Only the receiver names the third shard, which shows when the client has heard from the receiver.
        StepwiseMove.ofAll(database, SOURCE, RECEIVER).decide().publish();
        adopt(RECEIVER, RECEIVER, StepwiseMove.placementOn(database, SOURCE).with(third()));
        run(kv.put(key, "moved"));
        await().until(() -> client.shards().contains("shard-3"));
        // In one transaction, the client could reconnect before the old routes are back.
        database.execute(RECEIVER, undo);
        database.execute(RECEIVER, "SELECT pg_terminate_backend(pid, 60000)" + SESSIONS);
        awaitFailure(() -> read(onReceiver, 1, Duration.ofSeconds(1)), "restored from before its move in version 2");
    }

    /** Only the receiver knows of the move, and the new client cannot reach it. */
    @Test
    void a_restored_shard_is_refused_until_a_member_has_served_it() throws Exception {
        client.close();
        adopt(RECEIVER, RECEIVER, movedToReceiver());
        database.execute(SOURCE, Files.readString(Path.of("../docker/pgbackrest/restored.sql")));
        database.execute(RECEIVER, "ALTER TABLE throughline.grid RENAME TO unreachable");
        client = DirectGrid.open(database.config(), meters);
        kv = client.map("kv", String.class);

        String refusal = "shard-1 was restored, and no member has served it since";
        awaitFailure(() -> read(key, 1, Duration.ofMillis(1500)), refusal);
        awaitFailure(() -> kv.put(key, "lost").run(null, new Sending(Duration.ofMillis(1500))), refusal);

        database.execute(SOURCE, "INSERT INTO throughline.writer (member) VALUES (gen_random_uuid())");
        assertThat(read(key, 1, TIMEOUT)).isEqualTo("old");
    }

    private Placement movedToReceiver() throws SQLException {
        Placement before = StepwiseMove.placementOn(database, SOURCE);
        return before.afterMove(before.shardMap().partitionsOf(SOURCE), SOURCE, RECEIVER);
    }

    @Test
    void an_idle_client_learns_that_all_its_shards_are_replaced() throws Exception {
        StepwiseMove.ofAll(database, "shard-2", "shard-1").decide().publish().cleanUp();
        Placement added =
                StepwiseMove.placementOn(database, SOURCE).without(RECEIVER).with(third());
        database.execute(RECEIVER, "UPDATE throughline.grid SET shard = 'shard-3" + RoutesTable.UPGRADE_NOTICE + "'");
        Placement moved = added.afterMove(added.shardMap().partitionsOf(SOURCE), SOURCE, "shard-3");
        adopt(SOURCE, SOURCE, moved);
        adopt(RECEIVER, "shard-3", moved.without(SOURCE));

        await().until(client::shards, List.of("shard-3")::equals);

        run(kv.put(key, "new"));
        assertThat(database.query(RECEIVER, "SELECT value FROM kv.entries")).containsExactly("new");
        await().until(() -> database.query(SOURCE, "SELECT pid" + SESSIONS), List::isEmpty);
        await().until(() -> meters.find("throughline.client.standby.loads")
                .tag("shard", SOURCE)
                .meters()
                .isEmpty());
    }

    /** Returns a new shard on the receiver's servers. */
    private ShardConfig third() {
        return new ShardConfig("shard-3", client.config().shards().get(1).hosts());
    }

    private void adopt(String server, String shard, Placement next) throws SQLException {
        try (Connection connection = database.connect(server)) {
            RoutesTable.prepare(connection, shard, next);
            assertThat(RoutesTable.adopt(connection, next)).isTrue();
        }
    }

    /** The call must never succeed. On a busy machine, its time may end before it has met the cause. */
    private static void awaitFailure(Runnable call, String cause) {
        await().until(() -> {
            try {
                call.run();
            } catch (RefusedException | CompletionException failure) {
                return String.valueOf(failure.getMessage()).contains(cause);
            }
            throw new IllegalStateException("the call has succeeded");
        });
    }

    private String keyOn(String shard) {
        return Stream.generate(() -> UUID.randomUUID().toString())
                .filter(each -> kv.read(each).shard().equals(shard))
                .findFirst()
                .orElseThrow();
    }

    private static void run(DirectOperation operation) {
        assertThat(operation.run(null, new Sending(TIMEOUT)).applied()).isTrue();
    }

    /** Five reads that wait together go to a standby. */
    private @Nullable Object read(String wanted, int times, Duration timeout) {
        QueuedTurns turns = new QueuedTurns();
        var reads = Stream.generate(() -> Objects.requireNonNull(kv.read(wanted).start(new Sending(timeout), turns)))
                .limit(times)
                .toList();
        turns.run();
        return reads.get(0).join().value();
    }
}
