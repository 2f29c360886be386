package io.throughline.cli.shards;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.localpostgres.handmade.HandMadeServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class NodeStatementsTest {

    @Test
    void a_standby_keeps_its_name_when_it_follows_a_promoted_server() throws SQLException {
        Path programs = HandMadeServer.installedPrograms();
        assumeTrue(Files.isDirectory(programs), "Debian's package postgresql is not installed");
        try (HandMadeServer first = HandMadeServer.start(programs, "wal_keep_size = 64MB");
                HandMadeServer second = first.standby("second");
                HandMadeServer third = first.standby("")) {
            await().until(
                            () -> first.one("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"),
                            "2"::equals);
            first.stop();
            second.promote();
            third.configure("primary_conninfo = 'host=127.0.0.1 port=" + second.port() + " user=postgres password="
                    + second.password() + "'");
            third.one("SELECT pg_reload_conf()");
            await().until(
                            () -> third.one("SELECT count(*) FROM pg_stat_wal_receiver WHERE received_tli = 2"),
                            "1"::equals);

            try (Connection standby = third.connect("postgres")) {
                assertThat(NodeStatements.streamsAs(standby)).isEqualTo("walreceiver");
            }
        }
    }
}
