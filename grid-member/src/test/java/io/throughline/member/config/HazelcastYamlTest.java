package io.throughline.member.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapConfig;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HazelcastYamlTest {

    private static final List<String> MEMBERS = List.of("127.0.0.1:6001", "127.0.0.1:6002");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"kv", "documents", "blobs"})
    void each_shipped_map_is_written_through_with_two_backups_and_a_short_life(String name) throws IOException {
        MapConfig map = shipped().getMapConfig(name);

        assertThat(map.getBackupCount()).isEqualTo(2);
        assertThat(map.getTimeToLiveSeconds()).isEqualTo(5);
        assertThat(map.getInMemoryFormat()).isEqualTo(InMemoryFormat.BINARY);
        assertThat(map.isReadBackupData()).isFalse();
        assertThat(map.isStatisticsEnabled()).isTrue();
        assertThat(map.getMergePolicyConfig().getPolicy()).isEqualTo("DiscardMergePolicy");
        assertThat(map.getMapStoreConfig().getWriteDelaySeconds()).isZero();
        assertThat(map.getMapStoreConfig().isOffload()).isTrue();
        assertThat(map.getMapStoreConfig().getFactoryClassName())
                .isEqualTo("io.throughline.mapstore.ThroughlineMapStoreFactory");
    }

    @Test
    void the_shipped_member_joins_by_listed_addresses_on_loopback_only() throws IOException {
        Config config = shipped();
        JoinConfig join = config.getNetworkConfig().getJoin();

        assertThat(config.getClusterName()).isEqualTo("throughline");
        assertThat(join.isAutoDetectionEnabled()).isFalse();
        assertThat(join.getMulticastConfig().isEnabled()).isFalse();
        assertThat(join.getTcpIpConfig().getMembers()).containsExactlyElementsOf(MEMBERS);
        assertThat(config.getNetworkConfig().getInterfaces().isEnabled()).isTrue();
        assertThat(config.getNetworkConfig().getInterfaces().getInterfaces()).containsOnly("127.0.0.1");
        assertThat(config.getProperty("hazelcast.socket.bind.any")).isEqualTo("false");
    }

    @Test
    void the_shipped_member_runs_nothing_that_a_client_sends() throws IOException {
        Config config = shipped();

        assertThat(config.getManagementCenterConfig().isScriptingEnabled()).isFalse();
        assertThat(config.getManagementCenterConfig().isConsoleEnabled()).isFalse();
        assertThat(config.getManagementCenterConfig().isDataAccessEnabled()).isFalse();
        assertThat(config.getNamespacesConfig().isEnabled()).isFalse();
        assertThat(config.getJetConfig().isEnabled()).isFalse();
        assertThat(config.getJetConfig().isResourceUploadEnabled()).isFalse();
    }

    @Test
    void members_may_have_ipv6_addresses() throws IOException {
        List<String> members = List.of("[::1]:5901", "10.0.0.1:5901", "[fe80::2]:5901");
        Files.writeString(directory.resolve("hazelcast.yaml"), HazelcastYaml.forMembers(members));

        Config config = HazelcastYaml.load(
                new MemberSettings(directory, "member-1", "::1", 5901, List.of(), "127.0.0.1", 0, null));

        assertThat(config.getNetworkConfig().getJoin().getTcpIpConfig().getMembers())
                .isEqualTo(members);
        assertThat(config.getProperty("hazelcast.prefer.ipv4.stack")).isEqualTo("false");
    }

    @Test
    void the_shipped_client_knows_the_members_it_was_written_for() {
        byte[] yaml = HazelcastYaml.forClientsOf(MEMBERS).getBytes(StandardCharsets.UTF_8);
        ClientConfig config = new YamlClientConfigBuilder(new ByteArrayInputStream(yaml)).build();

        assertThat(config.getClusterName()).isEqualTo("throughline");
        assertThat(config.getNetworkConfig().getAddresses()).containsExactlyElementsOf(MEMBERS);
        assertThat(config.getNetworkConfig().isRedoOperation()).isFalse();
    }

    @Test
    void a_members_own_settings_stand_over_the_file() throws IOException {
        write(HazelcastYaml.forMembers(MEMBERS));

        Config config = HazelcastYaml.load(
                new MemberSettings(directory, "m", "127.0.0.2", 6005, List.of("127.0.0.2:6005"), "127.0.0.1", 0, null));

        assertThat(config.getInstanceName()).isEqualTo("m");
        assertThat(config.getNetworkConfig().getPort()).isEqualTo(6005);
        assertThat(config.getNetworkConfig().isPortAutoIncrement()).isFalse();
        assertThat(config.getNetworkConfig().getInterfaces().getInterfaces()).containsOnly("127.0.0.2");
        assertThat(config.getNetworkConfig().getJoin().getTcpIpConfig().getMembers())
                .containsExactly("127.0.0.2:6005");
    }

    @Test
    void a_missing_file_is_named() {
        refuses("hazelcast.yaml is missing");
    }

    @Test
    void malformed_yaml_names_file_and_place() throws IOException {
        write("hazelcast:\n  network: [\n");

        refuses("line");
    }

    @Test
    void an_unknown_key_is_named() throws IOException {
        write("hazelcast:\n  cluster-nam: throughline\n");

        refuses("cluster-nam");
    }

    @Test
    void another_yaml_file_is_refused() throws IOException {
        write("shards: {}\n");

        refuses("hazelcast");
    }

    private void refuses(String named) {
        assertThatThrownBy(() -> HazelcastYaml.load(settings()))
                .isInstanceOfSatisfying(
                        MemberStartException.class,
                        e -> assertThat(e.exitCode()).isEqualTo(ExitCode.CONFIG))
                .hasMessageContaining(directory.resolve("hazelcast.yaml").toString())
                .hasMessageContaining(named);
    }

    private Config shipped() throws IOException {
        write(HazelcastYaml.forMembers(MEMBERS));
        return HazelcastYaml.load(settings());
    }

    private void write(String yaml) throws IOException {
        Files.writeString(directory.resolve("hazelcast.yaml"), yaml);
    }

    private MemberSettings settings() {
        return new MemberSettings(directory, "member", null, null, List.of(), "127.0.0.1", 0, null);
    }

    @Test
    void a_host_name_becomes_the_address_to_listen_on_unless_the_others_cannot_reach_that() {
        assertThat(OwnAddress.of("localhost", List.of("localhost:6001", "127.0.0.2:6001")))
                .isEqualTo("127.0.0.1");
        assertThatThrownBy(() -> OwnAddress.of("localhost", List.of("localhost:6001", "203.0.113.1:6001")))
                .hasMessageContaining("which the other members cannot reach");
    }
}
