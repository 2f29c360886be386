package io.throughline.mapstore.writer;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.localmembers.TcpProxy.Direction;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.statement.BatchReply;
import io.throughline.mapstore.statement.BatchRights;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.WriteStatement;
import io.throughline.mapstore.statement.WriterStamp;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Senders stop behind a proxy, while one healthy member watches the shard. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class StalledSendersTest {

    private static final String SHARD = "shard-1";
    private static final String MEMBER = "throughline member";
    private static final Table KV = Tables.of(GridMapConfig.withDefaults("kv", ValueFormat.TEXT, "kv", 1 << 20));

    private record Sender(FaultProxy proxy, Connection connection) {

        boolean run(String sql) throws SQLException {
            Queries.execute(connection, sql);
            return true;
        }

        <T> Future<T> stall(Direction direction, long afterBytes, Callable<T> work) {
            proxy.stallAfter(direction, afterBytes);
            Future<T> result = inBackground(work);
            await().until(() -> proxy.hasStalled() || result.isDone());
            return result;
        }
    }

    private final List<Sender> senders = new ArrayList<>();
    private GridDatabase database;
    private EmbeddedGrid grid;

    @BeforeAll
    void start(GridDatabase gridDatabase) {
        database = gridDatabase;
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + "write: {timeout: 60s}\n");
        grid.kv().set(grid.keyOn(grid.member(0), SHARD), "the member has registered");
    }

    @AfterEach
    void closeSenders() throws IOException, SQLException {
        for (Sender sender : senders) {
            sender.proxy().close();
            sender.connection().abort(Runnable::run);
        }
        senders.clear();
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    private Sender sender(String name) throws IOException, SQLException {
        return sender(name, database.config().database().credentials());
    }

    /** Neither its own timeout nor TCP's ends this sender's session. */
    private Sender sender(String name, Credentials role) throws IOException, SQLException {
        Node primary = database.shards().shard(SHARD).primary();
        FaultProxy proxy = FaultProxy.to(() -> new InetSocketAddress(primary.host(), primary.port()));
        Map<String, List<String>> hosts = new TreeMap<>(database.hosts());
        hosts.put(SHARD, List.of(proxy.address()));
        GridConfig config = database.config(database.yaml(hosts) + database.maps());
        Connection connection = new ShardConnections(database.name(), role, config.connections(), name)
                .primaryOf(config.shards().get(0))
                .getConnection();
        connection.setNetworkTimeout(Runnable::run, 0);
        Sender sender = new Sender(proxy, connection);
        senders.add(sender);
        sender.run("SET tcp_user_timeout = 0");
        return sender;
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Daemons.start("sender", task);
        return task;
    }

    private static WriterStamp register(Sender sender) throws SQLException {
        WriterStamp stamp = new WriterStamp(UUID.randomUUID(), 0);
        WriterSql.register(sender.connection(), stamp.member(), "writer");
        return stamp;
    }

    private static BatchReply write(Sender sender, WriterStamp stamp, String key) throws SQLException {
        RowWrite row = new RowWrite(RowAddress.of(Verb.PUT, KV, key, 0, SHARD), new ColumnValue("old", 3), null);
        return WriteStatement.of(List.of(row), CommitGuard.STANDBYS, Duration.ofMinutes(1), BatchRights.ALL)
                .execute(sender.connection(), stamp);
    }

    /** The timeout is shorter than the time after which a session is ended without a waiter. */
    private void awaitLock(String sql) {
        database.execute(SHARD, "SET lock_timeout = '40s'; " + sql);
    }

    @Test
    void a_member_that_stops_at_any_byte_of_a_batch_is_fenced_and_overwrites_nothing() throws Exception {
        Sender healthy = sender(MEMBER);
        WriterStamp fencer = register(healthy);
        ByteArrayOutputStream traffic = healthy.proxy().record();
        write(healthy, fencer, "measured");
        List<String> keys = grid.keysOn(grid.member(0), SHARD, "stalled", 16);
        int stretch = traffic.size() / keys.size();
        Random random = new Random(5);
        List<UUID> stalled = new ArrayList<>();
        List<Future<BatchReply>> batches = new ArrayList<>();
        for (String key : keys) {
            Sender sender = sender(MEMBER);
            WriterStamp stamp = register(sender);
            int bytes = stalled.size() * stretch + random.nextInt(stretch);
            batches.add(sender.stall(Direction.TO_SERVER, bytes, () -> write(sender, stamp, key)));
            stalled.add(stamp.member());
        }

        await().atMost(Duration.ofSeconds(40))
                .ignoreExceptions()
                .until(() ->
                        healthy.run("ROLLBACK") && WriterSql.fence(healthy.connection(), fencer.member(), stalled));
        keys.forEach(key -> grid.kv().set(key, "new"));

        senders.forEach(sender -> sender.proxy().resume());
        await().until(() -> batches.stream().allMatch(Future::isDone));
        assertThat(database.query(SHARD, "SELECT value FROM kv.entries WHERE key ^@ 'stalled'"))
                .hasSameSizeAs(keys)
                .containsOnly("new");
    }

    @Test
    void a_client_that_stops_reading_a_large_answer_gives_up_its_row() throws Exception {
        String key = grid.keyOn(grid.member(0), SHARD);
        grid.kv().set(key, "first");
        Sender client = sender("throughline resilient client");
        Future<Boolean> write = client.stall(
                Direction.TO_CLIENT,
                100_000,
                () -> client.run("UPDATE kv.entries SET value = 'old' WHERE key = '" + key
                        + "'; SELECT repeat('x', 100000) FROM generate_series(1, 1000)"));

        grid.kv().set(key, "new");

        client.proxy().resume();
        assertThatThrownBy(write::get).hasCauseInstanceOf(SQLException.class);
    }

    @Test
    void a_mover_of_another_role_that_stops_within_a_round_trip_gives_up_its_table_lock() throws Exception {
        Sender mover = sender(
                "throughline mover " + UUID.randomUUID(),
                SchemaMigration.ownerOf(database.config(), null).credentials());
        mover.run("SET idle_in_transaction_session_timeout = '2s'");
        Future<Boolean> step = mover.stall(
                Direction.TO_SERVER,
                5_000,
                () -> mover.run(
                        "BEGIN; LOCK throughline.writer IN EXCLUSIVE MODE; SELECT '" + "x".repeat(10_000) + "'"));
        await().until(() -> step.isDone()
                || database.sum(
                                "SELECT count(*) FROM pg_locks WHERE relation = 'throughline.writer'::regclass AND mode = 'ExclusiveLock' AND granted")
                        > 0);

        grid.kv().set(grid.keyOn(grid.member(0), SHARD), "new");

        mover.proxy().resume();
        assertThatThrownBy(step::get).hasCauseInstanceOf(SQLException.class);
    }

    @Test
    void a_users_session_a_commit_and_a_sender_that_holds_up_nobody_outlast_a_stalled_sender() throws Exception {
        Sender user = sender("throughline member portal");
        user.run("BEGIN; SELECT pg_advisory_xact_lock(1)");
        Sender slow = sender(MEMBER);
        slow.run("BEGIN; SELECT pg_advisory_xact_lock(2)");
        Sender committing = sender(MEMBER);
        WriterStamp stamp = register(committing);
        Sender behindUser = sender(MEMBER);
        Sender behindCommit = sender(MEMBER);
        committing.run("SELECT pg_advisory_lock(3)");
        Future<Boolean> afterUser = inBackground(() -> behindUser.run("SELECT pg_advisory_xact_lock(1)"));
        Future<Boolean> afterCommit = inBackground(() -> behindCommit.run("SELECT pg_advisory_xact_lock(3)"));
        Future<Boolean> commit;
        database.standbyNames(SHARD, "nobody");
        try {
            commit = inBackground(() -> committing.run(
                    "UPDATE throughline.writer SET fenced = true WHERE member = '" + stamp.member() + "'"));
            await().until(() -> database.sum(
                            "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND strpos(query, '"
                                    + stamp.member() + "') > 0")
                    > 0);

            sender(MEMBER).run("BEGIN; SELECT pg_advisory_xact_lock(4)");
            awaitLock("SELECT pg_advisory_xact_lock(4)");

            assertThat(commit.isDone()).isFalse();
        } finally {
            database.restoreStandbyNames(SHARD);
        }
        assertThat(resultOf(commit)).isTrue();
        committing.run("SELECT pg_advisory_unlock(3)");
        user.run("COMMIT");
        slow.run("COMMIT");
        assertThat(List.of(resultOf(afterUser), resultOf(afterCommit))).containsOnly(true);
    }
}
