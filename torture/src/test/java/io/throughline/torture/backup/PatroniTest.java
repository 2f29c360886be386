package io.throughline.torture.backup;

import static io.throughline.torture.backup.BackupPageTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.docs.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the shipped files of Patroni, etcd and pgBackRest as the manual says, while an application keeps writing. */
@Tag("slow")
class PatroniTest {

    private static final String RUN = "docker/patroni/run-patroni ";

    private final List<String> setUp =
            new Page(Path.of("../docs/operations/postgresql.md")).blocksOf("Servers of your own");

    PatroniTest() throws IOException {}

    @Test
    @Tag("gate")
    void every_row_comes_back_after_a_switchover_a_lost_primary_and_a_clear() throws IOException {
        try (PatroniShard shard = new PatroniShard()) {
            shard.install();
            shard.start("on");
            startGrid(shard);
            shard.awaitBackup();
            try (Application application = new Application(shard.members(), shard.folder())) {
                application.awaitMorePuts();
                String successor = shard.standbys().get(0);
                shard.on(successor, RUN + "switchover --force --candidate " + successor);
                application.awaitMorePuts();
                shard.awaitQuorum();
                assertThat(shard.primary()).isEqualTo(successor);
                shard.until(
                        "etcd knows the quorum",
                        () -> shard.on(successor, RUN + "list").contains("Quorum Standby"));

                shard.kill(successor);
                application.awaitMorePuts();
                shard.startNodes("on");
                shard.awaitBackup();
                application.awaitMorePuts();

                Instant moment = Instant.now();
                List<String> before = application.keys(put -> put.acknowledged().isBefore(moment));
                application.clear();
                application.kv().put("late", "v");
                assertThat(rows(shard, shard.primary())).doesNotContainAnyElementsOf(before);
                assertThat(refusal(shard, shard.primary(), moment)).contains("Stop all members first");
                assertThat(refusal(shard, shard.standbys().get(0), moment))
                        .contains("Run this command on " + shard.primary());

                shard.onOperatorsMachine("member_service stop");
                restore(shard, moment);
                Instant restored = Instant.now();
                assertThat(shard.query(shard.primary(), "SELECT bool_and(fenced) FROM throughline.writer"))
                        .isEqualTo("t");
                startMember(shard);
                application.awaitMorePuts();
                assertThat(application.kv().get(before.get(0)).value()).isEqualTo("v");
                List<String> since = application.keys(put -> put.sent().isAfter(restored));
                for (String node : PatroniShard.NODES) {
                    shard.until(
                            node + " has the new rows", () -> rows(shard, node).containsAll(since));
                    assertThat(rows(shard, node)).containsAll(before).doesNotContain("late");
                }
            }
            assertArchivingAndNoPasswordLogged(shard);
        }
    }

    @Test
    @Tag("soak")
    void an_older_shard_begins_to_archive_and_survives_wrong_moments_and_the_loss_of_all_nodes() throws IOException {
        try (PatroniShard shard = new PatroniShard()) {
            shard.install();
            // As in version 0.3.0, neither etcd nor the data folders have a setting for archiving.
            shard.start("off");
            assertThat(shard.query(shard.primary(), "CREATE TABLE marks (mark text); SHOW archive_mode"))
                    .endsWith("off");
            shard.stopNodes();
            shard.startNodes("on");
            shard.awaitBackup();

            Instant first = mark(shard, "a");
            Instant second = mark(shard, "b");
            mark(shard, "c");
            assertThat(refusal(shard, shard.primary(), Instant.parse("2020-01-01T00:00:00Z")))
                    .contains("was not restored");
            assertThat(marks(shard)).isEqualTo("abc");
            restore(shard, first);
            assertThat(marks(shard)).isEqualTo("a");
            mark(shard, "d");
            restore(shard, second);
            assertThat(marks(shard))
                    .as("rows that the first restore has undone")
                    .isEqualTo("ab");

            // Without its incremental backups, the shard has none on the timeline of the next moment.
            shard.awaitBackup();
            shard.on(
                    shard.primary(),
                    "while set=$(" + RUN + "pgbackrest info | grep -oP 'incr backup: \\K.*' | tail -1); do " + RUN
                            + "pgbackrest expire --set=$set; done");
            Instant third = mark(shard, "e");
            mark(shard, "f");
            restore(shard, third);
            assertThat(marks(shard)).isEqualTo("abe");

            mark(shard, "g");
            assertArchivingAndNoPasswordLogged(shard);
            shard.loseAllButTheRepository();
            shard.start("on");
            assertThat(marks(shard)).isEqualTo("abeg");
            startGrid(shard);
            assertArchivingAndNoPasswordLogged(shard);
            fetchSomeRows(shard);
        }
    }

