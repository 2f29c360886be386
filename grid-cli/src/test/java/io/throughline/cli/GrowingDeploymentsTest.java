package io.throughline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.fixture.Folders;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.Unprivileged;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.tls.issuing.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the manual's commands that add a shard on containers and on Kubernetes. The servers have the shipped roles and lines of
 * pg_hba.conf, and the shipped throughline.yaml is read-only.
 */
@Tag("slow")
class GrowingDeploymentsTest {

    private static final Path PROJECT = Path.of("..");
    private static final String PASSWORD = "the-password-of-every-role";
    private static final String LOGIN = " LOGIN PASSWORD '" + PASSWORD + "'";

    private final Path home = Grids.newFolder();
    private final Path config = home.resolve("config");
    private final Path yaml = config.resolve("throughline.yaml");
    private final Path password = home.resolve("password");
    private final Authority authority = Authority.create();
    private final List<HandMadeServer> servers = new ArrayList<>();

    private enum Deployment {
        COMPOSE("containers.md", "docker/throughline.yaml", "docker/secure/throughline.yaml"),
        KUBERNETES("kubernetes.md", "deploy/kubernetes-open/throughline.yaml", "deploy/kubernetes/throughline.yaml");

        private final String page;
        private final String plain;
        private final String secure;

        Deployment(String page, String plain, String secure) {
            this.page = page;
            this.plain = plain;
            this.secure = secure;
        }
    }

    @AfterEach
    void stop() throws IOException {
        servers.forEach(HandMadeServer::close);
        if (Files.exists(config)) {
            setMode(config, "rwx------");
        }
        Folders.delete(home);
    }

    @Test
    void a_secure_grid_on_containers_grows() throws Exception {
        grow(Deployment.COMPOSE, true);
    }

    @Test
    void a_grid_on_kubernetes_grows() throws Exception {
        grow(Deployment.KUBERNETES, false);
    }

    @Test
    @Tag("soak")
    void a_grid_on_containers_grows() throws Exception {
        grow(Deployment.COMPOSE, false);
    }

    @Test
    @Tag("soak")
    void a_secure_grid_on_kubernetes_grows() throws Exception {
        grow(Deployment.KUBERNETES, true);
    }

    private void grow(Deployment deployment, boolean secure) throws Exception {
        try (Unprivileged container = new Unprivileged()) {
            setMode(Files.writeString(password, PASSWORD), "r--------");
            List<String> first = startShard(deployment, secure);
            List<String> added = startShard(deployment, secure);
            String settings = mount(shipped(secure ? deployment.secure : deployment.plain), first);
            SchemaMigration.migrate(
                    new GridConfigReader().read(yaml), MigrationConfig.of(MigrationConfig.OWNER, password));
            List<String> commands = matches(
                            shipped("docs/operations/" + deployment.page).replace("\\\n", ""),
                            "^(shards (?:enable|add).*)")
                    .stream()
                    .filter(line -> line.contains("user_manager") == secure)
                    .map(line -> line.replace(" --yes", "")
                            .replace("$manager", password.toString())
                            .replaceFirst("@\\S+", "@" + String.join(",", added)))
                    .toList();
            assertThat(commands).hasSize(2);

            if (secure) {
                addUser(container, "shop");
            }
            try (Connection client = logIn(first, secure ? "shop" : "throughline")) {
                assertThat(change(container, commands.get(0), ExitCode.DONE).out())
                        .contains(yaml + " is read-only", "resharding: true");
                assertThat(client.isValid(10)).isFalse();
            }
            String entry = "shard-3: {hosts: [\"" + String.join("\", \"", added) + "\"]}";
            assertThat(change(container, commands.get(1), ExitCode.DONE).out()).contains(yaml + " is read-only", entry);
            assertThat(change(container, commands.get(1), ExitCode.DONE).out()).contains("nothing to do");
            if (secure) {
                logIn(added, "shop").close();
                addUser(container, "billing");
                logIn(added, "billing").close();
                return;
            }

            change(container, "shards drain shard-1", ExitCode.DONE);
            assertThat(change(container, "shards remove shard-1", ExitCode.NO).err())
                    .contains("would name no shard", entry);
            assertThat(Files.readString(yaml)).isEqualTo(settings);
            setMode(yaml, "rw-------");
            Files.writeString(yaml, settings.replace("\nshards:\n", "\nshards:\n  " + entry + "\n"));
            assertThat(change(container, "shards remove shard-1", ExitCode.DONE).out())
                    .contains("take shard-1 out");
            assertThat(container.grid("shards --json --config " + config).json().findValuesAsText("name"))
                    .containsExactly("shard-3");
        }
    }

