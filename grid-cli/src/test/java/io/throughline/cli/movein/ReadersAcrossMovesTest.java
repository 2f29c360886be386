package io.throughline.cli.movein;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.admin.move.Claim;
import io.throughline.admin.move.MoveOptions;
import io.throughline.cli.audit.Audit;
import io.throughline.cli.audit.AuditConnections;
import io.throughline.cli.audit.AuditResult;
import io.throughline.cli.client.Caller;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.exporting.ExportJob;
import io.throughline.cli.transfer.exporting.KeyChoice;
import io.throughline.cli.transfer.exporting.LiveShards;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldLock;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.routing.ShardMap;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import io.throughline.member.config.HazelcastYaml;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that read rows, in each state of a move. Their throughline.yaml lacks a shard. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("soak")
class ReadersAcrossMovesTest {

    private static final List<Integer> MOVED = List.of(0, 4);
    private static final List<String> KEYS =
            IntStream.range(100, 300).mapToObj(n -> "k" + n).toList();
    private static final String MOVING_KEY = KEYS.stream()
            .filter(key -> KeyPartition.of(key, 8) == 0)
            .findFirst()
            .orElseThrow();

    private static final String CHECKPOINT = """
            {"map":"kv","format":"NDJSON","bytes":0,"entries":0,"ranges":[
              {"shard":"shard-1","partitions":%s,"last":"k149"},
              {"shard":"shard-2","partitions":%s,"last":"k149"}]}""";

    private GridDatabase database;
    private EmbeddedGrid grid;
    private GridConfig config;
    private Path folder;
    private GridRows fromBeforeEnable;
    private String source = "shard-2";
    private String receiver = "shard-1";

    @BeforeAll
    void start(GridDatabase given) throws SQLException, IOException {
        database = given;
        String more = "  \"app-*\": {value-format: text, schema: app}\npartitions: 8\n";
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + more);
        grid.kv().putAll(KEYS.stream().collect(Collectors.toMap(key -> key, key -> "v")));
        grid.member(0).getMap("app-small").set(MOVING_KEY, "v");
        config = database.config(database.yaml() + more);
        fromBeforeEnable = new GridRows(config, Duration.ofMinutes(1));
        fromBeforeEnable.check(kv());
        StepwiseMove.enable(database, config);

