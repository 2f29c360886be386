package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.internal.Finding;
import io.throughline.member.config.HazelcastYaml;
import io.throughline.member.doctor.Diagnosis;
import io.throughline.member.doctor.Doctor;
import io.throughline.member.pages.GridLogin;
import io.throughline.member.pages.MemberPages;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hazelcast's own members, with the -all jar dropped in and docs/guides/embedded.md followed. Nothing else is on their class path. */
@Tag("slow")
@Tag("gate")
class StockMemberIT {

    private static final int MEMBERS = 2;

    private static final String ADVANCED_NETWORK = """
              advanced-network:
                enabled: true
                join:
                  auto-detection:
                    enabled: false
                  tcp-ip:
                    enabled: true
                    member-list: [%s]
                member-server-socket-endpoint-config:
                  port:
                    port: ${port.for.members}
                    auto-increment: false
                  reuse-address: true
                  interfaces:
                    enabled: true
                    interfaces: ['127.0.0.1']
                client-server-socket-endpoint-config:
                  port:
                    port: ${port.for.clients}
                    auto-increment: false
                  reuse-address: true
                  interfaces:
                    enabled: true
                    interfaces: ['127.0.0.1']

            """;

    private static final String SPLIT_BRAIN_PROTECTION = """
              split-brain-protection:
                throughline-majority:
                  enabled: true
                  minimum-cluster-size: 2
                  protect-on: READ_WRITE
                  recently-active-split-brain-protection:
                    heartbeat-tolerance-millis: 4000
              listeners:
                - io.throughline.mapstore.ThroughlineListener
            """;

