package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.fixture.Folders;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Secrets;
import io.throughline.localpostgres.Shard;
import io.throughline.localpostgres.handmade.HandMadeServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Grids grow and shrink through the command line. */
@ExtendWith(Grids.class)
@ResourceLock(Grids.OWN)
@Tag("slow")
class ShardsCommandTest {

    private static final int ROWS = 200;

    private final Launcher launcher;
    private final Path home = Grids.newFolder();
    private final GridDirectory directory = GridDirectory.at(home.resolve("grid"));

    ShardsCommandTest(Launcher launcher) {
        this.launcher = launcher;
    }

    @AfterEach
    void destroy() {
        launcher.destroy(directory.path());
        Folders.delete(home);
    }

    @Test
    void a_running_grid_moves_to_a_new_shard() throws Exception {
        upAndFill("--shards 1");
        Path outdated = Files.createDirectory(directory.member("outdated"));
        Files.copy(directory.hazelcastYaml(), outdated.resolve("hazelcast.yaml"));
        String before = Files.readString(directory.throughlineYaml());
        Files.writeString(outdated.resolve("throughline.yaml"), before.replace("../postgres", "../../postgres"));
        assertThat(grid("shards add east --yes", ExitCode.NO).err()).contains("shards enable");
        grid("shards --json enable --yes", ExitCode.USAGE);
        grid("shards enable --dry-run --yes", ExitCode.DONE);
        assertThat(Files.readString(directory.throughlineYaml())).isEqualTo(before);

        change("enable");
        change("add east");
        assertThat(change("add east").path("changed").asBoolean()).isFalse();
        grid("shards remove shard-1 --yes", ExitCode.NO);
        await().untilAsserted(() -> assertThat(InProcess.grid("status", "--config", outdated.toString())
                        .out())
                .contains("east"));
        interruptDrain();
        assertThat(grid("shards", ExitCode.DONE).out()).contains("from shard-1 to east");
        Process replaced = startSlowDrain();
        try {
            assertMoveIsShown();
            assertThat(change("drain shard-1 --take-over").at("/moves/0").fieldNames())
                    .toIterable()
                    .contains("source", "receiver", "partitions", "rows", "millis", "pauseMillis");
            assertThat(replaced.waitFor()).isEqualTo(ExitCode.BUSY.status());
        } finally {
            replaced.destroyForcibly().waitFor();
        }

        onFirstShard(
                "postgres",
                "CREATE TABLE drafts (); CREATE MATERIALIZED VIEW totals AS SELECT 1; SELECT lo_create(77)");
        onFirstShard(
                "throughline",
                "CREATE TABLE notes (); CREATE TABLE flyway_schema_history (); CREATE TABLE entries AS SELECT 1 AS id");
        assertThat(grid("shards remove shard-1 --yes", ExitCode.NO).err())
                .contains(
                        "public.notes",
                        "postgres.public.drafts",
                        "public.totals",
                        "large object 77",
                        "rows in throughline.public.entries");
        onFirstShard("postgres", "DROP TABLE drafts; DROP MATERIALIZED VIEW totals; SELECT lo_unlink(77)");
        onFirstShard("throughline", "DROP TABLE notes, flyway_schema_history, entries");
        change("remove shard-1");

        assertAllRowsAreOn("east");
        assertThat(directory.postgres().resolve("shard-1")).doesNotExist();
        grid("logs east/node-1", ExitCode.DONE);
    }

    @Test
    @Tag("soak")
    void a_secure_grid_gets_shards_while_it_is_stopped_and_while_it_runs() throws Exception {
        upAndFill("--shards 1 --secure");
        launch("down");
        change("enable");
        change("add 007");
        interruptDrain();
        assertThat(LocalShards.describe(directory.postgres()).shards())
                .flatMap(Shard::nodes)
                .allMatch(node -> node.pid() == 0);
        assertThat(change("cancel").path("changed").asBoolean()).isTrue();
        change("drain shard-1");
        change("remove shard-1");

        launch("up --detach");
        assertAllRowsAreOn("007");

        change("add west");
        change("rebalance");
        Node killed = primaryOf(1);
        ProcessHandle.of(killed.pid()).orElseThrow().destroyForcibly();
        await().until(() -> !primaryOf(1).name().equals(killed.name())
                && InProcess.grid(arguments("status")).status() == 0);
        launch("restart");
        grid("secure", ExitCode.DONE);
        assertThat(grid("shards --json", ExitCode.DONE).json().findValues("rows").stream()
                        .mapToInt(JsonNode::asInt)
                        .sum())
                .isEqualTo(ROWS);
    }

