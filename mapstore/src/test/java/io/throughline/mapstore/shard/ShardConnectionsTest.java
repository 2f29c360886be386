package io.throughline.mapstore.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedShards.class)
class ShardConnectionsTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ConnectionsConfig PATIENT =
            new ConnectionsConfig(4, MINUTE, MINUTE, MINUTE, Tls.PREFER, null, ChannelBinding.PREFER);

    @Test
    void the_primary_is_found_wherever_it_stands_in_the_list(GridDatabase database) throws SQLException {
        int primary = database.shards().shard("shard-1").primary().port();
        List<HostAndPort> hosts = new ArrayList<>(shard(database).hosts());
        for (int turn = 0; turn < hosts.size(); turn++) {
            Collections.rotate(hosts, 1);

            assertThat(answer(connections(database).primaryOf(new ShardConfig("shard-1", hosts)), "SHOW port"))
                    .isEqualTo(String.valueOf(primary));
        }
    }

    @Test
    void the_database_shows_who_is_connected(GridDatabase database) throws SQLException {
        assertThat(answer(connections(database).primaryOf(shard(database)), "SHOW application_name"))
                .isEqualTo("a test");
    }

    @Test
    void the_server_notices_soon_that_a_member_has_vanished(GridDatabase database) throws SQLException {
        assertThat(sessionOf(database)).isEqualTo("5 1 3 10000 warning");
    }

    @Test
    void what_is_set_more_strictly_for_the_role_stays(GridDatabase database) throws SQLException {
        String role = "ALTER ROLE throughline IN DATABASE " + database.name();
        database.execute("shard-1", role + " SET tcp_keepalives_idle = 3");
        database.execute("shard-1", role + " SET tcp_keepalives_count = 9");
        database.execute("shard-1", role + " SET tcp_user_timeout = 4000");
        database.execute("shard-1", role + " SET client_min_messages = error");
        try {
            assertThat(sessionOf(database)).isEqualTo("3 1 5 4000 warning");
        } finally {
            database.execute("shard-1", role + " RESET ALL");
        }
    }

    /** Of a table that has next to nothing, PostgreSQL would rather read all; and the plan is still there when it has grown. */
    @Test
    void a_look_for_keys_is_planned_once_and_by_their_index(GridDatabase database) throws SQLException {
        database.execute("shard-1", "CREATE TABLE small (key text PRIMARY KEY)");
        database.execute("shard-1", "GRANT SELECT ON small TO throughline");
        database.execute("shard-1", "INSERT INTO small VALUES ('a')");
        database.execute("shard-1", "VACUUM ANALYZE small");
        try (Connection connection =
                connections(database).primaryOf(shard(database)).getConnection()) {
            try (PreparedStatement look = connection.prepareStatement("SELECT key FROM small WHERE key = ANY (?)")) {
                look.setArray(1, connection.createArrayOf("text", new String[] {"a"}));
                for (int times = 0; times < 20; times++) {
                    look.execute();
                }
            }
            String looked = " FROM pg_prepared_statements WHERE statement LIKE '%FROM small%'";
            assertThat(answer(connection, "SELECT custom_plans" + looked)).isEqualTo("0");
            String name = answer(connection, "SELECT name" + looked);
            assertThat(answer(connection, "EXPLAIN EXECUTE \"" + name + "\" ('{a}')"))
                    .contains("Index");
        }
    }

    private static String sessionOf(GridDatabase database) throws SQLException {
        return answer(connections(database).primaryOf(shard(database)), """
                SELECT concat_ws(' ', current_setting('tcp_keepalives_idle'), current_setting('tcp_keepalives_interval'),
                    current_setting('tcp_keepalives_count'), current_setting('tcp_user_timeout'),
                    current_setting('client_min_messages'))""");
    }

    @Test
    void a_standby_can_be_connected_to_by_itself(GridDatabase database) throws SQLException {
        HostAndPort standby = new HostAndPort(
                "127.0.0.1",
                database.shards().shard("shard-1").standbys().get(0).port());

        assertThat(answer(connections(database).host(standby), "SELECT pg_is_in_recovery()"))
                .isEqualTo("t");
    }

    @Test
    void a_host_that_never_answers_holds_up_one_connection_and_not_the_next(GridDatabase database)
            throws IOException, SQLException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            List<HostAndPort> hosts = new ArrayList<>(shard(database).hosts());
            hosts.add(0, new HostAndPort("127.0.0.1", silent.getLocalPort()));
            ShardPrimary primary = connections(database).primaryOf(new ShardConfig("shard-1", hosts));

            assertThat(answer(primary, "SELECT 1")).isEqualTo("1");

            assertThat(primary.host().port())
                    .as("the host that the next search asks first")
                    .isEqualTo(database.shards().shard("shard-1").primary().port());
        }
    }

    @Test
    void a_refused_login_keeps_nobody_else_out(GridDatabase database) throws SQLException {
        GridConfig config = database.config();
        DataSource stranger = new ShardConnections(
                        database.name(), new Credentials("throughline", new Secret("wrong")), PATIENT, "a test")
                .primaryOf(config.shards().get(0));

        assertThatThrownBy(stranger::getConnection)
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("28P01"));
        assertThat(answer(connections(database).primaryOf(shard(database)), "SELECT 1"))
                .isEqualTo("1");
    }

    @Test
    void each_connection_logs_in_with_the_password_that_the_file_has_then(GridDatabase database, @TempDir Path folder)
            throws IOException, SQLException {
        Path file = Files.createFile(
                folder.resolve("password"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, "expired");
        DataSource primary = new ShardConnections(
                        database.name(), new Credentials("throughline", PasswordFile.read(file)), PATIENT, "a test")
                .primaryOf(shard(database));
        assertThatThrownBy(primary::getConnection).hasMessageContaining("password authentication failed");

        Files.writeString(
                file, database.config().database().credentials().password().value());

        assertThat(answer(primary, "SELECT 1")).isEqualTo("1");
    }

    private static ShardConfig shard(GridDatabase database) {
        return database.config().shards().get(0);
    }

    private static ShardConnections connections(GridDatabase database) {
        return new ShardConnections(
                database.name(), database.config().database().credentials(), PATIENT, "a test");
    }

    private static String answer(DataSource source, String query) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return answer(connection, query);
        }
    }

    private static String answer(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
