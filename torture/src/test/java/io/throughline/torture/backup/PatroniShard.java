package io.throughline.torture.backup;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.folder.Tree;
import io.throughline.localpostgres.internal.PortClaims;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** One etcd server and three nodes under Patroni, as processes. Variables alone adapt the shipped files and scripts. */
final class PatroniShard implements AutoCloseable {

    static final List<String> NODES = List.of("node-a", "node-b", "node-c");

    /** .ci/install puts it there. */
    private static final String PATRONI = "/opt/throughline-patroni/bin";

    private static final int FIRST_PORT = 24_700;

    private final String programs = programs();
    private final Path folder = TemporaryFolder.create("patroni-");
    private final Shell shell = new Shell(folder, programs);
    private final PortClaims claims = new PortClaims();
    private final List<Integer> ports = claims.take(11, List.of(), FIRST_PORT);
    private final Map<String, Process> running = new HashMap<>();

    private static String programs() {
        assumeTrue(
                Files.isExecutable(Path.of(PATRONI, "patroni")) && Files.isExecutable(Path.of("/usr/bin/etcd")),
                "Patroni 4 or etcd is not installed (.ci/install)");
        return Shell.debianPrograms() + ":" + PATRONI;
    }

    void install() throws IOException {
        shell.install();
    }

    /** Makes the secrets, and starts etcd and the nodes. */
    void start(String backups) throws IOException {
        shell.asServer("docker/secrets/secrets", names());
        running.put("etcd", shell.start("etcd", "docker/etcd/run-etcd", names()));
        startNodes(backups);
    }

    void startNodes(String backups) throws IOException {
        launchNodes(backups);
        awaitQuorum();
    }

    /** Starts these nodes again with empty disks, and waits until the shard has no primary. */
    void replaceMachines(List<String> nodes) throws IOException {
        nodes.forEach(this::kill);
        nodes.stream().map(folder::resolve).forEach(Tree::delete);
        launchNodes("on");
        until("the leader's lease has ended", () -> {
            String list = on(nodes.get(0), "docker/patroni/run-patroni list || true");
            return NODES.stream().allMatch(list::contains) && !list.contains("Leader");
        });
    }

    private void launchNodes(String backups) throws IOException {
        for (String node : NODES) {
            if (!running.containsKey(node)) {
                Map<String, String> names = names(node);
                names.put("BACKUPS", backups);
                running.put(node, shell.start(node, "docker/patroni/run-patroni", names));
            }
        }
    }

    /** Stops the nodes in order, the primary last. */
    void stopNodes() throws IOException {
        for (String node :
                Stream.concat(standbys().stream(), Stream.of(primary())).toList()) {
            Process patroni = Objects.requireNonNull(running.remove(node));
            patroni.destroy();
            until(node + " has stopped", () -> !patroni.isAlive());
        }
    }

    /** Kills Patroni and PostgreSQL at once, as if their machine were lost. */
    void kill(String node) {
        Shell.killAllIn(folder.resolve(node));
        Objects.requireNonNull(running.remove(node)).destroyForcibly().onExit().join();
    }

    void loseAllButTheRepository() {
        List.copyOf(running.keySet()).forEach(this::kill);
        Stream.concat(NODES.stream(), Stream.of("etcd", "secrets"))
                .map(folder::resolve)
                .forEach(Tree::delete);
    }

    /** Waits until both standbys can acknowledge a commit. */
    void awaitQuorum() throws IOException {
        until("the shard has a primary and two standbys", () -> {
            List<String> primaries = nodesThatAnswer(
                    "NOT pg_is_in_recovery() AND current_setting('synchronous_standby_names') ~ 'node.*node'"
                            + " AND (SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'quorum') = 2");
            return primaries.size() == 1;
        });
    }

    String primary() throws IOException {
        List<String> primaries = nodesThatAnswer("NOT pg_is_in_recovery()");
        assertThat(primaries).hasSize(1);
        return primaries.get(0);
    }