    @Test
    @Tag("soak")
    void a_grid_on_existing_servers_moves_to_another_version_of_postgresql_and_back() throws IOException {
        assumeTrue(Files.isDirectory(HandMadeServer.installedPrograms()), "Debian's postgresql is not installed");
        try (HandMadeServer first = HandMadeServer.start(HandMadeServer.installedPrograms());
                HandMadeServer second = HandMadeServer.start()) {
            second.execute(
                    "postgres", "CREATE ROLE keeper LOGIN CREATEROLE CREATEDB PASSWORD '" + second.password() + "'");
            upAndFill("--yes --postgres postgresql://postgres@" + first.address() + " --password-file "
                    + first.passwordFile());
            change("enable");
            grid("shards add east --yes", ExitCode.USAGE);
            change("add east --postgres postgresql://keeper@" + second.address() + " --password-file "
                    + second.passwordFile());
            change("rebalance");
            change("drain east");
            change("drain shard-1");
            first.execute("throughline", "UPDATE throughline.routes SET version = version - 1");
            assertThat(grid("shards", ExitCode.FAILED).err()).contains("shard-1 was restored");
            first.execute("throughline", "UPDATE throughline.routes SET version = version + 1");
            change("remove shard-1");
            first.stop();

            assertAllRowsAreOn("east");
            assertThat(directory.postgresUrls()).content().hasLineCount(1).contains("keeper@");
            launch("down");
        }
    }

    private void upAndFill(String options) throws IOException {
        launch("up --detach --members 1 " + options);
        Path rows = Files.writeString(
                home.resolve("rows.csv"),
                IntStream.range(0, ROWS)
                        .mapToObj(row -> row + "," + "v".repeat(1500) + "\n")
                        .collect(Collectors.joining("", "key,value\n", "")));
        grid("import kv " + rows, ExitCode.DONE);
    }

    /** Returns once the command copies, which would take five minutes. */
    private Process startSlowDrain() throws IOException, InterruptedException {
        Path err = home.resolve("drain.err");
        Process drain = launcher.start(
                Map.of(), home.resolve("drain.out"), err, arguments("shards drain shard-1 --yes --throttle 1KiB"));
        try {
            await().untilAsserted(() -> assertThat(err).content().containsPattern("copying, about .* left"));
            return drain;
        } catch (RuntimeException e) {
            drain.destroy();
            drain.waitFor();
            throw e;
        }
    }

    private void interruptDrain() throws IOException, InterruptedException {
        Process drain = startSlowDrain();
        try {
            assertThat(grid("shards cancel --yes --json", ExitCode.BUSY).json().path("problems"))
                    .hasSize(1);
        } finally {
            drain.destroy();
            drain.waitFor();
        }
        assertThat(home.resolve("drain.err")).content().contains("again to go on");
    }

    private void assertMoveIsShown() {
        await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
            assertThat(page("/metrics")).containsPattern("throughline_move_partitions\\S* [1-9]");
            assertThat(page("/console/grid.json")).contains("copying");
            assertThat(InProcess.grid(arguments("status")).out()).contains("from shard-1 to east, copying");
            assertThat(InProcess.grid(arguments("doctor --json --puts 1")).out())
                    .contains("from shard-1 to east is under way");
        });
    }

    private String page(String path) throws IOException {
        try (InputStream page = directory
                .existingState()
                .healthUrls()
                .get(0)
                .resolve(path)
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Node primaryOf(int shard) {
        return LocalShards.describe(directory.postgres()).shards().get(shard).primary();
    }

    private void onFirstShard(String database, String sql) throws SQLException {
        Node primary = primaryOf(0);
        String password = Secrets.read(new Secrets(directory.postgres().resolve("secrets")).postgres());
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://" + primary.address() + "/" + database, "postgres", password);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void assertAllRowsAreOn(String shard) {
        JsonNode shards = grid("shards --json", ExitCode.DONE).json();
        assertThat(shards.findValuesAsText("name")).containsExactly(shard);
        assertThat(shards.at("/shards/0/rows").asInt()).isEqualTo(ROWS);
        assertThat(RunningGrid.read(directory.throughlineYaml()).shardNames()).containsExactly(shard);
        grid("get kv 7", ExitCode.DONE);
    }

    private JsonNode change(String command) {
        return grid("shards " + command + " --yes --json", ExitCode.DONE).json();
    }

    private Result grid(String command, ExitCode expected) {
        return InProcess.grid(arguments(command)).expect(expected);
    }

    private void launch(String command) {
        launcher.run(arguments(command)).expect(ExitCode.DONE);
    }

    private String[] arguments(String command) {
        return (command + " --dir " + directory).split(" ");
    }
}
