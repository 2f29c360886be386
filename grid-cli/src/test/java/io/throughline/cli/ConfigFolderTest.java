package io.throughline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Commands reach a grid through the folder of {@code grid-member init}, as they do from another machine. */
@ExtendWith(Grids.class)
@Tag("slow")
class ConfigFolderTest {

    private final SharedGrid local;
    private final SharedGrid remote;

    ConfigFolderTest(SharedGrid grid) {
        this.local = grid;
        this.remote = grid.byConfig();
    }

    private void edit(String file, String from, String to) throws IOException {
        Path path = remote.folder().resolve(file);
        assertThat(path).content().containsPattern(from);
        Files.writeString(path, Files.readString(path).replaceFirst(from, to));
    }

    @Test
    void status_shows_the_same_grid_without_process_ids_or_advice_about_up() {
        JsonNode status = remote.grid("status", "--json").expect(ExitCode.DONE).json();
        JsonNode byUp = local.grid("status", "--json").json();

        assertThat(status.path("members").findValuesAsText("name")).containsExactly("member-1", "member-2", "member-3");
        assertThat(status.findValuesAsText("address")).isEqualTo(byUp.findValuesAsText("address"));
        assertThat(status.findValuesAsText("role")).isEqualTo(byUp.findValuesAsText("role"));
        assertThat(status.findValuesAsText("sync")).hasSize(4).containsOnly("quorum");
        assertThat(status.findValuesAsText("pid")).containsOnly("0");
        assertThat(remote.grid("status").out())
                .contains("is safe now", "2 synchronous standbys")
                .doesNotContain("./grid", "pid");
    }

    @Test
    void top_and_doctor_get_the_members_figures_through_hazelcast() {
        assertThat(remote.grid("top").expect(ExitCode.DONE).out()).contains("of 3 members ready", "member-3");
        assertThat(remote.grid("doctor").expect(ExitCode.DONE).out().replaceAll("\\s+", " "))
                .contains("the owner's role was not looked at")
                .doesNotContain("clocks, versions and memory were not looked at");
    }

    @Test
    void a_member_that_the_cluster_lacks_is_not_ready() throws IOException {
        edit("throughline.yaml", "members: 3", "members: 4");

        assertThat(remote.grid("status").expect(ExitCode.NO).out())
                .contains("not ready", "the cluster, which has 3 of 4 members");
    }

    @Test
    void another_cluster_name_reaches_no_member_and_the_advice_names_the_file() throws IOException {
        edit("hazelcast.yaml", "cluster-name: throughline", "cluster-name: another");

        assertThat(remote.grid("get", "kv", "a").expect(ExitCode.NOT_RUNNING).err())
                .contains(
                        "cluster 'another'",
                        remote.folder().resolve("hazelcast.yaml").toString())
                .doesNotContain("./grid up");
        assertThat(remote.grid("status").expect(ExitCode.NOT_RUNNING).out())
                .startsWith("No member can be reached")
                .contains("2 synchronous standbys")
                .doesNotContain("./grid up", "./grid logs");
    }

    @Test
    void a_wrong_password_is_named_and_is_not_taken_for_a_missing_primary() throws IOException {
        edit("secrets/throughline.password", ".+", "wrong");

        assertThat(remote.grid("status").expect(ExitCode.NO).out())
                .startsWith("The members take writes")
                .contains("password authentication failed", "Check the password")
                .doesNotContain("no primary");
        for (String command : List.of("audit", "where a", "export kv " + remote.newFile("wrong-password.csv"))) {
            assertThat(remote.grid(command.split(" ")).expect(ExitCode.FAILED).err())
                    .contains("password authentication failed");
        }
    }

    @Test
    void a_file_that_lacks_a_shard_is_refused_by_each_command_that_reads_the_shards() throws IOException {
        edit("throughline.yaml", "(?m)^  shard-2:.*", "");

        assertRefused("names the shards [shard-1, shard-2]");
    }

    @Test
    void a_file_with_swapped_shards_is_refused_too() throws IOException {
        edit("throughline.yaml", "(?s)  shard-1:(.*)  shard-2:", "  shard-2:$1  shard-1:");

        assertRefused("its hosts lead to the database of shard");
    }

    private void assertRefused(String reason) throws IOException {
        Path file = Files.writeString(remote.folder().resolve("earlier.csv"), "key,value\n");
        for (String command : List.of(
                "export kv --restart " + file,
                "export --list",
                "import kv " + file,
                "audit",
                "audit --map kv",
                "where a")) {
            assertThat(remote.grid(command.split(" ")).expect(ExitCode.FAILED).err())
                    .as(command)
                    .contains(reason);
        }
        assertThat(file).hasContent("key,value\n");
        assertThat(remote.grid("status").expect(ExitCode.NO).out()).contains(reason);
    }

    @Test
    void an_export_that_began_without_a_shard_is_not_resumed() throws IOException {
        Path file = Files.createFile(remote.folder().resolve("short.ndjson"));
        Files.writeString(Path.of(file + ".checkpoint"), """
                {"map":"kv","format":"NDJSON with expiry times","bytes":0,"entries":0,"ranges":[{"shard":"shard-1"}]}""");

        assertThat(remote.grid("export", "kv", file.toString())
                        .expect(ExitCode.BAD_INPUT)
                        .err())
                .contains("lacks shard-2", "--restart");
    }

    @Test
    void a_map_that_the_file_lacks_is_named() throws IOException {
        assertThat(remote.grid("export", "--list").err()).isEmpty();
        edit("throughline.yaml", "(?m)^  blobs:.*(\\n    .*)*", "");

        assertThat(remote.grid("export", "--list").expect(ExitCode.DONE).err())
                .contains("does not declare them: blobs");
    }

    @Test
    void either_option_takes_either_kind_of_folder_but_not_both_at_once() {
        String config = remote.folder().toString();
        InProcess.grid("put", "kv", "either", "1", "--dir", config).expect(ExitCode.DONE);
        InProcess.grid("get", "kv", "either", "--config", local.folder().toString())
                .expect(ExitCode.DONE);

        assertThat(local.grid("get", "kv", "either", "--config", config)
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("Give one of them");
        assertThat(InProcess.grid("status", "--config", config + "/throughline.yaml")
                        .expect(ExitCode.USAGE)
                        .err())
                .contains("Name the folder");
    }

    @Test
    void the_members_variables_count_unless_a_script_means_a_grid_of_up() throws IOException {
        String member = GridDirectory.at(local.directory())
                .existingState()
                .memberAddresses()
                .get(0);
        edit("hazelcast.yaml", "member-list:(\\s+- \\S+)+", "member-list: []");
        String inEmptyFolder = "cd " + Files.createDirectory(remote.folder().resolve("work")) + "; ";

        assertThat(remote.grid("get", "kv", "a").expect(ExitCode.FAILED).err()).contains("lists no members");
        remote.shell(inEmptyFolder + "THROUGHLINE_MEMBERS=" + member + " grid put kv variable 1")
                .expect(ExitCode.DONE);
        assertThat(remote.shell(inEmptyFolder + "GRID_DIR=mine grid status; mkdir .grid; grid status")
                        .expect(ExitCode.NOT_RUNNING)
                        .err())
                .contains("work/mine:", "work/.grid:");
    }
}
