package io.throughline.torture.backup;

import static java.util.stream.Collectors.joining;

import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.account.Account;
import io.throughline.localpostgres.folder.Tree;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.localpostgres.internal.PortClaims;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The machines of docs/operations/backup.md, all on this one: three servers of Debian's PostgreSQL, up to three members, and the operator. It runs a block
 * of the page where the block's first line says, with its own values for the page's names.
 */
final class Site implements AutoCloseable {

    private static final int MACHINES = 3;
    private static final int FIRST_MEMBER_PORT = 24_600;

    private final Path programs = Shell.debianPrograms();
    private final Path folder = TemporaryFolder.create("backup-page-");
    private final PortClaims ports = new PortClaims();
    private final List<Integer> freePorts = ports.take(2 * MACHINES + 1, List.of(), FIRST_MEMBER_PORT);
    private final List<HandMadeServer> servers = new ArrayList<>();
    private final int members;
    private Shell shell = new Shell(folder, programs.toString());
    private String target = "";
    private String open = "--open";

    Site(int members) {
        this.members = members;
    }

    /** Has {@link #makeServers} install an earlier release, whose scripts and commands then run until {@link #upgrade}. */
    void beginWith(Path checkout, List<Path> classPath) {
        shell = new Shell(folder, programs.toString(), checkout, classPath);
        open = ""; // Its grids are open without that option.
    }

    /** Replaces the installed release by today's version. It restarts nothing. */
    void upgrade() throws IOException {
        shell.withJava("rm -r bin config docker", Map.of());
        shell = new Shell(folder, programs.toString());
        shell.install();
    }

    /** Makes the servers, and has {@code init} prepare the first. The others are cloned as new servers are after a restore. */
    void makeServers() throws IOException {
        shell.install();
        for (int machine = 0; machine < MACHINES; machine++) {
            servers.add(HandMadeServer.start(programs, "unix_socket_directories = '" + folder + "'"));
        }
        standbys().forEach(HandMadeServer::stop);
        onOperatorsMachine("""
                install -m 600 '%s' postgres.password
                grid-member init --config "$GRID" --shard %s --members %s %s --apply --password-file postgres.password || [ $? = 69 ]
                (umask 077; printf '*:*:*:postgres:%%s\\n*:*:*:replicator:%%s\\n' \\
                    "$(cat postgres.password)" "$(cat "$GRID/secrets/replicator.password")" > pgpass)
                """.formatted(
                        primary().passwordFile(),
                        servers.stream().map(HandMadeServer::address).collect(joining(",")),
                        String.join(",", members()),
                        open));
        Account.current().own(folder.resolve("pgpass"));
        on(
                standbys(),
                "grid-restore standby " + primary().address()
                        + " throughline_127_0_0_1_$PGPORT; postgres_service start");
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

    /** Splits blocks where they go on at another machine. */
    static List<String> steps(List<String> blocks) {
        return blocks.stream()
                .flatMap(Pattern.compile("(?m)^(?=# On )")::splitAsStream)
                .toList();
    }

    /** Returns what the blocks have printed. */
    String run(List<String> blocks) throws IOException {
        StringBuilder printed = new StringBuilder();
        for (String step : steps(blocks)) {
            String block = step.replaceAll(
                            "\\b5432\\b", String.valueOf(primary().port()))
                    .replaceAll("\\b5544\\b", freePorts.get(2 * MACHINES).toString());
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
        names.put("RELEASE", folder.toString());
        names.put("PRIMARY", "127.0.0.1");
        names.put("MOMENT", target);
        return shell.asServer(script, names);
    }

    private void onMembersMachines(String script) throws IOException {
        for (int machine = 0; machine < members; machine++) {
            shell.withJava(
                    script,
                    Map.of(
                            "MEMBER_PORT", freePorts.get(machine).toString(),
                            "HEALTH_PORT", freePorts.get(MACHINES + machine).toString()));
        }
    }

    String onOperatorsMachine(String script) throws IOException {
        return shell.withJava(script, Map.of("PRIMARY", "127.0.0.1"));
    }

    @Override
    public void close() {
        Shell.killAllIn(folder);
        servers.forEach(HandMadeServer::close);
        Tree.delete(folder);
        ports.close();
    }
}
