package io.throughline.cli;

import static io.throughline.cli.fixture.InProcess.grid;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.fixture.Result;
import io.throughline.cli.folder.FolderLock;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What needs no grid: parsing, messages, exit codes. */
class CommandLineTest {

    @TempDir
    private Path folder = Path.of("");

    private String dir() {
        return folder.resolve("grid").toString();
    }

    private void gridJson(String content) throws IOException {
        Files.createDirectories(folder.resolve("grid"));
        Files.writeString(folder.resolve("grid/grid.json"), content);
    }

    @Test
    void the_root_lists_every_exit_code() {
        String help = grid("--help").expect(ExitCode.DONE).out();

        for (ExitCode code : ExitCode.values()) {
            assertThat(help).containsIgnoringWhitespaces(code.meaning());
        }
    }

    @Test
    void nothing_is_coloured_where_there_is_no_terminal() {
        assertThat(grid("--help").out() + grid("nonsense").err()).doesNotContain("\u001b[");
    }

    @Test
    void a_wrong_command_line_says_so_and_where_to_look() {
        assertThat(grid("sattus").expect(ExitCode.USAGE).err())
                .contains("sattus")
                .contains("status");
        assertThat(grid("put", "kv", "a").expect(ExitCode.USAGE).err())
                .contains("VALUE or --file")
                .contains("./grid put --help");
        assertThat(grid("put", "kv", "a", "b", "--file", "c")
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("VALUE or --file");
        assertThat(grid("get", "kv").expect(ExitCode.USAGE).err()).contains("KEY");
        assertThat(grid().expect(ExitCode.USAGE).err()).contains("Which command");
        assertThat(grid("up", "postgresql://admin:secret@db/shop")
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("postgresql://")
                .doesNotContain("secret");
        assertThat(grid("size", "--ttl", "soon").expect(ExitCode.USAGE).err()).contains("'soon' is no duration");
        assertThat(grid("size", "--copies", "3", "--members", "2")
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("3 copies need 3 members");
        assertThat(grid("import", "kv", "data.txt").expect(ExitCode.USAGE).err())
                .contains("--format");
        assertThat(grid("import", "kv", "x.csv", "--in-flight", "0")
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("1 or more");
        assertThat(grid("up", "--members", "0", "--dir", dir())
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("1 to 20");
        assertThat(grid("up", "--heap", "lots", "--dir", dir())
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("512m or 2g");
    }

    @Test
    void a_key_or_value_may_begin_with_any_character() throws IOException {
        Path file = Files.writeString(folder.resolve("todo"), "milk");
        for (String text : List.of("@@everyone", "@" + file, "-5")) {
            CommandLine.ParseResult put = GridMain.commandLine().parseArgs("put", "kv", "a", "--", text);
            assertThat(put.subcommand().matchedPositionalValue(2, "")).isEqualTo(text);
        }
    }

    @Test
    void a_folder_without_a_grid_is_named_and_how_to_start_one() {
        for (String[] command : new String[][] {
            {"status"},
            {"down"},
            {"restart"},
            {"destroy", "--yes"},
            {"put", "kv", "a", "b"},
            {"get", "kv", "a"},
            {"remove", "kv", "a"},
            {"where", "a"},
            {"logs"},
            {"export", "kv", "x.csv"}
        }) {
            String[] arguments = java.util.Arrays.copyOf(command, command.length + 2);
            arguments[command.length] = "--dir";
            arguments[command.length + 1] = dir();
            assertThat(grid(arguments).expect(ExitCode.NOT_RUNNING).err())
                    .as(command[0])
                    .contains(dir())
                    .contains("./grid up");
        }
        assertThat(folder.resolve("grid")).doesNotExist();
    }

    @Test
    void a_restart_is_refused_if_the_holder_of_the_folder_takes_no_requests() throws IOException {
        String state = "{\"format\":1,\"phase\":\"%s\",\"upPid\":"
                + ProcessHandle.current().pid() + "}";
        gridJson(state.formatted("running"));
        assertThat(grid("restart", "--dir", dir()).expect(ExitCode.NOT_RUNNING).err())
                .contains("No './grid up' runs");

        FolderLock up = FolderLock.take(GridDirectory.at(Path.of(dir())));
        try (up) {
            assertThat(grid("restart", "--dir", dir()).expect(ExitCode.FAILED).err())
                    .contains("another command", "./grid down");
            gridJson(state.formatted("starting"));
            assertThat(grid("restart", "--dir", dir()).expect(ExitCode.BUSY).err())
                    .contains("is starting");
        }
    }

    @Test
    void a_grid_that_was_stopped_is_told_from_one_that_never_was() throws IOException {
        gridJson("{\"format\":1,\"phase\":\"stopped\",\"members\":[],\"shards\":[]}");

        assertThat(grid("status", "--dir", dir()).expect(ExitCode.NOT_RUNNING).out())
                .contains("stopped");
        assertThat(grid("status", "--json", "--dir", dir())
                        .expect(ExitCode.NOT_RUNNING)
                        .json()
                        .path("phase")
                        .asText())
                .isEqualTo("stopped");
        assertThat(grid("get", "kv", "a", "--dir", dir())
                        .expect(ExitCode.NOT_RUNNING)
                        .err())
                .contains("is stopped");
    }

    @Test
    void a_damaged_state_file_is_named() throws IOException {
        for (String content :
                new String[] {"", "{", "[]", "{\"format\":2}", "{\"format\":1}", "{\"format\":1,\"phase\":\"asleep\"}"
                }) {
            gridJson(content);
            for (String command : new String[] {"up", "status"}) {
                assertThat(grid(command, "--dir", dir()).expect(ExitCode.FAILED).err())
                        .as(content)
                        .contains("grid.json is damaged");
            }
        }
    }

    @Test
    void a_folder_that_is_not_a_grids_is_left_alone() throws IOException {
        Files.createDirectories(folder.resolve("grid"));
        Files.writeString(folder.resolve("grid/thesis.tex"), "years of work");

        assertThat(grid("up", "--dir", dir()).expect(ExitCode.FAILED).err())
                .contains("thesis.tex")
                .contains("empty or a new folder");
        assertThat(folder.resolve("grid/thesis.tex")).exists();
    }

    @Test
    void a_file_in_the_place_of_the_folder_is_refused() throws IOException {
        Files.writeString(folder.resolve("grid"), "");

        assertThat(grid("up", "--dir", dir()).expect(ExitCode.FAILED).err()).contains("is a file");
    }

    @Test
    void destroy_deletes_what_is_the_grids_and_nothing_else() throws IOException {
        gridJson("{\"format\":1,\"phase\":\"stopped\",\"members\":[],\"shards\":[]}");
        Files.createDirectories(folder.resolve("grid/config"));
        Files.writeString(folder.resolve("grid/notes.txt"), "mine");

        grid("destroy", "--yes", "--dir", dir()).expect(ExitCode.DONE);

        assertThat(folder.resolve("grid")).isDirectoryContaining("glob:**/notes.txt");
        assertThat(folder.resolve("grid/config")).doesNotExist();
        assertThat(folder.resolve("grid/grid.json")).doesNotExist();
    }

    @Test
    void destroy_leaves_a_folder_alone_that_only_looks_like_a_grids() throws IOException {
        Path theirs = Files.createDirectories(folder.resolve("grid/postgres")).resolve("pg_hba.conf");
        Files.writeString(theirs, "mine");

        assertThat(grid("destroy", "--yes", "--dir", dir())
                        .expect(ExitCode.NOT_RUNNING)
                        .err())
                .contains("There is no grid");

        assertThat(theirs).exists();
    }

    /** The first {@code up} was killed before it could write grid.json. */
    @Test
    void shards_without_a_grid_json_can_be_stopped_and_destroyed() throws IOException {
        Files.createDirectories(folder.resolve("grid/postgres"));
        Files.writeString(folder.resolve("grid/postgres/state"), """
                format = 1
                shard-1.made = true
                shard-1.reign = 1
                shard-1.floor = 0/0
                shard-1.node-1.port = 1
                shard-1.node-1.role = primary
                """);

        assertThat(grid("down", "--dir", dir()).expect(ExitCode.DONE).out()).contains("Nothing ran");
        grid("destroy", "--yes", "--dir", dir()).expect(ExitCode.DONE);

        assertThat(folder.resolve("grid")).doesNotExist();
    }

    @Test
    void size_prints_the_sum_and_the_same_as_json() {
        assertThat(grid("size").expect(ExitCode.DONE).out()).contains("12,500").contains("49 MiB");

        Result large = grid("size", "--puts", "100000", "--value-bytes", "2KiB", "--members", "5", "--json");
        assertThat(large.expect(ExitCode.DONE).json().path("totalBytes").asLong())
                .isEqualTo(500_000L * (20 + 2048 + 240) * 3 * 3);
    }

    @Test
    void size_counts_one_copy_of_each_kept_entry_on_top_of_the_recent_ones() {
        assertThat(size("--keep-for 6h --keys 1000000", "totalBytes"))
                .isEqualTo(size("", "totalBytes") + 1_000_000L * (20 + 200 + 240 + 16));
        assertThat(grid("size", "--keep-for", "6h", "--keys", "1000000").out()).contains("1,000,000", "454 MiB");
    }

    @Test
    void size_keeps_no_more_entries_than_arrive_unless_all_are_preloaded() {
        assertThat(size("--puts 10 --keep-for 1h", "keptEntries")).isEqualTo(36_000);
        assertThat(size("--puts 10 --keep-for 1h --keys 50000", "keptEntries")).isEqualTo(36_000);
        assertThat(size("--puts 10 --keep-for 1h --keys 50000 --initial-load", "keptEntries"))
                .isEqualTo(50_000);
    }

    @Test
    void size_recommends_a_heap_whose_limits_hold_the_kept_entries() {
        String options = "--keep-for 6h --keys 10000000";
        long kept = size(options, "keptBytes");

        assertThat(size(options, "memberHeapBytes") * 2 / 5)
                .as("the room for entries, on one of two survivors")
                .isBetween(kept / 2, kept * 2 / 3);
        assertThat(size(options + " --initial-load", "memberHeapBytes") / 5)
                .as("the room for an initial load, on one of three members")
                .isBetween(kept / 3, kept / 2);
    }

    @Test
    void size_refuses_options_for_kept_entries_that_do_not_fit_together() {
        Map.of(
                        "--keys 5",
                        "--keys needs --keep-for",
                        "--keep-for 1h --initial-load",
                        "--initial-load needs --keys",
                        "--keep-for 1h --keys 0",
                        "1 or more",
                        "--keep-for 5s",
                        "longer than --ttl",
                        "--keep-for 1h --initial-load --keys " + Long.MAX_VALUE,
                        "too large")
                .forEach((options, reason) -> assertThat(grid(("size " + options).split(" "))
                                .expect(ExitCode.USAGE)
                                .err())
                        .contains(reason));
    }

    private long size(String options, String field) {
        return grid(("size --json " + options).split(" "))
                .expect(ExitCode.DONE)
                .json()
                .path(field)
                .asLong();
    }

    @Test
    void the_completion_script_knows_commands_and_options() {
        assertThat(grid("completion").expect(ExitCode.DONE).out())
                .contains("complete -F")
                .contains("status")
                .contains("--skip-bad");
    }

    @Test
    void the_version_names_what_it_is_made_of() {
        assertThat(grid("--version").expect(ExitCode.DONE).out())
                .contains("Throughline")
                .contains("Hazelcast 5.7");
    }
}
