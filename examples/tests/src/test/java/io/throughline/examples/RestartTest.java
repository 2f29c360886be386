package io.throughline.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.customers.Customers;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.member.config.HazelcastYaml;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The examples that are written for plain Hazelcast. They share one test, because a restart of the grid takes long. */
@Tag("slow")
@Tag("gate")
class RestartTest {

    private static final String SPRING = "org.springframework.session, org.springframework.security";

    private final Path folder = TemporaryFolder.create("throughline-restart-");
    private final int port = PortClaims.untilExit(1).get(0);
    private final String address = "127.0.0.1:" + port;
    private final CustomersProgram customers = new CustomersProgram(address);

    @Test
    void a_customer_and_a_login_survive_a_restart_of_everything() throws Exception {
        Path memberJars = Files.createDirectory(folder.resolve("member-jars"));
        try (Stream<Path> jars = Files.list(VisitsService.EXAMPLE.resolve("target/member-jars"))) {
            for (Path jar : jars.toList()) {
                Files.copy(jar, memberJars.resolve(jar.getFileName()));
            }
        }
        try (VisitsService visits = new VisitsService(folder, address)) {
            Browser laptop = visits.newBrowser();
            Browser phone = visits.newBrowser();
            try (LocalShards shards = startShards();
                    MemberProcess member = startMember(shards, SPRING)) {
                assertThat(customers.run("add", "17", "Ada")).isEqualTo("Customer[name=Ada, points=0]");
                visits.awaitServing();
                phone.logIn();
                assertThat(laptop.logIn().get("/").body()).isEqualTo("Hello, ada. This is visit 1.");
                member.kill();
            }

            // Only the entry processor needs the classes of the customers on the member.
            CustomersProgram.copyTo(memberJars.resolve("customers.jar"));
            try (LocalShards shards = startShards();
                    MemberProcess member = startMember(shards, SPRING + ", com.example.customers");
                    Connection shard = shards.connect(shards.shard("shard-1").primary())) {
                assertThat(customers.run("show", "17")).isEqualTo("Customer[name=Ada, points=0]");
                assertThat(customers.run("reward", "17", "5")).isEqualTo("Customer[name=Ada, points=5]");
                visits.awaitServing();
                aRequestRenewsItsSession(laptop, shard);
                aSessionIsFoundByNameUntilItEnds(phone, laptop, shard);
                member.kill();
            }
        }
    }

    private static void aRequestRenewsItsSession(Browser browser, Connection shard) throws Exception {
        assertThat(minutesLeft(browser, shard)).isBetween(40.0, 60.0);
        moveEnd(browser, shard, "-20 minutes");

        assertThat(browser.get("/").body()).isEqualTo("Hello, ada. This is visit 2.");

        assertThat(minutesLeft(browser, shard)).isBetween(50.0, 60.0);
    }

    /** The idle browser has sent nothing since the restart, so its session is not in memory. */
    private static void aSessionIsFoundByNameUntilItEnds(Browser idle, Browser asking, Connection shard)
            throws Exception {
        assertThat(new ObjectMapper().readTree(asking.get("/sessions").body())).hasSize(2);

        moveEnd(idle, shard, "-1 hour");

        assertThat(new ObjectMapper().readTree(asking.get("/sessions").body())).hasSize(1);
        assertThat(idle.get("/").headers().firstValue("Location"))
                .get()
                .asString()
                .endsWith("/login");
    }

    private static double minutesLeft(Browser browser, Connection shard) throws SQLException {
        try (PreparedStatement select = shard.prepareStatement(
                "SELECT extract(epoch FROM expires_at - clock_timestamp()) / 60 FROM sessions.entries WHERE key = ?")) {
            select.setString(1, browser.sessionId());
            try (ResultSet row = select.executeQuery()) {
                assertThat(row.next()).as("the session has a row").isTrue();
                return row.getDouble(1);
            }
        }
    }

    private static void moveEnd(Browser browser, Connection shard, String interval) throws SQLException {
        try (PreparedStatement update = shard.prepareStatement(
                "UPDATE sessions.entries SET expires_at = expires_at + ?::interval WHERE key = ?")) {
            update.setString(1, interval);
            update.setString(2, browser.sessionId());
            assertThat(update.executeUpdate()).isOne();
        }
    }

    @AfterEach
    void deleteFolder() {
        LocalShards.delete(folder);
    }

    private LocalShards startShards() {
        return LocalShards.start(
                LocalShardsConfig.in(folder.resolve("postgres")).withShards(1));
    }

    /** The only map that the member declares is Spring Session's, with the files that the example ships. */
    private MemberProcess startMember(LocalShards shards, String packages) throws IOException, URISyntaxException {
        Files.writeString(
                folder.resolve("hazelcast.yaml"),
                HazelcastYaml.forMembers(List.of(address)).replaceFirst("(?s)\n  map:\n.*?\n\n", "\n") + "  import: ['"
                        + VisitsService.EXAMPLE.resolve("grid/hazelcast.yaml") + "']\n");
        Files.writeString(folder.resolve("throughline.yaml"), """
                members: 1
                database: {password-file: %s}
                migration: {password-file: %s}
                shards: {shard-1: {hosts: ["%s"]}}
                undeclared-maps: store
                allowed-packages: [%s]
                maps:
                %s
                """.formatted(
                        shards.secrets().application(),
                        shards.secrets().owner(),
                        String.join("\", \"", shards.hosts("shard-1")),
                        packages,
                        Files.readString(VisitsService.EXAMPLE.resolve("grid/map.yaml"))));
        Path application = CustomersProgram.placeOf(Customers.class);
        List<Path> withoutApplication = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> !entry.equals(application))
                .toList();
        MemberProcess member = MemberProcess.builder(folder)
                .home(folder.resolve("member"))
                .classPath(withoutApplication)
                .port(port)
                .heap("256m")
                .jvmOption("-XX:TieredStopAtLevel=1")
                .start();
        try {
            return member.awaitReady(Duration.ofMinutes(5));
        } catch (RuntimeException notReady) {
            member.kill();
            throw notReady;
        }
    }
}
