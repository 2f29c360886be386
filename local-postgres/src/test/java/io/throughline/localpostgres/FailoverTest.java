package io.throughline.localpostgres;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.localpostgres.Node.Condition;
import io.throughline.localpostgres.folder.Tree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

@ExtendWith(SharedShards.class)
@Tag("slow")
class FailoverTest {

    private static final Logger LOG = LoggerFactory.getLogger(FailoverTest.class);
    private static final String SHARD = "shard-1";

    /** A hanging primary is replaced after four seconds, and not seven. */
    private static final WatchConfig SOONER =
            new WatchConfig(Duration.ofMillis(300), Duration.ofSeconds(1), 3, Duration.ofSeconds(10));

    /** A killed primary is noticed without a timeout, so this watch never replaces one that is only slow. */
    private static final WatchConfig PATIENT =
            new WatchConfig(Duration.ofMillis(300), PATIENCE, 3, Duration.ofSeconds(10));

    @Test
    void a_killed_primary_is_replaced_without_the_loss_of_an_acknowledged_row(LocalShards shards) throws SQLException {
        replacesThePrimary(shards, "killed", PATIENT, shards::kill);
    }

    @Test
    void a_frozen_primary_is_replaced_without_the_loss_of_an_acknowledged_row(LocalShards shards) throws SQLException {
        replacesThePrimary(shards, "frozen", SOONER, shards::pause);
    }

    @Test
    void an_added_shard_is_watched_and_remembered_until_it_is_removed(LocalShards shards) {
        Path folder = shards.secrets().postgres().resolveSibling("").resolveSibling("");
        try (FailoverWatch watch = shards.watch(PATIENT)) {
            assertThat(watch).isNotNull();
            // The folder of the passwords has this name too.
            Node old = shards.add("secrets").primary();
            try {
                assertThat(LocalShards.namesIn(folder)).containsExactly("shard-1", "shard-2", "secrets");
                assertThat(folder.resolve("state")).content().contains("format = 2");
                shards.kill(old);
                await().until(() -> !shards.shard("secrets").primary().name().equals(old.name()));
            } finally {
                shards.remove("secrets");
            }
            assertThat(old.log()).doesNotExist();
        }
        assertThat(LocalShards.namesIn(folder)).containsExactly("shard-1", "shard-2");
        assertThat(folder.resolve("state")).content().contains("format = 1");
        assertThat(shards.secrets().postgres()).exists();
    }

    private static void replacesThePrimary(LocalShards shards, String table, WatchConfig config, Consumer<Node> fault)
            throws SQLException {
        Rows rows = new Rows(shards, SHARD, table);
        try (FailoverWatch watch = shards.watch(config);
                Writers writers = new Writers(rows, 8)) {
            assertThat(watch).isNotNull();
            await().until(() -> writers.count() > 1000);
            Node old = shards.shard(SHARD).primary();
            fault.accept(old);
            await().until(() -> !shards.shard(SHARD).primary().name().equals(old.name()));
            int before = writers.count();
            await().until(() -> writers.count() > before + 1000);
            awaitComplete(shards);
            Set<Long> acknowledged = writers.acknowledged();
            LOG.info("{} rows, longest pause {} ms", acknowledged.size(), writers.longestPauseMillis());
            for (Node node : shards.shard(SHARD).nodes()) {
                // The watch may be restarting a node that was slow.
                await().ignoreExceptions()
                        .untilAsserted(() -> assertThat(rows.missing(node, acknowledged))
                                .as(node.id())
                                .isEmpty());
            }
        }
    }

    @Test
    void a_restored_primary_has_a_new_timeline_and_every_acknowledged_row(LocalShards shards) throws SQLException {
        Rows rows = new Rows(shards, SHARD, "restored");
        Node primary = shards.shard(SHARD).primary();
        try (Connection connection = shards.connect(primary)) {
            Sql.run(connection, "CREATE UNLOGGED TABLE notes AS SELECT 1 AS note");
        }
        String timeline = "SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)";
        String oldTimeline = Sql.one(shards, primary, timeline);
        Set<Long> acknowledged;
        try (Writers writers = new Writers(rows, 2)) {
            await().until(() -> writers.count() > 10);
            shards.restore(shards.shard(SHARD));
            int before = writers.count();
            await().until(() -> writers.count() > before + 10);
            acknowledged = writers.acknowledged();
        }
        assertThat(Sql.one(shards, primary, timeline)).isGreaterThan(oldTimeline);
        assertThat(Sql.one(shards, primary, "SELECT count(*) FROM notes")).isEqualTo("0");
        awaitComplete(shards);
        for (Node node : shards.shard(SHARD).nodes()) {
            await().untilAsserted(() ->
                    assertThat(rows.missing(node, acknowledged)).as(node.id()).isEmpty());
        }
    }

