package io.throughline.mapstore.batch;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.statement.LoadStatement;
import io.throughline.mapstore.statement.PrimaryPosition;
import io.throughline.mapstore.statement.StandbyLoadStatement;
import io.throughline.mapstore.statement.WriterStamp;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A miss is answered by a standby, with what the primary would have answered. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RefillsTest {

    private static final String SHARD = "shard-1";
    private static final int CLIENTS = 4;
    private static final String NO_ANSWER = "no answer";
    private static final StandbyLoadStatement KV =
            new StandbyLoadStatement(Tables.of(GridMapConfig.withDefaults("kv", ValueFormat.TEXT, "kv", 100)));

    private GridDatabase database;
    private EmbeddedGrid grid;
    private List<String> keys;
    private String key;
    private WriterStamp stamp;

    @BeforeAll
    void start(GridDatabase gridDatabase) {
        database = gridDatabase;
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + "read: {from: standby}\n");
        keys = grid.keysOn(grid.member(0), SHARD, "refilled-", 2 * CLIENTS);
        key = keys.get(0);
        UUID member = grid.member(0).getLocalEndpoint().getUuid();
        grid.kv().set(key, "registers the member");
        stamp = new WriterStamp(
                member,
                Long.parseLong(
                        database.query(SHARD, "SELECT epoch FROM throughline.writer WHERE member = '" + member + "'")
                                .get(0)));
    }

    @BeforeEach
    void await_standbys() {
        keys.forEach(each -> grid.kv().set(each, "first"));
        awaitAnswerOfStandby();
    }

    @AfterEach
    void resume_replay() {
        standbys().forEach(standby -> replay(standby, "resume"));
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    private List<Node> standbys() {
        return database.shards().shard(SHARD).standbys();
    }

    private void replay(Node standby, String order) {
        database.query(standby, "SELECT pg_wal_replay_" + order + "()");
    }

    private @Nullable String load(String of) {
        grid.kv().evict(of);
        return grid.kv().get(of);
    }

    private double count(String metric) {
        Counter counter = grid.meters().get(metric).tag("shard", SHARD).counter();
        return counter.count();
    }

    private void awaitAnswerOfStandby() {
        await().until(() -> {
            double before = count("throughline.standby.loads");
            load(key);
            return count("throughline.standby.loads") > before;
        });
    }

    /** The member's connections over which a row was read last, later than given. */
    private long readers(Node node, String since) {
        return database.query(node, """
                SELECT pid FROM pg_stat_activity
                WHERE application_name = 'throughline member' AND datname = current_database()
                AND query LIKE '%LATERAL%' AND query_start > '""" + since + "'").size();
    }

    @Test
    void the_rows_come_from_the_standbys_and_the_primary_reads_none() {
        await().untilAsserted(() -> {
            String now = database.query(SHARD, "SELECT clock_timestamp()").get(0);
            keys.forEach(each -> assertThat(load(each)).isEqualTo("first"));
            assertThat(standbys())
                    .allSatisfy(standby -> assertThat(readers(standby, now)).isPositive());
            assertThat(readers(database.shards().shard(SHARD).primary(), now)).isZero();
        });
    }

    /** On Amazon Aurora they raise errors. */
    @Test
    void the_primary_reads_where_its_wal_functions_fail() {
        database.execute(SHARD, "REVOKE EXECUTE ON FUNCTION pg_current_wal_flush_lsn FROM PUBLIC");
        try {
            keys.forEach(each -> assertThat(load(each)).isEqualTo("first"));
        } finally {
            database.execute(SHARD, "GRANT EXECUTE ON FUNCTION pg_current_wal_flush_lsn TO PUBLIC");
        }
    }

    @Test
    void a_standby_that_does_not_replay_serves_nothing_outdated_and_serves_again_later() {
        standbys().forEach(standby -> replay(standby, "pause"));
        double refusals = count("throughline.standby.refusals");
        for (int put = 0; put < 20; put++) {
            grid.kv().set(key, "put-" + put);
            assertThat(load(key)).isEqualTo("put-" + put);
        }
        assertThat(count("throughline.standby.refusals")).isGreaterThan(refusals);
        assertThat(grid.meters()
                        .get("throughline.standby.lag")
                        .tag("shard", SHARD)
                        .summary()
                        .max())
                .isPositive();

        standbys().forEach(standby -> replay(standby, "resume"));
        awaitAnswerOfStandby();
        assertThat(load(key)).isEqualTo("put-19");
    }

    @Test
    void reads_go_on_from_the_primary_while_standbys_are_stopped_or_hang() {
        List<Node> standbys = standbys();
        database.shards().stop(standbys.get(0));
        try {
            grid.kv().set(key, "on two");
            assertThat(load(key)).isEqualTo("on two");
            database.shards().pause(standbys.get(1));
            for (String each : keys) {
                assertThat(load(each)).isEqualTo(each.equals(key) ? "on two" : "first");
            }
        } finally {
            database.shards().resume(standbys.get(1));
            database.shards().start(standbys.get(0));
        }
        awaitAnswerOfStandby();
    }

    /** Standbys show it while the primary doesn't: a later read, of the primary, would see the value before it return. */
    @Test
    void a_commit_that_waits_for_standbys_is_not_read_from_them() {
        whileItWaits("UPDATE kv.entries SET value = 'waits' WHERE key = '" + key + "'", List.of("waits"));
        assertThat(load(key)).isEqualTo("waits");
    }

    /** Of a deleted row nothing is left that would tell who has deleted it. */
    @Test
    void a_delete_that_waits_for_standbys_is_not_read_from_them() {
        whileItWaits("DELETE FROM kv.entries WHERE key = '" + key + "'", List.of());
        assertThat(load(key)).isNull();
    }

    /** What a savepoint or a block with an exception handler writes has a transaction number of its own, which the primary lists nowhere. */
    @Test
    void a_subtransaction_whose_commit_waits_for_standbys_is_not_read_from_them() {
        String update = "DO $$ BEGIN UPDATE kv.entries SET value = 'waits' WHERE key = '" + key
                + "'; EXCEPTION WHEN division_by_zero THEN NULL; END $$";
        String shown = "SELECT value FROM kv.entries WHERE key = '" + key + "'";
        database.whileItWaits(SHARD, update, shown, List.of("waits"), () -> {
            database.execute(SHARD, "BEGIN; SELECT pg_current_xact_id(); ROLLBACK"); // begun later, and ended already
            for (int read = 0; read < 5; read++) {
                assertThat(load(key)).isEqualTo("first");
            }
        });
        assertThat(load(key)).isEqualTo("waits");
    }

    private void whileItWaits(String sql, List<String> onStandbys) {
        String shown = "SELECT value FROM kv.entries WHERE key = '" + key + "'";
        database.whileItWaits(SHARD, sql, shown, onStandbys, () -> {
            for (int read = 0; read < 5; read++) {
                assertThat(load(key)).isEqualTo("first");
            }
        });
    }

    /** One that received more of the old timeline than its new primary had can be ahead of that, and lack its rows. */
    @Test
    void a_standby_on_another_timeline_does_not_answer() throws SQLException {
        try (Connection primary = database.connect(SHARD);
                Connection standby = database.connect(standbys().get(0))) {
            PrimaryPosition position = requireNonNull(PrimaryPosition.of(primary));
            await().until(() ->
                    KV.execute(standby, position, stamp, rowKeys(), 100).fresh());
            PrimaryPosition promoted = new PrimaryPosition(position.log(), position.timeline() + 1, position.oldest());
            assertThat(KV.execute(standby, promoted, stamp, rowKeys(), 100).fresh())
                    .isFalse();
        }
    }

    @Test
    void what_a_standby_reads_for_a_fenced_member_is_not_valid() throws SQLException {
        WriterStamp fenced = new WriterStamp(UUID.randomUUID(), 0);
        try (Connection primary = database.connect(SHARD);
                Connection standby = database.connect(standbys().get(0))) {
            PrimaryPosition before = requireNonNull(PrimaryPosition.of(primary));
            database.execute(
                    SHARD, "INSERT INTO throughline.writer (member, fenced) VALUES ('" + fenced.member() + "', true)");
            await().until(() -> KV.execute(standby, requireNonNull(PrimaryPosition.of(primary)), stamp, rowKeys(), 100)
                    .fresh());
            assertThat(KV.execute(standby, before, fenced, rowKeys(), 100)
                            .rows()
                            .valid(fenced))
                    .isFalse();
        }
    }

    @Test
    void after_a_failover_nothing_outdated_is_read_and_standbys_answer_again() {
        keys.forEach(each -> grid.kv().set(each, "before"));
        database.shards().promote(database.shards().shard(SHARD));
        assertThat(keys).allSatisfy(each -> assertThat(load(each)).isEqualTo("before"));
        grid.kv().set(key, "after");
        assertThat(load(key)).isEqualTo("after");
        awaitAnswerOfStandby();
    }

    /** Each client has keys of its own, and so knows what a read of them must find. Standbys stop replaying and go on, at random. */
    @Test
    void every_read_finds_the_last_acknowledged_write_whatever_the_standbys_do() throws Exception {
        Random random = new Random(5);
        AtomicBoolean ended = new AtomicBoolean();
        double before = count("throughline.standby.loads");
        List<CompletableFuture<Void>> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            List<String> own = keys.subList(2 * client, 2 * client + 2);
            Random choices = new Random(random.nextLong());
            clients.add(CompletableFuture.runAsync(
                    () -> writeAndRead(own, choices, ended), task -> new Thread(task).start()));
        }
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(4);
        while (System.nanoTime() < end && clients.stream().noneMatch(CompletableFuture::isDone)) {
            Node standby = standbys().get(random.nextInt(2));
            replay(standby, random.nextInt(3) == 0 ? "pause" : "resume");
            TimeUnit.MILLISECONDS.sleep(random.nextInt(100));
        }
        ended.set(true);
        for (CompletableFuture<Void> client : clients) {
            resultOf(client);
        }
        assertThat(count("throughline.standby.loads")).isGreaterThan(before);
    }

    /** Half of the writes go past the cache, as those of a resilient client that fell back. */
    private void writeAndRead(List<String> own, Random choices, AtomicBoolean ended) {
        try (Connection direct = database.connect(SHARD);
                Connection standby = database.connect(standbys().get(choices.nextInt(2)));
                PreparedStatement update = direct.prepareStatement("UPDATE kv.entries SET value = ? WHERE key = ?")) {
            for (int write = 0; !ended.get(); write++) {
                String written = own.get(choices.nextInt(own.size()));
                String value = "write-" + write;
                if (choices.nextInt(10) == 0) {
                    grid.kv().set(written, value);
                } else {
                    update.setString(1, value);
                    update.setString(2, written);
                    update.execute();
                    assertThat(readAtOnce(direct, standby, written)).isIn(value, NO_ANSWER);
                }
                if (choices.nextInt(10) == 0) {
                    assertThat(load(written)).as(written).isEqualTo(value);
                }
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private List<Key> rowKeys() {
        return keys.stream().map(KeyType.text()::fromColumn).toList();
    }

    /** Before the standby has had time to replay the write, as no load can be after an eviction. */
    private @Nullable Object readAtOnce(Connection primary, Connection standby, String written) throws SQLException {
        Key row = KeyType.text().fromColumn(written);
        LoadStatement.Reply rows = KV.execute(
                        standby, requireNonNull(PrimaryPosition.of(primary)), stamp, List.of(row), 100)
                .rows();
        return rows.valid(stamp) ? rows.columns().getOrDefault(row, NO_ANSWER) : NO_ANSWER;
    }
}
