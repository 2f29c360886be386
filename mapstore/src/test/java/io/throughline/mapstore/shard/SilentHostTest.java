package io.throughline.mapstore.shard;

import static io.throughline.localpostgres.patience.Patience.BEYOND_PATIENCE;
import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.internal.SilentPort;
import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Hosts that answer no SYN (silent), and hosts whose kernel accepts a connection that nobody answers (frozen). Most tests give a host
 * more time than they wait themselves, so they fail if any host waits for another.
 */
@ExtendWith(SharedShards.class)
@Tag("slow")
class SilentHostTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HALF_A_MINUTE = Duration.ofSeconds(30);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SilentPort silentPort = SilentPort.take(0);
    private final HostAndPort silent = loopback(silentPort.port());
    private final AtomicInteger logins = new AtomicInteger();
    private final AtomicReference<Node> behindProxy = new AtomicReference<>();
    private GridDatabase database;
    private ServerSocket frozenPort;
    private HostAndPort frozen;
    private FaultProxy proxy;

    /** A standby until {@link #promote} leads it to the primary. */
    private HostAndPort successor;

    @BeforeEach
    void open_the_ports(GridDatabase given) throws IOException {
        database = given;
        frozenPort = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        frozen = loopback(frozenPort.getLocalPort());
        behindProxy.set(database.shards().shard("shard-1").standbys().get(0));
        proxy = FaultProxy.to(() -> {
            logins.incrementAndGet();
            return new InetSocketAddress(
                    InetAddress.getLoopbackAddress(),
                    requireNonNull(behindProxy.get()).port());
        });
        successor = HostAndPort.parse(proxy.address());
    }

    @AfterEach
    void close_the_ports() throws IOException {
        proxy.close();
        frozenPort.close();
        silentPort.close();
    }

    @ParameterizedTest
    @EnumSource(
            value = Tls.class,
            names = {"DISABLE", "PREFER"})
    void a_promoted_standby_is_found_while_other_hosts_are_still_awaited(Tls tls) throws SQLException {
        CompletableFuture<Connection> search = connectLater(primary(BEYOND_PATIENCE, tls, silent, frozen, successor));
        await().until(() -> logins.get() >= 2);

        promote();

        assertThat(search).succeedsWithin(PATIENCE);
        search.join().close();
    }

    @Test
    void silent_hosts_between_a_standby_and_the_primary_hold_up_nothing() throws SQLException {
        HostAndPort primary = loopback(primaryNode().port());

        CompletableFuture<Connection> search =
                connectLater(primary(BEYOND_PATIENCE, Tls.PREFER, successor, frozen, silent, primary));

        assertThat(search).succeedsWithin(PATIENCE);
        search.join().close();
    }

    @Test
    void without_a_primary_the_error_says_what_each_host_did() {
        HostAndPort closed = closedPort();

        assertThatThrownBy(primary(SECOND, Tls.DISABLE, silent, frozen, closed)::getConnection)
                .hasMessage(
                        "shard-1 has no primary: %s does not answer; %s does not answer; %s can't be reached:"
                                + " Connection refused",
                        silent, frozen, closed);
        assertThatThrownBy(primary(MINUTE, Tls.DISABLE, successor)::getConnection)
                .hasMessage("shard-1 has no primary: %s is a standby or read-only", successor);
    }

    @Test
    void a_missing_password_is_not_reported_as_a_missing_primary() {
        DataSource stranger =
                withPassword("", closedPort(), loopback(primaryNode().port()));

        assertThatThrownBy(stranger::getConnection)
                .hasMessageStartingWith("shard-1 did not accept the login: ")
                .hasMessageContaining("password");
    }

    @Test
    void a_wrong_password_is_not_hidden_by_hosts_that_are_down() {
        DataSource stranger =
                withPassword("wrong", closedPort(), loopback(primaryNode().port()), closedPort());

        assertThatThrownBy(stranger::getConnection)
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("28P01"));
    }

    /** A migration has such a socket timeout. */
    @Test
    void a_long_socket_timeout_holds_for_statements_and_not_for_a_login() throws SQLException {
        ShardConnections connections = connections(limits(SECOND, BEYOND_PATIENCE, Tls.DISABLE));

        assertThat(connectLater(connections.host(frozen)))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withCauseInstanceOf(SQLException.class);
        // On a busy machine, a login that succeeds can take longer than a second.
        ShardConnections patient = connections(limits(HALF_A_MINUTE, MINUTE, Tls.DISABLE));
        try (Connection connection = patient.host(successor).getConnection()) {
            assertThat(connection.getNetworkTimeout()).isEqualTo(MINUTE.toMillis());
        }
    }

    /** HikariCP lengthens its pause after each attempt that fails, and counts all attempts in this meter. */
    @Test
    void a_pool_sees_no_failed_attempt_during_a_failover_and_still_names_the_reason() throws SQLException {
        MeterRegistry meters = new SimpleMeterRegistry();
        try (ShardPool pool =
                new ShardPool("shard-1", primary(BEYOND_PATIENCE, Tls.DISABLE, successor), 1, 1, SECOND, meters)) {
            await().until(() -> logins.get() >= 4);
            assertThatThrownBy(pool::connect).cause().hasMessageContaining(successor + " is a standby");
            assertThat(meters.get("hikaricp.connections.creation").timer().count())
                    .isZero();

            promote();

            await().ignoreExceptions().untilAsserted(() -> pool.connect().close());
        }
    }

    @Test
    void a_pool_that_is_closed_stops_looking_for_a_primary() {
        ShardPool pool = new ShardPool(
                "never-promoted",
                primary(BEYOND_PATIENCE, Tls.DISABLE, silent, frozen, successor),
                1,
                1,
                SECOND,
                new SimpleMeterRegistry());
        await().until(() -> logins.get() >= 1);

        pool.close();

        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("never-promoted")));
    }

    @Test
    void one_timeout_rids_a_pool_of_all_idle_connections_to_a_silent_host() {
        promote();
        MeterRegistry meters = new SimpleMeterRegistry();
        try (ShardPool pool = new ShardPool("shard-1", primary(MINUTE, Tls.DISABLE, successor), 6, 6, SECOND, meters)) {
            // HikariCP tests only connections that have been idle for half a second.
            await().during(SECOND)
                    .until(() ->
                            meters.get("hikaricp.connections.creation").timer().count() == 6);
            proxy.holdToServer();

            assertThatThrownBy(pool::connect).isInstanceOf(SQLException.class);

            await().atMost(HALF_A_MINUTE)
                    .until(() ->
                            meters.get("hikaricp.connections.creation").timer().count() >= 12);
        }
    }

    @Test
    void a_member_migrates_starts_and_writes_while_the_first_hosts_do_not_answer() {
        String first = requireNonNull(database.hosts().get("shard-1")).get(0);
        String hosts = "\"" + silent + "\", \"" + frozen + "\", \"" + first + "\"";

        CompletableFuture<EmbeddedGrid> start = CompletableFuture.supplyAsync(
                () -> EmbeddedGrid.start(
                        database,
                        1,
                        yaml -> yaml.replace('"' + first + '"', hosts) + "connections: {connect-timeout: 60s}\n"),
                task -> new Thread(task).start());

        assertThat(start).succeedsWithin(MINUTE);
        try (EmbeddedGrid grid = start.join()) {
            grid.kv().set(grid.keyOn(grid.member(0), "shard-1"), "written");
            assertThat(database.query("shard-1", "SELECT value FROM kv.entries"))
                    .containsExactly("written");
        }
    }

    private void promote() {
        behindProxy.set(primaryNode());
    }

    private Node primaryNode() {
        return database.shards().shard("shard-1").primary();
    }

    private DataSource primary(Duration timeouts, Tls tls, HostAndPort... hosts) {
        return connections(limits(timeouts, timeouts, tls)).primaryOf(new ShardConfig("shard-1", List.of(hosts)));
    }

    private DataSource withPassword(String password, HostAndPort... hosts) {
        Credentials login = new Credentials("throughline", new Secret(password));
        return new ShardConnections(database.name(), login, limits(MINUTE, MINUTE, Tls.PREFER), "a test")
                .primaryOf(new ShardConfig("shard-1", List.of(hosts)));
    }

    private ShardConnections connections(ConnectionsConfig limits) {
        return new ShardConnections(
                database.name(), database.config().database().credentials(), limits, "a test");
    }

    private static ConnectionsConfig limits(Duration connectTimeout, Duration socketTimeout, Tls tls) {
        return new ConnectionsConfig(4, connectTimeout, socketTimeout, MINUTE, tls, null, ChannelBinding.PREFER);
    }

    private static HostAndPort closedPort() {
        try (SilentPort free = SilentPort.take(0)) {
            return loopback(free.port());
        }
    }

    private static HostAndPort loopback(int port) {
        return new HostAndPort("127.0.0.1", port);
    }

    private static CompletableFuture<Connection> connectLater(DataSource source) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return source.getConnection();
                    } catch (SQLException e) {
                        throw new CompletionException(e);
                    }
                },
                task -> new Thread(task).start());
    }
}
