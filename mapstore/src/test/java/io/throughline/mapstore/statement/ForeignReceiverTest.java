package io.throughline.mapstore.statement;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.client.direct.Sending;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.fixture.OneServerGrid;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;

/** Under {@code ANY 1 (*)} every receiver of the WAL can release a commit, but only a physical standby may acknowledge a write. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class ForeignReceiverTest {

    private HandMadeServer primary;
    private HandMadeServer standby;
    private OneServerGrid grid;

    @BeforeAll
    void start() {
        primary = HandMadeServer.start("wal_level = logical", "synchronous_standby_names = 'ANY 1 (*)'");
        standby = primary.standby("standby");
        grid = new OneServerGrid(primary, "connections: {socket-timeout: 3s}\n");
        grid.execute("GRANT pg_read_all_stats TO throughline");
    }

    @AfterAll
    void stop() {
        try {
            grid.close();
        } finally {
            standby.close();
            primary.close();
        }
    }

    private void putDirectly(String key, String value) {
        grid.direct("kv").put(key, value).run(null, new Sending(Duration.ofSeconds(15)));
    }

    private void awaitHealth(boolean writable, String reason) {
        await().untilAsserted(() -> {
            assertThat(grid.health().reason()).contains(reason);
            assertThat(grid.health().writable()).isEqualTo(writable);
        });
    }

    @Test
    void beside_a_standby_an_archiver_is_named_and_writes_go_on() throws SQLException {
        try (Archiver archiver = new Archiver()) {
            awaitHealth(true, archiver.name + " (a WAL archiver)");
            assertThat(grid.health().synchronousStandbys()).isEqualTo(1);
            for (int number = 0; number < 20; number++) {
                grid.map("kv").set("beside", "v" + number);
                putDirectly("beside", "w" + number);
            }
            assertThat(grid.row("beside")).isEqualTo("w19");
        }
    }

    @Test
    void a_write_that_only_an_archiver_has_is_not_acknowledged() throws Exception {
        try (Archiver archiver = new Archiver()) {
            awaitHealth(true, archiver.name);
            String receiver = standby.one("SELECT pid FROM pg_stat_wal_receiver");
            signal("-STOP", receiver);
            try {
                CompletableFuture<Void> put =
                        grid.map("kv").setAsync("frozen", "v").toCompletableFuture();
                assertThatThrownBy(() -> putDirectly("frozen too", "v"))
                        .hasMessageContaining("[UNKNOWN NOT_REPLICATED]");
                assertThatThrownBy(put::join).hasMessageContaining("[UNKNOWN NOT_REPLICATED]");
            } finally {
                signal("-CONT", receiver);
            }
        }
    }

    /** The commit's process is stopped meanwhile, so that the archiver is gone when the write looks at the quorum again. */
    @Test
    void an_archiver_that_releases_a_commit_and_leaves_acknowledges_nothing() throws Exception {
        grid.map("kv").set("warm", "v");
        String receiver = standby.one("SELECT pid FROM pg_stat_wal_receiver");
        signal("-STOP", receiver);
        try {
            CompletableFuture<Void> put =
                    grid.map("kv").setAsync("released", "v").toCompletableFuture();
            String waiting =
                    "SELECT coalesce(min(pid), 0) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE '%COMMIT'";
            String backend = await().pollInterval(Duration.ofMillis(10))
                    .until(() -> primary.one(waiting), pid -> !pid.equals("0"));
            signal("-STOP", backend);
            try (Archiver archiver = new Archiver()) {
                awaitHealth(true, archiver.name);
            } finally {
                signal("-CONT", backend);
            }
            assertThatThrownBy(put::join).hasMessageContaining("[UNKNOWN ");
        } finally {
            signal("-CONT", receiver);
        }
    }

    @Test
    void writes_go_on_after_the_role_has_lost_its_right_to_see_the_standbys() {
        // Long enough for the member to have found that the shard is an ordinary one.
        await().during(Duration.ofMillis(1_500))
                .ignoreExceptions()
                .untilAsserted(() -> grid.map("kv").set("blind", "v"));
        grid.execute("REVOKE pg_read_all_stats FROM throughline");
        try {
            await().ignoreExceptions().untilAsserted(() -> grid.map("kv").set("blind", "w"));
            awaitHealth(false, "GRANT pg_read_all_stats");
        } finally {
            grid.execute("GRANT pg_read_all_stats TO throughline");
        }
    }

    private static void signal(String signal, String pid) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", signal, pid).start().waitFor()).isZero();
    }

    @Test
    void without_a_standby_an_archiver_lets_nothing_be_written() throws SQLException {
        try (Archiver archiver = new Archiver()) {
            assertRefusedWithoutTheStandby(archiver.name + " (a WAL archiver)");
        }
    }

    @Test
    void without_a_standby_a_subscriber_of_another_database_lets_nothing_be_written() {
        primary.execute(
                "postgres",
                "CREATE DATABASE reports",
                "CREATE PUBLICATION everything",
                "SELECT pg_create_logical_replication_slot('reporting', 'pgoutput')");
        primary.execute(
                "reports",
                "CREATE SUBSCRIPTION reporting CONNECTION 'host=127.0.0.1 port=" + primary.port()
                        + " dbname=postgres user=postgres password=" + primary.password()
                        + "' PUBLICATION everything WITH (create_slot = false)");
        try {
            assertRefusedWithoutTheStandby("reporting (a logical subscriber)");
        } finally {
            primary.execute("reports", "DROP SUBSCRIPTION reporting");
        }
    }

    /** The primary's catalog does not show such a slot. */
    @Test
    void a_logical_slot_on_a_standby_gets_every_value_of_a_hot_key() {
        String database = grid.database();
        CompletableFuture<?> slot = CompletableFuture.runAsync(
                () -> standby.one(database, "SELECT pg_create_logical_replication_slot('values', 'test_decoding')"));
        await().until(() -> primary.one("SELECT pg_log_standby_snapshot()") != null && slot.isDone());
        slot.join();
        try {
            grid.map("kv").set("hot", "warm");
            IntStream.range(0, 200)
                    .mapToObj(number -> grid.map("kv")
                            .setAsync("hot", "hot value " + number)
                            .toCompletableFuture())
                    .toList()
                    .forEach(CompletableFuture::join);
            String written = primary.one("SELECT pg_current_wal_flush_lsn()");
            await().until(() -> standby.one("SELECT pg_last_wal_replay_lsn() >= '" + written + "'")
                    .equals("t"));

            assertThat(
                            standby.one(
                                    database,
                                    "SELECT count(*) FROM pg_logical_slot_get_changes('values', NULL, NULL) WHERE data LIKE '%hot value%'"))
                    .isEqualTo("200");
        } finally {
            standby.execute(database, "SELECT pg_drop_replication_slot('values')");
        }
    }

    private void assertRefusedWithoutTheStandby(String receiver) {
        standby.stop();
        try {
            awaitHealth(false, receiver);
            assertThat(grid.health().streamingStandbys()).isZero();
            assertThatThrownBy(() -> grid.map("kv").set("alone", "v"))
                    .hasMessageContainingAll("[REFUSED NOT_REPLICATED]", "none of them can take over");
            assertThatThrownBy(() -> putDirectly("alone", "v"))
                    .hasMessageContainingAll("[REFUSED NOT_REPLICATED]", "none of them can take over");
            assertThat(grid.row("alone")).isEqualTo("null");
        } finally {
            standby.startAgain();
        }
        awaitHealth(true, receiver);
    }

    /** Reports what it receives as flushed and replays nothing, as {@code pg_receivewal --synchronous} does. */
    private final class Archiver implements AutoCloseable {

        private final String name = "barman_receive_wal";
        private final Connection connection;
        private final CompletableFuture<Void> receiving;
        private volatile boolean closed;

        Archiver() throws SQLException {
            Properties properties = new Properties();
            PGProperty.USER.set(properties, "postgres");
            PGProperty.PASSWORD.set(properties, primary.password());
            PGProperty.APPLICATION_NAME.set(properties, name);
            PGProperty.REPLICATION.set(properties, "true");
            PGProperty.PREFER_QUERY_MODE.set(properties, "simple");
            PGProperty.ASSUME_MIN_SERVER_VERSION.set(properties, "10");
            connection =
                    DriverManager.getConnection("jdbc:postgresql://" + primary.address() + "/postgres", properties);
            PGReplicationStream wal = connection
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .replicationStream()
                    .physical()
                    .withStartPosition(LogSequenceNumber.valueOf(primary.one("SELECT pg_current_wal_flush_lsn()")))
                    .start();
            receiving = CompletableFuture.runAsync(() -> receive(wal), task -> new Thread(task).start());
        }

        private void receive(PGReplicationStream wal) {
            try {
                while (!closed) {
                    if (wal.readPending() == null) {
                        wal.setFlushedLSN(wal.getLastReceiveLSN());
                        wal.forceUpdateStatus();
                        LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
                    }
                }
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void close() throws SQLException {
            closed = true;
            receiving.join();
            connection.close();
            await().until(() -> !grid.health().reason().contains(name));
        }
    }
}
