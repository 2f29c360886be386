package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.cli.client.GridClients;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.SteadyWriter;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.member.init.SecureFolder;
import io.throughline.member.pages.GridLogin;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Grids that exist become secure. Each test starts members several times. */
@ExtendWith(Grids.class)
@ResourceLock(Grids.OWN)
@Tag("slow")
class SecuringTest {

    private final Launcher launcher;
    private final GridDirectory directory = GridDirectory.at(Grids.newFolder());
    private final SecureFolder folder = SecureFolder.at(directory.config());
    private final HandMadeServer server = HandMadeServer.start();
    private final String password = UUID.randomUUID().toString();
    private final List<HazelcastInstance> clients = new ArrayList<>();

    SecuringTest(Launcher launcher) {
        this.launcher = launcher;
        server.execute(
                "postgres",
                "CREATE ROLE admin LOGIN CREATEROLE CREATEDB PASSWORD '" + password + "'",
                "CREATE DATABASE shop OWNER admin");
        server.execute(
                "shop",
                "SET ROLE admin",
                "CREATE TABLE customers (id bigint PRIMARY KEY, name text)",
                "INSERT INTO customers VALUES (1, 'Ada')",
                "CREATE TABLE orders (id bigint PRIMARY KEY, item text)",
                "INSERT INTO orders VALUES (1, 'tea')",
                "CREATE TABLE prices (id bigint, shop text, price int, cost int, PRIMARY KEY (id, shop))",
                "INSERT INTO prices VALUES (1, 'a', 5, 3)");
    }

    @AfterEach
    void destroy() {
        try (server) {
            clients.forEach(client -> client.getLifecycleService().terminate());
            launcher.destroy(directory.path());
        }
    }

    @Test
    @Tag("gate")
    void under_load_no_call_fails_and_no_write_is_lost() throws IOException {
        secureUnderLoad(1);
    }

    @Test
    @Tag("soak")
    void the_same_holds_for_three_members() throws IOException {
        secureUnderLoad(3);
    }

    private void secureUnderLoad(int members) throws IOException {
        launch("up", "--detach", "--shards=1", "--members=" + members).expect(ExitCode.DONE);
        String before = Files.readString(directory.throughlineYaml());
        assertThat(grid("secure", "--dry-run").expect(ExitCode.DONE).out())
                .contains("throughline_admin", "mode prefer");
        assertThat(Files.readString(directory.throughlineYaml())).isEqualTo(before);
        assertThat(folder.authorityKey()).doesNotExist();

        HazelcastInstance anonymous = client(GridLogin.NONE);
        try (SteadyWriter early = writer(anonymous, "early-")) {
            JsonNode refused =
                    grid("secure", "--require", "--json").expect(ExitCode.NO).json();
            assertThat(refused.findValuesAsText("mode"))
                    .as("%s", refused)
                    .hasSize(members + 1)
                    .containsOnly("prefer");
            assertThat(refused.findValuesAsText("plainMembers")).containsOnly("0");
            assertThat(refused.at("/members/0/unprotectedClients")).hasSize(1);

            try (SteadyWriter late = writer(client(GridLogin.of(directory.config())), "late-")) {
                early.stop();
                anonymous.shutdown();
                await().untilAsserted(() -> grid("secure", "--require").expect(ExitCode.DONE));
                late.stop();
                String rows = launch("export", "kv", "-").expect(ExitCode.DONE).out();
                Map.of("early-", early, "late-", late).forEach((prefix, writer) -> {
                    assertThat(writer.failures()).isEmpty();
                    assertThat(rows.lines().filter(row -> row.contains(prefix)).count())
                            .isPositive()
                            .isEqualTo(writer.stop());
                });
            }
        }
        assertRefusesAnonymous();

        Files.writeString(directory.throughlineYaml(), before);
        assertThat(grid("restart").expect(ExitCode.NO).err()).contains("Put the block back");
    }

    @Test
    @Tag("soak")
    void by_its_configuration_alone_the_operator_is_told_each_step() throws IOException {
        upOnPostgres();
        String before = Files.readString(directory.throughlineYaml());
        folder.setMode(Mode.REQUIRE);
        assertThat(grid("restart").expect(ExitCode.NO).err()).contains("could not join", "./grid secure");
        Files.writeString(directory.throughlineYaml(), before);
        String config = "--config=" + directory.config();

        launcher.run(Map.of("PGPASSWORD", "wrong"), "secure", config, "--postgres-user=admin")
                .expect(ExitCode.FAILED);
        assertThat(folder.mode()).isNull();
        assertThat(launcher.run(Map.of("PGPASSWORD", password), "secure", config, "--postgres-user=admin")
                        .expect(ExitCode.NO)
                        .out())
                .contains("member.key", "one at a time")
                .doesNotContain("authority.key");
        launch("down").expect(ExitCode.DONE);
        assertThat(launch("up", "--detach").expect(ExitCode.DONE).out()).contains("accept, which protects nothing");
        assertThat(InProcess.grid("secure", config).expect(ExitCode.DONE).out()).contains("No unprotected client");

        client(GridLogin.NONE);
        InProcess.grid("secure", config, "--require").expect(ExitCode.NO);
        InProcess.grid("secure", config, "--require", "--force").expect(ExitCode.DONE);
        assertRefusesAnonymous();
    }