        folder = Files.createDirectory(config.file().resolveSibling("outdated"));
        Files.writeString(
                folder.resolve("throughline.yaml"),
                "members: 1\n" + database.yaml().replaceAll("  shard-2:.*", "") + more);
        String member = "127.0.0.1:"
                + grid.member(0).getCluster().getLocalMember().getAddress().getPort();
        Files.writeString(
                folder.resolve("hazelcast.yaml"),
                HazelcastYaml.forMembers(List.of(member))
                        .replaceFirst(
                                "cluster-name:.*",
                                "cluster-name: " + grid.member(0).getConfig().getClusterName()));
    }

    @AfterAll
    void stop() {
        fromBeforeEnable.close();
        grid.close();
    }

    private Table kv() {
        return Tables.of(config.map("kv").orElseThrow());
    }

    /** The partitions go back and forth. */
    private StepwiseMove nextMove() throws SQLException {
        String former = source;
        source = receiver;
        receiver = former;
        return new StepwiseMove(database, MOVED, source, receiver);
    }

    private void moveOnce(AtomicBoolean done) {
        try {
            if (!done.getAndSet(true)) {
                nextMove().decide().publish().cleanUp();
            }
        } catch (SQLException | IOException e) {
            throw new AssertionError(e);
        }
    }

    private Result run(String... arguments) {
        return InProcess.grid(Stream.concat(Stream.of(arguments), Stream.of("--config", folder.toString()))
                .toArray(String[]::new));
    }

    private static List<String> lines(List<String> keys) {
        return keys.stream().map("{\"key\":\"%s\",\"value\":\"v\"}"::formatted).toList();
    }

    @Test
    void commands_see_neither_copies_nor_leftovers() throws Exception {
        StepwiseMove move = nextMove().copy();
        config.shardNames()
                .forEach(shard -> database.execute(
                        shard,
                        "INSERT INTO throughline.move (source, receiver, partitions, rows_expected) VALUES ('%s', '%s', '{0,4}', 0)"
                                .formatted(source, receiver)));
        assertWhole(source, receiver);
        move.decide().publish();
        assertWhole(receiver, source);
        move.cleanUp();
        config.shardNames().forEach(shard -> database.execute(shard, "DELETE FROM throughline.move"));
    }

    private void assertWhole(String serving, String other) throws IOException {
        database.execute(
                other,
                "UPDATE kv.entries SET value = 'stale' WHERE partition IN (0, 4); UPDATE app.entries SET map = 'app-stale'");
        Path file = folder.resolve(serving + ".ndjson");
        run("export", "kv", file.toString()).expect(ExitCode.DONE);
        assertThat(Files.readAllLines(file)).containsExactlyInAnyOrderElementsOf(lines(KEYS));
        assertThat(run("export", "--list").expect(ExitCode.DONE).out())
                .contains("app-small")
                .doesNotContain("stale");
        assertThat(run("where", MOVING_KEY).expect(ExitCode.DONE).out())
                .contains(serving, "bytes: v")
                .doesNotContain("stale");
        run("audit", "--map", "kv").expect(ExitCode.DONE);
    }

    @Test
    void an_export_resumes_on_the_shards_that_have_its_partitions_now() throws Exception {
        ShardMap before = StepwiseMove.placementOn(database, receiver).shardMap();
        Path file = Files.createFile(folder.resolve("resumed.ndjson"));
        Path checkpoint = folder.resolve("resumed.ndjson.checkpoint");

        StepwiseMove move = nextMove().decide();

        Files.writeString(
                checkpoint, CHECKPOINT.formatted(before.partitionsOf("shard-1"), before.partitionsOf("shard-2")));
        run("export", "kv", file.toString()).expect(ExitCode.DONE);
        assertThat(Files.readAllLines(file)).containsExactlyInAnyOrderElementsOf(lines(KEYS.subList(50, 200)));

        Files.writeString(checkpoint, CHECKPOINT.formatted(null, null));
        assertThat(run("export", "kv", file.toString())
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("an earlier release", "--restart");
        move.cleanUp();
    }

    private ExportJob export(String map, Path file, Consumer<String> say) {
        Table table = Tables.of(config.map(map).orElseThrow());
        return new ExportJob(
                file,
                new LiveShards(config),
                table,
                KeyChoice.of(table, config.partitions(), List.of(), List.of(), Set.of()),
                new ExportJob.Options(FileFormat.NDJSON, 1, false),
                say,
                ProgressLine.onStandardError());
    }

    /** The values are so large that the servers cannot send them all before the move. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_running_export_has_each_entry_once_after_a_switch_and_its_clean_up(boolean losesConnections) {
        grid.member(0).getMap("app-large").putAll(KEYS.stream().collect(Collectors.toMap(key -> key, key -> "v")));
        everywhere("UPDATE app.entries SET value = repeat('v', 100000) WHERE map = 'app-large'");
        AtomicBoolean moved = new AtomicBoolean();
        List<String> exported = new ArrayList<>();
        OutputStream out = new ByteArrayOutputStream() {
            @Override
            public void write(byte[] block) {
                new String(block, StandardCharsets.UTF_8)
                        .replaceAll("v+", "v")
                        .lines()
                        .forEach(exported::add);
                if (exported.size() > 10 && !moved.get()) {
                    moveOnce(moved);
                    if (losesConnections) {
                        everywhere(
                                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND query LIKE 'COPY%'");
                    }
                }
            }
        };
        try {
            export("app-large", folder.resolve("unused"), said -> {}).toStream(out);
        } finally {
            everywhere("DELETE FROM app.entries WHERE map = 'app-large'");
        }

        assertThat(exported).containsExactlyInAnyOrderElementsOf(lines(KEYS));
    }

    private void everywhere(String sql) {
        config.shardNames().forEach(shard -> database.execute(shard, sql));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void an_export_resumes_while_and_after_its_shard_is_drained_and_removed() throws Exception {
        ShardMap before = StepwiseMove.placementOn(database, receiver).shardMap();
        String progress = CHECKPOINT.formatted(before.partitionsOf("shard-1"), before.partitionsOf("shard-2"));
        Path file = Files.createFile(folder.resolve("drained.ndjson"));
        Path checkpoint = Files.writeString(folder.resolve("drained.ndjson.checkpoint"), progress);

        // The export says that it goes on when it has read the routes.
        export("kv", file, said -> assertThatCode(this::removeSecondShard).doesNotThrowAnyException())
                .toFile();
        assertThat(Files.readAllLines(file)).containsExactlyInAnyOrderElementsOf(lines(KEYS.subList(50, 200)));
        assertThat(StepwiseMove.placementOn(database, "shard-1").removed()).containsExactly("shard-2");

        Files.writeString(checkpoint, progress);
        run("export", "kv", file.toString()).expect(ExitCode.DONE);
        assertThat(Files.readAllLines(file)).containsExactlyInAnyOrderElementsOf(lines(KEYS.subList(50, 200)));
    }

    private void removeSecondShard() throws SQLException, IOException {
        StepwiseMove.ofAll(database, "shard-2", "shard-1").decide().publish().cleanUp();
        try (Claim claim = Claim.take(config, SchemaMigration.ownerOf(config, null), MoveOptions.DEFAULT)) {
            claim.remove("shard-2");
        }
    }

    @Test
    void a_list_that_waits_for_a_rewrite_of_its_table_finds_the_maps() throws Exception {
        assertThat(HeldLock.behindRewrite(database, receiver, "app.entries", () -> run("export", "--list"))
                        .expect(ExitCode.DONE)
                        .out())
                .contains("app-small");
    }

    @Test
    void the_comparison_of_an_import_follows_the_enable_and_moves() throws Exception {
        nextMove().decide().publish();
        List<Key> keys = new ArrayList<>();
        AtomicBoolean moved = new AtomicBoolean();
        fromBeforeEnable.readKeys(kv(), page -> {
            keys.addAll(page);
            moveOnce(moved);
        });
        assertThat(keys).extracting(Key::text).containsExactlyInAnyOrderElementsOf(KEYS);
        moveOnce(new AtomicBoolean());
        assertThat(fromBeforeEnable.digests(kv(), keys)).hasSameSizeAs(KEYS);
    }

    @Test
    void an_audit_begins_again_after_a_switch() throws InterruptedException {
        AtomicBoolean moved = new AtomicBoolean();
        PrintStream terminal = new PrintStream(
                new OutputStream() {
                    @Override
                    public void write(int shown) {
                        moveOnce(moved);
                    }
                },
                true,
                StandardCharsets.UTF_8);
        RunningGrid running = RunningGrid.of(GridSource.in(folder, Map.of()), Caller.OWNER);
        HazelcastInstance client = running.connectToMemory();
        try (AuditConnections connections = new AuditConnections(running, Duration.ofMinutes(1))) {
            Audit.Options options = new Audit.Options(Set.of(), Duration.ZERO, false, false);
            AuditResult result = new Audit(
                            running, client, connections, running.map("kv"), options, new ProgressLine(terminal, true))
                    .run();
            assertThat(moved).isTrue();
            assertThat(result.differences()).isEmpty();
            assertThat(result.rows()).isEqualTo(KEYS.size());
        } finally {
            client.shutdown();
        }
    }
}
