package io.throughline.member.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.localpostgres.account.Account;
import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Tls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigFolderTest {

    private static final List<List<HostAndPort>> SHARDS = List.of(List.of(new HostAndPort("127.0.0.1", 5432)));

    @Test
    void choices_take_the_place_of_the_comments_that_show_their_defaults(@TempDir Path folder) throws IOException {
        var config = new ConfigFolder(folder);
        config.writeThroughlineYaml("it's", 5, SHARDS, Tls.REQUIRE, null);
        config.stateConnections(ChannelBinding.REQUIRE, null);
        config.stateDurability(Durability.SINGLE);
        config.addTable("kv");

        assertThat(config.throughlineYaml())
                .content()
                .containsPattern("\nmembers: 5 +# the size")
                .containsPattern("\ndurability: single +# who keeps")
                .containsPattern("\n  name: 'it''s' +# the database")
                .contains("\nconnections:\n  channel-binding: require\n  tls: require\n", "\nmaps:\n  documents:")
                .endsWith("  'kv': {table: 'kv', value-format: json, shard: shard-1}\n");
    }

    @Test
    void a_file_that_is_written_anew_gets_its_roles_even_if_its_block_security_is_invalid(@TempDir Path folder)
            throws IOException {
        var config = new ConfigFolder(folder);
        Files.writeString(config.throughlineYaml(), "security: {mode: [\n");
        config.writeThroughlineYaml("shop", 1, SHARDS, null, null);

        config.stateRoles(new GridRoles("throughline_shop"));

        assertThat(config.statedRoles().member()).isEqualTo("throughline_shop");
        assertThat(config.throughlineYaml()).content().endsWith("\nsecurity: {mode: [\n");
    }

    @Test
    void a_file_in_utf_16_that_is_written_anew_keeps_its_roles_and_its_block_security(@TempDir Path folder)
            throws IOException {
        var config = new ConfigFolder(folder);
        config.writeThroughlineYaml("shop", 1, SHARDS, null, null);
        config.stateRoles(new GridRoles("throughline_shop"));
        String security = "\nsecurity: {mode: require, tls: {key: schlüssel.pem}}\n";
        String yaml = "\uFEFF" + Files.readString(config.throughlineYaml()) + security;
        Files.writeString(config.throughlineYaml(), yaml.replace("\n", "\r\n"), StandardCharsets.UTF_16LE);

        assertThat(config.statedRoles().member()).isEqualTo("throughline_shop");
        config.writeThroughlineYaml("shop", 1, SHARDS, null, null);

        assertThat(config.throughlineYaml()).content(StandardCharsets.UTF_8).endsWith(security);
    }

    @Test
    void a_file_in_flow_style_stays_valid(@TempDir Path folder) throws IOException {
        var config = new ConfigFolder(folder);
        Files.writeString(config.throughlineYaml(), "{undeclared-maps: refuse}\n");

        config.state(MapChoice.ANY_MAP, false);
        config.stateDurability(Durability.SINGLE);

        assertThat(config.throughlineYaml()).hasContent("{durability: single, undeclared-maps: store}");
    }

    @Test
    void what_root_writes_into_the_folder_of_a_service_belongs_to_the_service(@TempDir Path folder) throws IOException {
        assumeTrue(Account.root(), "NOT NEEDED: only root writes for others");
        var service = folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        Files.setOwner(folder, service);
        List<HostAndPort> members = List.of(new HostAndPort("127.0.0.1", 5701));

        var config = new ConfigFolder(folder);
        config.writeHazelcastYaml("hazelcast: {}");
        config.writeThroughlineYaml("throughline", 1, List.of(members), null, null);

        try (Stream<Path> written = Files.walk(folder)) {
            assertThat(written)
                    .hasSize(6)
                    .allSatisfy(file -> assertThat(Files.getOwner(file)).isEqualTo(service));
        }
    }
}
