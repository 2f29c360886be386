package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.client.config.ClientSecurityConfig;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.client.impl.management.ManagementCenterService;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MCGetClusterMetadataCodec;
import com.hazelcast.client.impl.protocol.codec.MCGetMapConfigCodec;
import com.hazelcast.client.impl.protocol.codec.MCGetMemberConfigCodec;
import com.hazelcast.client.impl.protocol.codec.MCGetSystemPropertiesCodec;
import com.hazelcast.client.impl.protocol.codec.MCGetTimedMemberStateCodec;
import com.hazelcast.client.impl.protocol.codec.MCPollMCEventsCodec;
import com.hazelcast.client.impl.protocol.codec.MCReadMetricsCodec;
import com.hazelcast.client.impl.protocol.codec.MCRunScriptCodec;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.member.config.HazelcastYaml;
import io.throughline.tls.issuing.Authority;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Continues {@link ManagementCenterTest} on a secure member, with the client configuration that docker/secure.yml gives Management Center. */
@Tag("slow")
class SecureManagementCenterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String PASSWORD = UUID.randomUUID().toString();

    @TempDir
    static Path folder;

    private static HandMadeServer server;
    private static MemberProcess member;

    private final List<HazelcastInstance> clients = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        server = HandMadeServer.start();
        server.execute(
                "postgres",
                "CREATE DATABASE throughline",
                "CREATE ROLE throughline LOGIN PASSWORD '" + server.password() + "' IN ROLE pg_read_all_stats");
        Authority.create().writeMemberFiles(Files.createDirectory(folder.resolve("tls")));
        allowPlainClient("127.0.0.1");
        addUser("management_center", "--admin");
        addUser("monitor", "--monitor");
        int port = PortClaims.untilExit(1).get(0);
        Files.writeString(folder.resolve("hazelcast.yaml"), HazelcastYaml.forMembers(List.of("127.0.0.1:" + port)));
        member = MemberProcess.builder(folder)
                .name("member-1")
                .home(folder.resolve("member-1"))
                .port(port)
                .heap("256m")
                .jvmOption("-XX:TieredStopAtLevel=1")
                .start();
        member.awaitReady(PATIENCE);
    }

    @AfterEach
    void leave() {
        clients.forEach(HazelcastInstance::shutdown);
    }

    @AfterAll
    static void stop() {
        try {
            member.kill();
        } finally {
            server.close();
        }
    }

    @Test
    void an_administrator_at_a_listed_address_gets_every_answer_but_runs_no_script() throws Exception {
        HazelcastInstance console = connect(config(PASSWORD), TIMEOUT);

        for (ClientMessage request : requests(console)) {
            assertThat(answer(console, request).getMessageType()).isEqualTo(request.getMessageType() + 1);
        }
        await().untilAsserted(() -> assertThat(MCGetTimedMemberStateCodec.decodeResponse(
                        answer(console, MCGetTimedMemberStateCodec.encodeRequest())))
                .contains("MCJVM")
                .doesNotContain(PASSWORD));
        assertThatThrownBy(() -> answer(console, MCRunScriptCodec.encodeRequest("javascript", "1 + 1")))
                .hasStackTraceContaining("Using ScriptEngine is not allowed");
    }

    @Test
    void a_monitor_is_denied_every_request() throws IOException {
        ClientConfig config = config(PASSWORD);
        config.getSecurityConfig().setUsernamePasswordIdentityConfig("monitor", PASSWORD);
        HazelcastInstance console = connect(config, TIMEOUT);

        for (ClientMessage request : requests(console)) {
            assertThatThrownBy(() -> answer(console, request))
                    .hasMessageContainingAll("[REFUSED ACCESS_DENIED]", "throughline_admins");
        }
    }

    @Test
    void a_listed_address_still_needs_a_login_and_the_right_password() throws IOException {
        assertRefused(config(PASSWORD).setSecurityConfig(new ClientSecurityConfig()), "this grid needs a login");
        assertRefused(config("wrong"), "'management_center' from 127.0.0.1 has failed");
    }

    @Test
    void an_address_that_leaves_the_list_loses_its_connection_and_stays_out() throws IOException {
        HazelcastInstance console = connect(config(PASSWORD), TIMEOUT);
        try {
            allowPlainClient("127.0.0.2");

            await().until(() -> !console.getLifecycleService().isRunning());
            assertRefused(config(PASSWORD), "list its address under security.plain-clients");
        } finally {
            allowPlainClient("127.0.0.1");
            connect(config(PASSWORD), TIMEOUT);
        }
    }

    private void assertRefused(ClientConfig config, String logged) {
        assertThatThrownBy(() -> connect(config, Duration.ZERO)).hasMessageContaining("Unable to connect");
        await().untilAsserted(() -> assertThat(member.log()).content().contains(logged));
    }

    private static List<ClientMessage> requests(HazelcastInstance console) {
        return List.of(
                MCReadMetricsCodec.encodeRequest(memberOf(console), 0),
                MCGetTimedMemberStateCodec.encodeRequest(),
                MCGetMemberConfigCodec.encodeRequest(),
                MCGetMapConfigCodec.encodeRequest("kv"),
                MCGetClusterMetadataCodec.encodeRequest(),
                MCGetSystemPropertiesCodec.encodeRequest(),
                MCPollMCEventsCodec.encodeRequest());
    }

    private static ClientMessage answer(HazelcastInstance console, ClientMessage request)
            throws ExecutionException, InterruptedException {
        return ManagementCenterTest.answer(console, memberOf(console), request);
    }

    private static UUID memberOf(HazelcastInstance console) {
        return console.getCluster().getMembers().iterator().next().getUuid();
    }

    private static ClientConfig config(String password) throws IOException {
        String yaml = Files.readString(Path.of("../docker/secure/management-center.yaml"))
                .replace("@PASSWORD@", password);
        ClientConfig config = new YamlClientConfigBuilder(new ByteArrayInputStream(yaml.getBytes(UTF_8))).build();
        config.getNetworkConfig().setAddresses(List.of(member.address()));
        return config.setProperty(ManagementCenterService.MC_CLIENT_MODE_PROP.getName(), "true");
    }

    /** The client shuts down when it loses its connection. */
    private HazelcastInstance connect(ClientConfig config, Duration retrying) {
        config.getConnectionStrategyConfig()
                .setReconnectMode(ReconnectMode.OFF)
                .getConnectionRetryConfig()
                .setClusterConnectTimeoutMillis(retrying.toMillis());
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        clients.add(client);
        return client;
    }

    private static void addUser(String name, String right) throws IOException {
        Path password = Files.writeString(Files.createTempFile(folder, name, ".password"), PASSWORD);
        assertThat(MemberCommand.commandLine()
                        .execute(
                                "users",
                                "add",
                                name,
                                right,
                                "--config=" + folder,
                                "--password-file=" + password,
                                "--postgres-password-file=" + server.passwordFile()))
                .isZero();
    }

    private static void allowPlainClient(String address) throws IOException {
        Files.writeString(
                folder.resolve("throughline.yaml"), """
                members: 1
                management-center-writes: true
                durability: single
                database: {password-file: %1$s}
                migration: {user: postgres, password-file: %1$s}
                shards: {shard-1: {hosts: ["%2$s"]}}
                maps: {kv: {value-format: text}}
                security: {plain-clients: [%3$s]}
                """.formatted(server.passwordFile(), server.address(), address));
    }
}
