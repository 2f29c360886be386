package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.PGConnection;

/** Import into a running grid and export out of it. */
@ExtendWith(Grids.class)
@Tag("soak")
class TransferTest {

    private final SharedGrid grid;

    /** The same grid by {@code --config}. Each test uses one of the two ways, which keeps the class quick. */
    private final SharedGrid remote;

    TransferTest(SharedGrid grid) {
        this.grid = grid;
        this.remote = grid.byConfig();
    }

    private Path file(String name, List<String> lines) throws IOException {
        return Files.write(grid.newFile(name), lines);
    }

    private Set<String> exported(String map, String name, String prefix) throws IOException {
        Path file = grid.newFile(name);
        grid.grid("export", map, file.toString(), "--restart").expect(ExitCode.DONE);
        assertThat(grid.newFile(name + ".checkpoint")).doesNotExist();
        return Files.readAllLines(file).stream()
                .filter(line -> line.contains(prefix))
                .collect(Collectors.toSet());
    }

    @Test
    void ndjson_goes_in_and_comes_out_the_same() throws IOException {
        List<String> lines = IntStream.range(0, 3_000)
                .mapToObj(i -> "{\"key\":\"n-" + i + "\",\"value\":\"ä " + i + " \\n€\"}")
                .toList();
        Path file = file("in.ndjson", lines);

        JsonNode report = grid.grid("import", "kv", file.toString(), "--json")
                .expect(ExitCode.DONE)
                .json();

        assertThat(report.path("written").asInt()).isEqualTo(3_000);
        assertThat(exported("kv", "out.ndjson", "\"n-")).isEqualTo(Set.copyOf(lines));
    }

    @Test
    void csv_goes_in_and_comes_out_the_same() throws IOException {
        Path file = file("in.csv", List.of("id,ignored,body", "c-1,x,\"a,b \"\"c\"\"\"", "c-2,x,", "c-3,x,plain"));

        remote.grid("import", "kv", file.toString(), "--key-column", "id", "--value-column", "body")
                .expect(ExitCode.DONE);

        assertThat(exported("kv", "out.csv", "c-"))
                .containsExactlyInAnyOrder("c-1,\"a,b \"\"c\"\"\",,,", "c-2,\"\",,,", "c-3,plain,,,");
    }

