package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Role;
import io.throughline.mapstore.internal.JvmFlags;
import io.throughline.member.pages.MemberPages;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
class DoctorTest {

    private record Ended(int status, String output) {

        JsonNode finding(String subject, String check) throws IOException {
            for (JsonNode finding : new ObjectMapper().readTree(output).path("findings")) {
                if (finding.path("subject").asText().contains(subject)
                        && finding.path("check").asText().equals(check)) {
                    return finding;
                }
            }
            throw new AssertionError("no " + check + " of " + subject + " in " + output);
        }
    }

    private final SharedGrid grid;

    @TempDir
    Path folder;

    DoctorTest(SharedGrid grid) {
        this.grid = grid;
    }

    private static Ended doctor(Path config, String... options) {
        StringWriter output = new StringWriter();
        CommandLine command = MemberCommand.commandLine().setOut(new PrintWriter(output));
        String[] arguments = new String[options.length + 3];
        arguments[0] = "doctor";
        arguments[1] = "--config";
        arguments[2] = config.toString();
        System.arraycopy(options, 0, arguments, 3, options.length);
        return new Ended(command.execute(arguments), output.toString());
    }

    @Test
    void a_grid_that_is_well_has_a_section_for_each_server_and_member() {
        grid.restore(); // Members see a moment later what an earlier test has put right.
        Ended ended = doctor(
                grid.configDirectory(), "--health", grid.member(1).healthUrl().toString());

        assertThat(ended.output())
                .contains("shard-2, " + grid.shards().shard("shard-2").primary().address())
                .contains("member at " + grid.member(3).address())
                .contains("memory: its heap has", "clock: ", "patches: it has all corrections")
                .contains("archive: archive_mode is off")
                .doesNotContain("breaks a promise", "costs speed  ", "could not be checked");
        assertThat(ended.status()).isZero();
    }

    @Test
    void the_last_line_says_what_could_not_be_checked() throws IOException {
        try (Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            Ended ended = doctor(grid.configDirectory(), "--health", "http://127.0.0.1:" + silent.getLocalPort());

            assertThat(ended.output().strip())
                    .contains("not checked ")
                    .endsWith("This could not be checked: the members' readiness, clocks, versions and memory.");
        }
    }

    /** A split-brain protection in hazelcast.yaml is Hazelcast's own, without the correction. */
    @Test
    @Tag("soak")
    void a_member_that_lacks_a_correction_stays_ready_and_reports_a_broken_promise() throws IOException {
        Path hazelcastYaml = grid.configDirectory().resolve("hazelcast.yaml");
        String usual = Files.readString(hazelcastYaml);
        try {
            Files.writeString(hazelcastYaml, usual + """
                      split-brain-protection:
                        throughline-majority:
                          enabled: true
                          minimum-cluster-size: 2
                          protect-on: READ_WRITE
                          recently-active-split-brain-protection:
                            heartbeat-tolerance-millis: 4000
                    """);
            grid.member(3).close();
            grid.restore();

            JsonNode ready = MemberPages.at(grid.member(3).healthUrl()).json(MemberPages.READINESS);
            Ended ended = doctor(
                    grid.configDirectory(),
                    "--health",
                    grid.member(1).healthUrl().toString(),
                    "--json");

            assertThat(ready.findPath("brokenPromises")).hasToString("[\"heartbeat-check\"]");
            assertThat(ended.status()).isEqualTo(1);
            assertThat(ended.finding(grid.member(3).address(), "patches").toString())
                    .contains(
                            "breaks-promise",
                            "it lacks heartbeat-check, because the split-brain protection comes from");
        } finally {
            Files.writeString(hazelcastYaml, usual);
            grid.member(3).close();
            grid.restore();
        }
    }

