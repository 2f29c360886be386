package io.throughline.torture.backup;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.earlier.EarlierRelease;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.torture.docs.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/operations/backup.md with the page's own commands, while an application keeps writing. */
@Tag("slow")
class BackupPageTest {

    private static final String WAITING_COMMIT =
            "SELECT EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep')";

    private static final String PRICE = "paid \"in full\"\n12 €";

    private final Page page = new Page(Path.of("../docs/operations/backup.md"));
    private final List<String> restore = Site.steps(page.blocksOf("Restore a shard"));

    BackupPageTest() throws IOException {}

    @Test
    @Tag("gate")
    void a_shard_is_restored_to_the_moment_before_a_mistake() throws IOException {
        try (Site site = new Site(1)) {
            startGrid(site, restore);
            try (Application application = new Application(site.members(), site.folder())) {
                Instant target = backUpAndMakeAMistake(site, application);
                restoreShard(site, application, target);
            }
        }
    }

    @Test
    @Tag("soak")
    void the_whole_page_brings_back_what_a_mistake_destroyed() throws IOException {
        try (Site site = new Site(3)) {
            startGrid(site, restore);
            try (Application application = new Application(site.members(), site.folder())) {
                Instant target = backUpAndMakeAMistake(site, application);
                assertThat(site.run(page.blocksOf("Rehearse"))).contains("throughline.kv.entries");
                fetchSomeRows(site, application);
                application.kv().put("order:17", "a second mistake");
                restoreShard(site, application, target);
                site.run(page.blocksOf("Take a backup"));
            }
        }
        assertThat(page.unread()).containsExactly("With Patroni or Compose");
    }

    /** The release's own page, scripts and commands set up the shard and fill the repository. */
    @Test
    void a_backup_of_0_6_0_is_restored_and_served(@TempDir Path temporary) throws IOException, InterruptedException {
        Path checkout = EarlierRelease.VERSION_0_6_0.checkOut(temporary);
        Page earlierPage = new Page(checkout.resolve("docs/operations/backup.md"));
        try (Site site = new Site(1)) {
            site.beginWith(checkout, EarlierRelease.VERSION_0_6_0.classPath());
            startGrid(site, Site.steps(earlierPage.blocksOf("Restore a shard")));
            site.run(earlierPage.blocksOf("Set up archiving"));
            site.onOperatorsMachine("""
                    until grid status --config "$GRID"; do sleep 1; done
                    grid put kv first 'in the backup' --config "$GRID"
                    """);
            site.run(earlierPage.blocksOf("Take a backup"));
            long backedUp = Instant.now().getEpochSecond();
            site.onOperatorsMachine("grid put kv second 'in the archive' --config \"$GRID\"");
            await("a second has begun since the backup")
                    .until(() -> Instant.now().getEpochSecond() > backedUp);
            site.target(Application.MOMENT.format(Instant.now()));
            site.query(site.primary(), "UPDATE kv.entries SET value = 'a mistake'");
            site.on(site.primary(), "pgbackrest check");

            site.upgrade();
            assertThat(site.run(restore)).contains("The last commit replayed was at");

            assertThat(site.onOperatorsMachine("""
                    until grid status --config "$GRID"; do sleep 1; done
                    grid get kv first --config "$GRID"
                    grid get kv second --config "$GRID"
                    grid put kv third today --config "$GRID"
                    """)).contains("in the backup", "in the archive");
            site.run(page.blocksOf("Take a backup"));
            assertThat(site.on(site.primary(), "pgbackrest info")).containsPattern("(?s)full backup.*full backup");
        }
    }

    /** Members are first started the same way as after a restore. */
    private static void startGrid(Site site, List<String> restore) throws IOException {
        site.makeServers();
        site.run(List.of(with("grid-member init", restore), with("member_service start", restore)));
        site.onOperatorsMachine("until grid status --config \"$GRID\"; do sleep 1; done");
    }

    /** Returns the moment before the mistake. */
    private Instant backUpAndMakeAMistake(Site site, Application application) throws IOException {
        site.run(page.blocksOf("Set up archiving"));
        application.awaitMorePuts();
        site.run(page.blocksOf("Take a backup"));
        long backedUp = Instant.now().getEpochSecond();
        assertOnePrimaryWithItsQuorum(site);

        application.kv().put("order:17", PRICE);
        application.kv().put("customer:4", "before");
        application.awaitMorePuts();
        await("a second has begun since the backup").until(() -> Instant.now().getEpochSecond() > backedUp);
        Instant target = Instant.now();
        site.target(Application.MOMENT.format(target));
        application.kv().remove("order:17");
        application.kv().put("customer:4", "after");
        application.awaitMorePuts();
        return target;
    }

