package io.throughline.torture.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code grid-restore} gives the rows of its moment or fails, whatever has happened to the shard. The steps are in moments.sh. */
@Tag("slow")
class RestoredMomentsTest {

    private final MarkedServer server = new MarkedServer();
    private final Path folder = server.folder();

    @BeforeEach
    void createServer() throws IOException {
        server.create();
    }

    @AfterEach
    void removeServer() {
        server.close();
    }

    @Test
    @Tag("gate")
    void a_moment_that_a_restore_has_undone_gives_its_own_rows() throws IOException {
        assertThat(run("mark a; mark b; restore a")).contains("marks: a.", "The last commit replayed was at 2");
        assertThat(run("mark c; sql 'DROP TABLE marks'; restore b")).contains("marks: ab.");
        assertThat(run("mark d; copy c"))
                .as("neither the backup's timeline nor the latest")
                .contains("marks: ac.");

        String copy = " -h 127.0.0.1 -p $COPY_PORT";
        assertThat(run("sql 'SELECT pg_is_in_recovery(), current_setting($$listen_addresses$$)'" + copy))
                .contains("t|127.0.0.1");
        assertThat(run("refused sql 'SELECT 1' -d template1" + copy)).contains("no pg_hba.conf entry");
        assertThat(run("refused copy a")).contains("has a copy already", "exit code 2");
        assertThat(run("refused grid-restore remove-copy --folder \"$PGDATA\"")).contains("is no copy", "exit code 2");
        assertThat(run("PGDATA=$WORK/15/typo refused restore a")).contains("lead to the server in", "exit code 2");
        assertThat(run("PGDATA=$WORK/15 refused restore a")).contains("is no data folder", "exit code 2");
        assertThat(run("grid-restore remove-copy; marks")).contains("marks: abd.");
        assertThat(folder.resolve("15/main.copy")).doesNotExist();
    }

    @Test
    @Tag("soak")
    void moments_around_failovers_and_undone_backups_give_their_own_rows() throws IOException {
        run("mark a; mark b; backup; mark c; restore a; mark d; pgbackrest check; mark e; mark f; fail_over; mark g");
        assertThat(run("look d")).as("the newest backup has been undone").contains("marks: ad.");
        assertThat(run("look f")).as("the lost primary's last commit").contains("marks: adef.");
        assertThat(run("look g")).as("after a promotion, before a backup").contains("marks: adefg.");
        assertThat(run("restore e; mark h"))
                .as("WAL that only the promoted standby has archived")
                .contains("marks: ade.");
        assertThat(run("look c")).contains("marks: abc.");
        assertThat(run("pg_ctl stop -s; rm -r 15/*; restore latest"))
                .as("all data is lost")
                .contains("marks: adeh.");
    }

    @Test
    @Tag("soak")
    void a_moment_that_the_archive_lacks_leaves_the_shard_as_it_was() throws IOException {
        run("mark a; mark b; pgbackrest check; mark c; pg_ctl stop -s -m immediate; restore latest; mark d");
        assertThat(run("refused restore c; marks"))
                .as("a write that was never archived")
                .contains("writes may be missing", "exit code 1", "marks: abd.");
        assertThat(run("refused grid-restore shard '2020-01-01 00:00:00+00'"))
                .contains("has no backup", "was not restored");
        assertThat(run("""
                mark e
                gap=$(sql 'SELECT pg_walfile_name(pg_current_wal_lsn())')
                pgbackrest check
                find repository/archive -name "$gap-*" -delete
                refused restore latest
                marks
                """)).contains("The archive has a gap", "marks: abde.");
        assertThat(folder.resolve("15/main.restored")).doesNotExist();
    }

    @Test
    @Tag("soak")
    void no_other_server_is_stopped_or_replaced() throws IOException {
        assertThat(run("""
                mark a
                mkdir -m 700 "$PGDATA.restored"
                cp "$POSTGRESQL_CONF" "$PGDATA.restored"
                refused grid-restore shard '2020-01-01 00:00:00+00'
                marks
                """)).as("a half-unpacked folder").contains("marks: a.");
        assertThat(run("""
                echo 'local replication all trust' >> etc/pg_hba.conf
                sql 'CREATE ROLE replicator LOGIN REPLICATION; SELECT pg_reload_conf()'
                initdb --no-sync other
                touch other/standby.signal
                primary=$WORK:$PGPORT
                PGDATA=$WORK/other PGPORT=$COPY_PORT refused restore a
                PGDATA=$WORK/other PGPORT=$COPY_PORT refused grid-restore standby "$primary" other
                sql "SELECT 'slots: ' || count(*) FROM pg_replication_slots"
                """)).contains("are not those of", "serves another shard", "slots: 0");
    }

    private String run(String steps) throws IOException {
        return server.run(steps);
    }
}
