package io.throughline.mapstore.shard;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.internal.WalArchive;
import io.throughline.mapstore.internal.WalArchive.State;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each way in which a real server's archiving stops, as a role with the members' rights sees it. */
@Tag("slow")
class ArchivingTest {

    private static final String WORKS = "test -f %p";

    private HandMadeServer server;

    @BeforeEach
    void start() {
        server = HandMadeServer.start("archive_mode = on", "archive_command = '" + WORKS + "'", "fsync = off");
        server.execute("postgres", "CREATE ROLE members IN ROLE pg_read_all_stats");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void it_follows_the_archiver_through_failures_that_postgresql_counts_and_those_that_it_does_not() {
        shows(State.UNKNOWN, "no WAL file has been completed");
        String first = completeAFile();
        assertThat(shows(State.WORKING, "").lastFile()).isEqualTo(first);

        command("exit 1 # a-secret");
        String second = completeAFile();
        WalArchive failing = shows(State.FAILING, "archiving fails for " + second);
        assertThat(failing.lastFile()).isEqualTo(first);
        assertThat(failing.reason()).doesNotContain("a-secret");

        command(WORKS);
        completeAFile();
        shows(State.WORKING, "");
        command("/bin/true");
        shows(State.OFF, "discards the WAL");
        command("/controller/manager wal-archive %p");
        shows(State.OFF, "until a bucket is named");
        server.execute("postgres", "ALTER DATABASE postgres SET throughline.has_archive = on");
        shows(State.WORKING, "");
        command("");
        shows(State.FAILING, "archive_command is empty");

        server.execute("postgres", "SELECT pg_stat_reset_shared('archiver')");
        command("no-such-program %p");
        completeAFile();
        shows(State.FAILING, "the archiver process has ended");
        assertThat(server.one("SELECT failed_count FROM pg_stat_archiver")).isEqualTo("0");

        server.execute("postgres", "REVOKE SELECT ON pg_stat_archiver FROM PUBLIC");
        shows(State.UNKNOWN, "permission denied for view pg_stat_archiver");
    }

    @Test
    void a_role_that_cannot_see_the_archiver_trusts_it_only_while_no_file_waits() throws SQLException {
        server.execute("postgres", "REVOKE pg_read_all_stats FROM members");
        shows(State.UNKNOWN, "GRANT pg_read_all_stats TO members");
        completeAFile();
        shows(State.WORKING, "");

        server.stop();
        server.configure("archive_command = 'no-such-program %p'");
        server.startAgain();
        completeAFile();
        assertThat(look().state()).isEqualTo(State.UNKNOWN);
        assertThat(look().reason()).contains("completed WAL waits", "GRANT pg_read_all_stats TO members");

        // This view lets ten minutes pass.
        server.execute(
                "postgres",
                """
                CREATE VIEW public.pg_stat_archiver AS
                SELECT last_archived_wal, last_archived_time - interval '10 min' AS last_archived_time, last_failed_wal, last_failed_time
                FROM pg_catalog.pg_stat_archiver""",
                "GRANT SELECT ON public.pg_stat_archiver TO members",
                "ALTER DATABASE postgres SET search_path = public, pg_catalog");
        shows(State.FAILING, "none has been archived for minutes");
    }

    @Test
    @Tag("soak")
    void a_command_that_hangs_is_noticed_by_the_wal_that_piles_up() {
        completeAFile();
        shows(State.WORKING, "");
        command("while kill -0 $PPID; do sleep 1; done");
        for (int files = 0; files < 65; files++) {
            completeAFile();
        }
        shows(State.FAILING, "1040 MiB behind");
        server.crash();
    }

    private String completeAFile() {
        server.execute("postgres", "SELECT pg_logical_emit_message(true, 'test', '')");
        return server.one("SELECT pg_walfile_name(pg_switch_wal())");
    }

    private void command(String command) {
        server.execute("postgres", "ALTER SYSTEM SET archive_command = '" + command + "'", "SELECT pg_reload_conf()");
        await().until(() -> server.one("SHOW archive_command").equals(command));
    }

    private WalArchive shows(State state, String reason) {
        return await().until(
                        this::look,
                        archive -> archive.state() == state && archive.reason().contains(reason));
    }

    private WalArchive look() throws SQLException {
        try (Connection connection = server.connect("postgres");
                Statement statement = connection.createStatement()) {
            statement.execute("SET ROLE members");
            return Archiving.of(connection, Durability.STANDBYS);
        }
    }
}
