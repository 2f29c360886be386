package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.fixture.Folders;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.config.Durability;
import io.throughline.member.MemberCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;

/**
 * Commands against a server that {@code grid-member init} prepared and its replica, with a member that {@code grid-member} runs. As on a
 * managed service, the members' role is not in pg_read_all_stats and the WAL functions raise errors.
 */
@TestInstance(Lifecycle.PER_CLASS)
@ResourceLock(Grids.OWN)
@Tag("soak")
class ExistingServerTest {

    private static final String WAL_FUNCTIONS =
            "pg_current_wal_lsn, pg_current_wal_flush_lsn, pg_last_wal_replay_lsn, pg_stat_get_wal_receiver";

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Path home = Grids.newClosedFolder();
    private final Path config = home.resolve("config");
    private final HandMadeServer server = HandMadeServer.start("max_connections = 40");
    private final HandMadeServer replica = server.standby("replica");

    @BeforeAll
    void start() throws IOException, InterruptedException {
        int port = PortClaims.untilExit(1).get(0);
        Process init = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        Launcher.JVM_OPTIONS,
                        "-cp",
                        System.getProperty("java.class.path"),
                        MemberCommand.class.getName(),
                        "init",
                        "--config=" + config,
                        "--shard=" + server.address(),
                        "--members=127.0.0.1:" + port,
                        "--durability=provider",
                        "--password-file=" + server.passwordFile(),
                        "--open",
                        "--apply")
                .redirectErrorStream(true)
                .start();
        String said = new String(init.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(init.waitFor()).as(said).isZero();
        Path settings = config.resolve("throughline.yaml");
        Files.writeString(
                settings,
                Files.readString(settings).replace(server.address(), server.address() + "\", \"" + replica.address()));
        sql(
                "REVOKE pg_read_all_stats FROM throughline",
                "REVOKE EXECUTE ON FUNCTION " + WAL_FUNCTIONS + " FROM PUBLIC");
        MemberProcess member = MemberProcess.builder(config)
                .home(home.resolve("member"))
                .port(port)
                .jvmOption(Launcher.JVM_OPTIONS)
                .start();
        started.push(member);
        member.awaitReady(PATIENCE);
    }

    @AfterAll
    void stop() throws Exception {
        try (server;
                replica) {
            closeAll(started);
        } finally {
            Folders.delete(home);
        }
    }

    private static void closeAll(Collection<? extends AutoCloseable> all) throws Exception {
        for (AutoCloseable one : all) {
            one.close();
        }
    }

    private void sql(String... statements) {
        server.execute("throughline", statements);
    }

    private static Result grid(Path folder, String command) {
        return InProcess.grid((command + " --config " + folder).split(" "));
    }

    /** Returns a folder for the commands alone, in which throughline.yaml has these lines instead of its durability. */
    private Path configWith(String lines) throws IOException {
        Path folder = Files.createTempDirectory(home, "config");
        Files.copy(config.resolve("hazelcast.yaml"), folder.resolve("hazelcast.yaml"));
        Files.writeString(folder.resolve("throughline.yaml"), """
                members: 1
                database: {password-file: ../config/secrets/throughline.password}
                maps: {kv: {value-format: text, entry-ttl: row}}
                shards: {shard-1: {hosts: ["%s"]}}
                %s
                """.formatted(server.address(), lines));
        return folder;
    }

    private static void awaitStatus(Path folder, ExitCode exitCode, String... texts) {
        await().untilAsserted(() ->
                assertThat(grid(folder, "status").expect(exitCode).out()).contains(texts));
    }

    @Test
    void status_and_top_say_what_safe_means_with_a_provider_and_miss_no_standby() {
        awaitStatus(config, ExitCode.DONE, "is safe now: " + Durability.PROVIDER.promise(), "can't be seen");

        assertThat(grid(config, "status").out()).doesNotContain("synchronous");
        assertThat(grid(config, "status --json").json().path("durability").asText())
                .isEqualTo("provider");
        assertThat(grid(config, "top").expect(ExitCode.DONE).out()).contains("1 of 1 shards take writes");
    }

    @Test
    void every_command_works_on_one_server() throws IOException {
        Path single = configWith("durability: single");
        awaitStatus(single, ExitCode.DONE, Durability.SINGLE.promise());
        grid(single, "put kv alone here").expect(ExitCode.DONE);

        assertThat(grid(single, "where alone").expect(ExitCode.DONE).out()).contains("primary", "4 bytes: here");
        assertThat(grid(single, "audit").expect(ExitCode.DONE).out()).contains("all agree");
        grid(single, "export kv " + single.resolve("kv.csv")).expect(ExitCode.DONE);
        assertThat(single.resolve("kv.csv")).content().contains("alone,here");
    }

