package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.throughline.cli.fixture.Folders;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.Shop;
import io.throughline.cli.fixture.SteadyWriter;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.handmade.HandMadeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A grid comes into an application's database, serves, gets more tables, restarts and is removed. The database's other users go on as before. */
@ExtendWith(Grids.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(Grids.OWN)
@Tag("slow")
class WholeVisitTest {

    private static final String ROLES = "SELECT string_agg(rolname, ',' ORDER BY rolname) FROM pg_roles";

    private final Launcher launcher;
    private final Shop shop = new Shop();
    private final Path home = Grids.newClosedFolder();
    private final GridDirectory directory = GridDirectory.at(home.resolve("grid"));

    WholeVisitTest(Launcher launcher) {
        this.launcher = launcher;
    }

    @BeforeAll
    static void requirePgDump() {
        assumeTrue(
                Files.isDirectory(HandMadeServer.installedPrograms()), "Debian's package postgresql is not installed");
    }

    @AfterEach
    void destroy() {
        try (shop) {
            launcher.destroy(directory.path());
            Folders.delete(home);
        }
    }

    @Test
    @Tag("gate")
    void what_worked_before_the_grid_came_works_while_it_comes_restarts_and_is_removed() throws Throwable {
        visit(() -> steps(() -> theGridComes("--members 1 --table customers --table orders")));
    }

    @Test
    @Tag("soak")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void the_same_holds_while_tables_are_added_and_restarts_fail() throws Throwable {
        visit(() -> {
            steps(() -> theGridComes("--table customers"));
            whilePutsGoOn(
                    1_000_000,
                    this::aTableOfTheSameNameIsAdded,
                    this::failedChecksStopNoMember,
                    this::aMemberThatDoesNotComeBackEndsTheRestart,
                    this::anInterruptedRestartLeavesNoMemberStopped);
            steps(this::aTableIsAddedToTheStoppedGrid);
        });
    }

    /** @param beginning leaves a grid of one member that serves the tables customers and orders */
    private void visit(Executable beginning) throws Throwable {
        String schema = shop.dump("--schema-only", "--create");
        String roles = shop.one(ROLES);
        shop.asOwner("INSERT INTO customers VALUES (0, 0)");
        try (Connection session = shop.connect();
                Statement sql = session.createStatement();
                SteadyWriter application = new SteadyWriter(number -> sql.execute(
                        "UPDATE customers SET visits = visits + 1 WHERE id = 0; INSERT INTO orders VALUES (202601000000 + "
                                + number + ")"))) {
            beginning.execute();
            whilePutsGoOn(2_000_000, this::aSingleMemberRestartsWithANewMap);
            steps(this::theGridIsRemoved);

            assertThat(application.stop())
                    .isPositive()
                    .hasToString(shop.one("SELECT visits FROM customers WHERE id = 0"));
            assertThat(application.failures()).isEmpty();
        }
        shop.awaitEqualSubscriber();
        shop.asOwner("DROP TABLE orders_202603");
        assertThat(shop.dump("--schema-only", "--create")).isEqualTo(schema);
        assertThat(shop.one(ROLES)).isEqualTo(roles);
    }

    private void steps(Executable... steps) throws Throwable {
        for (Executable step : steps) {
            step.execute();
            assertThat(shop.dump()).contains("COPY public.customers");
        }
    }

    private void whilePutsGoOn(long firstKey, Executable... steps) throws Throwable {
        ClientConfig config = RunningGrid.in(directory).clientConfig();
        config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(120_000);
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        IMap<Long, HazelcastJsonValue> customers = client.getMap("customers");
        try (SteadyWriter puts = new SteadyWriter(
                number -> customers.set(firstKey + number, new HazelcastJsonValue("{\"visits\": 1}")))) {
            steps(steps);

            long acknowledged = puts.stop();
            assertThat(puts.failures()).isEmpty();
            assertThat(acknowledged)
                    .isPositive()
                    .hasToString(
                            shop.one("SELECT count(*) FROM customers WHERE id IN (SELECT customer FROM audit) AND id > "
                                    + firstKey));
        } finally {
            client.shutdown();
        }
    }

    private void theGridComes(String options) {
        String up = "up --detach --yes --postgres " + shop.url() + " " + options;
        prepareTheSubscriber(launch(up).expect(ExitCode.NO).out());
        launch(up + " --subscribers-ready").expect(ExitCode.DONE);
    }

    private void prepareTheSubscriber(String plan) {
        assertThat(plan).contains("to_reports");
        shop.onSubscriber(plan.substring(plan.indexOf("BEGIN;"), plan.indexOf("COMMIT;")) + "COMMIT;");
    }

    private void aTableOfTheSameNameIsAdded() throws IOException {
        Files.writeString(
                directory.throughlineYaml(), "\n# Our own note\nwrite: {timeout: 15s}\n", StandardOpenOption.APPEND);
        String edited = Files.readString(directory.throughlineYaml());
        List<GridState.Member> before = members();

        assertThat(launch("up --yes --table archive.nothing")
                        .expect(ExitCode.FAILED)
                        .err())
                .contains("has no table archive.nothing");
        assertThat(launch("up --table archive.customers").expect(ExitCode.NO).out())
                .contains("GRANT", "clear()", "one by one");
        assertThat(Files.readString(directory.throughlineYaml())).isEqualTo(edited);
        launch("up --yes --table public.customers --table archive.customers").expect(ExitCode.DONE);

        assertThat(Files.readString(directory.throughlineYaml()).replaceFirst("  'archive.customers': .*\n", ""))
                .isEqualTo(edited);
        assertAllRestartedSince(before);
        grid("put archive.customers 1 {\"name\":\"Ada\"}").expect(ExitCode.DONE);
        assertThat(shop.one("SELECT name FROM archive.customers")).isEqualTo("Ada");
    }

    private void assertAllRestartedSince(List<GridState.Member> before) {
        assertThat(members()).zipSatisfy(before, (now, then) -> {
            assertThat(now.pid()).isPositive().isNotEqualTo(then.pid());
            assertThat(now.health()).isEqualTo(then.health());
        });
    }

    private void failedChecksStopNoMember() throws IOException, SQLException {
        List<GridState.Member> before = members();
        Path yaml = directory.throughlineYaml();

        assertThat(refusalOf(yaml, "\nmaps:", "\nmapz:")).contains("mapz");
        assertThat(refusalOf(yaml, "\nmaps:", "\nmaps:\n  orders: {table: orders, value-format: json}"))
                .contains("GRANT");
        assertThat(refusalOf(yaml, "\nmembers: 3", "\nmembers: 5")).contains("up --members 5");
        assertThat(refusalOf(yaml, "'customers', value-format: json", "customers, value-format: columns"))
                .contains("from json to columns");
        assertThat(refusalOf(directory.hazelcastYaml(), "cluster-name: throughline", "cluster-name: shop"))
                .contains("from throughline to shop");
        assertThat(refusalOf(directory.hazelcastYaml(), "backup-count:", "backup-cuont:"))
                .contains("backup-cuont");
        shop.asOwner("ALTER TABLE archive.customers ALTER id TYPE integer");
        assertThat(grid("restart").expect(ExitCode.NO).err()).contains("from id (long) to id (integer)");
        shop.asOwner("ALTER TABLE archive.customers ALTER id TYPE bigint");
        assertThat(members()).isEqualTo(before);
    }

    private String refusalOf(Path file, String text, String replacement) throws IOException {
        return restartWith(file, text, replacement)
                .expect(ExitCode.NO)
                .json()
                .path("problems")
                .toString();
    }

    private Result restartWith(Path file, String text, String replacement) throws IOException {
        String original = Files.readString(file);
        assertThat(original).contains(text);
        replace(file, original.replace(text, replacement));
        Result result = grid("restart --json");
        replace(file, original);
        return result;
    }

    /** A member that is starting must not read half a file. */
    private void replace(Path file, String text) throws IOException {
        Files.move(Files.writeString(home.resolve("draft"), text), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private void aMemberThatDoesNotComeBackEndsTheRestart() throws IOException {
        List<GridState.Member> others = members().subList(1, 3);
        String name = "cluster-name: throughline";

        JsonNode outcome = restartWith(
                        directory.hazelcastYaml(),
                        name,
                        "partition-group: {enabled: true, group-type: PER_MEMBER}\n  " + name)
                .expect(ExitCode.FAILED)
                .json();

        assertThat(outcome.at("/problems/0").asText()).contains("member-1", "partition groups");
        assertThat(outcome.path("remaining")).hasSize(3);
        assertThat(members()).containsAll(others);
    }

    private void anInterruptedRestartLeavesNoMemberStopped() throws IOException, InterruptedException {
        Path out = home.resolve("out");
        Path err = home.resolve("err");
        Process restart = launcher.start(Map.of(), out, err, inFolder("restart"));
        await().untilAsserted(() -> assertThat(err).content().containsPattern("member-1 +starting"));
        grid("restart").expect(ExitCode.BUSY);

        restart.destroy();

        assertThat(restart.waitFor()).as(Files.readString(err)).isEqualTo(ExitCode.INTERRUPTED.status());
        assertThat(err).content().contains("Restarted member-1", "Not restarted");
        assertThat(members()).allMatch(member -> member.pid() > 0);
    }

    private void aTableIsAddedToTheStoppedGrid() {
        launch("down").expect(ExitCode.DONE);
        grid("restart").expect(ExitCode.NOT_RUNNING);
        launch("up --detach --yes --members 1 --table orders").expect(ExitCode.DONE);
        grid("put orders 202602000001 {\"item\":\"tea\"}").expect(ExitCode.DONE);
    }

    private void aSingleMemberRestartsWithANewMap() throws IOException {
        List<GridState.Member> before = members();
        shop.addMonth(202603);
        shop.onSubscriber("ALTER SUBSCRIPTION reports REFRESH PUBLICATION WITH (copy_data = false)");
        Path yaml = directory.throughlineYaml();
        replace(yaml, Files.readString(yaml).replace("\nmaps:", "\nmaps:\n  carts: {value-format: text}"));

        prepareTheSubscriber(grid("restart").expect(ExitCode.NO).err());
        JsonNode outcome =
                grid("restart --json --subscribers-ready").expect(ExitCode.DONE).json();

        assertThat(outcome)
                .hasToString("{\"exitCode\":0,\"restarted\":[\"member-1\"],\"remaining\":[],\"problems\":[]}");
        assertThat(directory.member(GridDirectory.SPARE).resolve("member.log"))
                .content()
                .contains("Left in order");
        assertAllRestartedSince(before);
        grid("put carts a tea").expect(ExitCode.DONE);
        grid("put orders 202603000001 {\"item\":\"milk\"}").expect(ExitCode.DONE);
    }

    private void theGridIsRemoved() throws SQLException {
        String said = launch("destroy --yes").expect(ExitCode.DONE).out();
        shop.asOwner(said.lines().filter(line -> line.startsWith("    ")).collect(Collectors.joining("\n")));
    }

    private List<GridState.Member> members() {
        return directory.existingState().members();
    }

    private Result grid(String line) {
        return InProcess.grid(inFolder(line));
    }

    private Result launch(String line) {
        return launcher.run(Map.of("PGPASSWORD", shop.password()), inFolder(line));
    }

    private String[] inFolder(String line) {
        return (line + " --dir " + directory).split(" ");
    }
}