    /** Returns the hosts by which the deployment knows the shard. */
    private List<String> startShard(Deployment deployment, boolean secure) throws IOException {
        HandMadeServer primary = HandMadeServer.start("wal_keep_size = 64MB", "max_slot_wal_keep_size = 1GB");
        servers.add(primary);
        primary.execute(
                "postgres",
                "CREATE ROLE replicator LOGIN REPLICATION",
                "CREATE ROLE throughline_owner" + LOGIN,
                "CREATE ROLE throughline" + LOGIN + " IN ROLE pg_read_all_stats",
                "CREATE DATABASE throughline OWNER throughline_owner");
        List<String> rules = switch (deployment) {
            case COMPOSE -> bootstrapAsPatroni(primary, secure);
            case KUBERNETES -> bootstrapAsCloudNativePg(primary, secure);
        };
        Path certificate = primary.data().resolve("server.crt");
        Path key = primary.data().resolve("server.key");
        authority.issue(List.of("127.0.0.1"), Duration.ofDays(1)).write(certificate, key);
        Files.setOwner(key, Files.getOwner(primary.data()));
        primary.configure("ssl = on", "synchronous_standby_names = 'ANY 1 (standby)'");
        HandMadeServer standby = primary.standby("standby");
        servers.add(standby);
        for (HandMadeServer server : List.of(standby, primary)) {
            // The standby keeps the connection that it has.
            Files.write(server.data().resolve("pg_hba.conf"), rules);
            server.one("SELECT pg_reload_conf()");
        }
        return deployment == Deployment.COMPOSE
                ? List.of(primary.address(), standby.address())
                : List.of(primary.address());
    }

    private static List<String> bootstrapAsPatroni(HandMadeServer server, boolean secure) throws IOException {
        server.execute(
                "postgres",
                "REVOKE ALL ON DATABASE throughline FROM PUBLIC",
                "GRANT CONNECT ON DATABASE throughline TO throughline");
        if (secure) {
            for (String statement :
                    matches(shipped("docker/patroni/allow-users"), "^ *((?:CREATE|ALTER|GRANT) [^;]+);")) {
                server.execute("throughline", statement.replace(":'password'", "'" + PASSWORD + "'"));
            }
        }
        return rulesOf("config/patroni/patroni.yaml");
    }

    /** The operator gives the superuser no password, and appends a last rule (pkg/postgres/configuration.go in CloudNativePG 1.30). */
    private static List<String> bootstrapAsCloudNativePg(HandMadeServer server, boolean secure) throws IOException {
        if (secure) {
            server.execute("postgres", "CREATE ROLE user_manager SUPERUSER" + LOGIN);
        }
        List<String> rules = new ArrayList<>(rulesOf("deploy/kubernetes/shard-1.yaml"));
        rules.add("host all all all scram-sha-256");
        return rules;
    }

    private static List<String> rulesOf(String file) throws IOException {
        List<String> rules = matches(shipped(file), "^ +- ((?:local|host\\w*) .*)");
        assertThat(rules).isNotEmpty();
        return rules;
    }

    /** Returns the settings, which have one shard and this test's paths. */
    private String mount(String shipped, List<String> hosts) throws IOException {
        Files.createDirectory(config);
        Files.copy(PROJECT.resolve("config/hazelcast.yaml"), config.resolve("hazelcast.yaml"));
        authority.writeCertificate(home.resolve("ca.crt"));
        String settings = shipped.replaceFirst("  shard-2:\n.*\n", "")
                .replaceFirst("hosts: .*", "hosts: [\"" + String.join("\", \"", hosts) + "\"]")
                .replaceFirst("password-file: .*", "password-file: " + password)
                .replaceFirst("root-certificate: .*", "root-certificate: " + home.resolve("ca.crt"));
        setMode(Files.writeString(yaml, settings), "r--r--r--");
        setMode(config, "r-xr-xr-x");
        return settings;
    }

    private void addUser(Unprivileged container, String name) throws IOException {
        container
                .grid("users add " + name + " --write kv --password-file " + password
                        + " --postgres-user user_manager --postgres-password-file " + password + " --config " + config)
                .expect(ExitCode.DONE);
    }

    private Result change(Unprivileged container, String command, ExitCode expected) throws IOException {
        return container
                .grid(command + " --yes --owner-password-file " + password + " --config " + config)
                .expect(expected);
    }

    /** The session looks like that of a resilient client, which {@code enable} must end. */
    private static Connection logIn(List<String> hosts, String role) throws SQLException {
        Connection connection = DriverManager.getConnection(
                "jdbc:postgresql://" + hosts.get(0) + "/throughline?sslmode=require", role, PASSWORD);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_advisory_lock_shared(" + RoutesTable.CLIENT_LOCK + ")");
        }
        return connection;
    }

    private static String shipped(String file) throws IOException {
        return Files.readString(PROJECT.resolve(file));
    }

    private static List<String> matches(String text, String pattern) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static void setMode(Path file, String mode) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
}
