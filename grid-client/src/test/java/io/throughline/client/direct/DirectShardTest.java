package io.throughline.client.direct;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.FaultProxy.Held;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.row.ValueType;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.DirectWrite;
import io.throughline.mapstore.table.DirectWrite.Kind;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client's own writes to a shard, against its rows. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DirectShardTest {

    private static final String SHARD = "shard-1";

    private final AtomicLong ids = new AtomicLong(100);
    private GridDatabase database;
    private GridConfig config;
    private DirectShard shard;

    @BeforeAll
    void open(GridDatabase gridDatabase) {
        database = gridDatabase;
        SchemaMigration.migrate(database.config());
        config = patientConfigOver(database.hosts());
        shard = shard(config);
    }

    @AfterAll
    void close() {
        shard.close();
    }

    private static DirectShard shard(GridConfig config) {
        return new DirectShard(config, config.shards().get(0), new SimpleMeterRegistry());
    }

    private DirectWrite write(Kind kind, String map, String key, @Nullable Object value, @Nullable Object expected) {
        return new DirectWrite(
                kind,
                RowAddress.of(kind.verb(), Tables.of(config.map(map).orElseThrow()), key, 2, SHARD),
                column(value),
                column(expected),
                ids.addAndGet(2) + (kind.conditional() ? 1 : 0));
    }

    private static @Nullable ColumnValue column(@Nullable Object value) {
        return value == null ? null : new ColumnValue(value, 1);
    }

    private DirectOutcome put(String key, String value) {
        return run(write(Kind.PUT, "kv", key, value, null), null, sending());
    }

    private @Nullable Object read(DirectShard from, String map, String key) {
        Table table = Tables.of(config.map(map).orElseThrow());
        QueuedTurns turns = new QueuedTurns();
        var found = new DirectRead(RowAddress.of(Verb.LOAD, table, key, 2, SHARD), from.reads(table))
                .start(sending(), turns);
        turns.run();
        return Objects.requireNonNull(found).join().value();
    }

    private String row(String columns, String key) {
        return String.join(
                "", database.query(SHARD, "SELECT " + columns + " FROM kv.entries WHERE key = '" + key + "'"));
    }

    @Test
    void every_kind_of_write_in_every_format() {
        Map<String, List<Object>> values = Map.of(
                "kv", List.of("eins", "zwei"),
                "documents", List.of("{ \"a\" :1}", "{\"a\":1}"),
                "blobs", List.of("x".getBytes(StandardCharsets.UTF_8), new byte[0]));
        values.forEach((map, two) -> {
            assertThat(run(write(Kind.PUT_IF_ABSENT, map, "k", two.get(0), null), null, sending()))
                    .isEqualTo(DirectOutcome.APPLIED);
            DirectOutcome there = run(write(Kind.PUT_IF_ABSENT, map, "k", two.get(1), null), null, sending());
            assertThat(there.applied()).isFalse();
            ValueType type = ValueType.of(config.map(map).orElseThrow().valueFormat());
            assertThat(there.current()).isEqualTo(type.fromColumn(two.get(0)));
            assertThat(run(write(Kind.REPLACE, map, "k", two.get(0), two.get(1)), null, sending())
                            .applied())
                    .isFalse();
            assertThat(run(write(Kind.REPLACE, map, "k", two.get(1), two.get(0)), null, sending())
                            .applied())
                    .isTrue();
            assertThat(read(shard, map, "k")).isEqualTo(type.fromColumn(two.get(1)));
            run(write(Kind.PUT, map, "k", two.get(0), null), null, sending());
            assertThat(read(shard, map, "k")).isEqualTo(type.fromColumn(two.get(0)));
            run(write(Kind.REMOVE, map, "k", null, null), null, sending());
            assertThat(read(shard, map, "k")).isNull();
            assertThat(run(write(Kind.REPLACE, map, "k", two.get(1), two.get(0)), null, sending())
                            .applied())
                    .isFalse();
            assertThat(run(write(Kind.PUT_IF_ABSENT, map, "k", two.get(1), null), null, sending())
                            .applied())
                    .isTrue();
        });
        assertThat(config.map("blobs").orElseThrow().valueFormat()).isEqualTo(ValueFormat.BINARY);
    }

    @Test
    void an_attempt_that_landed_is_the_fallback_and_no_copy_of_it_lands_again() {
        Attempt attempt = new Attempt(shard.now() + 250, 77);
        database.execute(
                SHARD,
                "INSERT INTO kv.entries VALUES ('landed', 2, 'mine', -" + attempt.deadline() + ", '{77,1}', now())");
        database.execute(SHARD, "UPDATE kv.entries SET value = 'built upon it' WHERE key = 'landed'");
        DirectWrite fallback = new DirectWrite(
                Kind.PUT,
                RowAddress.of(Verb.PUT, Tables.of(config.map("kv").orElseThrow()), "landed", 2, SHARD),
                new ColumnValue("mine", 4),
                null,
                77);
        assertThat(run(fallback, sent(attempt), sending())).isEqualTo(DirectOutcome.APPLIED);
        assertThat(row("value", "landed")).isEqualTo("built upon it");
        assertThat(row("not_before >= " + attempt.deadline(), "landed")).isEqualTo("t");
    }

    @Test
    void a_condition_that_fails_for_a_fallback_keeps_its_attempt_out_for_good() {
        Attempt attempt = new Attempt(shard.now() + 250, 78);
        DirectOutcome outcome = run(write(Kind.REPLACE, "kv", "sealed", "b", "a"), sent(attempt), sending());
        assertThat(outcome.applied()).isFalse();
        assertThat(row("not_before >= " + attempt.deadline() + " AND value IS NULL", "sealed"))
                .isEqualTo("t");
    }

    @Test
    void a_deadline_ahead_of_the_clock_is_overtaken_and_one_too_far_ahead_is_named() {
        put("ahead", "v");
        database.execute(
                SHARD,
                "UPDATE kv.entries SET not_before = " + (System.currentTimeMillis() + 30_000) + " WHERE key = 'ahead'");
        put("ahead", "w");
        assertThat(row("value", "ahead")).isEqualTo("w");
        database.execute(
                SHARD,
                "UPDATE kv.entries SET not_before = " + (System.currentTimeMillis() + 100_000)
                        + " WHERE key = 'ahead'");
        assertThatThrownBy(() -> put("ahead", "x"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("CLOCK_SKEW")
                .hasMessageContaining("attempts.max-clock-skew");
    }

    /** It landed, and four others have pushed it out of the row's memory before its fallback came. */
    @Test
    void an_operation_that_the_row_may_have_forgotten_is_not_written_again() {
        DirectOutcome first = run(write(Kind.PUT, "kv", "forgotten", "mine", null), null, sending());
        assertThat(first.applied()).isTrue();
        DirectWrite mine = write(Kind.PUT, "kv", "forgotten", "mine", null);
        SentAttempt attempt = new SentAttempt(new Attempt(shard.now() + 250, mine.id()), shard.now() - 200);
        for (int number = 0; number < 4; number++) {
            String before = number == 0 ? "mine" : "built " + (number - 1);
            assertThat(run(write(Kind.REPLACE, "kv", "forgotten", "built " + number, before), null, sending())
                            .applied())
                    .isTrue();
        }
        assertThatThrownBy(() -> run(mine, attempt, sending()))
                .isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("than it remembers");
        assertThat(row("value", "forgotten")).isEqualTo("built 3");
        for (int number = 0; number < 4; number++) {
            put("forgotten", "put " + number);
        }
        assertThat(run(mine, attempt, sending()))
                .as("overwritten: it counts as written before the next put")
                .isEqualTo(DirectOutcome.APPLIED);
        assertThat(row("value", "forgotten")).isEqualTo("put 3");
    }

    /** One refusal must not poison the connection for whoever has it next. */
    @Test
    void a_connection_that_postgresql_refused_a_row_on_serves_the_next_read() {
        put("refused", "before");
        database.execute(SHARD, "REVOKE UPDATE ON kv.entries FROM throughline");
        assertThatThrownBy(() -> put("refused", "after"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("DATABASE_REFUSED");
        database.execute(SHARD, "GRANT UPDATE ON kv.entries TO throughline");
        assertThat(read(shard, "kv", "refused")).isEqualTo("before");
        put("refused", "after");
        assertThat(row("value", "refused")).isEqualTo("after");
    }

    @Test
    void a_row_that_breaks_a_deferred_constraint_is_refused() {
        database.execute(SHARD, """
                CREATE FUNCTION kv.too_late() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''too late''; END';
                CREATE CONSTRAINT TRIGGER too_late AFTER INSERT ON kv.entries INITIALLY DEFERRED
                FOR EACH ROW WHEN (new.key = 'deferred') EXECUTE FUNCTION kv.too_late()""");

        assertThatThrownBy(() -> put("deferred", "v"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("too late");
    }

    private Sending sending() {
        return new Sending(PATIENCE);
    }

    /** A write reads its clock at its start, which is number 0, and before each try. */
    private static Sending sending(Duration timeout, LongUnaryOperator nanosAtTry) {
        AtomicLong tries = new AtomicLong();
        return new Sending(timeout, false, () -> nanosAtTry.applyAsLong(tries.getAndIncrement()));
    }

    /** As after a failover to a machine whose clock is not the old one's. */
    @ParameterizedTest
    @ValueSource(longs = {-60_000, 59_000})
    void an_attempt_whose_deadline_is_a_minute_off_is_fallen_back_on_all_the_same(long off) {
        Attempt attempt = new Attempt(shard.now() + off, off > 0 ? 80 : 78);
        DirectWrite fallback = new DirectWrite(
                Kind.PUT,
                RowAddress.of(Verb.PUT, Tables.of(config.map("kv").orElseThrow()), "a-minute-off", 2, SHARD),
                new ColumnValue("mine", 4),
                null,
                off > 0 ? 80 : 78);
        assertThat(run(fallback, sent(attempt), sending()).applied()).isTrue();
        assertThat(row("not_before > " + attempt.deadline(), "a-minute-off")).isEqualTo("t");
        put("a-minute-off", "another");
        assertThat(row("value", "a-minute-off")).isEqualTo("another");
    }

    @Test
    void what_was_called_off_before_it_was_sent_never_is() {
        Sending sending = sending();
        assertThat(sending.callOff()).isTrue();
        assertThat(run(write(Kind.PUT, "kv", "off", "v", null), null, sending)).isEqualTo(DirectOutcome.CALLED_OFF);
        assertThat(row("key", "off")).isEmpty();
    }

    @Test
    void without_replication_a_direct_write_is_refused() {
        put("guard", "before");
        database.standbyNames(SHARD, "");
        try {
            assertThatThrownBy(() -> put("guard", "alone"))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("NOT_REPLICATED");
            assertThat(row("value", "guard")).isEqualTo("before");
        } finally {
            database.restoreStandbyNames(SHARD);
        }
        assertThat(put("guard", "again")).isEqualTo(DirectOutcome.APPLIED);
    }

    /** While the standbys are restarted, say: a pause, and no error. */
    @Test
    void a_row_whose_commit_waits_for_the_standbys_is_waited_for() throws Exception {
        put("paused", "before");
        List<Node> standbys = database.shards().shard(SHARD).standbys();
        standbys.forEach(database.shards()::pause);
        // A put of the same client would wait in its queue, and never meet the lock.
        try (DirectShard other = shard(config)) {
            CompletableFuture<DirectOutcome> first = CompletableFuture.supplyAsync(() -> put("paused", "first"));
            await().until(() -> !database.query(SHARD, "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
                    .isEmpty());
            DirectWrite write = write(Kind.PUT, "kv", "paused", "second", null);
            // Each try outlasts a third of the timeout, after which any other lock would fail the write.
            Sending sending = sending(ShardPool.LOCK_WAIT, number -> {
                if (number == 5) {
                    standbys.forEach(database.shards()::resume);
                    first.join();
                }
                return 0;
            });

            assertThat(resultOf(new DirectOperation(write, other).start(null, sending)))
                    .isEqualTo(DirectOutcome.APPLIED);
            assertThat(first).isCompletedWithValue(DirectOutcome.APPLIED);
        } finally {
            standbys.forEach(database.shards()::resume);
        }
    }

    /** PostgreSQL calls it a success, with a warning. */
    @Test
    void a_commit_whose_wait_was_cancelled_is_not_acknowledged() {
        put("cancelled", "before");
        List<Node> standbys = database.shards().shard(SHARD).standbys();
        standbys.forEach(database.shards()::pause);
        try {
            CompletableFuture<DirectOutcome> late = CompletableFuture.supplyAsync(() -> put("cancelled", "after"));
            await().until(() -> database.query(SHARD, """
                            SELECT pg_cancel_backend(pid) FROM pg_stat_activity
                            WHERE application_name = 'throughline resilient client' AND wait_event = 'SyncRep'
                            """).contains("t"));
            assertThatThrownBy(late::join)
                    .hasCauseInstanceOf(UnknownOutcomeException.class)
                    .hasMessageContaining("no standby has confirmed it");
        } finally {
            standbys.forEach(database.shards()::resume);
        }
    }

    /** Point 5 of the promise: whatever was acknowledged after a lost copy stays. */
    @Test
    void a_lost_copy_that_is_delivered_late_overwrites_nothing() throws Exception {
        try (FaultProxy proxy = FaultProxy.to(this::primary)) {
            Map<String, List<String>> hosts = new TreeMap<>(database.hosts());
            hosts.put(SHARD, List.of(proxy.address()));
            try (DirectShard far = shard(configOver(hosts))) {
                DirectWrite before = write(Kind.PUT, "kv", "late", "before", null);
                new DirectOperation(before, far).run(null, sending());
                for (Kind kind : new Kind[] {Kind.PUT, Kind.REMOVE}) {
                    lateCopy(proxy, far, kind);
                }
            }
        }
    }

    private void lateCopy(FaultProxy proxy, DirectShard far, Kind kind) throws Exception {
        put("late", "built upon");
        Held held = proxy.holdToServer();
        new DirectOperation(write(kind, "kv", "late", kind == Kind.PUT ? "A" : null, null), far).run(null, sending());
        assertThat(held.hasBytes()).isTrue();
        assertThat(row("coalesce(value, 'none')", "late")).isEqualTo(kind == Kind.PUT ? "A" : "none");
        database.execute(SHARD, "UPDATE kv.entries SET value = 'plain put of B' WHERE key = 'late'");
        // Out of the memory of the last four operations, so that the deadline alone is left to refuse the copy.
        database.execute(SHARD, "UPDATE kv.entries SET attempts = '{1,1,2,1,3,1,4,1}' WHERE key = 'late'");
        held.deliver();
        await().until(held::answered);
        assertThat(row("value", "late")).isEqualTo("plain put of B");
    }

    private static SentAttempt sent(Attempt attempt) {
        return new SentAttempt(attempt, attempt.deadline() - 250);
    }

    private GridConfig configOver(Map<String, List<String>> hosts) {
        return database.config(database.yaml(hosts) + database.maps()
                + "connections: {socket-timeout: 1s, connect-timeout: 1s}\nfallback: {direct-timeout: 4s}\n");
    }

    /** A write tries again after the connect timeout, so that one can be short. */
    private GridConfig patientConfigOver(Map<String, List<String>> hosts) {
        return database.config(database.yaml(hosts) + database.maps() + """
                connections: {socket-timeout: 9m, connect-timeout: 1s}
                read: {timeout: 10m}
                write: {timeout: 10m}
                fallback: {direct-timeout: 10m}
                """);
    }

    private InetSocketAddress primary() {
        var node = database.shards().shard(SHARD).primary();
        return new InetSocketAddress(node.host(), node.port());
    }

    @Test
    void swapped_hosts_are_noticed_before_a_row_goes_astray() {
        Map<String, List<String>> hosts = new TreeMap<>(database.hosts());
        List<String> first = hosts.get(SHARD);
        hosts.put(SHARD, hosts.get("shard-2"));
        hosts.put("shard-2", first);
        try (DirectShard astray = shard(patientConfigOver(hosts))) {
            await().untilAsserted(() ->
                    assertThatThrownBy(() -> astray.connect().close()).hasStackTraceContaining("lead to"));
            Sending oneTry = sending(Duration.ofNanos(2), number -> number);

            assertThatThrownBy(() ->
                            new DirectOperation(write(Kind.PUT, "kv", "astray", "v", null), astray).run(null, oneTry))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("the hosts of shard-1 lead to shard-2");
        }
    }

    private DirectOutcome run(DirectWrite write, @Nullable SentAttempt attempt, Sending sending) {
        return new DirectOperation(write, shard).run(attempt, sending);
    }
}