    @Test
    void a_replica_that_hides_its_position_is_compared_but_is_not_blamed_for_being_late() {
        replica.execute("postgres", "SELECT pg_wal_replay_pause()");
        try {
            await().until(() ->
                    replica.one("SELECT pg_get_wal_replay_pause_state()").equals("paused"));
            grid(config, "put kv late 1").expect(ExitCode.DONE);

            assertThat(grid(config, "audit --map kv").expect(ExitCode.FAILED).out())
                    .contains("key late", "may only be behind", "not all could be compared");
        } finally {
            replica.execute("postgres", "SELECT pg_wal_replay_resume()");
        }
        await().untilAsserted(() -> grid(config, "audit --map kv").expect(ExitCode.DONE));
    }

    @Test
    void with_on_degraded_warn_writes_without_a_standby_are_taken_and_are_not_safe() throws IOException {
        JsonNode warn =
                grid(configWith("write: {on-degraded: warn}"), "status --json").json();
        JsonNode refuse = grid(configWith(""), "status --json").json();

        assertThat(warn.path("writesSafe").asBoolean()).isFalse();
        assertThat(warn.at("/shards/0/writable").asBoolean()).isTrue();
        assertThat(refuse.path("writesSafe").asBoolean()).isTrue();
        assertThat(refuse.at("/shards/0/writable").asBoolean()).isFalse();
    }

    @Test
    void an_unlogged_table_is_named() {
        sql("ALTER TABLE blobs.entries SET UNLOGGED");
        try {
            awaitStatus(config, ExitCode.NO, "some are not taken", "blobs.entries is an unlogged table");
        } finally {
            sql("ALTER TABLE blobs.entries SET LOGGED");
            awaitStatus(config, ExitCode.DONE, "is safe now");
        }
    }

    @Test
    void a_policy_that_hides_rows_fails_an_export_and_an_audit_instead_of_shortening_them() {
        sql("ALTER TABLE blobs.entries ENABLE ROW LEVEL SECURITY");
        try {
            assertThat(grid(config, "export blobs " + home.resolve("blobs.csv"))
                            .expect(ExitCode.FAILED)
                            .err())
                    .contains("row-level security");
            assertThat(grid(config, "audit --map blobs").expect(ExitCode.FAILED).out())
                    .contains("row-level security");
        } finally {
            sql("ALTER TABLE blobs.entries DISABLE ROW LEVEL SECURITY");
            awaitStatus(config, ExitCode.DONE, "is safe now");
        }
    }

    @Test
    void an_archiver_in_the_quorum_is_named_and_is_not_counted_as_a_standby() throws IOException, SQLException {
        Properties archiver = new Properties();
        archiver.putAll(Map.of(
                "user", "postgres",
                "password", server.password(),
                "replication", "true",
                "assumeMinServerVersion", "15",
                "preferQueryMode", "simple",
                "ApplicationName", "archiver"));
        LogSequenceNumber position = LogSequenceNumber.valueOf(server.one("SELECT pg_current_wal_flush_lsn()"));
        try (Connection connection =
                DriverManager.getConnection("jdbc:postgresql://" + server.address() + "/", archiver)) {
            var wal = connection
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .replicationStream()
                    .physical()
                    .withStartPosition(position)
                    .start();
            wal.setFlushedLSN(position);
            wal.forceUpdateStatus();
            sql(
                    "GRANT pg_read_all_stats TO throughline",
                    "ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (*)'",
                    "SELECT pg_reload_conf()");

            awaitStatus(configWith(""), ExitCode.DONE, " 1 synchronous standbys", "archiver (a WAL archiver)");
        } finally {
            sql(
                    "REVOKE pg_read_all_stats FROM throughline",
                    "ALTER SYSTEM RESET synchronous_standby_names",
                    "SELECT pg_reload_conf()");
            await().until(() -> server.one("SHOW synchronous_standby_names").isEmpty());
        }
    }

    @Test
    void a_server_whose_connections_are_used_up_is_not_taken_for_a_missing_primary() throws Exception {
        List<Connection> idle = new ArrayList<>();
        try {
            assertThatThrownBy(() -> {
                        while (idle.size() < 100) {
                            idle.add(server.connect("postgres"));
                        }
                    })
                    .hasMessageContaining("too many clients");

            assertThat(grid(config, "status").expect(ExitCode.NO).out())
                    .contains("refuses this command", "max_connections")
                    .doesNotContain("no primary");
        } finally {
            closeAll(idle);
            awaitStatus(config, ExitCode.DONE, "is safe now");
        }
    }

    @Test
    void a_server_that_does_not_admit_this_machine_is_named_with_pg_hba() throws IOException {
        Path rules = server.data().resolve("pg_hba.conf");
        String before = Files.readString(rules);
        try {
            Files.writeString(rules, "host all throughline all reject\n" + before);
            sql("SELECT pg_reload_conf()");

            awaitStatus(config, ExitCode.NO, "refuses this command", "Check that pg_hba.conf admits");
        } finally {
            Files.writeString(rules, before);
            sql("SELECT pg_reload_conf()");
            awaitStatus(config, ExitCode.DONE, "is safe now");
        }
    }
}
