package io.throughline.cli.local;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.source.ClusterName;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Role;
import io.throughline.localpostgres.Shard;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.member.init.DropIn;
import io.throughline.member.init.ShardsText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a start makes of the files that its user has saved. */
class GridFilesTest {

    @TempDir
    private Path folder = Path.of("");

    private Path settings = folder;

    @BeforeEach
    void firstStart() throws IOException {
        settings = GridDirectory.at(folder).throughlineYaml();
        Path secrets = Files.createDirectories(folder.resolve("postgres/secrets"));
        for (String role : List.of("throughline", "throughline_owner")) {
            Files.setPosixFilePermissions(
                    Files.writeString(secrets.resolve(role + ".password"), "secret"),
                    PosixFilePermissions.fromString("rw-------"));
        }
        start(5701);
    }

    private void start(int port) {
        Node node = new Node(
                "shard-1", "node-1", "127.0.0.1", port, Role.PRIMARY, Node.Condition.RUNNING, 1, folder, folder);
        new GridFiles(GridDirectory.at(folder))
                .write(List.of(new Shard("shard-1", List.of(node))), List.of("127.0.0.1:" + port));
    }

    @Test
    void management_center_may_not_write_on_a_new_grid_nor_on_an_earlier_one() throws IOException {
        assertThat(read().managementCenterWrites()).isFalse();
        Files.writeString(settings, DropIn.setInTemplate(Files.readString(settings)));
        assertThat(read().managementCenterWrites()).isFalse();

        Files.writeString(settings, Files.readString(settings).replace("management-center-writes: false", ""));
        start(5801);
        assertThat(read().managementCenterWrites()).isFalse();
    }

    @Test
    void after_shards_enable_the_file_says_which_shards_belong_to_the_grid() throws IOException {
        ShardConfig elsewhere = new ShardConfig("007", List.of(new HostAndPort("127.0.0.1", 6000)));
        Files.writeString(
                settings, ShardsText.withShard(ShardsText.withResharding(Files.readString(settings)), elsewhere));
        start(5801);
        assertThat(Files.readString(settings)).containsSubsequence("From here on it is yours", "resharding: true");
        assertThat(read().shards())
                .containsExactly(new ShardConfig("shard-1", List.of(new HostAndPort("127.0.0.1", 5801))), elsewhere);

        Files.writeString(settings, ShardsText.withoutShard(Files.readString(settings), "shard-1"));
        start(5801);
        assertThat(read().shards()).containsExactly(elsewhere);
    }

    @Test
    void the_key_resharding_also_stays_between_the_marks() throws IOException {
        Files.writeString(settings, Files.readString(settings).replace("\nshards:", "\nresharding: true\nshards:"));
        start(5801);
        assertThat(read().resharding()).isTrue();
    }

    private GridConfig read() {
        return new GridConfigReader().read(settings);
    }

    @Test
    void a_file_of_any_editor_keeps_its_maps_and_gets_the_new_addresses() throws IOException {
        String text =
                Files.readString(settings).replace("  blobs:", "  sizes: {value-format: json} # Größen\n  blobs:");
        String windows = text.replace("\n", "\r\n");
        for (byte[] saved : List.of(
                windows.getBytes(UTF_8),
                ("\uFEFF" + text).getBytes(UTF_8),
                ("\uFEFF" + windows).getBytes(UTF_16LE),
                text.stripTrailing().replace("\n", "\r").getBytes(UTF_8))) {
            Files.write(settings, saved);

            start(5801);

            assertThat(read().maps()).extracting(GridMapConfig::name).contains("sizes", "blobs");
            assertThat(read().shards().get(0).hosts().toString()).contains("5801");
        }
        assertThat(settings)
                .content(UTF_8)
                .isEqualTo(text.replace("5701", "5801").stripTrailing());
    }

    @Test
    void hazelcast_yaml_gets_the_address_of_a_member_that_has_moved_and_keeps_the_rest() throws IOException {
        GridDirectory directory = GridDirectory.at(folder);
        new GridState(
                        GridState.Phase.STOPPED,
                        1,
                        List.of(new GridState.Member("member-1", "127.0.0.1:5701", "", 0)),
                        List.of())
                .write(directory.stateFile());
        String text = Files.readString(directory.hazelcastYaml())
                .replace("- 127.0.0.1:5701", "- 127.0.0.1:5701 # Größe\n          - 127.0.0.1:57010");
        Files.writeString(directory.hazelcastYaml(), "\uFEFF" + text.replace("\n", "\r\n"), UTF_16LE);

        start(5801);

        assertThat(directory.hazelcastYaml())
                .content(UTF_8)
                .isEqualTo(text.replace("127.0.0.1:5701 #", "127.0.0.1:5801 #"));
    }

    @Test
    void a_member_may_move_to_the_old_address_of_another() throws IOException {
        GridDirectory directory = GridDirectory.at(folder);
        List<GridState.Member> before = List.of(
                new GridState.Member("member-1", "127.0.0.1:5701", "", 0),
                new GridState.Member("member-2", "127.0.0.1:5702", "", 0));
        new GridState(GridState.Phase.STOPPED, 2, before, List.of()).write(directory.stateFile());
        Files.writeString(directory.hazelcastYaml(), "member-list: ['127.0.0.1:5701', '127.0.0.1:5702']");

        new GridFiles(directory).writeMembers(List.of("127.0.0.1:5702", "127.0.0.1:5703"));

        assertThat(directory.hazelcastYaml()).hasContent("member-list: ['127.0.0.1:5702', '127.0.0.1:5703']");
    }

    @Test
    void clients_and_commands_take_the_cluster_name_of_hazelcast_yaml() throws IOException {
        GridDirectory directory = GridDirectory.at(folder);
        String shipped = Files.readString(directory.hazelcastYaml());
        for (String name : List.of("dev", "'dev'", "\"dev\" # as the shop expects", "dev \r")) {
            Files.writeString(
                    directory.hazelcastYaml(), shipped.replace("cluster-name: throughline", "cluster-name: " + name));

            start(5701);

            assertThat(ClusterName.of(directory)).isEqualTo("dev");
            assertThat(directory.config().resolve("hazelcast-client.yaml"))
                    .content()
                    .contains("\n  cluster-name: 'dev'\n");
        }
    }

    @Test
    void what_a_user_has_written_above_the_marks_is_kept_too() throws IOException {
        Files.writeString(settings, "# ours\ngrid: ours\n" + Files.readString(settings));

        start(5801);

        assertThat(settings).content().startsWith("# ours\ngrid: ours\n# --- Written by");
        assertThat(read().grid()).isEqualTo("ours");
    }

    @Test
    void a_mistake_is_told_with_the_file_and_the_line_that_its_user_sees() throws IOException {
        String text = Files.readString(settings);
        Files.writeString(settings, text.replace("format: json", "format: jsn"));
        long line = text.substring(0, text.indexOf("documents")).lines().count();

        assertThatThrownBy(() -> start(5801))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContaining("config/throughline.yaml")
                .hasMessageContaining("line " + line);
    }

    @Test
    void a_file_of_an_old_code_page_is_refused_with_the_line_and_stays_as_it_is() throws IOException {
        byte[] saved = (Files.readString(settings) + "# Größe\n").getBytes(ISO_8859_1);
        Files.write(settings, saved);

        assertThatThrownBy(() -> start(5801))
                .hasMessageContaining("isn't UTF-8 text")
                .hasMessageContaining("iconv");
        assertThat(settings).hasBinaryContent(saved);
    }
}
