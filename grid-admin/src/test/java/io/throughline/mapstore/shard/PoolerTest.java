package io.throughline.mapstore.shard;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.admin.GridUsers;
import io.throughline.admin.Poolers;
import io.throughline.admin.inspection.ServerCheck;
import io.throughline.admin.users.UserOutcome;
import io.throughline.client.direct.DirectGrid;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.handmade.UnusualSettings;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.fixture.OneServerGrid;
import io.throughline.mapstore.fixture.PgBouncer;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.migration.SchemaMigration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

/** PgBouncer between Throughline and its servers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class PoolerTest {

    private static final String NAMED = "is a connection pooler in transaction or statement mode";

    private final HandMadeServer server = HandMadeServer.start("timezone = 'Pacific/Chatham'");

    PoolerTest() {
        String login = " LOGIN PASSWORD '" + server.password() + "'";
        server.execute(
                "postgres",
                "CREATE ROLE throughline" + login,
                "CREATE ROLE throughline_owner" + login,
                "CREATE DATABASE throughline OWNER throughline_owner");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private static PgBouncer pooler(HandMadeServer behind, String... settings) throws IOException {
        return PgBouncer.start(
                behind.port(),
                Map.of("throughline", behind.password(), "throughline_owner", behind.password()),
                settings);
    }

    private Path settings(PgBouncer pooler) throws IOException {
        return Files.writeString(
                server.passwordFile().resolveSibling("throughline.yaml"), """
                durability: single
                database: {password-file: postgres.password}
                migration: {password-file: postgres.password}
                shards: {shard-1: {hosts: ["%s"]}}
                maps: {kv: {value-format: text}}
                """.formatted(pooler.address()));
    }

    private DataSource through(PgBouncer pooler) throws IOException {
        GridConfig config = new GridConfigReader().read(settings(pooler));
        return new ShardConnections("throughline", config.database().credentials(), config.connections(), "a test")
                .primaryOf(config.shards().get(0));
    }

    @Test
    void a_password_that_the_poolers_file_does_not_have_is_reported() throws IOException {
        Credentials postgres = new Credentials("postgres", new Secret(server.password()));
        Map<String, String> file =
                Map.of("throughline", server.password(), "postgres", server.password(), "shop", "the old password");
        try (PgBouncer pooler = PgBouncer.start(server.port(), file)) {
            GridConfig config = new GridConfigReader().read(settings(pooler));
            GridUsers users = new GridUsers(config, shard -> new Administrator(postgres, null));
            BiFunction<String, String, UserOutcome> add =
                    (user, password) -> UserOutcome.of(config, users.add(user, new Secret(password), List.of()));

            UserOutcome agreeing = add.apply("shop", "the old password");
            assertThat(agreeing.faults()).isEmpty();
            assertThat(agreeing.notes()).isEmpty();
            for (String user : List.of("shop", "unlisted")) {
                assertThat(add.apply(user, "the new password").faults())
                        .singleElement()
                        .asString()
                        .contains(pooler.address(), "auth_file");
            }
        }
    }

    /** As another application does. */
    private Connection plain(PgBouncer pooler) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + pooler.address() + "/throughline", "throughline", server.password());
    }

    private static String one(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"transaction, 0, 1", "transaction, 0, 3", "transaction, 1, 2", "transaction, 1, 3", "statement, 0, 1"})
    void an_idle_pooler_that_shares_sessions_is_refused(String mode, int roundRobin, int sessions) throws Exception {
        try (PgBouncer pooler = pooler(server, "server_round_robin = " + roundRobin)) {
            List<Connection> others = new ArrayList<>();
            for (int i = 0; i < sessions; i++) {
                others.add(plain(pooler));
                one(others.get(i), "SELECT 1");
            }
            for (Connection other : others) {
                other.close();
            }
            pooler.reload("pool_mode = " + mode);

            assertThatThrownBy(through(pooler)::getConnection)
                    .hasMessageContainingAll(pooler.address() + " " + NAMED, "pool_mode = session");
        }
    }

    @Test
    void every_way_in_names_the_pooler_and_leaves_nothing_in_its_sessions() throws Exception {
        try (PgBouncer pooler = pooler(server, "pool_mode = transaction", "default_pool_size = 1")) {
            Path file = settings(pooler);
            GridConfig config = new GridConfigReader().read(file);
            String named = "shard-1: " + pooler.address() + " " + NAMED;

            assertThatThrownBy(() -> SchemaMigration.migrate(config)).hasMessageContaining(named);
            assertThatThrownBy(() -> Throughline.open(file))
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining(named);
            assertThatThrownBy(() -> DirectGrid.open(config, new SimpleMeterRegistry()))
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining(named);
            assertThat(ServerCheck.faults(config)).singleElement().asString().contains(NAMED);

            assertThat(server.one("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'"))
                    .isEqualTo("0");
            try (Connection other = plain(pooler)) {
                assertThat(one(other, """
                        SELECT count(*) FROM pg_settings
                        WHERE source = 'session' AND name NOT IN ('application_name', 'DateStyle', 'TimeZone')""")).isEqualTo("0");
                assertThat(one(other, "SHOW application_name")).isEqualTo("PostgreSQL JDBC Driver");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"default_pool_size = 1", "max_client_conn = 1", "server_round_robin = 1"})
    void session_mode_is_accepted_even_without_room_for_a_second_connection(String setting) throws Exception {
        try (PgBouncer pooler = pooler(server, setting);
                Connection connection = through(pooler).getConnection()) {
            assertThat(one(connection, "SHOW enable_seqscan")).isEqualTo("off");
        }
    }

    @Test
    void a_pooler_that_is_switched_to_transaction_mode_is_named_and_no_stored_put_is_called_refused() throws Exception {
        try (PgBouncer pooler = pooler(server);
                OneServerGrid grid = new OneServerGrid(
                        server, List.of(pooler.address()), "durability: single\nwrite: {timeout: 8s}")) {
            for (int i = 0; i < 10; i++) { // until the driver has prepared its statements
                grid.map("kv").set("before", "v" + i);
            }

            pooler.ignorePreparedStatements();
            pooler.reload("pool_mode = transaction", "server_round_robin = 1", "server_reset_query_always = 1");

            AtomicInteger value = new AtomicInteger();
            Throwable failure = catchThrowable(() -> {
                while (value.incrementAndGet() < 1_000) {
                    grid.map("kv").set("after", value.toString());
                }
            });
            assertThat(failure).hasMessageContaining(NAMED);
            if (grid.row("after").equals(value.toString())) {
                assertThat(failure).hasMessageContaining("[UNKNOWN ");
            }
            pooler.reload("pool_mode = session");
            await().ignoreExceptions().untilAsserted(() -> grid.map("kv").set("again", "v"));
            assertThat(grid.row("again")).isEqualTo("v");
        }
    }

    /**
     * PgBouncer tells every client the in_hot_standby of its first server connection, also after a promotion. It also repeats some of the
     * roles' settings in each session.
     */
    @Test
    void a_failover_behind_session_mode_is_a_pause_whatever_the_roles_prefer() throws Exception {
        try (HandMadeServer primary = withUnusualRoles(HandMadeServer.start());
                HandMadeServer standby = primary.standby("standby");
                PgBouncer first = pooler(primary);
                PgBouncer second = pooler(standby);
                OneServerGrid grid = new OneServerGrid(
                        primary,
                        List.of(second.address(), first.address()),
                        "durability: provider\nwrite: {timeout: 60s}")) {
            grid.map("kv").set("key", "before");
            String value = "SELECT (SELECT value FROM kv.entries WHERE key = 'key')";
            await().ignoreExceptions()
                    .until(() -> standby.one(grid.database(), value).equals("before"));
            String url = "jdbc:postgresql://" + second.address() + "/" + grid.database();
            DriverManager.getConnection(url, "throughline", primary.password()).close();
            GridConfig config = new GridConfigReader().read(grid.settings());
            ShardConnections sessions = new ShardConnections(
                    grid.database(), config.database().credentials(), config.connections(), "a test");
            for (HostAndPort host : config.shards().get(0).hosts()) {
                try (Connection session = sessions.host(host).getConnection()) {
                    UnusualSettings.assertSetUp(session);
                }
            }

            primary.crash();
            standby.promote();

            try (Connection stale = DriverManager.getConnection(url, "throughline", primary.password())) {
                assertThat(stale.unwrap(PGConnection.class).getParameterStatus("in_hot_standby"))
                        .isEqualTo("on");
            }
            grid.map("kv").set("key", "after");
            assertThat(standby.one(grid.database(), value)).isEqualTo("after");
        }
    }

    private static HandMadeServer withUnusualRoles(HandMadeServer server) {
        for (String role : List.of("ROLE throughline", "ROLE throughline_owner")) {
            server.execute(
                    "postgres",
                    "CREATE " + role + " LOGIN PASSWORD '" + server.password() + "'",
                    UnusualSettings.on(role));
        }
        return server;
    }

    @Test
    void a_session_has_the_zone_of_the_servers_file_with_and_without_a_pooler() throws Exception {
        PGSimpleDataSource ofCommand = new PGSimpleDataSource();
        ofCommand.setUrl("jdbc:postgresql://" + server.address() + "/throughline?user=throughline");
        ofCommand.setPassword(server.password());
        try (Connection direct = Poolers.sessionsOnly(ofCommand).getConnection()) {
            assertThat(one(direct, "SHOW TimeZone")).isEqualTo("Pacific/Chatham");
        }
        try (PgBouncer pooler = pooler(server)) {
            try (Connection other = plain(pooler)) {
                one(other, "SELECT set_config('TimeZone', 'Asia/Tokyo', false)");
            }
            try (Connection pooled = through(pooler).getConnection()) {
                assertThat(one(pooled, "SHOW TimeZone")).isEqualTo("Pacific/Chatham");
                assertThat(one(pooled, "SHOW search_path")).isEqualTo("public,\"$user\"");
            }
        }
    }
}
