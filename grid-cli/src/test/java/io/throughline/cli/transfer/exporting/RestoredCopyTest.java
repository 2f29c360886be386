package io.throughline.cli.transfer.exporting;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.fixture.OneServerGrid;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.migration.RoutesSetup;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.member.config.HazelcastYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The copy is a paused standby of shard-1, which has the partitions 0 and 2 of 4. The ordered tests take it to later moments. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
class RestoredCopyTest {

    private static final String DATABASE = "postgres";
    private static final String SETTINGS = """
            members: 1
            partitions: 4
            durability: single
            database: {name: postgres, password-file: password}
            migration: {password-file: password}
            shards: {shard-1: {hosts: ["%s"]}, shard-2: {hosts: ["%s"]}}
            maps:
              kv: {value-format: text, entry-ttl: row}
              documents: {key-format: uuid, value-format: json}
              blobs: {key-format: long, value-format: binary}
              "app-*": {key-format: any, value-format: any, semantics: plain, schema: app}
              lines: {table: public.lines, shard: shard-1, value-format: json}
              far: {table: public.lines, shard: shard-2, value-format: json}
              %s
            """;

    private static final String ORDER = key("order:", 0);
    private static final String OTHER = key("other:", 2);
    private static final String FAR = key("order:", 1);
    private static final String EXPIRED = key("order:expired", 0);
    private static final String TOMBSTONE = key("order:removed", 0);
    private static final String LONG_KEY = key("long".repeat(1000), 0);

    record Customer(String name) {}

    private final HandMadeServer first = HandMadeServer.start();
    private final HandMadeServer second = HandMadeServer.start();
    private final HandMadeServer copy = first.standby("");
    private Path folder;
    private Path file;
    private GridConfig config;
    private HazelcastInstance member;

    private static String key(String prefix, int partition) {
        return IntStream.range(0, 1000)
                .mapToObj(number -> prefix + number)
                .filter(key -> KeyPartition.of(key, 4) == partition)
                .findFirst()
                .orElseThrow();
    }

    @BeforeAll
    void start(@TempDir Path given) throws IOException {
        folder = given;
        file = folder.resolve("rows.ndjson");
        Files.copy(first.passwordFile(), folder.resolve("password"));
        for (HandMadeServer server : List.of(first, second)) {
            server.execute(DATABASE, """
                    CREATE ROLE throughline LOGIN PASSWORD '%1$s';
                    CREATE ROLE throughline_owner LOGIN PASSWORD '%1$s';
                    ALTER DATABASE postgres OWNER TO throughline_owner;
                    CREATE TABLE lines (id int, line int, item text, PRIMARY KEY (id, line));
                    INSERT INTO lines VALUES (17, 1, 'tea'), (17, 2, 'milk');
                    GRANT ALL ON lines TO throughline""".formatted(first.password()));
        }
        Path yaml = Files.writeString(
                folder.resolve("throughline.yaml"),
                SETTINGS.formatted(first.address(), second.address(), LocksMap.DECLARATION));
        Throughline throughline = Throughline.open(yaml);
        config = throughline.config();
        String cluster = "copy-" + first.port();
        member = throughline.join(OneServerGrid.alone(cluster).setProperty("hazelcast.partition.count", "4"));
        int port = member.getCluster().getLocalMember().getAddress().getPort();
        Files.writeString(
                folder.resolve("hazelcast.yaml"),
                HazelcastYaml.forMembers(List.of("127.0.0.1:" + port))
                        .replaceFirst("cluster-name:.*", "cluster-name: " + cluster));
        fill();
        pauseAtPresent();
    }

    private void fill() {
        Stream.of(ORDER, OTHER, FAR).forEach(key -> member.getMap("kv").set(key, "then", 2, TimeUnit.DAYS));
        first.execute(DATABASE, """
                INSERT INTO kv.entries (key, partition, value, expires_at, written_at)
                VALUES ('%s', 0, 'expired', now(), now()), ('%s', 0, NULL, NULL, now())""".formatted(EXPIRED, TOMBSTONE));
        for (long number = 0; number < 8; number++) {
            member.getMap("documents").set(new UUID(0, number), new HazelcastJsonValue("{\n\"a\": 1}"));
            member.getMap("blobs").set(number, new byte[100]);
            member.getMap(LocksMap.NAME).set("counter:" + number, "1 5");
        }
        member.getMap("app-a").set(LONG_KEY, new Customer("Ada"), 2, TimeUnit.DAYS, 1, TimeUnit.DAYS);
        member.getMap("app-b").set(ORDER, "of another map");
    }

