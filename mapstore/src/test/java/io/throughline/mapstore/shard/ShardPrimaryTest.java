package io.throughline.mapstore.shard;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.feature.wholemap.Scanners;
import io.throughline.mapstore.routing.LiveRoutes;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.ShardMap;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.schema.StartConnector;
import io.throughline.mapstore.store.ShardAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts that answer, and must not be taken for the primary. */
@Tag("slow")
class ShardPrimaryTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void a_former_primary_that_comes_back_is_refused() throws SQLException {
        try (HandMadeServer former = HandMadeServer.start();
                HandMadeServer promoted = former.standby("promoted")) {
            DataSource primary = primaryAmong(former, promoted);
            primary.getConnection().close();
            former.stop();
            promoted.promote();
            primary.getConnection().close();

            former.startAgain();
            promoted.stop();

            assertThatThrownBy(primary::getConnection)
                    .hasMessageContaining(former.address() + " is a former primary: it is on timeline 1, and "
                            + promoted.address() + " was on 2");
        }
    }

    @Test
    @Tag("gate")
    void a_new_process_learns_of_a_failover_from_the_other_hosts() throws SQLException {
        try (HandMadeServer former = HandMadeServer.start();
                HandMadeServer promoted = former.standby("promoted");
                HandMadeServer follower = former.standby("follower")) {
            former.execute("postgres", "CREATE ROLE plain LOGIN PASSWORD '" + former.password() + "'");
            for (HandMadeServer standby : List.of(promoted, follower)) {
                await().until(() ->
                        standby.one("SELECT to_regrole('plain') IS NOT NULL").equals("t"));
            }
            promoted.promote();
            List<HostAndPort> hosts = hostsOf(former, promoted, follower);
            for (String role : List.of("postgres", "plain")) {
                assertThat(portFoundBy(role, former, hosts))
                        .as("a standby that was promoted by mistake is ignored")
                        .isEqualTo(former.port());
            }
            ShardPrimary running = connectionsTo(former).primaryOf(new ShardConfig("shard-1", hosts));
            try (ShardPool pool = new ShardPool("shard-1", running, 1, 1, TIMEOUT, new SimpleMeterRegistry())) {
                assertThat(portLentBy(pool)).isEqualTo(former.port());

                follower.stop();
                follower.configure("primary_conninfo = 'host=127.0.0.1 port=" + promoted.port()
                        + " user=postgres password=" + former.password() + "'");
                follower.startAgain();
                await().until(() -> follower.one("SELECT count(*) FROM pg_stat_wal_receiver WHERE received_tli = 2")
                        .equals("1"));

                for (String role : List.of("postgres", "plain")) {
                    assertThat(portFoundBy(role, former, hosts)).isEqualTo(promoted.port());
                }
                await().until(() -> {
                    running.getConnection().close();
                    return running.host().port() == promoted.port();
                });
                assertThat(portLentBy(pool))
                        .as("the pool has left its open connection")
                        .isEqualTo(promoted.port());
            }
            ShardConfig withoutPrimary = new ShardConfig("shard-1", hostsOf(former, follower));
            assertThatThrownBy(() -> new StartConnector(
                                    connectionsTo(former),
                                    Path.of("file"),
                                    "database",
                                    InstantSource.system(),
                                    Duration.ZERO)
                            .open(List.of(withoutPrimary)))
                    .hasMessageContaining(former.address() + " is a former primary: it is on timeline 1, and "
                            + follower.address() + " is on 2");
        }
    }

    private static int portLentBy(ShardPool pool) throws SQLException {
        try (ShardConnection connection = pool.connect()) {
            return portOf(connection.jdbc());
        }
    }

    private static List<HostAndPort> hostsOf(HandMadeServer... servers) {
        return Stream.of(servers)
                .map(server -> HostAndPort.parse(server.address()))
                .toList();
    }

    private static int portFoundBy(String role, HandMadeServer any, List<HostAndPort> hosts) throws SQLException {
        try (Connection connection = connectionsTo(any, role)
                .primaryOf(new ShardConfig("shard-1", hosts))
                .getConnection()) {
            return portOf(connection);
        }
    }

    @Test
    void of_two_primaries_on_one_timeline_the_one_without_a_standby_is_refused() throws SQLException {
        try (HandMadeServer first = HandMadeServer.start();
                HandMadeServer former = first.standby("former");
                HandMadeServer promoted = first.standby("promoted")) {
            first.stop();
            former.promote();
            promoted.promote();
            try (HandMadeServer follower = promoted.standby("follower")) {
                await().until(() -> promoted.one(
                                "SELECT count(*) FROM pg_stat_replication WHERE replay_lsn IS NOT NULL")
                        .equals("1"));

                assertThat(portFoundBy("postgres", first, hostsOf(former, promoted, follower)))
                        .isEqualTo(promoted.port());
            }
        }
    }

    @Test
    void scans_leave_a_former_primary_as_soon_as_the_member_has_seen_the_new_one(@TempDir Path folder)
            throws IOException {
        try (HandMadeServer former = HandMadeServer.start();
                HandMadeServer promoted = former.standby("promoted")) {
            GridConfig config = new GridConfigReader()
                    .read(Files.writeString(folder.resolve("throughline.yaml"), """
                            database: {name: postgres, user: postgres, password-file: "%s"}
                            shards: {shard-1: {hosts: ["%s", "%s"]}}
                            maps: {kv: {value-format: text, whole-map-calls: stored}}
                            read: {timeout: 2m}
                            """.formatted(
                                    former.passwordFile(), former.address(), promoted.address())));
            ShardConnections connections = connectionsTo(former);
            ShardConfig shard = config.shards().get(0);
            ShardAccess access = ShardAccess.open(shard, config.connections(), connections, new SimpleMeterRegistry());
            access.pool().close(); // Only the test looks for the primary.
            ShardPrimary primary = access.primary();
            Placement placement = Placement.fixed(
                    UUID.randomUUID(), config.shards(), ShardMap.initial(config.partitions(), List.of(shard.name())));
            GridMapConfig map = config.map("kv").orElseThrow();
            Share share = Share.of(placement, map, null).get(0);
            try (Scanners scanners = new Scanners(config, new LiveRoutes(placement, Map.of()), name -> {})) {
                scanners.taskFor(access).start();
                IntSupplier scannedPort = () -> scanners.of(share).run(map, share, ShardPrimaryTest::portOf);
                assertThat(scannedPort.getAsInt()).isEqualTo(former.port());

                // This turns new connections away from the former primary, and leaves the scanner's open.
                promoted.promote();
                former.execute(
                        "postgres", "ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()");
                await().ignoreExceptions().until(() -> {
                    try (Connection forWrites = primary.getConnection()) {
                        return portOf(forWrites) == promoted.port();
                    }
                });

                assertThat(scannedPort.getAsInt()).isEqualTo(promoted.port());
            }
        }
    }

    private static int portOf(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT current_setting('port')::int")) {
            row.next();
            return row.getInt(1);
        }
    }

    @Test
    void one_servers_refusal_is_final_only_while_no_host_is_down() throws IOException {
        try (HandMadeServer first = HandMadeServer.start();
                HandMadeServer second = first.standby("second")) {
            DataSource primary = primaryAmong(first, second);
            rejectEveryone(second);
            first.stop();
            assertRefusal(primary, "08001", second);

            rejectEveryone(first);
            assertRefusal(primary, "28000", first);
        }
    }

    private static void rejectEveryone(HandMadeServer server) throws IOException {
        if (Files.exists(server.data().resolve("postmaster.pid"))) {
            server.stop();
        }
        Files.writeString(server.data().resolve("pg_hba.conf"), "host all all 127.0.0.1/32 reject\n");
        server.startAgain();
    }

    private static void assertRefusal(DataSource primary, String state, HandMadeServer refusing) {
        assertThatThrownBy(primary::getConnection)
                .hasMessageContaining(refusing.address() + " answers: FATAL: pg_hba.conf rejects")
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
    }

    private static ShardConnections connectionsTo(HandMadeServer server) {
        return connectionsTo(server, "postgres");
    }

    private static ShardConnections connectionsTo(HandMadeServer server, String role) {
        return new ShardConnections(
                "postgres",
                new Credentials(role, new Secret(server.password())),
                new ConnectionsConfig(1, TIMEOUT, TIMEOUT, TIMEOUT, Tls.DISABLE, null, ChannelBinding.PREFER),
                "a test");
    }

    private static DataSource primaryAmong(HandMadeServer first, HandMadeServer second) {
        return connectionsTo(first)
                .primaryOf(new ShardConfig(
                        "shard-1", List.of(HostAndPort.parse(first.address()), HostAndPort.parse(second.address()))));
    }
}