    @Test
    void settings_that_break_a_promise_and_ports_where_no_member_is() throws IOException {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (ServerSocket other = new ServerSocket(0, 5, here);
                Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress(here, 0)); // and listens to nobody
            String nobody = "127.0.0.1:" + silent.getLocalPort();
            CompletableFuture<Void> hangsUp = CompletableFuture.runAsync(() -> {
                try {
                    other.accept().close();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            String taken = "127.0.0.1:" + other.getLocalPort();
            Files.copy(grid.configDirectory().resolve("throughline.yaml"), folder.resolve("throughline.yaml"));
            Files.writeString(
                    folder.resolve("hazelcast.yaml"),
                    Files.readString(grid.configDirectory().resolve("hazelcast.yaml"))
                            .replace(grid.member(1).address(), taken)
                            .replace(grid.member(2).address(), nobody)
                            .replace("backup-count: 2", "backup-count: 0")
                            .replace("pool-size: 271", "pool-size: 16")
                            .replace("cleanup.percentage: 100", "cleanup.percentage: 10"));

            Ended ended = doctor(folder, "--health", grid.member(3).healthUrl().toString(), "--json");

            hangsUp.join();
            assertThat(ended.status()).isEqualTo(1);
            assertThat(ended.finding(taken, "port").path("text").asText()).startsWith("something that is no member");
            assertThat(ended.finding(nobody, "port").path("text").asText())
                    .startsWith("can't be reached: Connection refused");
            assertThat(ended.output())
                    .contains("pool-size is 16 and should be 271")
                    .contains("map.kv.backup-count is 0 and should be 2")
                    .contains("expired entries stay in memory for minutes");
            assertThat(ended.finding(grid.member(3).address(), "port")
                            .path("level")
                            .asText())
                    .isEqualTo("fine");
        }
    }

    @Test
    void a_file_of_an_earlier_release_gets_the_steps_of_the_upgrade() throws IOException {
        Files.writeString(
                folder.resolve("throughline.yaml"),
                Files.readString(grid.configDirectory().resolve("throughline.yaml"))
                                .replaceAll(
                                        "(?m)^(whole-map-calls|management-center-writes|undeclared-maps|entry-ttl):.*$",
                                        "")
                                .replaceFirst("(?s)\nmaps:.*", "")
                        + """

                        maps:
                          kv: {value-format: text}
                          codes: {value-format: text, entry-ttl: row, whole-map-calls: stored}
                        excluded-maps: ["carts-*"]
                        """);
        Files.writeString(
                folder.resolve("hazelcast.yaml"),
                Files.readString(grid.configDirectory().resolve("hazelcast.yaml"))
                        .replace(
                                "\n  map:\n",
                                "\n  map:\n    orders: {backup-count: 2}\n    carts-*: {backup-count: 2}\n"));

        Ended ended = doctor(folder, "--health", health(), "--json");

        assertThat(ended.finding("upgrade", "excluded-maps").toString()).contains("warning", "the map 'orders'");
        assertThat(ended.finding("upgrade", "whole-map-calls").toString()).contains("the map 'kv'");
        assertThat(ended.finding("upgrade", "entry-ttl").toString()).contains("the map 'kv'");
    }

    @Test
    void a_heap_that_is_too_small_for_the_load_that_is_planned() throws IOException {
        Ended ended = doctor(
                grid.configDirectory(),
                "--health",
                grid.member(1).healthUrl().toString(),
                "--puts",
                "1000000",
                "--json");

        JsonNode memory = ended.finding(grid.member(2).address(), "memory");
        assertThat(memory.path("level").asText()).isEqualTo("costs-speed");
        assertThat(memory.path("text").asText()).contains("1,000,000 entries/s", "-Xmx");
        assertThat(ended.status()).isZero();
    }

    @Test
    void members_that_are_not_ready_and_for_lack_of_what() {
        Sql shard = grid.sql("shard-2");
        shard.update("ALTER SYSTEM SET synchronous_standby_names = ''");
        shard.one("SELECT pg_reload_conf()");
        try {
            for (MemberProcess member :
                    grid.members()) { // until the last has seen it, so that each is awaited afterwards
                shows(member, "ready", "breaks-promise", "isn't: shard-2: synchronous_standby_names is empty");
            }
        } finally {
            shard.update("ALTER SYSTEM RESET synchronous_standby_names");
            shard.one("SELECT pg_reload_conf()");
            grid.restore();
        }
    }

    @Test
    void a_server_that_does_not_let_the_grids_role_in() throws IOException {
        Node standby = grid.shards().shard("shard-2").nodes().stream()
                .filter(node -> node.role() == Role.STANDBY)
                .findFirst()
                .orElseThrow();
        Sql server = grid.sql(standby);
        Path rules = Path.of(server.one("SHOW hba_file").toString());
        String before = Files.readString(rules);
        try {
            Files.writeString(rules, "host all throughline all reject\n" + before);
            server.one("SELECT pg_reload_conf()");
            await().untilAsserted(() -> {
                Ended ended = doctor(grid.configDirectory(), "--health", health(), "--json");
                assertThat(ended.finding("shard-2, " + standby.address(), "answer")
                                .path("text")
                                .asText())
                        .startsWith("doesn't let throughline in: ")
                        .contains("host \"127.0.0.1\"", "pg_hba.conf needs a line like: host throughline throughline ")
                        .endsWith("SELECT pg_reload_conf()");
                assertThat(ended.status()).isEqualTo(1);
            });
        } finally {
            Files.writeString(rules, before);
            server.one("SELECT pg_reload_conf()");
        }
        await().untilAsserted(() -> assertThat(
                        doctor(grid.configDirectory(), "--health", health()).output())
                .doesNotContain("doesn't let"));
    }

    private String health() {
        return grid.member(1).healthUrl().toString();
    }

    private void shows(MemberProcess member, String check, String level, String text) {
        await().untilAsserted(() -> {
            JsonNode finding = doctor(
                            grid.configDirectory(),
                            "--health",
                            grid.member(1).healthUrl().toString(),
                            "--json")
                    .finding(member.address(), check);
            assertThat(finding.path("level").asText()).isEqualTo(level);
            assertThat(finding.path("text").asText()).contains(text);
        });
    }

    /** One member for all of it, as each start takes seconds. */
    @Test
    @Tag("soak")
    void a_member_with_another_clock_build_and_jvm_serves_and_is_told_apart_and_so_it_is_when_it_hangs()
            throws IOException {
        Path commit = folder.resolve("io/throughline/member/commit");
        Files.createDirectories(commit.getParent());
        Files.writeString(commit, "another");
        MemberProcess odd = MemberProcess.builder(grid.configDirectory())
                .name("odd")
                .home(folder)
                .heap("256m")
                .classPath(List.of(folder, Path.of(System.getProperty("java.class.path"))))
                .jvmOption("-XX:TieredStopAtLevel=1")
                .jvmOption("-Djava.util.concurrent.ForkJoinPool.common.parallelism=1")
                .systemProperty("throughline.max.silence.seconds", "11")
                .environment("LD_PRELOAD", faketime())
                .environment("FAKETIME", "+6s")
                .environment("FAKETIME_DONT_FAKE_MONOTONIC", "1")
                .environment("DONT_FAKE_MONOTONIC", "1")
                .environment("FAKETIME_FORCE_MONOTONIC_FIX", "0")
                .start();
        try {
            odd.awaitReady(PATIENCE);
            shows(odd, "clock", "breaks-promise", " s ahead of the others'");
            shows(odd, "version", "costs-speed", "(another), where the grid has");
            shows(odd, "jvm", "costs-speed", "each callback starts a thread of its own");
            assertThat(MemberPages.at(odd.healthUrl())
                            .json(MemberPages.READINESS)
                            .findValuesAsText("remark"))
                    .anyMatch(remark -> remark.matches("this member's clock is [56]\\..* ahead of the cluster's.*"));
            assertThat(odd.log()).content().containsPattern("this member's clock is [56]\\.");

            odd.pause();
            shows(odd, "answer", "breaks-promise", "is in the cluster and tells nothing (silent)");
        } finally {
            odd.kill();
            for (String left : List.of("faketime_shm_", "sem.faketime_sem_")) {
                Files.deleteIfExists(Path.of("/dev/shm", left + odd.pid()));
            }
            grid.restore();
        }
    }

    private static String faketime() {
        String library = Stream.of("x86_64-linux-gnu", "aarch64-linux-gnu")
                .map(platform -> "/usr/lib/" + platform + "/faketime/libfaketimeMT.so.1")
                .filter(name -> Files.exists(Path.of(name)))
                .findFirst()
                .orElse("");
        assumeTrue(!library.isEmpty(), "no libfaketime for a clock that is ahead");
        return library;
    }

    /** This JVM is none of a member's, and was started without. */
    @Test
    void a_jvm_that_would_limp_on_with_a_full_heap_says_which_flag_it_lacks() {
        assertThat(JvmFlags.missing()).anyMatch(missing -> missing.endsWith("-XX:+ExitOnOutOfMemoryError"));
    }

    @Test
    void a_folder_without_files_is_named_with_what_is_missing() {
        Ended ended = doctor(folder);

        assertThat(ended.output()).contains(folder + "\n", "throughline.yaml");
        assertThat(ended.status()).isEqualTo(1);
    }
}