    @Test
    void they_make_the_schema_write_through_and_leave_in_order() throws Exception {
        GridFolder folder = GridFolder.create(2 * MEMBERS);
        try (LocalShards shards =
                LocalShards.start(LocalShardsConfig.in(folder.path().resolve("postgres")))) {
            folder.writeConfig(shards);
            configure(folder);
            List<Process> members = new ArrayList<>();
            try {
                for (int number = 0; number < MEMBERS; number++) {
                    members.add(start(folder, number));
                }
                assertServe(folder, shards);
                assertSayWhatTheyLack(folder);
                members.forEach(Process::destroy);
                for (Process member : members) {
                    assertThat(member.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                            .isTrue();
                }
                for (String shard : List.of("shard-1", "shard-2")) {
                    Sql sql = new Sql(() -> shards.connect(shards.shard(shard).primary()));
                    assertThat(sql.count("SELECT count(*) FROM throughline.writer WHERE NOT fenced"))
                            .isZero();
                }
            } finally {
                for (Process member : members) {
                    member.destroyForcibly().waitFor();
                }
            }
        } finally {
            folder.close();
        }
    }

    @Test
    void one_without_the_listener_ends_with_the_way_out() throws Exception {
        GridFolder folder = GridFolder.create(2 * MEMBERS);
        try {
            Files.writeString(
                    Files.createDirectories(folder.configDirectory()).resolve("hazelcast.yaml"),
                    HazelcastYaml.forMembers(List.of(folder.memberAddresses().get(0)))
                            .replace("port: 5701", "port: ${port.for.clients}")
                            .replace("hazelcast.logging.type: slf4j", "hazelcast.logging.type: jdk"));
            Process member = start(folder, 0);
            try {
                member.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            } finally {
                member.destroyForcibly();
            }

            assertThat(member.waitFor()).isOne();
            assertThat(Path.of("target", "grid-logs", "stock-member-0.log"))
                    .content()
                    .contains("add io.throughline.mapstore.ThroughlineListener to the listeners")
                    .doesNotContain("Members {size:");
        } finally {
            folder.close();
        }
    }

    private static void assertServe(GridFolder folder, LocalShards shards) {
        HazelcastInstance client = HazelcastClient.newHazelcastClient(client(folder));
        try {
            await().ignoreException(SplitBrainProtectionException.class)
                    .until(() -> client.getMap("kv").get("a") == null);
            client.getMap("kv").set("a", "hello");
            client.getMap("documents").set("a", new HazelcastJsonValue("{\"n\": 1}"));
            client.getMap("kv").evict("a");
            // Partitions still move to the later member, and an attempt whose store runs twice for that ends as
            // unknown.
            await().ignoreException(IndeterminateOperationStateException.class).untilAsserted(() -> {
                Attempt attempt = new Attempt(System.currentTimeMillis() + 30_000, System.nanoTime());
                client.getMap("kv").set("attempt", new AttemptEnvelope(attempt, "opened"));
            });
            assertThat(client.getMap("kv").get("attempt")).isEqualTo("opened");

            assertThat(client.getMap("kv").get("a")).isEqualTo("hello");
            List<Object> rows = Stream.of("shard-1", "shard-2")
                    .map(shard ->
                            new Sql(() -> shards.connect(shards.shard(shard).primary())))
                    .flatMap(sql -> Stream.concat(
                            sql.<Object>column("SELECT value FROM kv.entries").stream(),
                            sql.<Object>column("SELECT value::text FROM documents.entries").stream()))
                    .toList();
            assertThat(rows).containsExactlyInAnyOrder("hello", "opened", "{\"n\": 1}");
        } finally {
            client.shutdown();
        }
    }

    /** With advanced-network, two corrections are missing. These members have no binding for SLF4J, and log that all the same. */
    private static void assertSayWhatTheyLack(GridFolder folder) throws IOException {
        assertThat(Files.readString(Path.of("target", "grid-logs", "stock-member-0.log")))
                .contains("A promise is broken", "heartbeat-check: ", "migration-backups: ")
                .doesNotContain("member-connections: ");

        Path copy = Files.createDirectory(folder.path().resolve("doctor"));
        try (Stream<Path> files = Files.list(folder.configDirectory())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        Path yaml = copy.resolve("hazelcast.yaml");
        Files.writeString(
                yaml,
                Files.readString(yaml)
                        .replace(
                                "${port.for.clients}",
                                folder.memberPorts().get(0).toString())
                        .replace(
                                "${port.for.members}",
                                folder.memberPorts().get(MEMBERS).toString()));
        // The first member's client port serves no health, and doctor is to look at no other grid's.
        MemberPages noHealth =
                MemberPages.at(URI.create("http://" + folder.memberAddresses().get(0)));

        Diagnosis diagnosis = Doctor.examine(copy, List.of(), List.of(noHealth), GridLogin.NONE, 0, step -> {});

        assertThat(diagnosis.findings().stream()
                        .filter(finding -> finding.level() == Finding.Level.BREAKS_PROMISE)
                        .map(finding -> finding.text().split(",", 2)[0]))
                .containsExactlyInAnyOrder(
                        "it lacks heartbeat-check",
                        "it lacks migration-backups",
                        "it lacks heartbeat-check",
                        "it lacks migration-backups");
    }

    private static ClientConfig client(GridFolder folder) {
        ClientConfig config = new ClientConfig().setClusterName("throughline");
        config.getNetworkConfig().setAddresses(folder.memberAddresses().subList(0, MEMBERS));
        config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(120_000);
        return config;
    }

    /** What docs/guides/embedded.md says. */
    private static void configure(GridFolder folder) throws IOException {
        Path hazelcastYaml = folder.configDirectory().resolve("hazelcast.yaml");
        Files.writeString(
                hazelcastYaml,
                Files.readString(hazelcastYaml)
                                .replaceFirst(
                                        "(?s)  network:\\n.*?(?=  map:\\n)",
                                        Matcher.quoteReplacement(ADVANCED_NETWORK.formatted(String.join(
                                                ", ", folder.memberAddresses().subList(MEMBERS, 2 * MEMBERS)))))
                                .replace(
                                        "kv: &written-through\n",
                                        "kv: &written-through\n      split-brain-protection-ref: throughline-majority\n")
                                .replaceFirst("(?m)^    documents: .*$", """
                                        $0
                                            codes: *written-through
                                            longs: *written-through
                                            integers: *written-through
                                            uuids: *written-through""")
                                .replace("hazelcast.shutdownhook.enabled: false", """
                                        hazelcast.shutdownhook.enabled: true
                                            hazelcast.shutdownhook.policy: GRACEFUL""")
                                .replace("hazelcast.logging.type: slf4j", "hazelcast.logging.type: jdk")
                        + SPLIT_BRAIN_PROTECTION);
        Path throughlineYaml = folder.configDirectory().resolve("throughline.yaml");
        Files.writeString(throughlineYaml, "members: " + MEMBERS + "\n" + Files.readString(throughlineYaml));
    }

    private static Process start(GridFolder folder, int number) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dhazelcast.config=" + folder.configDirectory().resolve("hazelcast.yaml"),
                        "-Dthroughline.config=" + folder.configDirectory().resolve("throughline.yaml"),
                        "-Dport.for.clients=" + folder.memberPorts().get(number),
                        "-Dport.for.members=" + folder.memberPorts().get(MEMBERS + number),
                        "-cp",
                        hazelcastJar() + File.pathSeparator + allJar(),
                        "com.hazelcast.core.server.HazelcastMemberStarter")
                .redirectErrorStream(true)
                .redirectOutput(Files.createDirectories(Path.of("target", "grid-logs"))
                        .resolve("stock-member-" + number + ".log")
                        .toFile())
                .start();
    }

    private static String hazelcastJar() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> Path.of(entry).getFileName().toString().matches("hazelcast-5[\\d.]+\\.jar"))
                .findFirst()
                .orElseThrow();
    }

    private static Path allJar() throws IOException {
        try (Stream<Path> built = Files.list(Path.of("..", "mapstore", "target"))) {
            return built.filter(file -> file.getFileName().toString().endsWith("-all.jar"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
