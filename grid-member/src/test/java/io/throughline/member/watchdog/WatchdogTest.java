package io.throughline.member.watchdog;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localmembers.ProcessIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The test holds the other ends of a watched process's connections, as the other members would. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has /proc/net/tcp")
class WatchdogTest {

    private final List<Process> started = new ArrayList<>();
    private final List<Socket> ends = new ArrayList<>();
    private final Path log;

    WatchdogTest(@TempDir Path folder) {
        log = folder.resolve("log");
    }

    @AfterEach
    void end() throws IOException {
        started.forEach(Process::destroyForcibly);
        for (Socket end : ends) {
            end.close();
        }
    }

    /** Three of five members are needed, although the configuration is still that of three members. */
    @Test
    void a_frozen_process_is_killed_only_when_a_majority_has_closed_or_reset_all_its_connections() throws Exception {
        Process member = start(Map.of(), 2, 1, 1, 2, 1);
        ProcessIdentity watchdog = watchdogOf(member);
        ProcessIdentity.of(member.toHandle()).pause();
        ends.get(0).setSoLinger(true, 0);
        for (Socket end : ends.subList(0, 3)) {
            end.close();
        }
        assertSpared(member);

        ends.get(3).close();

        await().until(() -> !member.isAlive() && !watchdog.isAlive());
        assertThat(member.exitValue()).isEqualTo(137);
        awaitLogged("grid-member: killed by its watchdog");
    }

    @Test
    void the_watchdog_spares_a_process_that_has_not_been_silent_for_too_long_and_ends_with_it() throws Exception {
        Process member = start(Map.of("JDK_JAVA_OPTIONS", "-Dmax.silence=PT1H"), 2, 1, 1);
        ProcessIdentity watchdog = watchdogOf(member);
        for (Socket end : ends) {
            end.close();
        }
        assertSpared(member);

        member.destroyForcibly();

        await().until(() -> !watchdog.isAlive());
        assertThat(Files.readString(log)).doesNotContain("killed by");
    }

    @Test
    void a_process_says_that_it_can_have_no_watchdog() throws IOException {
        start(Map.of("PATH", log + ".missing"), 2);

        awaitLogged("This member has no watchdog: Cannot run program \"bash\"");
    }

    @Test
    void a_peer_whose_sockets_were_never_seen_established_is_no_witness() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Socket open = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket closing = new Socket(server.getInetAddress(), server.getLocalPort())) {
            closing.shutdownOutput();
            List<List<Socket>> peers = List.of(List.of(open), List.of(open, closing), List.of());

            await().untilAsserted(
                            () -> assertThat(new SignOfLife(4).line(peers)).matches("majority 4 \\d+\n"));
        }
    }

    private Process start(Map<String, String> environment, int majority, int... connections) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout((int) PATIENCE.toMillis());
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    WatchedProgram.class.getName(),
                    Integer.toString(server.getLocalPort()),
                    Integer.toString(majority)));
            IntStream.of(connections).mapToObj(Integer::toString).forEach(command::add);
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
            builder.environment().putAll(environment);
            Process member = builder.start();
            started.add(member);
            while (ends.size() < IntStream.of(connections).sum()) {
                ends.add(server.accept());
            }
            return member;
        }
    }

    private ProcessIdentity watchdogOf(Process member) {
        awaitLogged("The watchdog (pid");
        return ProcessIdentity.of(member.children().findFirst().orElseThrow());
    }

    private void awaitLogged(String text) {
        await().untilAsserted(() -> assertThat(Files.readString(log)).contains(text));
    }

    private static void assertSpared(Process member) throws InterruptedException {
        assertThat(member.waitFor(2, TimeUnit.SECONDS))
                .as("the process has ended")
                .isFalse();
    }
}