    private void pauseAtPresent() {
        // This commit flushes the WAL of open transactions too.
        first.execute(DATABASE, "COMMENT ON SCHEMA public IS 'flushed'");
        String position = first.one("SELECT pg_current_wal_flush_lsn()");
        copy.one("SELECT pg_wal_replay_resume()");
        await().until(() -> copy.one("SELECT pg_last_wal_replay_lsn() >= '" + position + "'"), "t"::equals);
        copy.one("SELECT pg_wal_replay_pause()");
        await().until(() -> copy.one("SELECT pg_get_wal_replay_pause_state()"), "paused"::equals);
    }

    @AfterAll
    void stop() {
        try (first;
                second;
                copy) {
            member.getLifecycleService().terminate();
        }
    }

    private Result run(List<String> command, String... more) {
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of(more));
        arguments.add("--config=" + folder);
        return InProcess.grid(arguments.toArray(String[]::new));
    }

    private Result export(String map, String... options) {
        return run(List.of("export", map, file.toString(), "--restart"), options);
    }

    private Result fromCopy(String map, String... options) {
        return run(List.of("export", map, file.toString(), "--restart", "--from", copy.address()), options);
    }

    private List<String> linesOf(Result export) throws IOException {
        export.expect(ExitCode.DONE);
        return Files.readAllLines(file);
    }

    @Test
    void fetched_rows_come_back_with_their_expiry_times() throws IOException {
        member.getMap("kv").delete(ORDER);

        Result result = fromCopy("kv", "--key-prefix", "order:");
        assertThat(linesOf(result)).singleElement().asString().contains(ORDER, "expiresAt");
        assertThat(result.err()).contains("lacks the keys that were on shard-2");
        run(List.of("import", "kv", file.toString())).expect(ExitCode.DONE);

        assertThat(first.one("SELECT value || ' ' || round(extract(epoch FROM expires_at - now()) / 86400)"
                        + " FROM kv.entries WHERE key = '" + ORDER + "'"))
                .isEqualTo("then 2");
    }

    @Test
    void a_long_key_of_a_plain_pattern_comes_with_its_compact_schema_and_its_times() throws IOException {
        member.getMap("app-a").delete(LONG_KEY);

        assertThat(run(List.of("export", "--list", "--from", copy.address()))
                        .out()
                        .lines())
                .containsExactly("kv", "documents", "blobs", "lines", LocksMap.NAME, "app-a", "app-b");
        List<String> lines = linesOf(fromCopy("app-a"));
        assertThat(lines).hasSize(2).isEqualTo(linesOf(fromCopy("app-a", "--key", LONG_KEY)));
        assertThat(file).content().contains("Customer", "\"maxIdleMillis\":86400000", "ttlEndsAt");
        run(List.of("import", "app-a", file.toString())).expect(ExitCode.DONE);

        assertThat(member.getMap("app-a").get(LONG_KEY)).isEqualTo(new Customer("Ada"));
    }

    @Test
    void other_formats_and_the_locks_are_exported_as_from_the_grid() throws IOException {
        for (String map : List.of("documents", "blobs", LocksMap.NAME)) {
            assertThat(linesOf(fromCopy(map)))
                    .anyMatch(line -> !line.contains("schema"))
                    .containsExactlyInAnyOrderElementsOf(linesOf(export(map, "--partitions", "0,2")));
        }
    }

    @Test
    void a_users_table_has_the_columns_and_rows_of_the_copy() throws IOException {
        first.execute(DATABASE, "DELETE FROM lines", "ALTER TABLE lines ADD later text");

        assertThat(linesOf(fromCopy("lines", "--key", "17,2")))
                .singleElement()
                .asString()
                .contains("milk")
                .doesNotContain("later");
        assertThat(fromCopy("lines", "--partitions=1").expect(ExitCode.DONE).err())
                .contains("never move");
    }

    @Test
    void what_the_copy_lacks_is_said() {
        assertRefused(fromCopy("kv", "--key", ORDER, "--key", FAR), "shard-2 had the key '" + FAR + "'");
        assertRefused(fromCopy("kv", "--partitions=0-3"), "shard-2 had the partitions 1, 3");
        assertRefused(fromCopy("far"), "is on shard-2");
        assertThat(fromCopy("app-misspelt").err()).contains("no entries of map 'app-misspelt'");
        assertThat(fromCopy("kv", "--key", OTHER, "--key", EXPIRED, "--key", TOMBSTONE, "--key-prefix=none")
                        .expect(ExitCode.NO)
                        .err())
                .contains(EXPIRED, TOMBSTONE, "begins with 'none'")
                .doesNotContain(OTHER);
        assertThat(file).content().hasLineCount(1).contains(OTHER);
    }

    @Test
    void a_live_server_and_a_senseless_choice_are_refused() {
        assertRefused(export("kv", "--from", first.address()), "lists it");
        assertRefused(export("kv", "--from", "localhost:" + first.port()), "members are connected");
        assertRefused(fromCopy("kv", "--partitions", ""), "is empty");
        assertRefused(fromCopy("kv", "--key", ORDER, "--partitions=2"), "leaves out");
        assertRefused(fromCopy("blobs", "--key=x"), "In map 'blobs'");
    }

    private static void assertRefused(Result result, String reason) {
        assertThat(result.expect(ExitCode.USAGE).err()).contains(reason);
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void one_file_never_has_two_moments_or_two_choices() throws SQLException {
        member.getLifecycleService().terminate();
        first.execute(DATABASE, "DELETE FROM throughline.compact_schema");
        pauseAtPresent();
        CopyServer inUse = new CopyServer(config, HostAndPort.parse(copy.address()));
        inUse.connect().close();
        assertThat(fromCopy("app-a").expect(ExitCode.FAILED).err()).contains("Compact schema", "another moment");

        List<String> resume = List.of("export", "app-a", file.toString());
        String from = "--from=" + copy.address();
        assertThat(run(resume, from).err()).contains("going on behind");
        run(resume).expect(ExitCode.BAD_INPUT);
        run(resume, from, "--partitions=2").expect(ExitCode.BAD_INPUT);
        copy.one("SELECT pg_wal_replay_resume()");
        assertThat(run(resume, from).expect(ExitCode.FAILED).err()).contains("still replays WAL");
        pauseAtPresent();
        run(resume, from).expect(ExitCode.BAD_INPUT);
        assertThatThrownBy(inUse::connect).hasMessageContaining("another moment");
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void the_copys_own_routes_tell_which_rows_are_leftovers() throws SQLException, IOException {
        Placement enabled = SchemaCheck.verify(config).placement().enabled();
        Placement moved = enabled.afterMove(List.of(2), "shard-1", "shard-2");
        try (Connection owner = first.connect(DATABASE)) {
            owner.setAutoCommit(false);
            Queries.execute(owner, "SET ROLE throughline_owner");
            RoutesSetup.install(owner, config, "shard-1", enabled);
            owner.commit();
            pauseAtPresent();
            RoutesTable.prepare(owner, "shard-1", moved);
            RoutesTable.adopt(owner, moved);
            owner.commit();
        }
        assertThat(linesOf(fromCopy("kv", "--partitions=2")))
                .singleElement()
                .asString()
                .contains(OTHER);

        pauseAtPresent();
        assertThat(linesOf(fromCopy("kv"))).singleElement().asString().contains(ORDER);
        assertRefused(fromCopy("kv", "--partitions=2"), "shard-2 had the partitions 2");
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void a_copy_that_is_paused_inside_a_truncate_is_read_after_its_promotion_without_any_live_server()
            throws SQLException, IOException {
        try (Connection mistake = first.connect(DATABASE)) {
            mistake.setAutoCommit(false);
            Queries.execute(mistake, "TRUNCATE kv.entries");
            pauseAtPresent();
        }
        first.crash();
        second.crash();
        assertThat(fromCopy("kv").expect(ExitCode.FAILED).err()).contains("Promote the copy");

        copy.configure("synchronous_standby_names = 'absent'");
        copy.one("SELECT pg_reload_conf()");
        copy.promote();
        assertThat(linesOf(fromCopy("kv", "--key", ORDER))).hasSize(1);
        assertThat(linesOf(fromCopy("app-b"))).hasSize(1);
        fromCopy("lines").expect(ExitCode.DONE);
    }

    @Test
    @Order(Order.DEFAULT + 4)
    void the_grids_own_export_needs_no_schemas_from_a_lost_shard() throws SQLException, IOException {
        first.startAgain();
        try (Connection connection = first.connect(DATABASE)) {
            Placement drained =
                    RoutesTable.read(connection).orElseThrow().afterMove(List.of(1, 2, 3), "shard-2", "shard-1");
            RoutesTable.prepare(connection, "shard-1", drained);
            RoutesTable.adopt(connection, drained);
        }
        Files.writeString(config.file(), Files.readString(config.file()).replaceFirst("  far:.*", ""));

        assertThat(linesOf(export("app-b"))).hasSize(1);
    }

    @Test
    @Order(Order.DEFAULT + 5)
    void the_copy_must_accept_the_grids_password_and_tls() throws IOException {
        copy.execute(DATABASE, "ALTER ROLE throughline PASSWORD 'earlier'");
        assertThat(fromCopy("kv").expect(ExitCode.FAILED).err()).contains("passwords and rights of its moment");

        Files.writeString(config.file(), Files.readString(config.file()) + "connections: {tls: require}\n");
        assertThat(fromCopy("kv").expect(ExitCode.FAILED).err()).contains("does not support SSL");
    }
}