    @Test
    void the_standby_that_alone_has_the_last_rows_is_promoted(LocalShards shards) throws SQLException {
        Rows rows = new Rows(shards, SHARD, "last_rows");
        Node old = shards.shard(SHARD).primary();
        Node behind = shards.shard(SHARD).standbys().get(0);
        Node ahead = shards.shard(SHARD).standbys().get(1);
        shards.pause(behind);
        try (Connection connection = shards.connect(old)) {
            for (long id = 0; id < 100; id++) {
                rows.insert(connection, id);
            }
        }
        // While frozen it has received nothing; woken, it would still read what waits in its socket.
        shards.kill(behind);
        shards.kill(old);
        shards.promote(shards.shard(SHARD));
        assertThat(shards.shard(SHARD).primary().name()).isEqualTo(ahead.name());
        for (Node node : shards.shard(SHARD).nodes()) {
            await().untilAsserted(() -> assertThat(rows.on(node)).as(node.id()).hasSize(100));
        }
    }

    @Test
    void where_a_standby_cannot_be_asked_the_old_primary_is_started_again(LocalShards shards) throws SQLException {
        Rows rows = new Rows(shards, SHARD, "not_asked");
        Node old = shards.shard(SHARD).primary();
        Node lost = shards.shard(SHARD).standbys().get(0);
        shards.kill(lost);
        Tree.delete(lost.data());
        rows.insert(1);
        assertThatThrownBy(() -> shards.promote(shards.shard(SHARD)))
                .hasMessageContaining("NOT_SAFE")
                .hasMessageContaining(lost.name());
        assertThat(shards.shard(SHARD).primary().name()).isEqualTo(old.name());
        rows.insert(2);
        shards.reclone(lost);
        assertThat(rows.on(old)).containsExactly(1L, 2L);
        awaitComplete(shards);
    }

    @Test
    void standbys_that_die_are_brought_back_also_without_their_data(LocalShards shards) {
        Node killed = shards.shard(SHARD).standbys().get(0);
        Node lost = shards.shard(SHARD).standbys().get(1);
        shards.kill(killed);
        shards.kill(lost);
        Tree.delete(lost.data());
        try (FailoverWatch watch =
                shards.watch(new WatchConfig(Duration.ofMillis(100), PATIENCE, 2, Duration.ofSeconds(5)))) {
            assertThat(watch).isNotNull();
            awaitComplete(shards);
        }
    }

    /** Torture killed a primary and, while the dead one was being cloned from its successor, that one too. */
    @Test
    void a_clone_whose_primary_dies_is_given_up_and_made_from_the_next(LocalShards shards) throws SQLException {
        Rows rows = new Rows(shards, SHARD, "second_death");
        rows.insert(1);
        Node first = shards.shard(SHARD).primary();
        try (FailoverWatch watch = shards.watch(PATIENT)) {
            assertThat(watch).isNotNull();
            shards.kill(first);
            // The label is there once all is copied: what the clone still lacks is the backup's WAL.
            Path label = first.data().resolve("backup_label");
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> Files.exists(label)
                            || shards.shard(SHARD).node(first.name()).pid() > 0);
            shards.kill(shards.shard(SHARD).primary());
            // A start may take three minutes, and the clone was waited for as long.
            awaitComplete(shards);
            rows.insert(2);
            for (Node node : shards.shard(SHARD).nodes()) {
                await().untilAsserted(
                                () -> assertThat(rows.on(node)).as(node.id()).containsExactly(1L, 2L));
            }
        }
    }

    @Test
    void what_was_stopped_on_purpose_stays_stopped(LocalShards shards) {
        Node rested = shards.shard("shard-2").primary();
        Node sign = shards.shard("shard-2").standbys().get(0);
        try (FailoverWatch watch =
                shards.watch(new WatchConfig(Duration.ofMillis(50), PATIENCE, 2, Duration.ofSeconds(5)))) {
            assertThat(watch).isNotNull();
            shards.stop(rested);
            await().during(Duration.ofSeconds(1))
                    .until(() -> shards.shard("shard-2").primary().name().equals(rested.name()));
            shards.start(rested);
            shards.kill(sign);
            await().until(() -> shards.shard("shard-2").node(sign.name()).condition() == Condition.RUNNING);
        }
    }

    private static void awaitComplete(LocalShards shards) {
        await().ignoreExceptions().until(() -> {
            Shard shard = shards.shard(SHARD);
            return shard.standbys().size() == 2
                    && Sql.one(
                                    shards,
                                    shard.primary(),
                                    "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'")
                            .equals("2");
        });
    }
}
