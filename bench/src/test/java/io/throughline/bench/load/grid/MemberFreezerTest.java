package io.throughline.bench.load.grid;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localmembers.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "reads a process's state from /proc")
final class MemberFreezerTest {

    private final Process member = new ProcessBuilder("sleep", "600").start();

    MemberFreezerTest() throws IOException {}

    /** Freezes the process with the given id, and waits to be killed. */
    public static final class FreezingProgram {
        private FreezingProgram() {}

        public static void main(String[] arguments) throws IOException {
            ProcessHandle process =
                    ProcessHandle.of(Long.parseLong(arguments[0])).orElseThrow();
            MemberFreezer freezer = new MemberFreezer("member-1", ProcessIdentity.of(process));
            freezer.freeze();
            var unused = System.in.read();
            freezer.resume();
        }
    }

    @AfterEach
    void end() {
        member.destroyForcibly();
    }

    private boolean isFrozen() throws IOException {
        return Files.readString(Path.of("/proc", Long.toString(member.pid()), "stat"), UTF_8)
                .contains(") T ");
    }

    @Test
    void a_member_is_frozen_until_it_is_resumed() throws IOException {
        MemberFreezer freezer = new MemberFreezer("member-1", ProcessIdentity.of(member.toHandle()));
        freezer.freeze();
        assertThat(isFrozen()).isTrue();
        freezer.resume();
        assertThat(isFrozen()).isFalse();
    }

    @Test
    void a_member_that_is_killed_while_frozen_is_known_to_have_ended() throws InterruptedException {
        MemberFreezer freezer = new MemberFreezer("member-1", ProcessIdentity.of(member.toHandle()));
        freezer.freeze();
        assertThat(freezer.hasEnded()).isFalse();
        member.destroyForcibly().waitFor();
        freezer.resume();
        assertThat(freezer.hasEnded()).isTrue();
    }

    @Test
    void a_member_is_resumed_even_if_the_load_is_killed() throws IOException {
        Process load = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        FreezingProgram.class.getName(),
                        Long.toString(member.pid()))
                .start();
        try {
            await().until(this::isFrozen);
        } finally {
            load.toHandle().destroyForcibly(); // Process.destroyForcibly would also close its input.
        }
        await().until(() -> !isFrozen());
    }
}
