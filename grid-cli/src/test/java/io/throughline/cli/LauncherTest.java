package io.throughline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.account.Account;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class LauncherTest {

    @TempDir
    private Path home = Path.of("");

    private static final String OWN_JAVA = System.getProperty("java.home");

    @Test
    void what_was_built_runs_at_once_and_its_output_is_the_commands_alone() {
        Result result = Launcher.install(home).run("size", "--json").expect(ExitCode.DONE);

        assertThat(result.json().path("entries").asInt()).isEqualTo(12_500);
        assertThat(result.err()).isEmpty();
    }

    @Test
    void exit_codes_of_commands_are_the_scripts() {
        Launcher launcher = Launcher.install(home);

        String none = home.resolve("none").toString();
        assertThat(launcher.run("status", "--dir", none)
                        .expect(ExitCode.NOT_RUNNING)
                        .err())
                .contains("'./grid up --dir " + none + "'");
        assertThat(launcher.run("nonsense").status()).isEqualTo(ExitCode.USAGE.status());
    }

    @Test
    void every_jvm_gets_the_flag_against_a_thread_for_each_callback() throws IOException {
        Launcher launcher = Launcher.install(home);
        Path bin = launcher.program("java", "echo \"$@\"");

        Result result = launcher.run(Map.of("JAVA_HOME", "", "PATH", bin + ":/usr/bin:/bin"), "put", "kv", "a b", "c");

        assertThat(result.out())
                .contains("-Djava.util.concurrent.ForkJoinPool.common.parallelism=4")
                .contains("--sun-misc-unsafe-memory-access=allow")
                .contains("-XX:TieredStopAtLevel=1")
                .contains("GridMain put kv a b c");
    }

    @Test
    void on_two_cores_the_torture_leaves_the_time_of_the_optimizing_compiler_to_its_grid() throws IOException {
        Launcher launcher = Launcher.install(home);
        Path bin = launcher.program("java", "echo \"$@\"");
        Map<String, String> environment = Map.of("JAVA_HOME", "", "PATH", bin + ":/usr/bin:/bin");

        launcher.program("nproc", "echo 2");
        assertThat(launcher.run(environment, "torture").out()).contains("-Xmx2g", "-XX:TieredStopAtLevel=1");
        launcher.program("nproc", "echo 4");
        assertThat(launcher.run(environment, "torture").out())
                .contains("-Xmx2g")
                .doesNotContain("TieredStopAtLevel");
    }

    @Test
    void without_java_it_says_what_to_install() throws IOException {
        Launcher launcher = Launcher.install(home);
        Path bin = launcher.program("dirname", "exec /usr/bin/dirname \"$@\"");
        launcher.program("bash", "exec /bin/bash \"$@\"");

        Result result = launcher.run(Map.of("JAVA_HOME", "", "PATH", bin.toString()), "status")
                .expect(ExitCode.FAILED);

        assertThat(result.err()).contains("JDK 25");
    }

    @Test
    void an_old_java_is_named_before_anything_is_built() throws IOException {
        Launcher launcher = Launcher.bare(home);
        Path bin = launcher.program("java", "echo '    java.specification.version = 24' >&2");

        Result result = launcher.run(Map.of("JAVA_HOME", "", "PATH", bin + ":/usr/bin:/bin"), "status")
                .expect(ExitCode.FAILED);

        assertThat(result.err()).contains("is Java 24").contains("JDK 25");
    }

    @Test
    void a_build_that_fails_shows_its_errors_and_where_the_rest_is() throws IOException {
        Launcher launcher = Launcher.bare(home);
        Path bin = launcher.program("mvn", "echo '[INFO] fine'; echo '[ERROR] Foo.java:[1,2] nonsense'; exit 1");

        Result result = launcher.run(path(bin), "status").expect(ExitCode.FAILED);

        assertThat(result.err())
                .contains("[ERROR] Foo.java:[1,2] nonsense")
                .contains("the build failed")
                .contains("target/grid/build.log")
                .doesNotContain("fine");
        assertThat(result.out()).isEmpty();
    }

    @Test
    void it_is_built_on_first_use_and_again_when_a_source_is_newer() throws IOException {
        Launcher launcher = Launcher.bare(home);
        Path bin = launcher.program("mvn", """
                echo '[INFO] Building Throughline bench 0.7.0-SNAPSHOT        [6/6]'
                mkdir -p release/commands/target/lib && echo jar > release/commands/target/lib/a.jar
                echo built >> builds""");
        launcher.program(
                "java", "echo \"$@\" | grep -q XshowSettings && echo 'java.specification.version = 25' >&2; exit 0");
        launcher.program("javac", "exit 0");
        Map<String, String> environment = Map.of("JAVA_HOME", "", "PATH", bin + ":/usr/bin:/bin");

        Result first = launcher.run(environment, "status").expect(ExitCode.DONE);
        launcher.run(environment, "status").expect(ExitCode.DONE);
        assertThat(first.err()).contains("Building Throughline: Throughline bench");
        assertThat(home.resolve("builds")).hasContent("built");

        launcher.editSource();
        launcher.run(environment, "status").expect(ExitCode.DONE);
        assertThat(Files.readAllLines(home.resolve("builds"))).hasSize(2);
    }

    @Test
    void what_maven_has_just_made_is_not_made_again_unless_a_jar_is_another_or_a_source_is_newer() throws IOException {
        Launcher launcher = Launcher.bare(home);
        Path bin = launcher.program("mvn", "echo built >> builds");
        launcher.program(
                "java", "echo \"$@\" | grep -q XshowSettings && echo 'java.specification.version = 25' >&2; exit 0");
        launcher.program("javac", "exit 0");
        Map<String, String> environment = Map.of("JAVA_HOME", "", "PATH", bin + ":/usr/bin:/bin");
        Path jar = file("local-postgres/target/local-postgres-0.7.0-SNAPSHOT.jar", "jar");
        file("release/commands/target/lib/local-postgres-0.7.0-SNAPSHOT.jar", "jar");

        launcher.run(environment, "status").expect(ExitCode.DONE);
        assertThat(home.resolve("builds")).doesNotExist();
        assertThat(home.resolve("target/grid/current/lib/local-postgres-0.7.0-SNAPSHOT.jar"))
                .hasContent("jar");

        Files.delete(home.resolve("target/grid/current"));
        Files.writeString(jar, "another");
        launcher.run(environment, "status").expect(ExitCode.DONE);
        assertThat(home.resolve("builds")).hasContent("built");

        Files.writeString(jar, "jar");
        launcher.editSource();
        launcher.run(environment, "status").expect(ExitCode.DONE);
        assertThat(Files.readAllLines(home.resolve("builds"))).hasSize(2);
    }

    /** After a restart of the machine, or of a container, where pids are few. */
    @Test
    void a_build_that_was_killed_keeps_no_one_waiting_although_its_pid_is_another_processes_now() throws IOException {
        Launcher launcher = Launcher.bare(home);
        Path bin = launcher.program("mvn", "echo '[ERROR] built'; exit 1");
        file("target/grid/lock/pid", Long.toString(ProcessHandle.current().pid()));

        assertThat(launcher.run(path(bin), "status").expect(ExitCode.FAILED).err())
                .contains("[ERROR] built");
    }

    @Test
    void a_build_that_a_process_runs_from_is_kept_also_where_there_is_no_ps() throws IOException {
        Launcher launcher = Launcher.bare(home);
        Path bin = launcher.program(
                "mvn", "mkdir -p release/commands/target/lib && echo > release/commands/target/lib/a.jar");
        launcher.program("ps", "exit 127");
        Path used = file("target/grid/build-1/lib/a.jar", "jar");
        Path unused = file("target/grid/build-2/lib/a.jar", "jar");
        Process member = new ProcessBuilder("sh", "-c", "sleep 60; exit", "member", used + ":lib").start();
        try {
            launcher.run(path(bin), "status");
            assertThat(used).exists();
            assertThat(unused).doesNotExist();
        } finally {
            member.descendants().forEach(ProcessHandle::destroy);
            member.destroy();
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has unshare and mount namespaces")
    void what_root_lacks_is_said_before_the_build_unless_no_server_is_to_start()
            throws IOException, InterruptedException {
        Assumptions.assumeTrue(Account.root(), "NOT NEEDED: the launcher checks this only for root");
        Launcher launcher = Launcher.bare(home);
        Path bin = launcher.program("mvn", "echo built >> builds; exit 1");
        ProcessBuilder builder = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        "mount -t tmpfs -o ro tmpfs /var/lib || exit 99; exec \"$0\" up $OPTIONS",
                        home.resolve("grid").toString())
                .directory(home.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(path(bin));
        Process up = builder.start();
        String said = new String(up.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (up.waitFor() != ExitCode.FAILED.status()) {
            Assumptions.abort("NOT RUN: this needs root and the right to mount: " + said);
        }

        assertThat(said).contains("/var/lib").contains("--dir");
        assertThat(home.resolve("builds")).doesNotExist();

        builder.environment().put("OPTIONS", "--postgres postgresql://127.0.0.1:1");
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
        assertThat(home.resolve("builds")).exists();
    }

    private Path file(String name, String content) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private static Map<String, String> path(Path bin) {
        return Map.of("JAVA_HOME", OWN_JAVA, "PATH", bin + ":" + OWN_JAVA + "/bin:/usr/bin:/bin");
    }
}
