package io.throughline.bench.load;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.admin.users.UserRight;
import io.throughline.cli.GridMain;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.local.LocalGrid;
import io.throughline.cli.local.LocalGridConfig;
import io.throughline.cli.local.LocalUsers;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localmembers.JavaCommand;
import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.config.Right;
import io.throughline.tls.issuing.Authority;
import io.throughline.tls.issuing.WholeFile;
import io.throughline.tls.pem.PemFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Every command on one secure grid. The test is in this module because load is. */
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SecureCommandsTest {

    /** These act on a folder or on PostgreSQL, or need no running grid. */
    private static final Set<String> WITHOUT_USER = Set.of(
            "up",
            "restart",
            "down",
            "destroy",
            "logs",
            "users",
            "certificates",
            "secure",
            "size",
            "completion",
            "train",
            "bench");

    private static final String LOAD = "load --rate=50 --duration=1s --warm-up=0s --keys=100";
    private static final List<String> ON_A_MAP = List.of(
            "put kv a hello",
            "get kv a",
            "where a",
            "export kv FILE --restart",
            "import kv FILE --restart",
            "audit --map=kv",
            "remove kv b",
            LOAD);
    private static final List<String> ON_THE_GRID = List.of("status", "top", "doctor", "shards");
    private static final List<String> ALL =
            Stream.concat(ON_A_MAP.stream(), ON_THE_GRID.stream()).toList();

    private final Path folder = TemporaryFolder.create("throughline-secure-");
    private final GridDirectory directory = GridDirectory.at(folder.resolve("grid"));
    private final LocalUsers users = new LocalUsers(directory.throughlineYaml());
    private final String byDir = " --dir=" + directory.path();
    private final LocalGrid grid;

    SecureCommandsTest() throws IOException {
        Files.createDirectories(directory.config());
        Files.writeString(directory.throughlineYaml(), """
                # --- From here on it is yours.
                security: {mode: require}
                undeclared-maps: store
                semantics: plain
                maps: {kv: {value-format: text, semantics: cache}}
                """);
        grid = LocalGrid.start(LocalGridConfig.in(directory.path())
                .withMembers(1)
                .withShards(1)
                .withFirstPort(PortClaims.untilExit(1).get(0))
                .withJvmOptions(List.of("-XX:TieredStopAtLevel=1")));
    }

    @BeforeAll
    void addUsers() throws IOException {

        users.add("writer", List.of(UserRight.on(Right.WRITE, "kv"), UserRight.on(Right.WRITE, "*")));
        users.add("reader", List.of(UserRight.on(Right.READ, "kv"), UserRight.of(Right.MONITOR)));
        users.add("nobody", List.of());
        Files.writeString(folder.resolve("kv.ndjson"), "{\"key\":\"a\",\"value\":\"hello\"}\n");
    }

    @AfterAll
    void stop() throws IOException {
        grid.close();
        directory.delete();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private String as(String user) {
        return " --user=" + user + " --password-file=" + users.passwordFile(user);
    }

    /** Returns a folder as an application's machine has it, without any secret. */
    private Path copy() throws IOException {
        Path copy = Files.createTempDirectory(folder, "config");
        Files.createDirectory(copy.resolve("tls"));
        for (String file : List.of("throughline.yaml", "hazelcast.yaml", "tls/ca.pem")) {
            Files.copy(directory.config().resolve(file), copy.resolve(file));
        }
        return copy;
    }

    private Run run(String line, ExitCode expected) {
        Run run = Run.grid(
                List.of(line.replace("FILE", folder.resolve("kv.ndjson").toString())
                        .split(" ")),
                () -> {});
        assertThat(run.exitCode()).as("%s: %s", line, run).isEqualTo(expected.status());
        return run;
    }

    @Test
    void no_command_is_forgotten() {
        GridMain.commandLine()
                .getSubcommands()
                .forEach((name, command) -> assertThat(WITHOUT_USER.contains(name)
                                || ALL.stream().anyMatch(line -> (line + " ").startsWith(name + " ")))
                        .as("%s must be in one of this test's lists", name)
                        .isTrue());
    }

    @Test
    void every_command_logs_in_as_the_administrator_with_both_kinds_of_folder() {
        ALL.forEach(line -> run(line + byDir, ExitCode.DONE));
        ON_THE_GRID.forEach(line -> run(line + " --config=" + directory.config(), ExitCode.DONE));
        run("doctor" + byDir + as("throughline_admin"), ExitCode.DONE);
        run("top --health=" + grid.members().get(0).healthUrl() + byDir, ExitCode.DONE);
    }

    @Test
    void a_load_freezes_a_member_and_shows_that_the_resilient_map_went_direct_meanwhile() {
        JsonNode load = run(
                        LOAD.replace("=1s", "=3s") + byDir + " --client=resilient --freeze-member --json",
                        ExitCode.DONE)
                .json()
                .path("load");

        assertThat(load.at("/freeze/during/puts/direct").intValue())
                .as(load.toString())
                .isPositive();
        for (String count : List.of("succeeded", "direct")) {
            assertThat(Stream.of("before", "during", "after")
                            .mapToInt(phase -> load.at("/freeze/" + phase + "/puts/" + count)
                                    .intValue())
                            .sum())
                    .isEqualTo(load.at("/puts/" + count).intValue());
        }
        assertThat(run(LOAD + " --freeze-member --config=" + directory.config(), ExitCode.USAGE)
                        .err())
                .contains("only on a grid that './grid up' has started");
    }

    @Test
    void a_user_needs_no_secret_of_the_members() throws IOException {
        String config = " --config=" + copy();
        ON_A_MAP.forEach(line -> run(
                line.replace(
                                LOAD,
                                LOAD + " --client=resilient --connect="
                                        + directory
                                                .existingState()
                                                .memberAddresses()
                                                .get(0))
                        + config
                        + as("writer"),
                ExitCode.DONE));
        run("put undeclared a b" + config + as("writer"), ExitCode.DONE);
        run("status" + config + as("throughline_admin"), ExitCode.DONE);
        run("top" + byDir + as("reader"), ExitCode.DONE);
        assertThat(run("top" + config, ExitCode.FAILED).err()).contains("throughline_admin.password", "--user");
    }

    @Test
    void the_folders_secrets_lend_a_user_no_right() {
        for (String line : ALL) {
            assertThat(run(line + byDir + as("nobody"), ExitCode.REFUSED).err())
                    .contains("[REFUSED ACCESS_DENIED] user 'nobody'", "It needs");
        }
        run("top --config=" + directory.config() + as("nobody"), ExitCode.REFUSED);
        assertThat(run("import kv FILE --restart" + byDir + as("reader"), ExitCode.REFUSED)
                        .err())
                .contains("GRANT INSERT")
                .doesNotContain("given up");
    }

    @Test
    void a_wrong_password_a_foreign_authority_and_a_missing_login_are_told_apart() throws IOException {
        String wrong = byDir + " --user=reader --password-file=" + users.passwordFile("writer");
        Path foreign = copy();
        Authority.create().writeCertificate(foreign.resolve("tls/ca.pem"));
        Path outdated = copy();
        replace(outdated.resolve("throughline.yaml"), "security: .*", "");
        List<Runnable> checks = new ArrayList<>();
        for (String line : List.of("get kv a", "top", "export kv FILE")) {
            checks.add(() -> assertThat(run(line + wrong, ExitCode.REFUSED).err())
                    .contains("password is wrong", "--password-file"));
        }
        for (String line :
                List.of("status", "top --health=" + grid.members().get(0).healthUrl())) {
            checks.add(() -> assertThat(run(line + " --config=" + foreign + as("throughline_admin"), ExitCode.FAILED)
                            .err())
                    .contains("is not trusted by " + foreign, "No password was sent"));
        }
        checks.add(() -> assertThat(
                        run("top --config=" + outdated, ExitCode.REFUSED).err())
                .contains("has sent no login"));
        checks.add(() -> assertThat(run("get kv a --config=" + outdated + as("reader"), ExitCode.USAGE)
                        .err())
                .contains("no password is sent"));

        // A client tries for three seconds, so they wait together.
        checks.stream()
                .map(check -> CompletableFuture.runAsync(check, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void the_environment_names_a_user() throws Exception {
        ProcessBuilder export = new ProcessBuilder(JavaCommand.of(
                        List.of("-XX:TieredStopAtLevel=1"),
                        List.of(),
                        GridMain.class,
                        List.of("export", "kv", "-", byDir.strip())))
                .redirectErrorStream(true);
        export.environment()
                .putAll(Map.of(
                        "THROUGHLINE_USER",
                        "nobody",
                        "THROUGHLINE_PASSWORD_FILE",
                        users.passwordFile("nobody").toString()));
        Process process = export.start();

        assertThat(process.getInputStream()).asString(StandardCharsets.UTF_8).contains("user 'nobody'");
        assertThat(process.waitFor()).isEqualTo(ExitCode.REFUSED.status());
    }

    /** A stock member refuses a client that has a name or speaks TLS. */
    @Test
    void a_stock_cluster_never_gets_the_login() {
        Config config = new Config()
                .setProperty("hazelcast.partition.count", "7")
                .setProperty("hazelcast.socket.bind.any", "false");
        NetworkConfig network = config.getNetworkConfig()
                .setPort(PortClaims.untilExit(1).get(0))
                .setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getMulticastConfig().setEnabled(false);
        HazelcastInstance source = Hazelcast.newHazelcastInstance(config);
        try {
            source.getMap("moved").set("a", "b");
            String address = "127.0.0.1:" + network.getPort();

            run("import --from-hazelcast=" + address + byDir + as("reader"), ExitCode.REFUSED);
            run("import --from-hazelcast=" + address + byDir + as("writer"), ExitCode.DONE);
            assertThat(run(
                                    LOAD + " --cluster=dev --connect=" + address + " --config=" + directory.config(),
                                    ExitCode.FAILED)
                            .err())
                    .contains("No password is sent without TLS");
        } finally {
            source.getLifecycleService().terminate();
        }
    }

    @Test
    void status_shows_each_mode_and_the_end_of_the_certificates() throws IOException {
        for (String mode : List.of("accept", "prefer", "require")) {
            replace(directory.throughlineYaml(), "mode: \\w+", "mode: " + mode);
            await().untilAsserted(() ->
                    assertThat(run("status" + byDir, ExitCode.DONE).out()).contains("security: " + mode));
            run("remove kv b" + byDir, ExitCode.DONE);
            run("remove kv b" + byDir + as("reader"), ExitCode.REFUSED);
        }
        JsonNode security = run("status --json" + byDir, ExitCode.DONE).json().path("security");
        assertThat(security.path("mode").asText()).isEqualTo("require");
        assertThat(Instant.parse(security.path("certificatesEnd").asText()))
                .isEqualTo(PemFile.read(directory.config().resolve("tls/member.pem"))
                        .certificates()
                        .get(0)
                        .getNotAfter()
                        .toInstant());
    }

    private static void replace(Path file, String regex, String text) throws IOException {
        WholeFile.write(file, Files.readString(file).replaceFirst(regex, text));
    }
}
