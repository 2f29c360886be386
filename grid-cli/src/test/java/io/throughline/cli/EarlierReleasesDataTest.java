package io.throughline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.config.Config;
import com.hazelcast.config.YamlConfigBuilder;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.localpostgres.Secrets;
import io.throughline.mapstore.Throughline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** This version opens what earlier releases stored (docs/reference/compatibility.md). The data's README says how they made it. */
@ExtendWith(Grids.class)
@ParameterizedClass
@ValueSource(strings = {"6f123ea", "0.1.0"})
@Tag("slow")
class EarlierReleasesDataTest {

    private static final String DATABASE = "earlier_release";

    /** Or the next one that is free. */
    private static final int FIRST_PORT = 6901;

    private static final List<String> MAPS = List.of("kv", "documents", "blobs");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path data;
    private final GridDirectory beside;
    private final GridDirectory directory;
    private HazelcastInstance member;

    EarlierReleasesDataTest(String release, SharedGrid grid, @TempDir Path folder) {
        this.data = Path.of("src/test/resources/releases", release);
        this.beside = GridDirectory.at(grid.directory());
        this.directory = GridDirectory.at(folder);
    }

    /** Its rows on the shards of the grid that runs, its files with the addresses of these, and a member of today's. */
    @BeforeEach
    void open() throws IOException, SQLException {
        GridState state = beside.existingState();
        Files.createDirectories(directory.config());
        String yaml = Files.readString(data.resolve("throughline.yaml"))
                .replace(
                        "database: {",
                        "migration: {password-file: ../postgres/secrets/throughline_owner.password}\n"
                                + "database: {name: " + DATABASE + ", ")
                .replace("../postgres", beside.postgres().toString());
        for (GridState.Shard shard : state.shards()) {
            sql(shard, "throughline", "CREATE DATABASE " + DATABASE + " OWNER throughline_owner");
            sql(shard, DATABASE, Files.readString(data.resolve(shard.name() + ".sql")));
            yaml = yaml.replaceFirst(
                    "(?<=" + shard.name() + ": \\{hosts: \\[)[^]]+",
                    "\"" + String.join("\", \"", addresses(shard)) + "\"");
        }
        Files.writeString(directory.throughlineYaml(), yaml);
        Files.copy(data.resolve("hazelcast.yaml"), directory.hazelcastYaml());

        Config hazelcast = new YamlConfigBuilder(directory.hazelcastYaml().toString()).build();
        hazelcast
                .getNetworkConfig()
                .setPort(FIRST_PORT)
                .getJoin()
                .getTcpIpConfig()
                .setMembers(List.of());
        member = Throughline.open(directory.throughlineYaml()).join(hazelcast);
        String address =
                "127.0.0.1:" + member.getCluster().getLocalMember().getAddress().getPort();
        new GridState(
                        GridState.Phase.RUNNING,
                        ProcessHandle.current().pid(),
                        List.of(new GridState.Member("member-1", address, "", 0)),
                        state.shards())
                .write(directory.stateFile());
    }

    @AfterEach
    void close() throws SQLException {
        if (member != null) {
            member.getLifecycleService().terminate();
        }
        for (GridState.Shard shard : beside.existingState().shards()) {
            sql(shard, "throughline", "DROP DATABASE IF EXISTS " + DATABASE + " WITH (FORCE)");
        }
    }

    @Test
    void is_read_written_audited_exported_and_imported() throws IOException {
        for (String map : MAPS) {
            assertThat(read(map)).as("rows of " + map).isEqualTo(stored(map));
            assertThat(exported(map)).as("export of " + map).isEqualTo(stored(map));
            assertThat(member.getMap(map).get("deleted")).isNull();
        }
        IMap<String, String> kv = member.getMap("kv");
        assertThat(kv.getAll(Set.of("gone-0", "gone-1"))).isEmpty();
        // Rows that attempts have left their marks on, one of them a tombstone.
        kv.set("attempt-2", "written today");
        kv.set("gone-1", "back");
        kv.delete("attempt-3");
        kv.evictAll();
        assertThat(kv.getAll(Set.of("attempt-2", "gone-1", "attempt-3")))
                .containsOnly(Map.entry("attempt-2", "written today"), Map.entry("gone-1", "back"));
        audit();

        // It had come to line 5.
        kv.set("imported-1", "changed since");
        Path rest = copied("broken-off.ndjson");
        copied("broken-off.ndjson.checkpoint");
        Result result = grid("import", "kv", rest.toString(), "--json");
        assertThat(result.json().path("fromLine").asInt()).isEqualTo(5);
        assertThat(kv.get("imported-1")).isEqualTo("changed since");
        assertThat(kv.get("imported-8")).isEqualTo("second half");

        for (String map : MAPS) {
            for (String format : List.of(".ndjson", ".csv")) {
                keys(map).forEach(member.getMap(map)::delete);
                grid("import", map, copied(map + format).toString());
                assertThat(read(map)).as("import of " + map + format).isEqualTo(stored(map));
            }
        }
        audit();
    }

    private void audit() {
        MAPS.forEach(map -> grid("audit", "--map", map));
    }

    private Result grid(String... arguments) {
        return InProcess.grid(Stream.concat(Stream.of(arguments), Stream.of("--dir", directory.toString()))
                        .toArray(String[]::new))
                .expect(ExitCode.DONE);
    }

    /** Returns the lines of the release's export. */
    private Set<String> stored(String map) throws IOException {
        return new TreeSet<>(Files.readAllLines(data.resolve(map + ".ndjson")));
    }

    private Set<String> keys(String map) throws IOException {
        Set<String> keys = new TreeSet<>();
        for (String line : stored(map)) {
            keys.add(JSON.readTree(line).path("key").textValue());
        }
        return keys;
    }

    private Set<String> exported(String map) throws IOException {
        Path file = directory.path().resolve("today.ndjson");
        grid("export", map, file.toString(), "--restart");
        return new TreeSet<>(Files.readAllLines(file));
    }

    /** Through the map, as lines of an export. */
    private Set<String> read(String map) throws IOException {
        return member.<String, Object>getMap(map).getAll(keys(map)).entrySet().stream()
                .map(entry -> "{\"key\":" + JSON.valueToTree(entry.getKey()) + ",\"value\":"
                        + (entry.getValue() instanceof HazelcastJsonValue document
                                ? document
                                : JSON.valueToTree(entry.getValue()))
                        + "}")
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Path copied(String file) throws IOException {
        return Files.copy(data.resolve(file), directory.path().resolve(file));
    }

    private void sql(GridState.Shard shard, String database, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://" + String.join(",", addresses(shard)) + "/" + database
                                + "?targetServerType=primary",
                        "postgres",
                        Secrets.read(beside.postgres().resolve("secrets/postgres.password")));
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> addresses(GridState.Shard shard) {
        return shard.nodes().stream().map(GridState.Node::address).toList();
    }
}
