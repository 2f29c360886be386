package io.throughline.member.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.localpostgres.account.Account;
import io.throughline.mapstore.config.HostAndPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigFolderTest {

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
