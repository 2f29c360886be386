package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.config.Durability;
import io.throughline.member.config.HazelcastYaml;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/** The page of a member in front of servers that were made by hand, and whose WAL functions raise errors as Aurora's do. */
@Tag("soak")
class ConsoleDurabilityTest {

    private static HandMadeServer primary;
    private static HandMadeServer standby;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        primary = HandMadeServer.start("wal_level = logical", "wal_sender_timeout = 0");
        standby = primary.standby("second");
    }

    @AfterAll
    static void stop() {
        standby.close();
        primary.close();
    }

    @Test
    void with_a_provider_it_says_what_is_promised_misses_no_standby_and_finds_a_key() throws IOException {
        try (MemberProcess member = member("managed", "durability: provider");
                Browser browser = new Browser(folder, member.healthUrl().resolve("/"))) {
            shows(() -> {
                assertThat(browser.text("#status")).isEqualTo("✓ Healthy: 1 member, 1 shard");
                assertThat(browser.text("#durability")).contains(Durability.PROVIDER.promise());
                assertThat(browser.text("#shards"))
                        .contains("left to the provider", "member-1", "a provider archives by its own means");
            });

            primary.execute(
                    "managed",
                    "INSERT INTO kv.entries (key, partition, value, written_at) VALUES ('found', 0, 'seven b', now())");
            browser.run("document.querySelector('#where input').value = 'found';"
                    + "document.querySelector('#where button').click()");
            shows(() -> assertThat(browser.text("#place")).contains("7 bytes"));

            primary.execute("postgres", "GRANT pg_read_all_stats TO managed");
            shows(() -> assertThat(browser.text("#shards")).contains(standby.address()));
            standby.stop();
            try {
                shows(() -> assertThat(browser.text("#shards")).doesNotContain("(second"));
                assertThat(browser.text("#status")).startsWith("✓ Healthy");
            } finally {
                standby.startAgain();
            }
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void writes_without_replication_are_a_warning_and_a_subscriber_is_no_standby() throws Exception {
        try (MemberProcess member = member("degraded", "write: {on-degraded: warn}");
                Browser browser = new Browser(folder, member.healthUrl().resolve("/"));
                Connection subscriber = subscriber("degraded")) {
            shows(() -> {
                assertThat(browser.text("#status")).isEqualTo("▲ shard-1: takes writes, with a warning");
                assertThat(browser.text("#shards")).contains("unknown: the members’ role needs pg_read_all_stats");
            });

            primary.execute("postgres", "GRANT pg_read_all_stats TO degraded");
            subscriber
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .replicationStream()
                    .logical()
                    .withSlotName("changes")
                    .withSlotOption("proto_version", 1)
                    .withSlotOption("publication_names", "changes")
                    .start();
            shows(() -> {
                assertThat(browser.text("#durability")).contains("Warning for shard-1", "synchronous_standby_names");
                assertThat(browser.text("#shards td[data-head=Standbys]"))
                        .isEqualTo(standby.address() + ", streaming (second, async)");
                assertThat(browser.text("#shards")).contains("debezium: logical subscriber (127.0.0.1, async)");
                assertThat(browser.text("#events")).contains("▲ shard-1 takes writes, with a warning: ");
            });
            assertThat(browser.text("main")).doesNotContain("takes no writes");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void without_a_console_the_root_says_so_and_names_the_other_pages() throws Exception {
        HttpClient http = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build();
        try (MemberProcess member = member("quiet", "durability: single\nconsole: {enabled: false}")) {
            HttpRequest root =
                    HttpRequest.newBuilder(member.healthUrl().resolve("/")).build();

            assertThat(http.send(root, BodyHandlers.ofString()).body())
                    .contains("console.enabled is false", "/health/ready", "/metrics");
        }
    }

    /** Starts the only member of a new grid. Its role and its database have this name, and the role lacks pg_read_all_stats. */
    private MemberProcess member(String name, String settings) throws IOException {
        primary.execute(
                "postgres",
                "CREATE ROLE " + name + " LOGIN PASSWORD '" + primary.password() + "'",
                "CREATE DATABASE " + name);
        primary.execute(
                name,
                "REVOKE EXECUTE ON FUNCTION pg_current_wal_lsn(), pg_current_wal_flush_lsn(), pg_current_wal_insert_lsn(),"
                        + " pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn() FROM PUBLIC");
        Files.writeString(folder.resolve("throughline.yaml"), """
                members: 1
                database: {name: %1$s, user: %1$s, password-file: %2$s}
                migration: {user: postgres, password-file: %2$s}
                shards:
                  shard-1: {hosts: ["%3$s", "%4$s"]}
                maps:
                  kv: {value-format: text}
                %5$s
                """.formatted(
                        name, primary.passwordFile(), primary.address(), standby.address(), settings));
        int port = PortClaims.untilExit(1).get(0);
        Files.writeString(folder.resolve("hazelcast.yaml"), HazelcastYaml.forMembers(List.of("127.0.0.1:" + port)));
        MemberProcess member = MemberProcess.builder(folder)
                .name("member-1")
                .home(folder.resolve("member-1"))
                .port(port)
                .heap("256m")
                .jvmOption("-XX:TieredStopAtLevel=1")
                .start();
        try {
            return member.awaitReady(PATIENCE);
        } catch (RuntimeException e) {
            member.kill();
            throw e;
        }
    }

    /** Opens a logical replication connection, and makes the slot that it can stream from. */
    private static Connection subscriber(String database) throws SQLException {
        primary.execute(database, "CREATE PUBLICATION changes");
        primary.one(database, "SELECT pg_create_logical_replication_slot('changes', 'pgoutput')");
        return DriverManager.getConnection(
                "jdbc:postgresql://" + primary.address() + "/" + database
                        + "?replication=database&preferQueryMode=simple&assumeMinServerVersion=15&ApplicationName=debezium",
                "postgres",
                primary.password());
    }

    private static void shows(ThrowingRunnable assertion) {
        await().untilAsserted(assertion);
    }
}