    private void fetchSomeRows(Site site, Application application) throws IOException {
        site.run(page.blocksOf("Fetch some rows"));
        assertThat(application.kv().get("order:17").value()).isEqualTo(PRICE);
        assertThat(application.kv().get("customer:4").value()).isEqualTo("after");
        assertThat(site.on(site.primary(), "find \"$REPOSITORY/archive\" -name '*.history*'"))
                .as("timelines that the copy has archived")
                .isEmpty();
    }

    private void restoreShard(Site site, Application application, Instant target) throws IOException {
        assertThat(site.on(site.primary(), "if grid-restore shard \"$MOMENT\"; then exit 1; fi"))
                .contains("Stop all members first");
        int standbys = restore.indexOf(with("grid-restore standby", restore));
        assertThat(site.run(restore.subList(0, standbys))).contains("The last commit replayed was at");
        Instant down = Instant.EPOCH.plusMillis(Long.parseLong(
                site.query(site.primary(), "SELECT (extract(epoch FROM pg_postmaster_start_time()) * 1000)::bigint")));
        await("the application's write waits for a standby")
                .until(() -> site.query(site.primary(), WAITING_COMMIT).equals("t"));
        assertThat(application.keys(put -> put.acknowledged().isAfter(down)))
                .as("puts that were acknowledged without a standby")
                .isEmpty();
        assertThat(site.query(
                        site.primary(), "SELECT bool_and(fenced), count(nullif(address, '')) FROM throughline.writer"))
                .isEqualTo("t|" + site.members().size());
        site.run(restore.subList(standbys, restore.size()));
        assertThat(site.onOperatorsMachine("""
                until grid status --config "$GRID"; do sleep 1; done
                grid get kv order:17 --config "$GRID"
                grid audit --config "$GRID"
                """)).contains(PRICE, "all agree");

        assertOnePrimaryWithItsQuorum(site);
        assertThat(application.kv().get("customer:4").value()).isEqualTo("before");
        application.awaitMorePuts();
        assertOnlyLaterWritesAreUndone(site, application, target, down);
    }

    static String with(String command, List<String> blocks) {
        return blocks.stream()
                .filter(block -> block.contains(command))
                .findFirst()
                .orElseThrow();
    }

    private static void assertOnePrimaryWithItsQuorum(Site site) throws IOException {
        String role = """
                SELECT pg_is_in_recovery(), current_setting('synchronous_standby_names') LIKE 'ANY 1 %',
                       (SELECT count(*) FROM pg_file_settings WHERE name ~ '^(recovery_target|restore_command)')""";
        assertThat(site.query(site.primary(), role)).isEqualTo("f|t|0");
        for (HandMadeServer standby : site.standbys()) {
            assertThat(site.query(standby, role)).isEqualTo("t|t|0");
        }
        await().untilAsserted(() -> assertThat(site.query(site.primary(), """
                        SELECT count(DISTINCT application_name)
                        FROM pg_stat_replication JOIN pg_replication_slots ON active_pid = pid
                        WHERE state = 'streaming' AND sync_state = 'quorum'""")).isEqualTo("2"));
    }

    private static void assertOnlyLaterWritesAreUndone(Site site, Application application, Instant target, Instant down)
            throws IOException {
        List<String> before = application.keys(put -> put.acknowledged().isBefore(target));
        List<String> undone = application.keys(
                put -> put.sent().isAfter(target) && put.acknowledged().isBefore(down));
        List<String> since = application.keys(put -> put.acknowledged().isAfter(down));
        List<String> rows = site.query(site.primary(), "SELECT string_agg(key, ' ') FROM kv.entries WHERE value = 'v'")
                .transform(keys -> List.of(keys.split(" ")));
        assertThat(List.of(before, undone, since)).noneMatch(List::isEmpty);
        assertThat(rows).containsAll(before).containsAll(since).doesNotContainAnyElementsOf(undone);
    }
}