    List<String> standbys() throws IOException {
        return nodesThatAnswer("pg_is_in_recovery()");
    }

    private List<String> nodesThatAnswer(String condition) throws IOException {
        List<String> nodes = new ArrayList<>();
        for (String node : NODES) {
            if (on(node, "psql -U postgres -Atc \"SELECT " + condition + "\" 2> /dev/null || true")
                    .equals("t")) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    /** Waits until the repository has a backup of the primary's timeline. */
    void awaitBackup() throws IOException {
        String primary = primary();
        String timeline = query(primary, "SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)");
        until(
                "timeline " + timeline + " has a backup",
                () -> on(primary, "docker/patroni/run-patroni pgbackrest info")
                        .contains("wal start/stop: " + timeline));
        until(
                "the backup is recorded",
                () -> query(primary, "SELECT current_setting('throughline.last_backup', true) <> ''")
                        .equals("t"));
    }

    void until(String what, Callable<Boolean> condition) throws IOException {
        try {
            await(what).pollInterval(Duration.ofSeconds(1)).until(condition);
        } catch (RuntimeException failure) {
            throw new AssertionError(failure.getMessage() + shell.logs(), failure);
        }
    }

    String query(String node, String sql) throws IOException {
        return on(node, "psql -U postgres -d throughline -v ON_ERROR_STOP=1 -At <<'SQL'\n" + sql + "\nSQL\n");
    }

    String on(String node, String script) throws IOException {
        return shell.asServer(script, names(node)).strip();
    }

    String onOperatorsMachine(String script) throws IOException {
        return shell.withJava(script, names());
    }

    List<String> members() {
        return List.of("127.0.0.1:" + ports.get(8));
    }

    Path folder() {
        return folder;
    }

    private Map<String, String> names() {
        Map<String, String> names = new HashMap<>();
        names.put("NODE_ADDRESS", "127.0.0.1");
        names.put("LISTEN_ADDRESS", "127.0.0.1");
        names.put("SHARD_HOSTS", "127.0.0.1");
        // With these secrets, a bootstrap and a restore run allow-users too.
        names.put("SECURE", "true");
        names.put("SECRETS_DIR", folder + "/secrets");
        names.put("BACKUP_DIR", folder + "/repository");
        names.put("PATRONI_SCOPE", "shard-1");
        names.put("ETCD_HOSTS", "127.0.0.1:" + ports.get(6));
        names.put("ETCD_NAME", "etcd-1");
        names.put("ETCD_DATA_DIR", folder + "/etcd");
        names.put("ETCD_INITIAL_CLUSTER", "etcd-1=http://127.0.0.1:" + ports.get(7));
        names.put("CLIENT_PORT", ports.get(6).toString());
        names.put("PEER_PORT", ports.get(7).toString());
        names.put("MEMBER_PORT", ports.get(8).toString());
        names.put("HEALTH_PORT", ports.get(9).toString());
        names.put("COPY_PORT", ports.get(10).toString());
        names.put("MEMBERS", members().get(0));
        names.put(
                "SHARD",
                ports.stream()
                        .limit(NODES.size())
                        .map(port -> "127.0.0.1:" + port)
                        .collect(joining(",")));
        return names;
    }

    private Map<String, String> names(String node) {
        Map<String, String> names = names();
        names.put("PATRONI_NAME", node);
        names.put("PGPORT", ports.get(NODES.indexOf(node)).toString());
        names.put("API_PORT", ports.get(NODES.size() + NODES.indexOf(node)).toString());
        names.put("PGDATA", folder + "/" + node + "/data");
        names.put("PGHOST", folder + "/" + node + "/sockets");
        names.put("RUN_DIR", folder + "/" + node + "/run");
        return names;
    }

    @Override
    public void close() {
        Shell.killAllIn(folder);
        running.values().forEach(process -> process.destroyForcibly().onExit().join());
        Tree.delete(folder);
        claims.close();
    }
}