    @Test
    @Tag("soak")
    void the_latest_state_is_restored_whole_although_archiving_failed_and_a_standby_is_lost() throws Exception {
        try (PatroniShard shard = new PatroniShard()) {
            shard.install();
            shard.start("on");
            shard.awaitBackup();
            String primary = shard.primary();
            shard.query(primary, "CREATE TABLE marks (mark text)");

            shard.on(primary, "chmod -R a-w \"$BACKUP_DIR/archive\"");
            mark(shard, "a");
            assertThat(shard.on(primary, "if PGBACKREST_ARCHIVE_TIMEOUT=3 " + RUN + "restore latest; then exit 1; fi"))
                    .contains("The archive lacks the newest writes");
            shard.on(primary, "chmod -R u+w \"$BACKUP_DIR/archive\"");

            String standby = shard.standbys().get(0);
            FutureTask<String> restoring = new FutureTask<>(() -> shard.on(primary, RUN + "restore latest"));
            new Thread(restoring).start();
            shard.until("the folders are swapped", () -> {
                try (Stream<Path> folders = Files.list(shard.folder().resolve(primary))) {
                    return folders.anyMatch(folder -> folder.toString().contains("data.before-"));
                }
            });
            shard.kill(standby);
            assertThat(restoring.get()).contains("shard-1 is restored");
            mark(shard, "b");
            assertThat(marks(shard)).isEqualTo("ab");
        }
    }

    @Test
    @Tag("soak")
    void a_standby_that_is_ahead_of_the_archive_is_promoted_and_not_deleted() throws IOException {
        try (PatroniShard shard = new PatroniShard()) {
            shard.install();
            shard.start("on");
            shard.awaitBackup();
            String primary = shard.primary();
            List<String> standbys = shard.standbys();
            String survivor = standbys.get(1);
            shard.query(primary, "CREATE TABLE marks (mark text)");
            shard.on(primary, RUN + "pgbackrest check; chmod -R a-w \"$BACKUP_DIR/archive\"");
            mark(shard, "a");
            shard.replaceMachines(List.of(primary, standbys.get(0)));
            shard.on(primary, "chmod -R u+w \"$BACKUP_DIR/archive\"");

            String promotion = "failover --force --candidate " + survivor;
            assertThat(shard.on(primary, "if " + RUN + "restore latest; then exit 1; fi"))
                    .contains(survivor + " has writes that the archive lacks", promotion);
            shard.on(primary, RUN + promotion);
            shard.awaitQuorum();
            assertThat(marks(shard)).isEqualTo("a");
        }
    }

    private static void fetchSomeRows(PatroniShard shard) throws IOException {
        shard.onOperatorsMachine("grid put kv order:17 paid --config grid");
        Instant moment = mark(shard, "h");
        mark(shard, "i");
        shard.on(shard.primary(), RUN + "restore copy '" + Application.MOMENT.format(moment) + "' --port $COPY_PORT");
        shard.onOperatorsMachine("grid export kv rows.ndjson --from 127.0.0.1:$COPY_PORT --config grid");
        shard.on(shard.primary(), RUN + "restore remove-copy");
        assertThat(shard.folder().resolve("rows.ndjson")).content().contains("order:17", "paid");
    }

    private void startGrid(PatroniShard shard) throws IOException {
        shard.onOperatorsMachine(with("$SECRETS_DIR", setUp));
        assertThat(Files.readString(shard.folder().resolve("grid/throughline.yaml")))
                .containsPattern("(?m)^  tls: verify-full")
                .containsPattern("(?m)^  mode: require");
        startMember(shard);
    }

    private static void startMember(PatroniShard shard) throws IOException {
        shard.onOperatorsMachine("""
                member_service start
                until (exec 3<> "/dev/tcp/127.0.0.1/$HEALTH_PORT"; printf 'GET /health/ready HTTP/1.0\\r\\n\\r\\n' >&3; grep -q '^HTTP.* 200' <&3) 2> /dev/null
                do sleep 1; done
                """);
    }

    private static void restore(PatroniShard shard, Instant moment) throws IOException {
        assertThat(shard.on(shard.primary(), restoreTo(moment))).contains("shard-1 is restored");
        shard.awaitQuorum();
    }

    private static String refusal(PatroniShard shard, String node, Instant moment) throws IOException {
        return shard.on(node, "if " + restoreTo(moment) + "; then exit 1; fi");
    }

    private static String restoreTo(Instant moment) {
        return RUN + "restore '" + Application.MOMENT.format(moment) + "'";
    }

    private static List<String> rows(PatroniShard shard, String node) throws IOException {
        return List.of(shard.query(node, "SELECT string_agg(key, ' ') FROM kv.entries WHERE value = 'v'")
                .split(" "));
    }

    /** Adds a row, and returns a moment after its commit. pgBackRest wants that moment a whole second after the backup's end. */
    private static Instant mark(PatroniShard shard, String mark) throws IOException {
        shard.query(shard.primary(), "INSERT INTO marks VALUES ('" + mark + "'); SELECT pg_sleep(1)");
        return Instant.now();
    }

    private static String marks(PatroniShard shard) throws IOException {
        return shard.query(shard.primary(), "SELECT string_agg(mark, '' ORDER BY mark) FROM marks");
    }

    private static void assertArchivingAndNoPasswordLogged(PatroniShard shard) throws IOException {
        shard.awaitBackup();
        shard.on(shard.primary(), RUN + "pgbackrest check");
        assertThat(shard.on(shard.primary(), RUN + "show-config")).doesNotContain("pause");
        shard.onOperatorsMachine("""
                awk 1 "$SECRETS_DIR"/*/*.password > passwords
                logs=$(cat ./*.log output-*.txt $(find node-*/run -name log))
                if grep -Ff passwords <<< "$logs"; then exit 1; fi
                """);
    }
}
