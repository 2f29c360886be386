package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.admin.Inspection;
import io.throughline.admin.ShardServers;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.shards.NodeVisits;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Administrator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first of a shard's hosts was its primary, and runs although another one has been promoted. */
@Tag("slow")
class FormerPrimaryTest {

    private final HandMadeServer first = HandMadeServer.start("wal_keep_size = 64MB");
    private final HandMadeServer second = first.standby("second");
    private final HandMadeServer third = first.standby("third");

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void make_a_grid() throws IOException {
        Files.writeString(folder.resolve("hazelcast.yaml"), """
                hazelcast:
                  network: {join: {tcp-ip: {enabled: true, member-list: ["127.0.0.1:%d"]}}}
                """.formatted(
                        PortClaims.untilExit(1).getFirst()));
        Files.writeString(folder.resolve("throughline.yaml"), """
                members: 1
                database: {name: postgres, user: member, password-file: "%1$s"}
                migration: {user: postgres, password-file: "%1$s"}
                maps: {kv: {value-format: text}}
                shards: {shard-1: {hosts: ["%2$s", "%3$s", "%4$s"]}}
                """.formatted(
                        first.passwordFile(), first.address(), second.address(), third.address()));
        first.configure("synchronous_standby_names = 'ANY 1 (second, third)'");
        second.configure("synchronous_standby_names = 'ANY 1 (third)'");
        first.one("SELECT pg_reload_conf()");
        second.one("SELECT pg_reload_conf()");
        await().until(
                        () -> first.one("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'"),
                        "2"::equals);
        first.execute(
                "postgres", "CREATE ROLE member LOGIN PASSWORD '" + first.password() + "' IN ROLE pg_read_all_stats");
        Throughline.migrate(folder.resolve("throughline.yaml"), null);
    }

    @AfterEach
    void stop_the_servers() {
        third.close();
        second.close();
        first.close();
    }

    private GridConfig config() {
        return new GridConfigReader().read(folder.resolve("throughline.yaml"));
    }

    private String doctor() {
        return Inspection.ofServers(config()).findings().stream()
                .map(finding -> finding.subject() + ": " + finding.text())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void commands_stay_with_the_new_primary_and_never_advise_a_clone_of_the_former_one() throws Exception {
        first.stop();
        second.promote();
        third.configure("primary_conninfo = 'host=127.0.0.1 port=" + second.port() + " user=postgres password="
                + second.password() + " application_name=third'");
        third.one("SELECT pg_reload_conf()");
        await().until(() -> third.one("SELECT count(*) FROM pg_stat_wal_receiver WHERE received_tli = 2"), "1"::equals);
        second.execute("postgres", "CREATE TABLE later ()");
        first.startAgain();

        assertThat(doctor())
                .contains(
                        first.address() + ": it is a former primary: it is on timeline 1",
                        "To make " + first.address() + " a standby",
                        "mv FOLDER FOLDER.before; pg_basebackup -h 127.0.0.1 -p " + second.port())
                .doesNotContain("-p " + first.port(), "Start its standbys");

        var status = InProcess.grid("status", "--json", "--config", folder.toString())
                .json();
        assertThat(status.at("/shards/0/primary").asText()).isEqualTo(second.address());
        assertThat(status.at("/shards/0/synchronousStandbys").asInt()).isOne();
        assertThat(status.at("/shards/0/nodes").findValuesAsText("role"))
                .containsExactly("former", "primary", "standby");

        GridConfig config = config();
        NodeVisits<Boolean> visits = new NodeVisits<>(
                NodeConnections.of(config), config.shards().getFirst(), (_, primary, _) -> primary, System.nanoTime());
        assertThat(visits.run().seen()).containsEntry(HostAndPort.parse(second.address()), true);

        Administrator administrator =
                new Administrator(requireNonNull(config.migration()).credentials(), null, null);
        try (Connection connection = new ShardServers(config, () -> new Secret("unused"))
                .connect(config.shards().getFirst(), administrator)) {
            assertThat(connection.getMetaData().getURL()).contains(second.address());
        }

        second.stop();
        third.stop();
        assertThat(doctor())
                .as("nobody is left to tell of the failover")
                .contains("Keep the data of " + second.address())
                .doesNotContain("pg_basebackup");
    }

    @Test
    void no_server_is_to_be_replaced_where_the_timelines_do_not_decide() {
        second.promote();

        assertThat(doctor()).contains("each for itself").doesNotContain("pg_basebackup");
    }
}
