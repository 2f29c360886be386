package io.throughline.torture.backup;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.cli.GridMain;
import io.throughline.localpostgres.account.Account;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.internal.JvmFlags;
import io.throughline.member.MemberCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs the manual's commands in one folder.
 *
 * @param path the folders of programs that are not in {@code /usr/bin}, separated by colons
 * @param checkout has the scripts that {@link #install} copies
 * @param classPath has the commands {@code grid} and {@code grid-member}
 */
record Shell(Path folder, String path, Path checkout, List<Path> classPath) {

    /** A standby's postgresql.conf is a copy of the primary's, so the port is given at each start. */
    private static final String FUNCTIONS = """
            set -euo pipefail
            postgres_service() { pg_ctl "$1" -l "$WORK/postgres-$PGPORT.log" -o "-p $PGPORT" > /dev/null; }
            grid-restore() { "$WORK/bin/grid-restore" "$@"; }
            grid() { "$JAVA" $JAVA_FLAGS %s "$@"; }
            grid-member() { "$JAVA" $JAVA_FLAGS %s "$@"; }
            member_service() {
              if [ "$1" = start ]; then
                "$JAVA" $JAVA_FLAGS %2$s --config "$GRID" --name "member-$MEMBER_PORT" --address 127.0.0.1 \\
                    --port "$MEMBER_PORT" --health-port "$HEALTH_PORT" >> "member-$MEMBER_PORT.log" 2>&1 &
                echo $! > "member-$MEMBER_PORT.pid"
              else
                kill "$(cat "member-$MEMBER_PORT.pid")"
                while grep -qs member "/proc/$(cat "member-$MEMBER_PORT.pid")/cmdline"; do sleep 0.1; done
              fi
            }
            """.formatted(GridMain.class.getName(), MemberCommand.class.getName());

    /** Runs today's scripts and commands. */
    Shell(Path folder, String path) {
        this(
                folder,
                path,
                Path.of(".."),
                Stream.of(System.getProperty("java.class.path").split(":"))
                        .map(Path::of)
                        .toList());
    }

    static Path debianPrograms() {
        Path programs = HandMadeServer.installedPrograms();
        assumeTrue(
                Files.isDirectory(programs) && Files.isExecutable(Path.of("/usr/bin/pgbackrest")),
                "Debian's PostgreSQL or pgBackRest is not installed (apt-get install postgresql pgbackrest)");
        return programs;
    }

    /** Copies the shipped files to their places in a release, because PostgreSQL's user may be unable to enter the checkout. */
    void install() throws IOException {
        Account.current().own(folder);
        withJava("""
                tar -c -C "$CHECKOUT" config/{patroni,etcd} docker/{patroni,pgbackrest,etcd,secrets} -C release bin/grid-restore | tar -x
                chmod -R a+rX bin config docker
                """, Map.of("CHECKOUT", checkout.toAbsolutePath().toString()));
    }

    /** Runs a script as PostgreSQL's system user, and returns what it has printed. */
    String asServer(String script, Map<String, String> names) throws IOException {
        return run(serverCommand(script), names, script);
    }

    /** Starts a program as PostgreSQL's system user, with its output in the file {@code NAME.log}. */
    Process start(String name, String program, Map<String, String> names) throws IOException {
        return builder(serverCommand("exec " + program), names, folder.resolve(name + ".log"))
                .start();
    }

    private static List<String> serverCommand(String script) {
        return Account.current().command(List.of("bash", "-c", FUNCTIONS + script));
    }

    String withJava(String script, Map<String, String> more) throws IOException {
        Map<String, String> names = new HashMap<>(more);
        names.put("JAVA", System.getProperty("java.home") + "/bin/java");
        names.put(
                "CLASSPATH",
                classPath.stream()
                        .map(entry -> entry.toAbsolutePath().toString())
                        .collect(joining(":")));
        names.put("JAVA_FLAGS", String.join(" ", JvmFlags.member()) + " -Xmx512m -XX:TieredStopAtLevel=1");
        names.put("GRID", folder + "/grid");
        return run(List.of("bash", "-c", FUNCTIONS + script), names, script);
    }

    private String run(List<String> command, Map<String, String> names, String script) throws IOException {
        Path output = Files.createTempFile(folder, "output-", ".txt");
        long begin = System.nanoTime();
        Process shell = builder(command, names, output).start();
        shell.getOutputStream().close();
        shell.onExit().completeOnTimeout(shell, 3, TimeUnit.MINUTES).join();
        String printed = Files.readString(output);
        System.out.printf("%s%n(%d ms)%n%s%n", script.strip(), (System.nanoTime() - begin) / 1_000_000, printed);
        if (shell.isAlive() || shell.exitValue() != 0) {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
            throw new AssertionError("this failed or did not end:\n" + script + "\n" + printed + logs());
        }
        return printed;
    }

    String logs() throws IOException {
        StringBuilder ends = new StringBuilder();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path log :
                    files.filter(file -> file.toString().endsWith(".log")).toList()) {
                List<String> lines = Files.readAllLines(log);
                ends.append("\n--- ").append(log).append('\n');
                ends.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size())));
            }
        }
        return ends.toString();
    }

    private ProcessBuilder builder(List<String> command, Map<String, String> names, Path output) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(output.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().putAll(names);
        builder.environment().put("WORK", folder.toString());
        builder.environment().put("HOME", folder.toString());
        builder.environment().put("PATH", path + ":/usr/bin:/bin");
        return builder;
    }

    /**
     * Returns when no process of this folder is left. It looks again after each round, because a process may have started another
     * just before it was killed.
     */
    static void killAllIn(Path folder) {
        for (List<ProcessHandle> left = processesIn(folder); !left.isEmpty(); left = processesIn(folder)) {
            left.stream()
                    .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Members, servers and background jobs are no children of this JVM, so they are known by the folder that they name or work in. */
    private static List<ProcessHandle> processesIn(Path folder) {
        List<String> working = workingIn(folder);
        return ProcessHandle.allProcesses()
                .filter(process -> working.contains("/proc/" + process.pid() + "/cwd")
                        || process.info().commandLine().orElse("").contains(folder + "/"))
                .toList();
    }

    /** PostgreSQL's user reads the links, because root in a container lacks the right to read another user's (CAP_SYS_PTRACE). */
    private static List<String> workingIn(Path folder) {
        String search = "find /proc/[0-9]*/cwd -lname \"$0\" -o -lname \"$0/*\"";
        try (BufferedReader links = new ProcessBuilder(
                        Account.current().command(List.of("bash", "-c", search, folder.toString())))
                .redirectError(Redirect.DISCARD)
                .start()
                .inputReader()) {
            return links.lines().toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