    @Test
    @Tag("soak")
    void a_stopped_grid_is_secured_after_a_question_and_stays_so() {
        upOnPostgres();
        launch("down").expect(ExitCode.DONE);
        assertThat(grid("secure").expect(ExitCode.NOT_RUNNING).err()).contains("up --secure");
        assertThat(launch("up", "--detach", "--secure").expect(ExitCode.NO).out())
                .contains("throughline_admin");
        assertThat(folder.mode()).isNull();

        launch("up", "--detach", "--secure", "--yes").expect(ExitCode.DONE);
        launch("down").expect(ExitCode.DONE);
        launch("up", "--detach").expect(ExitCode.DONE);

        assertRefusesAnonymous();
        grid("put", "kv", "a", "b").expect(ExitCode.DONE);
    }

    @Test
    @Tag("soak")
    void a_secure_grid_on_a_table_takes_another_by_a_rolling_restart() {
        assertThat(upOnPostgres("--secure", "--table=customers").out()).contains("  - Create the groups");
        assertThat(grid("get", "customers", "1").expect(ExitCode.DONE).out()).contains("Ada");

        launch("up", "--table=orders", "--yes").expect(ExitCode.DONE);

        assertThat(grid("get", "orders", "1").expect(ExitCode.DONE).out()).contains("tea");
        assertRefusesAnonymous();
    }

    @Test
    @Tag("soak")
    void users_audit_and_export_a_table_with_a_key_of_several_columns() throws IOException {
        assertThat(upOnPostgres("--secure", "--table=prices").out())
                .contains("./grid get prices '[1, \"a\"]'", ".get(\"[1, \\\"a\\\"]\")", ".get('[1, \"a\"]')");
        Path secret = directory.config().resolve("reader.password");
        WholeFile.writeSecret(secret, UUID.randomUUID().toString());
        String passwordFile = "--password-file=" + secret;
        launch("users", "add", "auditor", "--read=prices", passwordFile).expect(ExitCode.DONE);
        grid("audit", "--map=prices", "--user=auditor", passwordFile).expect(ExitCode.DONE);

        // An export asks no member, so the member need not learn of this change.
        Files.writeString(
                directory.throughlineYaml(),
                Files.readString(directory.throughlineYaml())
                        .replace(", shard: ", ", columns: {shop: {omit: true}, cost: {omit: true}}, shard: "));
        Path export = directory.path().resolve("prices.ndjson");
        launch("users", "add", "reader", "--read=prices", passwordFile).expect(ExitCode.DONE);
        grid("export", "prices", export.toString(), "--user=reader", passwordFile)
                .expect(ExitCode.DONE);

        assertThat(export).hasContent("{\"key\":\"[1, \\\"a\\\"]\",\"value\":{\"id\":1,\"price\":5}}");
        assertThat(server.one("shop", "SELECT has_column_privilege('reader', 'prices', 'cost', 'SELECT')::text"))
                .isEqualTo("false");
    }

    private Result upOnPostgres(String... options) {
        return launch(Stream.concat(
                                Stream.of(
                                        "up",
                                        "--detach",
                                        "--yes",
                                        "--members=1",
                                        "--postgres=postgresql://admin@" + server.address() + "/shop"),
                                Stream.of(options))
                        .toArray(String[]::new))
                .expect(ExitCode.DONE);
    }

    private void assertRefusesAnonymous() {
        ClientConfig config = GridClients.config(directory.existingState().memberAddresses());
        config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(500);
        assertThatThrownBy(() -> clients.add(HazelcastClient.newHazelcastClient(config)))
                .isInstanceOf(IllegalStateException.class);
    }

    private HazelcastInstance client(GridLogin login) {
        HazelcastInstance client = HazelcastClient.newHazelcastClient(
                login.applyTo(GridClients.config(directory.existingState().memberAddresses())));
        clients.add(client);
        return client;
    }

    private static SteadyWriter writer(HazelcastInstance client, String prefix) {
        IMap<String, String> kv = client.getMap("kv");
        return new SteadyWriter(number -> {
            kv.set(prefix + number, "value");
            Objects.requireNonNull(kv.get(prefix + number), "the write is missing");
        });
    }

    private Result launch(String... arguments) {
        return launcher.run(Map.of("PGPASSWORD", password, "GRID_DIR", directory.toString()), arguments);
    }

    private Result grid(String... arguments) {
        return InProcess.grid(Stream.concat(Stream.of(arguments), Stream.of("--dir=" + directory))
                .toArray(String[]::new));
    }
}
