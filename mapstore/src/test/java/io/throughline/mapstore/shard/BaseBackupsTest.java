package io.throughline.mapstore.shard;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.internal.BaseBackup;
import io.throughline.mapstore.internal.BaseBackup.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shipped script against real servers, with a stand-in for pgBackRest. The tests in torture run the real one. */
@Tag("slow")
class BaseBackupsTest {

    private static final String METRIC = "barman_cloud_cloudnative_pg_io_last_available_backup_timestamp";

    @TempDir
    Path folder;

    @Test
    void only_a_backup_that_succeeds_counts_and_a_promoted_standby_knows_of_it() throws Exception {
        assumeTrue(
                Files.isDirectory(HandMadeServer.installedPrograms()),
                "psql is not installed (apt-get install postgresql)");
        BaseBackups backups = new BaseBackups();
        try (HandMadeServer primary =
                        HandMadeServer.start("archive_mode = on", "fsync = off", "synchronous_standby_names = 'away'");
                HandMadeServer standby = primary.standby("other");
                Connection member = withoutRights(primary)) {
            assertThat(takeBackup(standby, 9)).isZero();
            assertThat(backups.of(member).state()).isEqualTo(State.UNKNOWN);

            assertThat(takeBackup(primary, 9)).isEqualTo(9);
            assertThat(backups.of(member).state()).isEqualTo(State.OVERDUE);
            assertThat(backups.of(member).reason()).contains("no base backup");

            backUpHoursAgo(primary, 35);
            assertThat(backups.of(member).state()).isEqualTo(State.RECENT);
            backUpHoursAgo(primary, 37);
            assertThat(takeBackup(primary, 9)).isEqualTo(9);
            assertThat(backups.of(member).state()).isEqualTo(State.OVERDUE);
            assertThat(backups.of(member).reason()).contains("37 h ago", "every 24 h");

            assertThat(takeBackup(primary, 0)).isZero();
            BaseBackup recent = backups.of(member);
            assertThat(recent.state()).isEqualTo(State.RECENT);
            try (Connection successor = standby.connect("postgres")) {
                await().until(() -> backups.of(successor).equals(recent));
                standby.promote();
                assertThat(backups.of(successor)).isEqualTo(recent);
            }

            primary.execute("postgres", "ALTER ROLE ALL RESET throughline.backup_hours");
            assertThat(backups.of(member).state()).isEqualTo(State.UNKNOWN);
        }
    }

    @Test
    void under_cloudnative_pg_the_plugins_metric_decides() throws Exception {
        try (HandMadeServer primary = HandMadeServer.start(
                        "archive_mode = on",
                        "fsync = off",
                        "archive_command = '/controller/manager wal-archive %p'",
                        "throughline.backup_hours = '24'");
                Connection member = withoutRights(primary)) {
            assertThat(withMetrics(member, 200, METRIC + " " + Instant.now().getEpochSecond())
                            .state())
                    .isEqualTo(State.RECENT);
            BaseBackup old = withMetrics(member, 200, METRIC + " 1.700000001e+09");
            assertThat(old.state()).isEqualTo(State.OVERDUE);
            assertThat(old.lastAt()).isEqualTo(Instant.ofEpochSecond(1_700_000_001));
            assertThat(withMetrics(member, 200, METRIC + " 0").state()).isEqualTo(State.OVERDUE);
            assertThat(withMetrics(member, 200, "cnpg_collector_last_available_backup_timestamp 0")
                            .state())
                    .isEqualTo(State.UNKNOWN);
            assertThat(withMetrics(member, 500, METRIC + " 0").state()).isEqualTo(State.UNKNOWN);
        }
    }

    private static BaseBackup withMetrics(Connection member, int status, String line) throws IOException {
        byte[] page = ("# TYPE " + METRIC + " gauge\n" + line + "\n").getBytes(StandardCharsets.UTF_8);
        HttpServer instance = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        instance.createContext("/metrics", exchange -> {
            exchange.sendResponseHeaders(status, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        instance.start();
        try {
            return new BaseBackups(new BarmanPlugin(instance.getAddress().getPort())).of(member);
        } finally {
            instance.stop(0);
        }
    }

    private static Connection withoutRights(HandMadeServer server) throws SQLException {
        server.execute("postgres", "CREATE ROLE members");
        Connection connection = server.connect("postgres");
        Queries.execute(connection, "SET ROLE members");
        return connection;
    }

    private static void backUpHoursAgo(HandMadeServer server, int hours) {
        server.execute(
                "postgres",
                "ALTER ROLE ALL SET throughline.last_backup = '"
                        + Instant.now().minus(Duration.ofHours(hours)).getEpochSecond() + "'");
    }

    private int takeBackup(HandMadeServer server, int statusOfBackup) throws IOException, InterruptedException {
        Path program = Files.writeString(
                folder.resolve("pgbackrest"), "#!/bin/sh\n[ $1 != backup ] || exit " + statusOfBackup + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder script =
                new ProcessBuilder("../docker/patroni/take-backup").redirectError(ProcessBuilder.Redirect.INHERIT);
        script.environment().clear();
        script.environment()
                .putAll(Map.of(
                        "PATH",
                        folder + ":" + HandMadeServer.installedPrograms() + ":/usr/bin:/bin",
                        "PGHOST",
                        "127.0.0.1",
                        "PGPORT",
                        Integer.toString(server.port()),
                        "PGUSER",
                        "postgres",
                        "PGPASSWORD",
                        server.password()));
        return script.start().waitFor();
    }
}
