package io.throughline.torture.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restore follows the timelines that the grid has used, and harms nothing else. The steps are in moments.sh. */
@Tag("slow")
class RecordedHistoryTest {

    private static final String CHOICES = "Repeat this command with --timeline";

    private final MarkedServer server = new MarkedServer();

    @BeforeEach
    void createServer() throws IOException {
        server.create();
        server.run("require_standby");
    }

    @AfterEach
    void removeServer() {
        server.close();
    }

    @Test
    void a_stray_promotion_hides_no_write_and_takes_no_backup() throws IOException {
        assertThat(server.run("""
                take_backup; mark a
                nightly() { mark b; pgbackrest check; pgbackrest check; refused elsewhere take_backup; }
                stray_promotion nightly
                """)).contains("No backup was taken");
        assertThat(server.run("take_backup; mark c; sql 'SHOW throughline.archived_timeline'"))
                .contains("has the stray timeline 2")
                .endsWith("2\n");

        assertThat(server.run("pgbackrest check; lose_all; restore latest")).contains("marks: abc.");
    }

    @Test
    @Tag("gate")
    void a_timeline_that_nothing_vouches_for_is_left_to_the_operator() throws IOException {
        server.run("take_backup; mark a; pgbackrest check; restore_elsewhere mark b; pgbackrest check; lose_all");

        assertThat(server.run("refused restore latest"))
                .contains("Nothing says that the grid has used timeline 2", "Timeline 1", "never recorded", CHOICES);
        assertThat(server.folder().resolve("15")).isDirectoryNotContaining("glob:**/main");
        assertThat(server.run("grid-restore shard latest --timeline 1; start; marks"))
                .contains("marks: ab.");
    }

    @Test
    @Tag("soak")
    void a_repository_without_a_record_is_refused_only_where_it_is_ambiguous() throws IOException {
        String forget = "pgbackrest check; lose_all; find repository -name '*.used' -delete; ";

        assertThat(server.run("mark a; mark b; restore a; mark c; fail_over; mark d; " + forget + "restore latest"))
                .contains("marks: acd.");
        assertThat(server.run("mark e; stray_promotion mark f; " + forget + "refused restore latest"))
                .contains("went on after timeline", CHOICES);
        assertThat(server.run("restore e")).contains("marks: acde.");
    }

    @Test
    @Tag("soak")
    void a_failover_that_takes_a_stray_number_is_never_mixed_with_it() throws IOException {
        server.run("mark a; stray_promotion true; fail_over; mark b");

        assertThat(server.run("PGBACKREST_ARCHIVE_TIMEOUT=2 refused restore b; refused take_backup; marks"))
                .contains("two servers have used timeline 2", "marks: ab.");
    }

    @Test
    @Tag("soak")
    void a_replaced_history_file_and_a_half_archived_segment_change_no_row() throws IOException {
        assertThat(server.run("""
                take_backup; mark a; pgbackrest check; mark b; pgbackrest check
                pg_basebackup --no-sync --checkpoint fast --pgdata absent
                restore a; mark c; mark d; pgbackrest check
                mkdir spare; mv absent spare/data; touch spare/data/standby.signal
                elsewhere start; elsewhere pg_ctl promote -s; refused elsewhere take_backup; elsewhere misbehave
                lose_all
                touch "$(echo repository/archive/*/*/0000000200000000)/0000000200000000000000FF-$(printf %040d 0).lz4.pgbackrest.tmp"
                restore c
                """))
                .contains("is not the one that the grid has used")
                .endsWith("marks: ac.\n");
    }

    @Test
    @Tag("soak")
    void the_record_notices_an_archive_that_has_lost_its_end() throws IOException {
        assertThat(server.run("""
                mark a; pgbackrest check; mark b; pgbackrest check
                grid-restore before-backup
                lose_all
                find repository/archive -name '0000000100000000????????-*' | sort | tail -1 | xargs rm
                refused restore latest
                """)).contains("The archive has a gap");
    }

    @Test
    void a_restore_keeps_todays_certificate_and_the_backup_for_a_second_try() throws IOException {
        assertThat(server.run("""
                export PGBACKREST_REPO1_RETENTION_FULL=2
                echo retired > "$PGDATA/server.crt"
                take_backup; mark a; mark b; take_backup; mark c
                mkdir "$PGDATA/tls"; echo current | tee "$PGDATA/server.crt" > "$PGDATA/tls/own"
                restore c; take_backup; restore a
                cat "$PGDATA/server.crt" "$PGDATA/tls/own"
                """)).contains("expires until 3 days after").endsWith("marks: a.\ncurrent\ncurrent\n");
    }

    @Test
    @Tag("soak")
    void a_cloned_standby_keeps_its_own_certificate() throws IOException {
        assertThat(server.run("""
                sql 'CREATE ROLE replicator LOGIN REPLICATION' -c "ALTER SYSTEM SET ssl_cert_file = 'primary.crt'"
                echo primary | tee "$PGDATA/primary.crt" > "$PGDATA/server.crt"
                pg_basebackup --no-sync --checkpoint fast --pgdata spare/data
                touch spare/data/standby.signal
                echo own > spare/data/server.crt
                echo 'ssl = on' > spare/data/postgresql.auto.conf
                elsewhere grid-restore standby "$WORK:$PGPORT" own
                cat spare/data/server.crt; grep ^ssl spare/data/postgresql.auto.conf
                """)).endsWith("own\nssl = on\n");
    }

    @Test
    void a_rehearsal_compares_the_rows_and_leaves_nothing_behind() throws IOException {
        assertThat(server.run("mark a; mark b; grid-restore rehearse"))
                .containsPattern(" 2 +2  postgres.public.marks\n")
                .contains("Nothing was changed");
        assertThat(server.run("find repository 15 -name '00000002*' -o -name main.copy -o -name last.restore"))
                .isEmpty();

        assertThat(server.run("df() { echo 200; }; export -f df; refused grid-restore rehearse; refused restore a"))
                .contains("has 200 MiB of room", "Name a --folder on another disk", "delete former .before- folders")
                .doesNotContain("Unpacking");
    }

    /** The table's file is emptied while the backup reads it, which no WAL repairs. */
    @Test
    @Tag("soak")
    void a_rehearsal_fails_if_the_backup_lacks_rows() throws IOException {
        assertThat(server.run("""
                mark a; sql CHECKPOINT
                file="$PGDATA/$(sql "SELECT pg_relation_filepath('marks')")"
                cp "$file" whole; : > "$file"; take_backup; cp whole "$file"
                refused grid-restore rehearse
                """)).contains("LACKS ROWS", "exit code 1");
    }
}
