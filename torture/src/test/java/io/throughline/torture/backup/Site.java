package io.throughline.torture.backup;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.cli.GridMain;
import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.account.Account;
import io.throughline.localpostgres.folder.Tree;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.internal.JvmFlags;
import io.throughline.member.MemberCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The machines of docs/operations/backup.md, all on this one: three servers of Debian's PostgreSQL, up to three members, and the operator. It runs a block
 * of the page where the block's first line says, with its own values for the page's names.
 */
final class Site implements AutoCloseable {

    private static final int MACHINES = 3;
    private static final int FIRST_MEMBER_PORT = 24_600;

    /** A standby's postgresql.conf is a copy of the primary's, so the port is given at each start. */
    private static final String FUNCTIONS = """
            set -euo pipefail
            postgres_service() { pg_ctl "$1" -l "$WORK/postgres-$PGPORT.log" -o "-p $PGPORT" > /dev/null; }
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

    private final Path programs = debianPrograms();
    private final Path folder = TemporaryFolder.create("backup-page-");
    private final PortClaims ports = new PortClaims();
    private final List<Integer> freePorts = ports.take(2 * MACHINES + 1, List.of(), FIRST_MEMBER_PORT);
    private final List<HandMadeServer> servers = new ArrayList<>();
    private final int members;
    private String target = "";

    Site(int members) {
        this.members = members;
    }

    private static Path debianPrograms() {
        Path programs = HandMadeServer.installedPrograms();
        assumeTrue(
                Files.isDirectory(programs) && Files.isExecutable(Path.of("/usr/bin/pgbackrest")),
                "Debian's PostgreSQL or pgBackRest is not installed (apt-get install postgresql pgbackrest)");
        return programs;
    }

    /** Makes the servers, and has {@code init} prepare the first. The others are stopped and are no standbys yet. */
    void makeServers() throws IOException {
        Account.current().own(folder);
        for (int machine = 0; machine < MACHINES; machine++) {
            servers.add(HandMadeServer.start(programs, "unix_socket_directories = '" + folder + "'"));
        }
        standbys().forEach(HandMadeServer::stop);
        onOperatorsMachine("""
                install -m 600 '%s' postgres.password
                grid-member init --config "$GRID" --shard %s --members %s --apply --password-file postgres.password || [ $? = 69 ]
                (umask 077; printf '*:*:*:postgres:%%s\\n*:*:*:replicator:%%s\\n' \\
                    "$(cat postgres.password)" "$(cat "$GRID/secrets/replicator.password")" > pgpass)
                """.formatted(
                        primary().passwordFile(),
                        servers.stream().map(HandMadeServer::address).collect(joining(",")),
                        String.join(",", members())));
        Account.current().own(folder.resolve("pgpass"));
    }

    HandMadeServer primary() {
        return servers.get(0);
    }

    List<HandMadeServer> standbys() {
        return servers.subList(1, servers.size());
    }

    List<String> members() {
        return freePorts.stream()
                .limit(members)
                .map(port -> "127.0.0.1:" + port)
                .toList();
    }

    Path folder() {
        return folder;
    }

    void target(String moment) {
        target = moment;
    }

    /** Returns what the blocks have printed. */
    String run(List<String> blocks) throws IOException {
        StringBuilder printed = new StringBuilder();
        for (String block : blocks) {
            String place = block.substring(0, block.indexOf('\n'));
            switch (place) {
                case "# On the primary" -> printed.append(on(primary(), block));
                case "# On every standby" -> printed.append(on(standbys(), block));
                case "# On every server" -> printed.append(on(servers, block));
                case "# On every server, the standbys first" ->
                    printed.append(on(standbys(), block)).append(on(primary(), block));
                case "# On every member's machine" -> onMembersMachines(block);
                case "# On the operator's machine" -> printed.append(onOperatorsMachine(block));
                default -> throw new AssertionError("a block doesn't say where it runs: " + place);
            }
        }
        return printed.toString();
    }

    private String on(List<HandMadeServer> some, String script) throws IOException {
        StringBuilder printed = new StringBuilder();
        for (HandMadeServer server : some) {
            printed.append(on(server, script));
        }
        return printed.toString();
    }

    String query(HandMadeServer server, String sql) throws IOException {
        return on(server, "psql -d throughline -v ON_ERROR_STOP=1 -At <<'SQL'\n" + sql + "\nSQL\n")
                .strip();
    }

    /** Runs a script as PostgreSQL's system user. */
    String on(HandMadeServer server, String script) throws IOException {
        Map<String, String> names = new HashMap<>();
        names.put("PGDATA", server.data().toString());
        names.put("PGHOST", folder.toString());
        names.put("PGPORT", String.valueOf(server.port()));
        names.put("PGUSER", "postgres");
        names.put("PGPASSFILE", folder + "/pgpass");
        names.put("PGBACKREST_CONFIG", folder + "/pgbackrest-" + server.port() + ".conf");
        names.put("PGBACKREST_STANZA", "shard-1");
        names.put("PGBACKREST_LOG_PATH", folder.toString());
        names.put("PGBACKREST_LOCK_PATH", folder + "/locks");
        names.put("PGBACKREST_SPOOL_PATH", folder + "/spool");
        names.put("REPOSITORY", folder + "/repository");
        names.put("PRIMARY_HOST", "127.0.0.1");
        names.put("PRIMARY_PORT", String.valueOf(primary().port()));
        names.put("STANDBY", "throughline_127_0_0_1_" + server.port());
        names.put("TARGET", target);
        names.put("COPY", folder + "/copy");
        names.put("COPY_PORT", freePorts.get(2 * MACHINES).toString());
        return shell(Account.current().command(List.of("bash", "-c", FUNCTIONS + script)), names, script);
    }

    private void onMembersMachines(String script) throws IOException {
        for (int machine = 0; machine < members; machine++) {
            withJava(
                    script,
                    Map.of(
                            "MEMBER_PORT", freePorts.get(machine).toString(),
                            "HEALTH_PORT", freePorts.get(MACHINES + machine).toString()));
        }
    }

    String onOperatorsMachine(String script) throws IOException {
        return withJava(script, Map.of());
    }

    private String withJava(String script, Map<String, String> more) throws IOException {
        Map<String, String> names = new HashMap<>(more);
        names.put("JAVA", System.getProperty("java.home") + "/bin/java");
        names.put("CLASSPATH", classPath());
        names.put("JAVA_FLAGS", String.join(" ", JvmFlags.member()) + " -Xmx512m -XX:TieredStopAtLevel=1");
        names.put("GRID", folder + "/grid");
        return shell(List.of("bash", "-c", FUNCTIONS + script), names, script);
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(":"))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(joining(":"));
    }

    private String shell(List<String> command, Map<String, String> names, String script) throws IOException {
        Path output = Files.createTempFile(folder, "output-", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().putAll(names);
        builder.environment().put("WORK", folder.toString());
        builder.environment().put("PATH", programs + ":/usr/bin:/bin");
        long begin = System.nanoTime();
        Process shell = builder.start();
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

    private String logs() throws IOException {
        StringBuilder ends = new StringBuilder();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path log :
                    files.filter(file -> file.toString().endsWith(".log")).toList()) {
                List<String> lines = Files.readAllLines(log);
                ends.append("\n--- ").append(log).append('\n');
                ends.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size())));
            }
        }
        return ends.toString();
    }

    /** Members and the copy are no children of this JVM, so they are known by this site's folder in their command lines. */
    @Override
    public void close() {
        List<ProcessHandle> left = ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(folder + "/"))
                .toList();
        left.forEach(ProcessHandle::destroyForcibly);
        servers.forEach(HandMadeServer::close);
        Tree.delete(folder);
        ports.close();
    }
}
