package io.throughline.cli;

import static io.throughline.cli.fixture.ForegroundUp.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.PartitionAware;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The commands on maps of the format {@code any}. Each test has maps of its own. */
@ExtendWith(Grids.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(Grids.OWN)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("soak")
class AnyFormatTest {

    private static final String SETTINGS = """
            console: {show-values: true}
            maps:
              kv: {value-format: text}
              typed: {key-format: any, value-format: any}
              objects: {key-format: any, value-format: any}
              moved: {key-format: any, value-format: any}
              audited: {key-format: any, value-format: any}
              damaged: {key-format: any, value-format: any}
              resumed: {key-format: any, value-format: any}
              converted: {key-format: any, value-format: any}
            """;

    private static final int COMPACT = -55;

    record Address(String city) {}

    record Customer(String name, Address address) {}

    record Item(int number) {}

    record Late(int number) {}

    record OrderKey(long order, String customer) implements PartitionAware<String> {
        @Override
        public String getPartitionKey() {
            return customer;
        }
    }

    /** Whoever deserializes it fails. */
    static final class Untouchable implements Serializable {
        private static final long serialVersionUID = 1;

        @SuppressWarnings({"UnusedVariable", "UnusedMethod"})
        private void readObject(ObjectInputStream in) throws IOException {
            throw new IOException("the object was deserialized");
        }
    }

    private final Launcher launcher;
    private final SharedGrid grid;
    private final RunningGrid running;
    private final HazelcastInstance client;

    AnyFormatTest(Launcher launcher) {
        this.launcher = launcher;
        this.grid = SharedGrid.ofOneMember(launcher, 2, 271, SETTINGS);
        this.running = running(grid);
        this.client = running.connect();
    }

    private static RunningGrid running(SharedGrid grid) {
        return RunningGrid.in(GridDirectory.at(grid.directory()));
    }

    @AfterAll
    void close() {
        client.shutdown();
        grid.close();
    }

    private Result done(String... arguments) {
        return grid.grid(arguments).expect(ExitCode.DONE);
    }

    private String printed(Object key) {
        return KeyType.of(KeyFormat.ANY).print(Serialization.of(client).serialize(key));
    }

    private void onEveryShard(String sql) throws SQLException {
        for (ShardConfig shard : running.config().shards()) {
            try (Connection connection = NodeConnections.of(running.config()).primary(shard, 60);
                    Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }
    }

    private JsonNode onPage(String map, String key) throws IOException {
        String health = done("status", "--json").json().findPath("health").asText();
        URI page =
                URI.create(health).resolve("/console/where.json?map=" + map + "&key=" + URLEncoder.encode(key, UTF_8));
        try (InputStream answer = page.toURL().openStream()) {
            return new ObjectMapper().readTree(answer);
        }
    }

    @Test
    void a_number_is_typed_with_a_prefix_and_a_miss_says_so() throws IOException {
        done("put", "typed", "long:17", "integer:3");

        assertThat(client.getMap("typed").get(17L)).isEqualTo(3);
        assertThat(done("get", "typed", "long:17").out()).isEqualToIgnoringNewLines("integer:3");
        assertThat(done("where", "--map", "typed", "long:17").out()).contains("bytes: integer:3");
        assertThat(grid.grid("get", "typed", "17").expect(ExitCode.NO).err()).contains("long:17 or integer:17");
        assertThat(done("remove", "typed", "17").err()).contains("long:17 or integer:17");
        soon().ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(onPage("typed", "17").path("remark").asText())
                                .contains("long:17 or integer:17"));
        grid.grid("get", "typed", "long:1.5").expect(ExitCode.USAGE);

        done("remove", "typed", "long:17");
        assertThat(client.getMap("typed").get(17L)).isNull();
    }

    @Test
    void a_file_is_put_as_the_type_that_is_named() throws IOException {
        byte[] content = {0, -1, 2, 3, 4, 5, 6, 7, 8};
        String file = Files.write(grid.newFile("any.bin"), content).toString();
        Path copy = grid.newFile("any-copy.bin");

        assertThat(grid.grid("put", "typed", "file", "--file", file)
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("--value-format");
        done("put", "typed", "file", "--file", file, "--value-format", "binary");
        done("get", "typed", "file", "--out", copy.toString());

        assertThat(client.getMap("typed").get("file")).isEqualTo(content);
        assertThat(copy).hasBinaryContent(content);
    }

    @Test
    void objects_are_described_and_copied_without_being_deserialized() throws IOException {
        IMap<Object, Object> map = client.getMap("objects");
        map.set("ada", new Customer("Ada", new Address("London")));
        map.set("long", "ä".repeat(5_000));
        CachedCopies.setLasting(map, new Untouchable(), new Untouchable());
        String key = printed(new Untouchable());
        String kind = "a Java-serialized " + Untouchable.class.getName();

        assertThat(done("get", "objects", "ada").json().findPath("city").asText())
                .isEqualTo("London");
        assertThat(done("where", "--map", "objects", "long").out()).contains("bytes: " + "ä".repeat(200) + "\n");
        Result got = done("get", "objects", key);
        assertThat(got.out()).contains(kind, " bytes)");
        assertThat(got.err()).contains("--out");
        assertThat(done("where", "--map", "objects", key).out()).contains(kind);
        soon().ignoreExceptions().untilAsserted(() -> {
            JsonNode place = onPage("objects", key);
            assertThat(place.path("value").asText()).contains(kind);
            assertThat(place.path("inMemory").asBoolean()).isTrue();
        });
        done("audit", "--map", "objects", "--values");

        String file = grid.newFile("ada.bin").toString();
        done("get", "objects", "ada", "--out", file);
        done("put", "objects", "from a file", "--file", file, "--value-format", "any");
        done(
                "put",
                "objects",
                "from json",
                done("get", "objects", "ada", "--json").json().path("value").asText());
        assertThat(map.get("from a file")).isEqualTo(map.get("from json")).isEqualTo(map.get("ada"));
    }

    @Test
    void an_export_moves_entries_and_schemas_into_a_grid_with_other_partitions() throws IOException {
        Map<Object, Object> entries = new LinkedHashMap<>();
        entries.put(1L, new Customer("Ada", new Address("London")));
        entries.put(1, new ArrayList<>(List.of(new Item(1))));
        entries.put("1", 1.5);
        entries.put("long:1", "");
        entries.put("", "a NUL \0 and a line\n");
        entries.put(new UUID(1, 2), new HazelcastJsonValue("{\n\"a\": 1}"));
        for (long order = 0; order < 20; order++) {
            entries.put(new OrderKey(order, "customer " + order % 3), order);
        }
        entries.forEach(client.getMap("moved")::set);
        Path file = grid.newFile("moved.ndjson");
        done("export", "moved", file.toString());

        try (SharedGrid other = SharedGrid.ofOneMember(launcher, 1, 13, SETTINGS)) {
            // The first run ends after the schemas, so the second one relies on what the grid has stored.
            String whole = Files.readString(file);
            Files.writeString(file, whole.replaceFirst("\\{\"anyKey\"", "{broken"));
            other.grid("import", "moved", file.toString()).expect(ExitCode.BAD_INPUT);
            Files.writeString(file, whole);
            Result resumed =
                    other.grid("import", "moved", file.toString(), "--json").expect(ExitCode.DONE);
            assertThat(resumed.json().path("fromLine").asInt()).isGreaterThan(1);
            assertThat(resumed.json().path("written").asInt()).isEqualTo(entries.size());

            other.grid("audit", "--map", "moved").expect(ExitCode.DONE);
            HazelcastInstance reader = running(other).connect();
            try {
                assertThat(reader.getPartitionService().getPartitions()).hasSize(13);
                reader.getMap("moved").evictAll();
                entries.forEach((key, value) ->
                        assertThat(reader.getMap("moved").get(key)).isEqualTo(value));
            } finally {
                reader.shutdown();
            }
        }
    }

    @Test
    void a_resumed_export_goes_on_behind_its_key_and_adds_new_schemas() throws IOException {
        IMap<Object, Object> map = client.getMap("resumed");
        map.set(1L, "exported before");
        map.set(2L, new Late(2));
        Path file = Files.writeString(grid.newFile("any-resumed.ndjson"), "kept\n");
        Files.writeString(grid.newFile("any-resumed.ndjson.checkpoint"), """
                {"map":"resumed","format":"NDJSON","bytes":5,"entries":1,"ranges":[
                 {"shard":"shard-1","after":null,"to":null,"last":"long:1","done":false},
                 {"shard":"shard-2","after":null,"to":null,"last":"long:1","done":false}]}""");

        done("export", "resumed", file.toString());

        assertThat(Files.readString(file))
                .startsWith("kept\n")
                .containsSubsequence(Late.class.getName(), "{\"anyKey\":\"long:2\",\"anyValue\":\"bytes:")
                .doesNotContain("exported before");
    }

    @Test
    void unreadable_rows_stop_an_export_and_are_named_by_the_audit() throws Exception {
        IMap<Object, Object> map = client.getMap("damaged");
        map.set(1L, "to be damaged");
        map.set(3L, "to lose its schema");
        byte[] withoutSchema = ValueType.of(ValueFormat.ANY).toBytes(Serialized.of(COMPACT, new byte[Long.BYTES]));
        onEveryShard(
                "UPDATE damaged.entries SET value = CASE get_byte(key, 15) WHEN 1 THEN set_byte(value, 9, 0) ELSE '\\x"
                        + HexFormat.of().formatHex(withoutSchema) + "' END");
        map.set(2L, "intact");

        map.evictAll();
        String file = grid.newFile("damaged.ndjson").toString();

        assertThat(grid.grid("get", "damaged", "long:1")
                        .expect(ExitCode.REFUSED)
                        .err())
                .contains("ROW_DAMAGED");
        assertThat(done("where", "--map", "damaged", "long:1").out()).contains("(damaged: ");
        assertThat(findings("damaged")).containsExactlyInAnyOrder("damaged long:1", "schema long:3");
        assertThat(grid.grid("export", "damaged", file).expect(ExitCode.FAILED).err())
                .containsPattern("'long:1'.*checksum|'long:3'.*schema");
        done("remove", "damaged", "long:3");
        assertThat(grid.grid("export", "damaged", file).expect(ExitCode.FAILED).err())
                .contains("'long:1'", "checksum");

        done("put", "damaged", "long:1", "repaired");
        assertThat(done("export", "damaged", file, "--json")
                        .json()
                        .path("entries")
                        .asInt())
                .isEqualTo(2);
    }

    private List<String> findings(String map) {
        List<String> found = new ArrayList<>();
        grid.grid("audit", "--map", map, "--json")
                .expect(ExitCode.NO)
                .json()
                .path("differences")
                .forEach(one -> found.add(
                        one.path("kind").asText() + " " + one.path("key").asText()));
        return found;
    }

    @Test
    void the_audit_compares_memory_and_checks_the_partition_of_a_key_with_a_hash() throws SQLException {
        IMap<Object, Object> map = client.getMap("audited");
        OrderKey misplaced = new OrderKey(1, "Ada");
        OrderKey stale = new OrderKey(2, "Ada");
        map.set(misplaced, new Item(1));
        onEveryShard("UPDATE audited.entries SET partition = partition + 1");
        map.set(new OrderKey(3, "Ada"), new Item(3));
        map.set(stale, new Item(2));
        map.putTransient(stale, new Item(-2), 1, TimeUnit.HOURS);

        assertThat(findings("audited"))
                .containsExactlyInAnyOrder("partition " + printed(misplaced), "memory " + printed(stale));
    }

    @Test
    void a_file_of_another_format_is_converted_only_if_every_type_is_known_and_kept() throws IOException {
        String plain = Files.writeString(grid.newFile("plain.ndjson"), "{\"key\":\"7\",\"value\":\"long:1\"}\n")
                .toString();
        assertThat(grid.grid("import", "converted", plain)
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("--key-format");
        done("import", "converted", plain, "--key-format", "long", "--value-format", "text");
        assertThat(client.getMap("converted").get(7L)).isEqualTo("long:1");

        done("put", "converted", "word", "text:long:2");
        String typed = grid.newFile("typed.ndjson").toString();
        done("export", "converted", typed);
        assertThat(done("import", "kv", typed, "--skip-bad").err()).contains("the key is a Long");
        assertThat(client.getMap("kv").get("word")).isEqualTo("long:2");
        assertThat(client.getMap("kv").get("long:7")).isNull();

        Path csv = grid.newFile("typed.csv");
        assertThat(grid.grid("export", "converted", csv.toString())
                        .expect(ExitCode.USAGE)
                        .err())
                .contains(".ndjson");
        assertThat(csv).doesNotExist();
    }
}
