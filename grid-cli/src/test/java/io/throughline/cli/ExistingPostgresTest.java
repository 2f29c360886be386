package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.fixture.Folders;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.handmade.HandMadeServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The life of a grid that {@code up --postgres} puts in front of an application's database, whose owner is no superuser. The tests
 * run in order, as each start costs seconds.
 */
@ExtendWith(Grids.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(Grids.OWN)
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class ExistingPostgresTest {

    private static final String GRID_ROLES = "SELECT count(*) FROM pg_roles WHERE rolname LIKE 'throughline%'";

    private final Launcher launcher;
    private final HandMadeServer server = HandMadeServer.start();
    private final String password = UUID.randomUUID().toString();
    private final Path home = Grids.newClosedFolder();
    private final GridDirectory directory = GridDirectory.at(home.resolve("grid"));
    private final String url = "postgresql://admin:" + password + "@" + server.address() + "/shop";

    ExistingPostgresTest(Launcher launcher) {
        this.launcher = launcher;
    }

    @BeforeAll
    void createTheApplicationsDatabase() {
        server.execute(
                "postgres",
                "CREATE ROLE admin LOGIN CREATEROLE CREATEDB PASSWORD '" + password + "'",
                "CREATE DATABASE shop OWNER admin");
        server.execute(
                "shop",
                "SET ROLE admin",
                "CREATE TABLE orders AS SELECT 1 AS id",
                "CREATE TABLE customers (id bigint PRIMARY KEY, number serial, name text CHECK (name <> ''), since timestamptz DEFAULT '2026-01-31Z')",
                "INSERT INTO customers (id, name) SELECT n, 'Customer ' || n FROM generate_series(1, 10000) AS n",
                "CREATE TABLE order_lines (item text, id bigint, day date, quantity int, PRIMARY KEY (id, item, day))",
                "INSERT INTO order_lines SELECT 'é, \"' || n % 3, n / 6, date '2026-01-31' + n % 2, n FROM generate_series(1, 2500) AS n",
                "CREATE TABLE visits (customer int, at timestamptz, PRIMARY KEY (customer, at))",
                "ANALYZE order_lines");
    }

    @AfterAll
    void destroy() {
        try (server) {
            launcher.destroy(directory.path());
            Folders.delete(home);
        }
    }

    @Test
    @Order(1)
    void without_a_terminal_it_shows_the_plan_and_changes_nothing() {
        Result result = launch("up", "--postgres", url, "--table", "customers").expect(ExitCode.NO);

        assertThat(result.out())
                .contains("role throughline_owner", "schemas", "kv", "Durability: single", "lost if that disk is lost")
                .contains(
                        "GRANT SELECT, INSERT, UPDATE, DELETE ON \"public\".\"customers\" TO throughline",
                        "customers_number_seq")
                .doesNotContain(password);
        assertThat(result.err()).contains("Nothing was changed", "--yes");
        assertThat(grid("up", "--detach", "--yes", "--postgres", url, "--table", "orders")
                        .expect(ExitCode.FAILED)
                        .err())
                .contains("has no primary key");
        assertThat(server.one(GRID_ROLES)).isEqualTo("0");
        assertThat(directory.path()).doesNotExist();
    }

    @Test
    @Order(2)
    void a_wrong_password_is_named_and_leaves_no_folder() {
        Result result = grid("up", "--detach", "--yes", "--postgres", url.replace(password, "mistyped"));

        assertThat(result.expect(ExitCode.FAILED).err())
                .contains("admin", "password")
                .doesNotContain("mistyped");
        assertThat(directory.path()).doesNotExist();
    }

    @Test
    @Order(3)
    void a_server_with_a_standby_never_gets_a_weaker_durability_by_default() {
        try (HandMadeServer standby = server.standby("other")) {
            String both = url.replace(server.address(), server.address() + "," + standby.address());

            assertThat(grid("up", "--detach", "--yes", "--postgres", url)
                            .expect(ExitCode.USAGE)
                            .err())
                    .contains("replicates to others", "--durability provider");
            assertThat(launch("up", "--postgres", both).expect(ExitCode.NO).out())
                    .contains("Durability: standbys");
            assertThat(launch("up", "--postgres", url, "--durability", "single")
                            .expect(ExitCode.NO)
                            .out())
                    .contains("will not check that a standby has a write");
        }
        await().until(() ->
                server.one("SELECT count(*) FROM pg_stat_replication").equals("0"));
    }

    @Test
    @Order(4)
    void after_a_fault_on_the_server_the_same_command_goes_on_with_the_corrected_file() throws IOException {
        server.configure("fsync = off");
        server.one("SELECT pg_reload_conf()");
        await().until(() -> server.one("SHOW fsync").equals("off"));
        assertThat(launch(
                                "up",
                                "--detach",
                                "--yes",
                                "--postgres",
                                url,
                                "--table",
                                "customers",
                                "--table=order_lines",
                                "--table=visits")
                        .expect(ExitCode.FAILED)
                        .err())
                .contains("fsync", "run this command again");
        assertThat(launch("up", "--detach").expect(ExitCode.FAILED).out()).contains("has not finished preparing");

        server.configure("fsync = on");
        server.one("SELECT pg_reload_conf()");
        Files.writeString(directory.throughlineYaml(), "  carts: {value-format: text}\n", StandardOpenOption.APPEND);
        Result started = launcher.run(
                Map.of("PGPASSWORD", password),
                inFolder("up", "--detach", "--yes", "--members", "1", "--postgres", url));

        assertThat(started.expect(ExitCode.DONE).out())
                .contains("The grid is ready", "lost if that disk is lost")
                .contains("./grid get customers 1", ".get(1L)", "default_int_type=IntType.LONG");
        theCommandsKnowTheTable();
        aKeyOfSeveralColumnsMayHaveAnySpelling();
        anExportOfSuchKeysComesBackExactly();
        anImportTakesSuchKeysFromTheirColumns();
        aViolationIsABadLine();
        aTransferWarnsOfAnInterceptor();
        grid("put", "carts", "a", "kept").expect(ExitCode.DONE);
        grid("put", "kv", "a", "kept").expect(ExitCode.DONE);
        assertThat(server.one("shop", "SELECT value FROM carts.entries")).isEqualTo("kept");
        assertThat(directory.postgres()).doesNotExist();
    }

    private void theCommandsKnowTheTable() throws IOException {
        String row = "{\"id\":17,\"number\":17,\"name\":\"Ada\",\"since\":\"2026-01-31T00:00:00+00:00\"}";
        Path export = home.resolve("customers.ndjson");

        grid("put", "customers", "17", "{\"name\":\"Ada\"}").expect(ExitCode.DONE);
        grid("put", "customers", "10001", "{}").expect(ExitCode.DONE);

        assertThat(grid("get", "customers", "17").expect(ExitCode.DONE).out()).contains(row);
        assertThat(grid("audit", "--map", "customers").expect(ExitCode.DONE).out())
                .contains("10,001");
        assertThat(grid("where", "--map", "customers", "17")
                        .expect(ExitCode.DONE)
                        .out())
                .contains(row);
        grid("export", "customers", export.toString()).expect(ExitCode.DONE);
        assertThat(Files.readAllLines(export)).hasSize(10_001).anyMatch(line -> line.contains(row));

        String rows = "SELECT md5(string_agg(customers::text, ',' ORDER BY id)) FROM customers";
        String exported = server.one("shop", rows);
        server.one("shop", "WITH gone AS (DELETE FROM customers RETURNING id) SELECT count(*) FROM gone");
        grid("import", "customers", export.toString()).expect(ExitCode.DONE);
        assertThat(server.one("shop", rows)).isEqualTo(exported);
    }

    private void aKeyOfSeveralColumnsMayHaveAnySpelling() throws IOException {
        grid("put", "order_lines", "17,tea,2026-01-31", "{\"quantity\":3}").expect(ExitCode.DONE);

        assertThat(grid("get", "order_lines", "(17, 'tea', '2026-01-31')")
                        .expect(ExitCode.DONE)
                        .out())
                .contains("\"quantity\":3");
        JsonNode place = grid("where", "--map=order_lines", "017, tea, 2026-01-31", "--json")
                .expect(ExitCode.DONE)
                .json();
        assertThat(place.at("/rows/0/present").asBoolean()).isTrue();
        URI search = URI.create(directory.existingState().members().get(0).health())
                .resolve("/console/where.json?map=order_lines&key=17,tea,2026-01-31");
        try (InputStream answer = search.toURL().openStream()) {
            JsonNode found = new ObjectMapper().readTree(answer);
            assertThat(found.path("partition")).isEqualTo(place.path("partition"));
            assertThat(found.path("inMemory").asBoolean()).isTrue();
            assertThat(found.path("bytes").asInt()).isPositive();
        }
        assertThat(grid("audit", "--map=order_lines").expect(ExitCode.DONE).out())
                .contains("2,501");
        grid("get", "order_lines", "17").expect(ExitCode.USAGE);

        grid("remove", "order_lines", "[\"17\",\"tea\",\"2026-01-31\"]").expect(ExitCode.DONE);
        assertThat(server.one("shop", "SELECT count(*) FROM order_lines")).isEqualTo("2500");
    }

    private void anExportOfSuchKeysComesBackExactly() throws IOException {
        Path whole = home.resolve("lines.ndjson");
        Path csv = home.resolve("lines.csv");
        grid("export", "order_lines", whole.toString(), "--ranges=1").expect(ExitCode.DONE);
        grid("export", "order_lines", csv.toString(), "--ranges=4").expect(ExitCode.DONE);
        List<String> lines = Files.readAllLines(whole);
        assertThat(lines).hasSize(2_500);
        assertThat(Files.readAllLines(csv)).hasSize(2_501).doesNotHaveDuplicates();

        // The export broke off within the order 9, whose keys come after those of the order 10 as text.
        Path resumed = Files.write(home.resolve("resumed.ndjson"), lines.subList(0, 55));
        Files.writeString(home.resolve("resumed.ndjson.checkpoint"), """
                {"map": "order_lines", "format": "NDJSON", "bytes": %d, "entries": 55, "ranges": [{"shard": "shard-1", "last": %s}]}""".formatted(
                Files.size(resumed), new ObjectMapper().readTree(lines.get(54)).path("key")));
        grid("export", "order_lines", resumed.toString()).expect(ExitCode.DONE);
        assertThat(resumed).hasSameBinaryContentAs(whole);

        String rows = "SELECT md5(string_agg(order_lines::text, ',' ORDER BY quantity)) FROM order_lines";
        String exported = server.one("shop", rows);
        for (Path file : List.of(whole, csv)) {
            server.execute("shop", "DELETE FROM order_lines");
            grid("import", "order_lines", file.toString()).expect(ExitCode.DONE);
            assertThat(server.one("shop", rows)).isEqualTo(exported);
        }
    }

    private void anImportTakesSuchKeysFromTheirColumns() throws IOException {
        Path csv = Files.writeString(home.resolve("visits.csv"), "At;Customer\n31.01.2026 13:30;1.000\n");
        Path json = Files.writeString(
                home.resolve("visits.ndjson"), "{\"key\": [7,\"2026-02-01 00:00:00.5Z\"], \"value\": {}}\n");

        grid("import", "visits", csv.toString(), "--decimal-mark=comma", "--time-zone=Europe/Berlin")
                .expect(ExitCode.DONE);
        grid("import", "visits", json.toString()).expect(ExitCode.DONE);
        Files.writeString(json, "{\"at\": \"2026-03-01T01:00:00+01:00\", \"customer\": 8}\n");
        grid("import", "visits", json.toString(), "--all-columns").expect(ExitCode.DONE);

        assertThat(server.one(
                        "shop",
                        "SELECT string_agg(customer || ' ' || (at AT TIME ZONE 'UTC'), ', ' ORDER BY at) FROM visits"))
                .isEqualTo("1000 2026-01-31 12:30:00, 7 2026-02-01 00:00:00.5, 8 2026-03-01 00:00:00");
    }

    private void aTransferWarnsOfAnInterceptor() {
        String file = home.resolve("carts.csv").toString();
        server.execute("shop", "INSERT INTO throughline.intercepted_map VALUES ('carts')");
        for (String command : List.of("export", "import")) {
            assertThat(grid(command, "carts", file).expect(ExitCode.DONE).err()).contains("has an interceptor");
        }
        server.execute("shop", "DELETE FROM throughline.intercepted_map");
    }

    private void aViolationIsABadLine() throws IOException {
        String file = Files.writeString(home.resolve("part.csv"), "id,name\n1,Bo\n2,\"\"\n")
                .toString();

        assertThat(grid("import", "customers", file).expect(ExitCode.BAD_INPUT).err())
                .containsOnlyOnce("SQLState 23514")
                .contains("line 3: ");
        assertThat(grid("import", "customers", file, "--skip-bad", "--restart")
                        .expect(ExitCode.DONE)
                        .out())
                .contains("1 entry written", "1 skipped");
    }

    @Test
    @Order(5)
    void no_file_and_no_process_of_the_grid_holds_the_administrators_password() throws IOException {
        GridState state = directory.existingState();
        List<Path> places = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory.path())) {
            files.filter(Files::isRegularFile).forEach(places::add);
        }
        for (long pid : List.of(state.upPid(), state.members().get(0).pid())) {
            Stream.of("cmdline", "environ")
                    .map(name -> Path.of("/proc", Long.toString(pid), name))
                    .filter(Files::exists) // only on Linux
                    .forEach(places::add);
        }

        for (Path place : places) {
            assertThat(Files.readString(place, StandardCharsets.ISO_8859_1).contains(password))
                    .as("%s holds the password", place)
                    .isFalse();
        }
    }

    @Test
    @Order(6)
    void the_other_commands_reach_it() {
        assertThat(grid("status").expect(ExitCode.DONE).out()).contains(server.address());
        assertThat(grid("where", "a").expect(ExitCode.DONE).out()).contains(server.address());
        assertThat(grid("top").expect(ExitCode.DONE).out()).contains("member-1", "shard-1");
        assertThat(grid("logs").expect(ExitCode.DONE).out()).contains("member-1", "The grid is ready");
        grid("doctor").expect(ExitCode.DONE);
        grid("audit").expect(ExitCode.DONE);
    }

    @Test
    @Order(7)
    void another_folder_cannot_take_over_the_roles_of_a_running_grid() {
        Path other = home.resolve("other");
        Result result = launcher.run(
                "up", "--dir", other.toString(), "--detach", "--yes", "--reset-passwords", "--postgres", url);
        launcher.destroy(other);

        assertThat(result.expect(ExitCode.FAILED).err()).contains("in use by another grid");
    }

    @Test
    @Order(8)
    @Tag("soak")
    void the_folder_refuses_what_contradicts_it_and_a_plain_up_starts_the_same_grid() throws IOException {
        if (Files.notExists(directory.path())) { // The soak leaves out the test that starts the grid.
            after_a_fault_on_the_server_the_same_command_goes_on_with_the_corrected_file();
        }
        launch("down").expect(ExitCode.DONE);

        assertThat(refusal("--postgres", url.replace("/shop", "/other"))).contains("uses the database shop");
        assertThat(refusal("--postgres", url, "--postgres", url)).contains("uses the servers", server.address());
        assertThat(refusal("--postgres", url, "--durability", "provider")).contains("uses the durability single");
        assertThat(refusal("--durability", "provider")).contains("need --postgres");
        assertThat(refusal("--shards", "2")).contains("each --postgres");

        Path notAFolder = Files.createFile(directory.config().resolve("member-jars"));
        launch("up", "--detach").expect(ExitCode.FAILED);
        assertThat(grid("status").out()).contains("member-1: it refused to start: " + notAFolder + " is not a folder");
        Files.delete(notAFolder);

        server.execute("shop", "ALTER TABLE customers RENAME TO clients");
        assertThat(launch("up", "--detach").expect(ExitCode.DONE).out()).contains("has no table customers");
        assertThat(grid("get", "carts", "a").expect(ExitCode.DONE).out()).contains("kept");
        assertThat(directory.existingState().members()).hasSize(1);
        theCommandsShowAMapThatIsOutOfService();
    }

    private void theCommandsShowAMapThatIsOutOfService() {
        assertThat(grid("status").out())
                .contains("map customers is out of service on member-1", "has no table customers");
        assertThat(grid("status", "--json").json().at("/mapsOutOfService/0/map").asText())
                .isEqualTo("customers");
        assertThat(grid("doctor").expect(ExitCode.NO).out()).contains("map customers is out of service");
        assertThat(grid("get", "customers", "1").expect(ExitCode.FAILED).err()).contains("MAP_OUT_OF_SERVICE");
        assertThat(grid("audit").expect(ExitCode.FAILED).out())
                .contains("not compared", "has no table customers", "carts");
        assertThat(directory.member("member-1").resolve("state.json.refusal")).doesNotExist();
        server.execute("shop", "ALTER TABLE clients RENAME TO customers");
    }

    @Test
    @Order(9)
    void after_destroy_a_new_grid_serves_the_old_data_only_when_told_to_reset_the_passwords() {
        launch("destroy", "--yes").expect(ExitCode.DONE);
        awaitNoSessions();
        assertThat(directory.path()).doesNotExist();

        assertThat(launch("up", "--detach", "--yes", "--postgres", url)
                        .expect(ExitCode.FAILED)
                        .err())
                .contains("Nothing was changed", "--reset-passwords");
        assertThat(launch("up", "--detach", "--yes", "--members", "1", "--reset-passwords", "--postgres", url)
                        .expect(ExitCode.DONE)
                        .out())
                .contains("new passwords");
        assertThat(grid("get", "kv", "a").expect(ExitCode.DONE).out()).contains("kept");
    }

    @Test
    @Order(10)
    void the_statements_that_destroy_prints_remove_the_grid_and_nothing_else() throws SQLException {
        String said = launch("destroy", "--yes").expect(ExitCode.DONE).out();
        assertThat(server.one("shop", "SELECT value FROM kv.entries")).isEqualTo("kept");

        try (Connection admin = DriverManager.getConnection(
                        "jdbc:postgresql://" + server.address() + "/shop", "admin", password);
                Statement statement = admin.createStatement()) {
            statement.execute(String.join(
                    "\n", said.lines().filter(line -> line.startsWith("    ")).toList()));
        }

        assertThat(server.one(GRID_ROLES)).isEqualTo("0");
        assertThat(server.one("shop", "SELECT string_agg(relname, ',' ORDER BY relname) FROM pg_stat_user_tables"))
                .isEqualTo("customers,order_lines,orders,visits");
    }

    @Test
    @Order(11)
    void a_folder_that_holds_another_configuration_is_left_as_it_is() throws IOException {
        Files.createDirectories(directory.config());
        Files.writeString(directory.throughlineYaml(), "mine");

        assertThat(refusal("--yes", "--postgres", url)).contains("made without --postgres");
        for (String command : List.of("down", "logs", "destroy")) {
            assertThat(InProcess.grid(command, "--dir", directory.config().toString())
                            .err())
                    .contains("'./grid up' did not make");
        }
        assertThat(directory.throughlineYaml()).hasContent("mine");
    }

    private void awaitNoSessions() {
        await().until(() -> server.one("SELECT count(*) FROM pg_stat_activity WHERE usename LIKE 'throughline%'")
                .equals("0"));
    }

    private String refusal(String... options) {
        return grid(Stream.concat(Stream.of("up", "--detach"), Stream.of(options))
                        .toArray(String[]::new))
                .expect(ExitCode.USAGE)
                .err();
    }

    private Result grid(String... arguments) {
        return InProcess.grid(inFolder(arguments));
    }

    private Result launch(String... arguments) {
        return launcher.run(inFolder(arguments));
    }

    private String[] inFolder(String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of("--dir", directory.toString()))
                .toArray(String[]::new);
    }
}
