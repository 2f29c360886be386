package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.Throughline;
import io.throughline.member.config.HazelcastYaml;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shard whose only address in throughline.yaml is one of IPv6. The member has the JVM flags that {@code ./grid up} gives it. */
@Tag("soak")
class Ipv6ServerTest {

    @TempDir
    private Path folder;

    @Test
    void a_member_and_a_resilient_client_reach_it_and_errors_name_it() throws IOException {
        assumeTrue(
                NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null,
                "this machine has no ::1");
        try (HandMadeServer server = HandMadeServer.start("listen_addresses = '127.0.0.1, ::1'")) {
            String address = "[::1]:" + server.port();
            Path settings = prepare(server, address);
            int port = PortClaims.untilExit(1).get(0);
            List<String> members = List.of("127.0.0.1:" + port);
            Files.writeString(folder.resolve("hazelcast.yaml"), HazelcastYaml.forMembers(members));

            try (MemberProcess member = MemberProcess.builder(folder)
                    .home(folder.resolve("member"))
                    .port(port)
                    .heap("256m")
                    .jvmOption("-XX:TieredStopAtLevel=1")
                    .start()) {
                member.awaitReady(PATIENCE);
                write(members, settings);
                member.kill();
            }
            assertThat(server.one("throughline", "SELECT string_agg(key, ' ' ORDER BY key) FROM kv.entries"))
                    .isEqualTo("by-client by-member");

            server.stop();
            Files.writeString(settings, Files.readString(settings) + "connections: {start-timeout: 1s}\n");
            assertThatThrownBy(() -> Throughline.open(settings))
                    .hasMessageContaining(address + " answers: Connection refused");
        }
    }

    private Path prepare(HandMadeServer server, String address) throws IOException {
        String login = " LOGIN PASSWORD '" + server.password() + "'";
        server.execute(
                "postgres",
                "CREATE ROLE throughline" + login,
                "CREATE ROLE throughline_owner" + login,
                "CREATE DATABASE throughline OWNER throughline_owner");
        return Files.writeString(folder.resolve("throughline.yaml"), """
                members: 1
                durability: single
                database: {password-file: %1$s}
                migration: {password-file: %1$s}
                shards: {shard-1: {hosts: ["%2$s"]}}
                maps: {kv: {value-format: text}}
                """.formatted(server.passwordFile(), address));
    }

    private static void write(List<String> members, Path settings) {
        byte[] yaml = HazelcastYaml.forClientsOf(members).getBytes(StandardCharsets.UTF_8);
        HazelcastInstance hazelcast =
                HazelcastClient.newHazelcastClient(new YamlClientConfigBuilder(new ByteArrayInputStream(yaml)).build());
        try (ResilientGrid grid = ResilientGrid.open(hazelcast, settings)) {
            hazelcast.getMap("kv").set("by-member", "written");
            assertThat(grid.<String>map("kv")
                            .putIfAbsent("by-client", "written")
                            .servedBy())
                    .isEqualTo(ServedBy.SHARD);
        } finally {
            hazelcast.shutdown();
        }
    }
}