    @Test
    void what_mongoexport_writes_goes_into_a_json_map_and_idle_options_are_named() throws IOException {
        String document = "{\"_id\":{\"$oid\":\"5ca4bbc7a2dd94ee5816238c\"},\"limit\":9000.50}";
        String file = file("accounts.json", List.of(document)).toString();

        assertThat(grid.grid("import", "documents", file, "--key-column", "_id", "--time-zone", "UTC")
                        .expect(ExitCode.DONE)
                        .err())
                .contains("--time-zone has no effect");
        assertThat(exported("documents", "accounts.ndjson", "5ca4bbc7"))
                .containsExactly("{\"key\":\"5ca4bbc7a2dd94ee5816238c\",\"value\":" + document + "}");
        assertThat(grid.grid("import", "documents", file, "--key-column", "_id", "--no-escapes")
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("is read as NDJSON", "--escapes");
        assertThat(grid.grid("import", "kv", file, "--key-column", "_id")
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("value-format: json");
    }

    @Test
    void what_postgresql_copies_as_text_comes_in_as_it_was() throws Exception {
        List<String> values = List.of(
                "",
                "\\N",
                "C:\\new\\",
                "two\nlines\r\n",
                "\ta\b\f\u000B\u0001",
                "\"quoted\"",
                "{\"a\": \"\\n\"}",
                " ä€😀 ");
        List<String> lines = new ArrayList<>();
        for (String value : values) {
            lines.add(new ObjectMapper()
                    .createObjectNode()
                    .put("key", "row-" + lines.size())
                    .put("value", value)
                    .toString());
        }
        grid.grid("import", "kv", file("rows.ndjson", lines).toString()).expect(ExitCode.DONE);

        GridConfig config = RunningGrid.in(new GridDirectory(grid.directory())).config();
        for (ShardConfig shard : config.shards()) {
            Path copied = grid.newFile(shard.name() + ".tsv");
            try (Connection primary = NodeConnections.of(config).primary(shard, 30);
                    OutputStream out = Files.newOutputStream(copied)) {
                primary.unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyOut(
                                "COPY (SELECT 'copied-' || key AS key, value FROM kv.entries WHERE key LIKE 'row-%')"
                                        + " TO STDOUT (HEADER)",
                                out);
            }
            grid.grid("import", "kv", copied.toString(), "--escapes").expect(ExitCode.DONE);
        }

        assertThat(exported("kv", "copied.ndjson", "\"copied-row-"))
                .containsExactlyInAnyOrderElementsOf(lines.stream()
                        .map(line -> line.replace("\"row-", "\"copied-row-"))
                        .toList());
    }

    @Test
    void documents_and_bytes_keep_every_byte() throws IOException {
        List<String> documents =
                List.of("{\"key\":\"j-1\",\"value\":{ \"x\": 1.00, \"x\":[] }}", "{\"key\":\"j-2\",\"value\":null}");
        remote.grid("import", "documents", file("docs.ndjson", documents).toString())
                .expect(ExitCode.DONE);
        assertThat(exported("documents", "docs-out.ndjson", "\"j-")).isEqualTo(Set.copyOf(documents));

        String base64 = Base64.getEncoder().encodeToString(new byte[] {0, -1, 10, 13});
        List<String> bytes =
                List.of("{\"key\":\"y-1\",\"value\":\"" + base64 + "\"}", "{\"key\":\"y-2\",\"value\":\"\"}");
        remote.grid("import", "blobs", file("bytes.ndjson", bytes).toString()).expect(ExitCode.DONE);
        assertThat(exported("blobs", "bytes-out.ndjson", "\"y-")).isEqualTo(Set.copyOf(bytes));
    }

    @Test
    void a_malformed_line_ends_the_import_which_goes_on_from_there_once_it_is_mended() throws IOException {
        Path file = file(
                "bad.ndjson",
                List.of("{\"key\":\"m-1\",\"value\":\"1\"}", "{\"key\":\"m-2\"", "{\"key\":\"m-3\",\"value\":\"3\"}"));

        Result first = remote.grid("import", "kv", file.toString()).expect(ExitCode.BAD_INPUT);
        assertThat(first.err()).contains("line 2: not JSON").contains("goes on from line 2");

        file(
                "bad.ndjson",
                List.of(
                        "{\"key\":\"m-1\",\"value\":\"1\"}",
                        "{\"key\":\"m-2\",\"value\":\"2\"}",
                        "{\"key\":\"m-3\",\"value\":\"3\"}"));
        Result second = remote.grid("import", "kv", file.toString(), "--json").expect(ExitCode.DONE);
        assertThat(second.json().path("fromLine").asInt()).isEqualTo(2);
        assertThat(second.json().path("written").asInt()).isEqualTo(2);
        assertThat(grid.newFile("bad.ndjson.checkpoint")).doesNotExist();
        assertThat(remote.grid("get", "kv", "m-3").expect(ExitCode.DONE).out()).contains("3");
    }

    @Test
    void skip_bad_leaves_out_malformed_and_refused_entries_and_names_them() throws IOException {
        Path file = file(
                "skip.ndjson",
                List.of(
                        "{\"key\":\"s-1\",\"value\":\"1\"}",
                        "nonsense",
                        "{\"key\":\"\",\"value\":\"no key\"}",
                        "{\"key\":\"s-4\",\"value\":\"4\"}"));

        Result result = grid.grid("import", "kv", file.toString(), "--skip-bad", "--json")
                .expect(ExitCode.DONE);

        assertThat(result.json().path("written").asInt()).isEqualTo(2);
        assertThat(result.json().path("skipped").asInt()).isEqualTo(2);
        assertThat(result.err()).contains("line 2: not JSON").contains("line 3: [REFUSED KEY_INVALID]");
        grid.grid("get", "kv", "s-4").expect(ExitCode.DONE);
    }

    @Test
    void an_import_that_skips_every_entry_fails() throws IOException {
        Path file = file("all-bad.ndjson", List.of("nonsense", "{\"key\":\"\",\"value\":\"no key\"}"));

        Result result = grid.grid("import", "kv", file.toString(), "--skip-bad", "--json")
                .expect(ExitCode.BAD_INPUT);

        assertThat(result.json().path("skipped").asInt()).isEqualTo(2);
        assertThat(result.err()).contains("Nothing was imported");
    }

    @Test
    void a_name_that_ends_in_gz_is_exported_as_gzip_and_imported_again() throws IOException {
        remote.grid("put", "blobs", "gzipped", "AAEC").expect(ExitCode.DONE);
        Path file = grid.newFile("blobs.csv.gz");

        remote.grid("export", "blobs", file.toString()).expect(ExitCode.DONE);
        remote.grid("remove", "blobs", "gzipped").expect(ExitCode.DONE);
        remote.grid("import", "blobs", file.toString()).expect(ExitCode.DONE);

        assertThat(remote.shell("gzip -dc " + file).expect(ExitCode.DONE).out()).contains("gzipped,AAEC\n");
        assertThat(remote.grid("get", "blobs", "gzipped").out().strip()).isEqualTo("AAEC");
    }

    @Test
    void an_export_resumes_in_gzip_after_a_key_with_quotes_and_backslashes() throws IOException {
        List<String> lines = List.of("{\"key\":\"q'\\\\1\",\"value\":\"1\"}", "{\"key\":\"q'\\\\2\",\"value\":\"2\"}");
        grid.grid("import", "kv", file("quotes.ndjson", lines).toString()).expect(ExitCode.DONE);
        Path file = grid.newFile("resumed.ndjson.gz");
        Files.writeString(file, "written after the checkpoint");
        Files.writeString(grid.newFile("resumed.ndjson.gz.checkpoint"), """
                {"map":"kv","format":"NDJSON in gzip","bytes":0,"entries":0,"ranges":[
                 {"shard":"shard-1","after":"q'\\\\1","to":"q'\\\\2","last":null,"done":false},
                 {"shard":"shard-2","after":"q'\\\\1","to":"q'\\\\2","last":null,"done":false}]}""");

        grid.grid("export", "kv", file.toString()).expect(ExitCode.DONE);

        assertThat(grid.shell("gzip -dc " + file).expect(ExitCode.DONE).out()).isEqualTo(lines.get(1) + "\n");
    }

    @Test
    void csv_warns_of_formulas_and_the_spreadsheet_form_has_none() throws IOException {
        grid.grid("put", "kv", "formula", "=1+1").expect(ExitCode.DONE);
        Path plain = grid.newFile("formulas.csv");
        Path marked = grid.newFile("marked.csv");

        Result exact = grid.grid("export", "kv", plain.toString()).expect(ExitCode.DONE);
        Result asText = grid.grid("export", "kv", marked.toString(), "--format", "spreadsheet")
                .expect(ExitCode.DONE);

        assertThat(exact.err()).contains("as a formula", "--format spreadsheet");
        assertThat(Files.readAllLines(plain)).contains("formula,=1+1,,,");
        assertThat(asText.err()).isEmpty();
        assertThat(Files.readAllLines(marked)).contains("\"'formula\",\"'=1+1\",,,");
    }

    @Test
    void a_line_that_is_larger_than_the_heap_is_refused_with_its_number() {
        Result result = grid.shell("{ echo; head -c 100000000 /dev/zero | tr '\\0' x; }"
                        + " | _JAVA_OPTIONS=-Xmx64m grid import kv -")
                .expect(ExitCode.BAD_INPUT);

        assertThat(result.err()).contains("line 2: longer than the limit");
    }

    @Test
    void large_values_go_in_and_out_with_a_small_heap_and_across_lost_connections() throws Exception {
        String value = "0123456789".repeat(100_000);
        List<String> keys = IntStream.range(0, 150).mapToObj(i -> "large-" + i).toList();
        Path in = file("large.csv", List.of("key,value"));
        for (String key : keys) {
            Files.writeString(in, key + "," + value + "\n", StandardOpenOption.APPEND);
        }
        Path out = grid.newFile("large-out.csv");
        try {
            grid.shell("mkfifo " + out + " && _JAVA_OPTIONS=-Xmx64m grid import kv " + in)
                    .expect(ExitCode.DONE);
            CompletableFuture<Result> export = CompletableFuture.supplyAsync(
                    () -> grid.shell("_JAVA_OPTIONS=-Xmx64m grid export kv - --format csv > " + out));

            try (BufferedReader pipe = Files.newBufferedReader(out)) {
                // The export can't finish while nobody reads the pipe.
                await().until(() -> endExportConnections() > 0);
                assertThat(pipe.lines()
                                .filter(line -> line.endsWith("," + value))
                                .map(line -> line.substring(0, line.indexOf(','))))
                        .containsExactlyInAnyOrderElementsOf(keys);
            }
            export.get().expect(ExitCode.DONE);
        } finally { // other tests export this map
            Path emptied = file("emptied.csv", List.of("key,value", String.join(",\"\"\n", keys) + ",\"\""));
            grid.grid("import", "kv", emptied.toString()).expect(ExitCode.DONE);
        }
    }

    /** Ends the sessions that are sending rows to an export, as a failover would, and returns their number. */
    private int endExportConnections() throws SQLException {
        GridConfig config = RunningGrid.in(new GridDirectory(grid.directory())).config();
        int ended = 0;
        for (ShardConfig shard : config.shards()) {
            try (Connection primary = NodeConnections.of(config).primary(shard, 30);
                    Statement statement = primary.createStatement();
                    ResultSet count =
                            statement.executeQuery("SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
                                    + " WHERE query LIKE 'COPY (SELECT key, value%' AND wait_event = 'ClientWrite'")) {
                count.next();
                ended += count.getInt(1);
            }
        }
        return ended;
    }

    @Test
    void a_checkpoint_of_another_file_is_not_gone_on_with() throws IOException {
        Path file = file("other.ndjson", List.of("{\"key\":\"o-1\",\"value\":\"1\"}", "nonsense"));
        grid.grid("import", "kv", file.toString()).expect(ExitCode.BAD_INPUT);
        file("other.ndjson", List.of("{\"key\":\"p-1\",\"value\":\"1\"}", "{\"key\":\"p-2\",\"value\":\"1\"}"));

        assertThat(grid.grid("import", "kv", file.toString())
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("another import")
                .contains("--restart");
        assertThat(grid.grid("import", "kv", file.toString(), "--restart", "--json")
                        .expect(ExitCode.DONE)
                        .json()
                        .path("written")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void of_a_key_that_comes_often_the_last_entry_wins() throws IOException {
        List<String> lines = IntStream.range(0, 100)
                .mapToObj(i -> "{\"key\":\"often-" + i % 3 + "\",\"value\":\"" + i + "\"}")
                .toList();

        grid.grid("import", "kv", file("often.ndjson", lines).toString()).expect(ExitCode.DONE);

        assertThat(exported("kv", "often-out.ndjson", "\"often-"))
                .containsExactlyInAnyOrderElementsOf(lines.subList(97, 100));
    }

    @Test
    void an_export_goes_on_behind_what_its_checkpoint_says_was_written() throws IOException {
        List<String> lines = IntStream.range(0, 200)
                .mapToObj(i -> "{\"key\":\"r-%03d\",\"value\":{}}".formatted(i))
                .toList();
        grid.grid("import", "documents", file("resume-in.ndjson", lines).toString())
                .expect(ExitCode.DONE);
        Path file = Files.writeString(grid.newFile("resumed.ndjson"), "kept\nwritten after the checkpoint");
        Files.writeString(grid.newFile("resumed.ndjson.checkpoint"), """
                {"map":"documents","format":"NDJSON","bytes":5,"entries":1,"ranges":[
                 {"shard":"shard-1","after":null,"to":null,"last":"x","done":true},
                 {"shard":"shard-2","after":"r-","to":"r-150","last":"r-099","done":false}]}""");

        Result result =
                grid.grid("export", "documents", file.toString(), "--json").expect(ExitCode.DONE);

        assertThat(result.err()).contains("going on behind 1 entries");
        List<String> resumed = Files.readAllLines(file);
        assertThat(resumed.get(0)).isEqualTo("kept");
        assertThat(resumed.subList(1, resumed.size())).isNotEmpty().isSorted().isSubsetOf(lines.subList(100, 151));
        assertThat(result.json().path("entries").asInt()).isEqualTo(resumed.size());
        assertThat(grid.newFile("resumed.ndjson.checkpoint")).doesNotExist();
    }

    @Test
    void a_checkpoint_of_another_export_is_not_gone_on_with() throws IOException {
        Path file = Files.writeString(grid.newFile("mixed.ndjson"), "kept");
        Files.writeString(
                grid.newFile("mixed.ndjson.checkpoint"),
                "{\"map\":\"blobs\",\"format\":\"CSV\",\"bytes\":4,\"entries\":1,\"ranges\":[]}");

        assertThat(grid.grid("export", "kv", file.toString())
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("of map blobs")
                .contains("--restart");
        Files.writeString(grid.newFile("mixed.ndjson.checkpoint"), "{");
        assertThat(grid.grid("export", "kv", file.toString())
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("can't be read");
    }

    @Test
    void an_export_does_not_go_on_in_a_file_that_was_edited() throws IOException {
        Path file = file("edited.ndjson", List.of("{\"key\":\"a\",\"value\":\"1\"}"));
        Path checkpoint = grid.newFile("edited.ndjson.checkpoint");
        Files.writeString(checkpoint, """
                {"map":"kv","format":"NDJSON","bytes":24,"before":"of other bytes","entries":1,"ranges":[]}""");

        assertThat(grid.grid("export", "kv", file.toString())
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("edited.ndjson has changed")
                .contains("--restart");
        assertThat(file).hasContent("{\"key\":\"a\",\"value\":\"1\"}");
    }

    @Test
    void an_export_does_not_write_over_a_file_unasked() throws IOException {
        Path file = file("precious.csv", List.of("mine"));

        assertThat(grid.grid("export", "kv", file.toString())
                        .expect(ExitCode.FAILED)
                        .err())
                .contains("already there")
                .contains("--restart");
        assertThat(file).hasContent("mine");
    }

    @Test
    void to_and_from_standard_streams() {
        Result out = remote.launch("export", "blobs", "-", "--format", "csv").expect(ExitCode.DONE);

        assertThat(out.out()).startsWith("key,value,expires_at,max_idle_millis,ttl_ends_at\n");
        assertThat(out.err()).contains("entries");
        // Other tests leave thousands of entries in kv.
        grid.grid("put", "documents", "piped", "{}").expect(ExitCode.DONE);
        assertThat(remote.shell("grid export documents - 2> /dev/null | grid import documents -")
                        .expect(ExitCode.DONE)
                        .out())
                .contains(" written in ");
    }

    @Test
    void an_export_may_go_into_a_pipe_or_a_device_that_has_a_name() {
        grid.grid("put", "kv", "named", "1").expect(ExitCode.DONE);

        assertThat(grid.shell("grid export kv /dev/stdout --format csv | cat; exit ${PIPESTATUS[0]}")
                        .expect(ExitCode.DONE)
                        .out())
                .contains("named,1,,,\n");
        grid.grid("export", "kv", "/dev/null", "--format", "csv").expect(ExitCode.DONE);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has /dev/full")
    void what_could_not_be_printed_was_not_done() {
        grid.grid("put", "kv", "full", "1").expect(ExitCode.DONE);
        for (String command : List.of("export kv -", "get kv full", "get kv full --json", "where full", "--help")) {
            assertThat(grid.shell("grid " + command + " > /dev/full")
                            .expect(ExitCode.FAILED)
                            .err())
                    .as(command)
                    .contains("Standard output can't be written: No space left on device.")
                    .doesNotContain("entries");
        }
        assertThat(grid.grid("get", "kv", "full", "--out", "/dev/full")
                        .expect(ExitCode.FAILED)
                        .err())
                .contains("/dev/full can't be written");
    }

    /** With pipefail, {@code grid status | grep -q ready} is else true or not by chance. */
    @Test
    void a_reader_that_had_enough_of_an_answer_changes_nothing_about_it() {
        grid.shell("grid status | true; exit ${PIPESTATUS[0]}").expect(ExitCode.DONE);
    }

    @Test
    void a_reader_that_had_enough_ends_an_export_without_a_word() throws IOException {
        List<String> lines = IntStream.range(0, 5_000)
                .mapToObj(i -> "{\"key\":\"head-" + i + "\",\"value\":\"" + "x".repeat(100) + "\"}")
                .toList();
        grid.grid("import", "kv", file("head.ndjson", lines).toString()).expect(ExitCode.DONE);

        Result result = grid.shell("grid export kv - | head -n 1; exit ${PIPESTATUS[0]}")
                .expect(ExitCode.READER_GONE);

        assertThat(result.out()).hasLineCount(1);
        assertThat(result.err()).isEmpty();
    }

    @Test
    void an_import_that_is_interrupted_says_where_it_goes_on() throws IOException, InterruptedException {
        int count = 20_000;
        Path file = file(
                "interrupted.ndjson",
                IntStream.range(0, count)
                        .mapToObj(i -> "{\"key\":\"i-" + i + "\",\"value\":\"" + i + "\"}")
                        .toList());
        Path err = grid.newFile("interrupted.err");
        Process process =
                grid.start(grid.newFile("interrupted.out"), err, "import", "kv", file.toString(), "--in-flight", "1");
        Path checkpoint = grid.newFile("interrupted.ndjson.checkpoint");
        await().until(() -> Files.exists(checkpoint));

        // By SIGTERM: SIGINT is ignored by what a shell has started in the background, which this test may have been.
        process.destroy();

        assertThat(process.waitFor()).isEqualTo(143);
        long line =
                new ObjectMapper().readTree(checkpoint.toFile()).path("line").asLong();
        assertThat(err)
                .content()
                .contains("interrupted: ")
                .contains("The same command goes on from line " + line + ".");
        JsonNode rest = grid.grid("import", "kv", file.toString(), "--json")
                .expect(ExitCode.DONE)
                .json();
        assertThat(rest.path("fromLine").asLong()).isEqualTo(line).isGreaterThan(1);
        assertThat(rest.path("written").asLong()).isEqualTo(count + 1 - line);
    }

    @Test
    void base64_may_be_broken_into_lines() throws IOException {
        byte[] picture = new byte[500];
        new Random(5).nextBytes(picture);
        String lines = Base64.getMimeEncoder().encodeToString(picture);
        String json = new ObjectMapper().writeValueAsString(Map.of("key", "lines-ndjson", "value", lines));

        grid.grid("put", "blobs", "lines-put", lines.replace("\r", "")).expect(ExitCode.DONE);
        grid.grid(
                        "import",
                        "blobs",
                        file("lines.csv", List.of("key,value", "lines-csv,\"" + lines + "\""))
                                .toString())
                .expect(ExitCode.DONE);
        grid.grid("import", "blobs", file("lines.ndjson", List.of(json)).toString())
                .expect(ExitCode.DONE);

        for (String key : List.of("lines-put", "lines-csv", "lines-ndjson")) {
            assertThat(grid.grid("get", "blobs", key)
                            .expect(ExitCode.DONE)
                            .out()
                            .strip())
                    .as(key)
                    .isEqualTo(Base64.getEncoder().encodeToString(picture));
        }
    }

    @Test
    void a_file_of_an_old_code_page_is_read_where_it_is_named() throws IOException {
        Path file = Files.write(
                grid.newFile("windows.csv"),
                "Key;Value\r\nwindows;Müller\r\n".getBytes(Charset.forName("windows-1252")));

        assertThat(grid.grid("import", "kv", file.toString())
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("line 2: not UTF-8")
                .contains("--encoding windows-1252");
        grid.grid("import", "kv", file.toString(), "--encoding", "windows-1252").expect(ExitCode.DONE);
        assertThat(grid.grid("get", "kv", "windows").expect(ExitCode.DONE).out())
                .isEqualTo("Müller\n");
    }

    /** As in containers and from cron. */
    @Test
    void where_no_locale_is_set_every_character_is_kept() {
        assertThat(grid.shell("unset LANG LC_ALL LC_CTYPE; grid put kv größe 'Müller 😀' && grid get kv größe")
                        .expect(ExitCode.DONE)
                        .out())
                .isEqualTo("written\nMüller 😀\n");
        assertThat(grid.grid("get", "kv", "größe").expect(ExitCode.DONE).out()).isEqualTo("Müller 😀\n");
    }
}
