package io.throughline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.cli.audit.Repairs;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on maps with {@code entry-ttl: row}. Each test has maps of its own. */
@ExtendWith(Grids.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(Grids.OWN)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class ExpiryTest {

    private static final String SETTINGS = """
            maps:
              kv: {value-format: text}
              audited: {value-format: text, semantics: plain}
              "codes-*": {value-format: text, entry-ttl: row, schema: codes}
            """;

    /** An import takes a time to live, so the row expires later by as long as its write took. The rows are compared by the hour. */
    private final Instant tomorrow =
            Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.HOURS).plus(30, ChronoUnit.MINUTES);

    private final SharedGrid grid;
    private final RunningGrid running;

    ExpiryTest(Launcher launcher) {
        this.grid = SharedGrid.ofOneMember(launcher, 1, 7, SETTINGS);
        this.running = RunningGrid.in(GridDirectory.at(grid.directory()));
    }

    @AfterAll
    void close() {
        grid.close();
    }

    private Result done(String... arguments) {
        return grid.grid(arguments).expect(ExitCode.DONE);
    }

    private List<String> sql(String query) throws SQLException {
        List<String> found = new ArrayList<>();
        try (Connection connection = NodeConnections.of(running.config())
                        .primary(running.config().shards().get(0), 60);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                found.add(rows.getString(1));
            }
        }
        return found;
    }

    private void setExpiry(String map, String key, Instant time) throws SQLException {
        assertThat(sql("UPDATE codes.entries SET expires_at = '%s' WHERE map = '%s' AND key = '%s' RETURNING key"
                        .formatted(time, map, key)))
                .hasSize(1);
    }

    private List<String> rows(String map) throws SQLException {
        return sql("""
                SELECT key || ' ' || value || ' ' || CASE WHEN expires_at IS NULL THEN 'permanent'
                    WHEN abs(extract(epoch FROM expires_at - '%s')) < 600 THEN 'tomorrow' ELSE expires_at::text END
                FROM codes.entries WHERE map = '%s' ORDER BY key""".formatted(tomorrow, map));
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(grid.newFile("expiry-" + name), content).toString();
    }

    @Test
    void put_stores_a_time_to_live_and_get_and_where_show_when_it_ends() throws SQLException {
        assertThat(done("put", "codes-put", "a", "secret", "--ttl", "2d", "--json")
                        .json()
                        .path("ttlMillis")
                        .asLong())
                .isEqualTo(48 * 3_600_000L);
        assertThat(sql("SELECT round(extract(epoch FROM expires_at - written_at) / 3600) FROM codes.entries"
                        + " WHERE map = 'codes-put'"))
                .containsExactly("48");

        setExpiry("codes-put", "a", Instant.parse("2090-01-31T18:00:00Z"));

        Result got = done("get", "codes-put", "a");
        assertThat(got.out().strip()).isEqualTo("secret");
        assertThat(got.err()).contains("expires 2090-01-31T18:00:00.000Z");
        assertThat(done("get", "codes-put", "a", "--json")
                        .json()
                        .path("expiresAt")
                        .asText())
                .isEqualTo("2090-01-31T18:00:00.000Z");
        assertThat(done("where", "--map", "codes-put", "a").out()).contains("expires 2090-01-31T18:00:00.000Z");
    }

    @Test
    void put_refuses_a_time_to_live_that_would_not_end_the_entry() {
        assertThat(grid.grid("put", "kv", "short", "v", "--ttl", "1h")
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("entry-ttl: row");
        assertThat(grid.grid("put", "codes-zero", "a", "v", "--ttl", "0")
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("more than 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ndjson", "csv", "spreadsheet"})
    void an_export_and_its_import_keep_each_expiry_time(String format) throws IOException, SQLException {
        String map = "codes-" + format;
        // No member owns partition 30000, so the expired row is not purged.
        sql("""
                INSERT INTO codes.entries (map, key, partition, value, expires_at, written_at)
                VALUES ('%1$s', 'a', 0, '1', '%2$s', now()), ('%1$s', 'b', 0, '2', NULL, now()),
                    ('%1$s', 'c', 30000, '3', '2001-01-01Z', now()) RETURNING key""".formatted(map, tomorrow));
        Path file = grid.newFile("expiry-export." + format);

        done("export", map, file.toString(), "--format", format);
        done("import", map + "-copy", file.toString(), "--format", format);

        assertThat(Files.readString(file)).contains(tomorrow.toString()).doesNotContain("2001-");
        assertThat(done("where", "--map", map, "c").out()).contains("expired 2001-01-01T00:00:00.000Z");
        assertThat(rows(map + "-copy")).containsExactly("a 1 tomorrow", "b 2 permanent");
        assertThat(grid.grid("import", "kv", file.toString(), "--format", format, "--skip-bad")
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("EXPIRY_UNSUPPORTED", "entry-ttl: row", "--ignore-expiry");
    }

    @Test
    void a_cache_maps_max_idle_time_survives_an_export_and_its_import() throws SQLException {
        done("put", "codes-idle", "a", "v", "--max-idle", "2h", "--ttl", "9h");
        String file = grid.newFile("expiry-idle.csv").toString();

        done("export", "codes-idle", file);
        done("import", "codes-idle-copy", file);

        assertThat(
                        sql(
                                "SELECT round(lifetime[2] / 3.6e6) || ' ' || lifetime[3] FROM codes.entries WHERE map = 'codes-idle-copy'"))
                .containsExactly("9 7200000");
    }

    @Test
    void an_import_leaves_out_and_counts_what_has_expired() throws IOException, SQLException {
        String local =
                tomorrow.plus(2, ChronoUnit.HOURS).toString().replace("T", " ").replace("Z", "");
        String file =
                file("saved.csv", "Key;Value;Expires At\r\na;1;" + local + "\r\nb;2;2001-01-01 00:00\r\nc;3;\r\n");
        assertThat(grid.grid("import", "codes-saved", file)
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("line 2", "--time-zone");

        JsonNode report = done("import", "codes-saved", file, "--time-zone", "+02:00", "--json")
                .json();

        assertThat(report.path("written").asInt()).isEqualTo(2);
        assertThat(report.path("expired").asInt()).isOne();
        assertThat(rows("codes-saved")).containsExactly("a 1 tomorrow", "c 3 permanent");
    }

    @Test
    void the_column_of_expiry_times_can_be_named_or_ignored() throws IOException, SQLException {
        String named = file("named.csv", "key,value,until\na,1," + tomorrow + "\n");
        assertThat(grid.grid("import", "codes-named", named, "--expiry-column", "till")
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("no column 'till'");
        done("import", "codes-named", named, "--expiry-column", "until");
        assertThat(rows("codes-named")).containsExactly("a 1 tomorrow");

        done(
                "import",
                "kv",
                file("ignored.ndjson", "{\"key\":\"ignored\",\"value\":\"1\",\"expiresAt\":1000000000}\n"),
                "--ignore-expiry");
        // Earlier releases ignored this column of a table's dump, as they did every other.
        done("import", "kv", file("dump.csv", "id,value,expires_at\ndumped,2,soon\n"), "--key-column", "id");
        assertThat(sql("SELECT value FROM kv.entries WHERE key IN ('ignored', 'dumped')"))
                .containsExactlyInAnyOrder("1", "2");
    }

    @Test
    void a_copy_of_the_settings_that_disagrees_with_the_tables_loses_no_expiry_time() throws IOException {
        done("put", "codes-remote", "a", "v", "--ttl", "1h");
        SharedGrid remote = grid.byConfig();
        Path settings = remote.folder().resolve("throughline.yaml");
        Files.writeString(
                settings,
                Files.readString(settings)
                        .replace("entry-ttl: row, ", "")
                        .replace("semantics: plain", "entry-ttl: row")
                        .replace("kv: {", "kv: {entry-ttl: row, "));
        assertThat(remote.grid(
                                "export",
                                "audited",
                                grid.newFile("expiry-plain.ndjson").toString())
                        .expect(ExitCode.FAILED)
                        .err())
                .contains("Use the same semantics as the members");
        String file = file("remote.csv", "key,value,expires_at\nremote,1," + tomorrow + "\n");

        for (String command : List.of(
                "export codes-remote " + grid.newFile("expiry-remote.ndjson"),
                "put kv remote v --ttl 1h",
                "import kv " + file)) {
            assertThat(remote.grid(command.split(" ")).expect(ExitCode.FAILED).err())
                    .contains("Use the same entry-ttl as the members");
        }
    }

    @Test
    void an_audit_finds_no_difference_in_an_expired_row() throws SQLException {
        done("put", "codes-audit", "a", "v");
        setExpiry("codes-audit", "a", Instant.EPOCH);

        done("audit", "--map", "codes-audit");
    }

    @Test
    void a_repair_keeps_the_row_of_a_plain_map() throws SQLException {
        HazelcastInstance client = running.connect();
        try {
            IMap<String, String> map = client.getMap("audited");
            map.set("a", "old");
            sql("UPDATE audited.entries SET value = 'new' RETURNING key");
            Repairs.dropCopy(client, running.table("audited"), "a");
            assertThat(map.get("a")).isEqualTo("new");
        } finally {
            client.shutdown();
        }
        done("audit", "--map", "audited", "--repair");
        assertThat(sql("SELECT value FROM audited.entries")).containsExactly("new");
    }
}
