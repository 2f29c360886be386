package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.hazelcast.collection.IQueue;
import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.cp.IAtomicLong;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.map.IMap;
import com.hazelcast.map.MapInterceptor;
import com.hazelcast.map.MapStoreAdapter;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import com.hazelcast.partition.PartitionAware;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.StructuresMap;
import io.throughline.mapstore.hazelcast.locks.StoredSubsystem;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Imports into plain maps, from a stock member and from files. Each test has maps of its own. Those of text have a time to live of an hour. */
@ExtendWith(Grids.class)
@Execution(ExecutionMode.SAME_THREAD)
@ResourceLock(Grids.OWN)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class MovingInTest {

    private static final String SETTINGS =
            """
            maps:
              kv: {value-format: text}
              __library-counters: {key-format: any, value-format: any, semantics: plain, schema: counters}
              "any-*": {key-format: any, value-format: any, semantics: plain, schema: objects}
              "text-*": {value-format: text, semantics: plain, schema: texts}
            """ + "  " + LocksMap.DECLARATION + "\n  " + StructuresMap.DECLARATION + "\n";

    private record OrderKey(int order, String customer) implements PartitionAware<String>, Serializable {
        @Override
        public String getPartitionKey() {
            return customer;
        }
    }

    private record Marking() implements MapInterceptor {
        @Override
        public Object interceptGet(Object value) {
            return "read " + value;
        }

        @Override
        public Object interceptPut(Object old, Object value) {
            return "stored " + value;
        }

        @Override
        public Object interceptRemove(Object value) {
            return value;
        }

        @Override
        public void afterGet(Object value) {}

        @Override
        public void afterPut(Object value) {}

        @Override
        public void afterRemove(Object value) {}
    }

    private final AtomicInteger initialLoads = new AtomicInteger();
    private final List<Integer> ports = PortClaims.untilExit(2);
    private final SharedGrid grid;
    private final RunningGrid running;
    private final HazelcastInstance client;
    private final HazelcastInstance source;

    MovingInTest(Launcher launcher) {
        this.grid = SharedGrid.ofOneMember(
                launcher,
                2,
                23,
                SETTINGS,
                yaml -> yaml.replace("\n  map:\n", "\n  map:\n    \"text-*\": {time-to-live-seconds: 3600}\n"));
        this.running = RunningGrid.in(GridDirectory.at(grid.directory()));
        this.client = running.connect();
        Config config = new Config()
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.partition.count", "5");
        NetworkConfig network = config.getNetworkConfig().setPort(ports.get(0)).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getMulticastConfig().setEnabled(false);
        config.getMapConfig("any-objects").setInMemoryFormat(InMemoryFormat.OBJECT);
        config.getMapConfig("text-times").setPerEntryStatsEnabled(true);
        config.getMapConfig("any-stored*")
                .getMapStoreConfig()
                .setEnabled(true)
                .setImplementation(new MapStoreAdapter<String, String>() {
                    @Override
                    public Iterable<String> loadAllKeys() {
                        initialLoads.incrementAndGet();
                        return List.of();
                    }
                });
        this.source = Hazelcast.newHazelcastInstance(config);
    }

    @AfterAll
    void close() {
        source.getLifecycleService().terminate();
        client.shutdown();
        grid.close();
    }

    private Result run(ExitCode expected, String line) {
        return grid.grid(line.split(" ")).expect(expected);
    }

    private Result move(ExitCode expected, String options) {
        return run(expected, "import --from-hazelcast 127.0.0.1:" + ports.get(0) + " " + options);
    }

    private List<String> sql(String query) throws SQLException {
        List<String> found = new ArrayList<>();
        for (ShardConfig shard : running.config().shards()) {
            try (Connection connection = NodeConnections.of(running.config()).primary(shard, 60);
                    Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(query)) {
                while (rows.next()) {
                    found.add(rows.getString(1));
                }
            }
        }
        return found.stream().sorted().toList();
    }

    /** Returns each key with the hours of its time to live, of its max-idle time, and until its end. */
    private List<String> hours(String map) throws SQLException {
        return sql("""
                SELECT concat_ws(' ', key, round(ttl_ms / 3.6e6), round(max_idle_ms / 3.6e6), round(extract(epoch FROM expires_at - now()) / 3600))
                FROM texts.entries WHERE map = '%s'""".formatted(map));
    }

    private static GenericRecord leaf(String type) {
        return GenericRecordBuilder.compact(type).setInt32("number", 1).build();
    }

    @Test
    void objects_arrive_with_all_their_schemas_and_in_their_partitions() {
        Map<Object, Object> entries = new HashMap<>();
        IntStream.range(0, 1_200)
                .forEach(order ->
                        entries.put(new OrderKey(order, "customer " + order % 50), new OrderKey(order, "value")));
        entries.put(leaf("InKey"), 17L);
        entries.put("long key".repeat(1_000), new HazelcastJsonValue("{}"));
        entries.put(
                "list",
                new ArrayList<>(List.of(
                        -55,
                        "text",
                        GenericRecordBuilder.compact("InList")
                                .setGenericRecord("inner", leaf("Inner"))
                                .build())));
        source.getMap("any-objects").putAll(entries);

        JsonNode report = move(ExitCode.DONE, "--map any-obj* --json").json();

        assertThat(report.at("/maps/0/added").asInt()).isEqualTo(entries.size());
        assertThat(report.at("/maps/0/equal").asInt()).isEqualTo(entries.size());
        assertThat(Map.copyOf(client.getMap("any-objects"))).isEqualTo(entries);
        assertThat(client.getMap("any-objects").get(new OrderKey(7, "customer 7")))
                .isEqualTo(new OrderKey(7, "value"));
        source.getMap("any-objects").delete("long key".repeat(1_000));
        assertThat(move(ExitCode.NO, "--map any-objects --dry-run").out()).contains("only in the grid: 'long key");
    }

    @Test
    void times_are_kept_and_the_source_is_not_used() throws SQLException {
        IMap<String, String> map = source.getMap("text-times");
        map.set("permanent", "v");
        map.set("ttl", "v", 5, HOURS);
        map.set("idle", "v", 0, HOURS, 2, HOURS);
        map.set("both", "v", 7, HOURS, 3, HOURS);
        map.set("ending", "v", 1, TimeUnit.SECONDS);
        long hits = map.getEntryView("idle").getHits();
        await().until(() -> map.getEntryView("ending") == null);
        client.getMap("text-times").set("own", "v");
        assertThat(hours("text-times")).containsExactly("own 1 0 1");

        move(ExitCode.DONE, "--map text-times --delete");

        assertThat(hours("text-times"))
                .contains("both 7 3 3", "idle 0 2 2", "permanent 0 0", "ttl 5 0 5")
                .noneMatch(row -> row.startsWith("ending"));
        assertThat(map.getEntryView("idle").getHits()).isEqualTo(hits);
        map.setTtl("ttl", 310, MINUTES);
        assertThat(move(ExitCode.NO, "--map text-times").out()).contains("different: 'ttl', another time to live");
    }

    @Test
    void a_second_run_renews_a_row_whose_entry_was_kept_alive_at_the_source() throws SQLException {
        source.getMap("text-alive").set("a", "v", 0, HOURS, 9, HOURS);
        move(ExitCode.DONE, "--map text-alive");
        sql("UPDATE texts.entries SET expires_at = now() + interval '1 hour' WHERE map = 'text-alive' RETURNING key");

        // The member sees the changed row once its copy has left memory.
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            move(ExitCode.DONE, "--map text-alive");
            assertThat(hours("text-alive")).containsExactly("a 0 9 9");
        });
    }

    @Test
    void a_second_run_overwrites_and_deletes_only_when_it_is_told_to() {
        IMap<String, String> old = source.getMap("any-again");
        IMap<String, String> moved = client.getMap("any-again");
        old.putAll(Map.of("same", "1", "changed", "1", "deleted", "1"));
        move(ExitCode.DONE, "--map any-again");
        old.delete("deleted");
        old.set("new", "1");
        moved.set("changed", "newer");

        assertThat(move(ExitCode.NO, "--map any-again --dry-run --overwrite --delete")
                        .out())
                .contains("1 equal, 1 missing, 1 different, 1 only in the grid");
        assertThat(move(ExitCode.NO, "--map any-again").out())
                .contains("1 added;", "different: 'changed'", "only in the grid: 'deleted'", "--overwrite", "--delete");
        assertThat(Map.copyOf(moved)).isEqualTo(Map.of("same", "1", "changed", "newer", "deleted", "1", "new", "1"));

        assertThat(move(ExitCode.DONE, "--map any-again --overwrite --delete").out())
                .contains("0 added, 1 overwritten, 1 deleted; now 3 equal");
        assertThat(Map.copyOf(moved)).isEqualTo(Map.copyOf(old));
    }

    @Test
    void entries_that_a_map_cannot_hold_are_named_and_the_rest_is_copied() {
        IMap<Object, Object> map = source.getMap("kv");
        map.putAll(Map.of(
                "fits",
                "v",
                17L,
                "v",
                "number",
                17,
                "large",
                "v".repeat(running.map("kv").maxValueBytes() + 1),
                "k".repeat(600),
                "v"));
        map.set("ttl", "v", 1, HOURS);

        Result result = move(ExitCode.NO, "--map kv --json");

        assertThat(result.json().at("/maps/0/refused").asInt()).isEqualTo(5);
        assertThat(result.out()).contains("key-format: any", "value-format: any", "max-value-", "--ignore-expiry");
        assertThat(move(ExitCode.NO, "--map kv --ignore-expiry").out()).contains("1 added; now 2 equal, 4 refused");
    }

    @Test
    void a_declared_map_whose_name_begins_with_two_underscores_is_copied() {
        source.getMap("__library-counters").set("orders", 17L);

        move(ExitCode.DONE, "--map __library-counters");

        assertThat(client.getMap("__library-counters").get("orders")).isEqualTo(17L);
    }

    @Test
    void only_the_counters_of_vertx_need_a_declaration() {
        source.getMap("__vertx.nodeInfo").set("node", "address");
        source.getMap("__vertx.map.counter").set("orders", 17L);

        assertThat(move(ExitCode.DONE, "--map __vertx.nodeInfo").out())
                .contains("'__vertx.nodeInfo' is not copied", "must stay in memory")
                .doesNotContain("Declare it");
        assertThat(move(ExitCode.NO, "--map __vertx.map.counter").out()).contains("Declare it");
    }

    @Test
    void what_is_not_copied_is_named_and_a_map_with_a_store_is_not_loaded() {
        source.getList("jobs").add("job");
        source.getMap("__mc.left-left").set("a", "v");
        source.getMap("__library-left").set("a", "v");
        source.getMap("undeclared-left").set("a", "v");
        source.getMap("any-stored-left");

        assertThat(move(ExitCode.NO, "--map *-left").out())
                .contains("memory-only-structures: [\"jobs\"]")
                .contains("list 'jobs'", "'undeclared-left' is not copied", "has a MapStore")
                .contains("'__library-left' is not copied", "two underscores")
                .doesNotContain("__mc");
        move(ExitCode.DONE, "--map *-left --exclude-map undeclared-* --exclude-map __*");
        assertThat(initialLoads).hasValue(0);

        source.getMap("any-stored-left").set("a", "v");
        client.getMap("any-stored-left").set("evicted at the source", "v");
        move(ExitCode.DONE, "--map any-stored-left --delete");
        assertThat(client.getMap("any-stored-left").size()).isEqualTo(2);
    }

    @Test
    void queues_sets_and_multimaps_are_copied_and_stay_at_the_source() {
        List<Object> items = IntStream.range(0, 250)
                .<Object>mapToObj(number -> new OrderKey(number % 7, "c"))
                .toList();
        IQueue<Object> queue = source.getQueue("moved@here");
        queue.addAll(items);
        source.getSet("moved").addAll(List.of("a", 1));
        client.getSet("moved").add("only in the grid");
        source.getMultiMap("moved").put(new OrderKey(1, "c"), "a");
        source.getMultiMap("moved").put(new OrderKey(1, "c"), 1);
        client.getMultiMap("moved").put("only in the grid", 1);
        String noMaps = "--exclude-map * ";
        source.getMap("kv");

        assertThat(move(ExitCode.NO, noMaps + "--dry-run").out())
                .contains("queue 'moved@here': 250 at the source and 0 in the grid");
        assertThat(move(ExitCode.NO, noMaps).out())
                .contains("queue 'moved@here': 250 equal", "set 'moved': 2 at the source and 3");
        assertThat(queue).hasSize(250);
        assertThat(run(ExitCode.DONE, "status").out())
                .containsPattern("queue 'moved@here': 250 waiting, the oldest for \\d+ s");
        queue.poll();
        move(ExitCode.NO, noMaps + "--delete");
        move(ExitCode.DONE, noMaps + "--overwrite --delete");

        assertThat(client.getQueue("moved@here").size()).isEqualTo(249);
        assertThat(client.getSet("moved")).containsExactlyInAnyOrder("a", 1);
        assertThat(client.getMultiMap("moved").get(new OrderKey(1, "c"))).containsExactlyInAnyOrder("a", 1);
        assertThat(client.getMultiMap("moved").size()).isEqualTo(2);
    }

    @Test
    void a_value_passes_through_its_interceptor_only_once() throws SQLException {
        source.getMap("any-marked").addInterceptor(new Marking());
        source.getMap("any-marked").set("a", "v");

        move(ExitCode.DONE, "--map any-marked");

        assertThat(client.getMap("any-marked").get("a")).isEqualTo("stored v");
        sql("INSERT INTO throughline.intercepted_map VALUES ('any-marked') RETURNING map");
        assertThat(move(ExitCode.NO, "--map any-marked").out()).contains("has an interceptor");
    }

    /** Runs the steps with the beginning of a command that imports from a cluster of Hazelcast 5.4. */
    private static void fromOlderCluster(int members, Consumer<String> steps) throws Exception {
        List<Integer> ports = PortClaims.untilExit(members);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                "target/other-hazelcast/hazelcast-5.4.0.jar",
                "src/test/resources/OlderCluster.java"));
        ports.forEach(port -> command.add(port.toString()));
        Process cluster = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(cluster.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
            steps.accept("import --from-hazelcast 127.0.0.1:" + ports.get(0));
        } finally {
            cluster.destroyForcibly().waitFor();
        }
    }

    @Test
    void counters_are_copied_if_the_user_names_them_or_the_source_lists_them() throws Exception {
        try (StoredSubsystem stored = new StoredSubsystem(client)) {
            IAtomicLong orders = stored.getAtomicLong("next-order");
            fromOlderCluster(1, move -> {
                assertThat(run(ExitCode.DONE, move).err())
                        .contains("Counters (IAtomicLong) start at 0", "--counter NAME");
                assertThat(run(ExitCode.NO, move + " --counter next-order --dry-run")
                                .out())
                        .contains("counter 'next-order': 41 at the source, 0 in the grid");
                assertThat(run(ExitCode.DONE, move + " --counter next-order --counter next-ordre")
                                .out())
                        .contains("'next-order': 41 on both sides", "0 on both sides, as a misspelt name");
                assertThat(orders.incrementAndGet()).isEqualTo(42);
            });
            fromOlderCluster(3, move -> {
                Result kept = run(ExitCode.NO, move + " --json");
                assertThat(kept.json().path("counters").toString())
                        .isEqualTo(
                                "[{'counter':'invoices@shop','source':-7,'grid':-7},{'counter':'next-order','source':41,'grid':42}]"
                                        .replace('\'', '"'));
                assertThat(kept.err()).contains("Other counters");
                run(ExitCode.DONE, move + " --overwrite");
                assertThat(orders.get()).isEqualTo(41);
            });
        }
        source.getMap("any-some");
        assertThat(move(ExitCode.FAILED, "--exclude-map * --counter a").err()).contains("counter 'a' cannot be read");
        assertThat(move(ExitCode.USAGE, "--counter a@b@c").err()).contains("object@group");
    }

    @Test
    void an_import_brings_fences_without_holders_and_takes_no_lock_away() throws IOException {
        Path file = grid.newFile("locks.ndjson");
        try (StoredSubsystem ours = new StoredSubsystem(client);
                StoredSubsystem theirs = new StoredSubsystem(client)) {
            FencedLock released = ours.getLock("released");
            FencedLock held = ours.getLock("held");
            long fence = released.lockAndGetFence();
            run(ExitCode.DONE, "export " + LocksMap.NAME + " " + file);
            released.unlock();
            assertThat(held.tryLock()).isTrue();
            Files.writeString(file, """
                    {"anyKey":"lock:held","value":"1 500"}
                    {"anyKey":"session:of-another-grid","value":"1"}
                    """, StandardOpenOption.APPEND);

            assertThat(run(ExitCode.DONE, "import " + LocksMap.NAME + " " + file + " --ignore-expiry")
                            .out())
                    .contains("2 left out as expired");

            assertThat(client.getMap(LocksMap.NAME).containsKey("session:of-another-grid"))
                    .isFalse();
            assertThat(theirs.getLock("released").tryLockAndGetFence()).isEqualTo(fence + 1);
            assertThat(theirs.getLock("held").tryLock()).isFalse();
            held.unlock();
            assertThat(theirs.getLock("held").tryLockAndGetFence()).isEqualTo(501);
        }
    }

    @Test
    void mistakes_are_explained_and_create_no_map() {
        assertThat(move(ExitCode.FAILED, "--cluster-name other").err()).contains("cluster 'other'", "--cluster-name");
        assertThat(run(ExitCode.FAILED, "import --from-hazelcast 127.0.0.1:" + ports.get(1))
                        .err())
                .contains("Nothing answers");
        assertThat(run(
                                ExitCode.USAGE,
                                "import --from-hazelcast "
                                        + running.source().memberAddresses().get(0))
                        .err())
                .contains("this grid itself");
        assertThat(run(ExitCode.USAGE, "import --from-hazelcast 127.0.0.1").err())
                .contains("HOST:PORT");
        assertThat(run(ExitCode.USAGE, "import kv file.csv --dry-run").err()).contains("--from-hazelcast");
        assertThat(run(ExitCode.USAGE, "import kv").err()).contains("FILE");
        assertThat(move(ExitCode.USAGE, "--skip-bad").err()).contains("applies to files");
        assertThat(move(ExitCode.USAGE, "kv").err()).contains("--map");
        assertThat(move(ExitCode.USAGE, "--map any-misspelt").err()).contains("no map 'any-misspelt'");
        assertThat(source.getDistributedObjects())
                .noneMatch(object -> object.getName().equals("any-misspelt"));
    }

    @Test
    void put_sets_the_times_of_a_plain_entry_and_files_keep_them() throws SQLException {
        for (String entry : List.of(
                "usual v", "permanent v --ttl 0", "idle v --ttl 0 --max-idle 2h", "both v --ttl 7h --max-idle 3h")) {
            run(ExitCode.DONE, "put text-file " + entry);
        }
        assertThat(run(ExitCode.DONE, "get text-file idle").err()).contains("expires", "max-idle 7200 s");
        assertThat(run(ExitCode.DONE, "where --map text-file both").out()).contains("max-idle 10800 s");
        assertThat(run(ExitCode.USAGE, "put kv idle v --max-idle 1h").err()).contains("entry-ttl: row");
        // No member owns partition 30000, so none gives this row the times of its map.
        sql(
                "INSERT INTO texts.entries (map, key, partition, value, written_at) VALUES ('text-file', 'sql', 30000, 'v', now()) RETURNING key");

        for (String format : List.of("ndjson", "csv", "spreadsheet")) {
            String file = " " + grid.newFile("plain-times." + format) + " --format " + format;
            run(ExitCode.DONE, "export text-file" + file);
            assertThat(run(ExitCode.DONE, "import text-" + format + file).err()).doesNotContain("not imported");
            assertThat(hours("text-" + format))
                    .containsExactly("both 7 3 3", "idle 0 2 2", "permanent 0 0", "sql 1 0 1", "usual 1 0 1");
        }
    }

    @Test
    void a_file_loses_no_idle_time_and_revives_no_idle_entry() throws IOException {
        Path file = Files.writeString(grid.newFile("idle.ndjson"), """
                {"key":"over","value":"v","expiresAt":"2001-01-01T00:00:00Z","maxIdleMillis":60000}
                {"key":"bad","value":"v","maxIdleMillis":"1h"}
                """);

        assertThat(run(ExitCode.BAD_INPUT, "import kv " + file).err()).contains("entry-ttl: row");
        assertThat(run(ExitCode.BAD_INPUT, "import text-idle " + file).err())
                .contains("line 2", "whole milliseconds", "1 had expired");
    }
}
