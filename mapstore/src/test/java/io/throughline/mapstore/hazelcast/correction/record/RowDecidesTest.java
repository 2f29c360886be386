package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import com.hazelcast.query.Predicates;
import com.hazelcast.transaction.HazelcastXAResource;
import com.hazelcast.transaction.TransactionalMap;
import com.hazelcast.transaction.impl.xa.SerializableXID;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.throughline.mapstore.XaResources;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that depend on a value meet a program that writes by SQL. Each value is a counter. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class RowDecidesTest {

    private static final String TABLES = """
            CREATE TABLE rows (id text PRIMARY KEY, n integer CHECK (n < 1000000));
            CREATE TABLE records (LIKE rows INCLUDING ALL);
            CREATE FUNCTION end_session() RETURNS trigger SECURITY DEFINER LANGUAGE plpgsql
                AS 'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(60); END';
            CREATE TRIGGER ends AFTER UPDATE ON records FOR EACH ROW WHEN (NEW.n = 7777) EXECUTE FUNCTION end_session();
            CREATE TRIGGER same BEFORE UPDATE ON rows FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()""";

    private static final String MAPS = Shop.map("rows", "whole-map-calls: stored")
            + Shop.map("records", "value-format: columns", "whole-map-calls: memory") + """
              kept: {value-format: text, outside-writes: seen-at-once, keep-for: 1h}
              expiring: {value-format: binary, entry-ttl: row}
              texts: {value-format: text, entry-ttl: row}
              "shared*": {schema: shared, value-format: json}
              plain: {value-format: text, semantics: plain}
              objects: {value-format: any}
            partitions: 4
            write: {timeout: 90s, queue-limit: 8, batch-limit: 8}
            """;

    enum Kind {
        ROWS,
        RECORDS,
        KEPT,
        EXPIRING,
        SHARED,
        PLAIN,
        /** The map of a new grid. */
        KV;

        String map() {
            return name().toLowerCase(Locale.ROOT);
        }

        Object value(String key, int n) {
            return switch (this) {
                case ROWS -> Shop.json("{'id':'" + key + "','n':" + n + "}");
                case RECORDS ->
                    GenericRecordBuilder.compact("records")
                            .setString("id", key)
                            .setNullableInt32("n", n)
                            .build();
                case KEPT, PLAIN, KV -> "" + n;
                case EXPIRING -> ("" + n).getBytes(StandardCharsets.UTF_8);
                case SHARED -> Shop.json("" + n);
            };
        }

        Object plusOne(String key, Object value) {
            return value(key, number(value) + 1);
        }

        /** Fills in the table, its key, its counter as a number, its value's column, and the cast of a number to that. */
        String sql(String text) {
            return switch (this) {
                case ROWS, RECORDS -> text.formatted("shop." + map(), "id", "n", "n", "");
                case KEPT, PLAIN, KV -> text.formatted(map() + ".entries", "key", "value::int", "value", "");
                case EXPIRING ->
                    text.formatted("expiring.entries", "key", "encode(value, 'escape')::int", "value", "::text::bytea");
                case SHARED -> text.formatted("shared.entries", "key", "value::text::int", "value", "::text::json");
            };
        }
    }

    private record AddOne(Kind kind) implements EntryProcessor<String, Object, Integer> {
        @Override
        public Integer process(Map.Entry<String, Object> entry) {
            meanwhile.accept(entry.getKey());
            entry.setValue(kind.plusOne(entry.getKey(), entry.getValue()));
            return number(entry.getValue());
        }
    }

    private static volatile Consumer<String> meanwhile = key -> {};

    private Shop shop;
    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private String key;

    /** Another key of the same partition. */
    private String near;

    @BeforeAll
    void start(GridDatabase database) {
        shop = Shop.create(database, TABLES);
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml + MAPS);
        grid.awaitSafe();
        client = grid.newClient();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    @BeforeEach
    void newKeys() {
        meanwhile = any -> {};
        key = Stream.generate(() -> "é, {" + UUID.randomUUID())
                .filter(candidate -> Partitions.of(client, candidate) == 1)
                .findFirst()
                .orElseThrow();
        near = Partitions.neighbourOf(client, key);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("gate")
    void conditions_are_decided_by_a_change_that_commits_during_the_call(Kind kind) throws Exception {
        IMap<String, Object> map = withZeros(kind);

        assertThat(racing(add(kind, 100), () -> map.replace(key, kind.value(key, 0), kind.value(key, 1))))
                .isFalse();
        assertThat(racing(add(kind, 100), () -> map.remove(key, kind.value(key, 100))))
                .isFalse();
        assertThat(number(racing(add(kind, 100), () -> map.replace(key, kind.value(key, 7)))))
                .isEqualTo(300);
        assertThat(racing(delete(kind), () -> map.replace(key, kind.value(key, 8))))
                .isNull();
        assertThat(row(kind, key)).isEmpty();

        String insert = kind.sql("UPDATE %1$s SET %2$s = '" + key + "' WHERE %2$s = '" + near + "'");
        assertThat(number(racing(insert, () -> map.putIfAbsent(key, kind.value(key, 9)))))
                .isZero();
        assertThat(row(kind, key)).containsExactly("0");
    }

    @ParameterizedTest
    @EnumSource
    void an_old_entry_in_memory_decides_nothing(Kind kind) {
        IMap<String, Object> map = withZeros(kind);
        shop.execute(delete(kind));
        assertThat(map.remove(key, kind.value(key, 0))).isFalse();
        assertThat(map.putIfAbsent(key, kind.value(key, 1))).isNull();
        shop.execute(add(kind, 1));
        assertThat(map.replace(key, kind.value(key, 2), kind.value(key, 2))).isTrue();
        assertThat(map.remove(key, kind.value(key, 2))).isTrue();
        assertThat(row(kind, key)).isEmpty();
        assertThat(map.get(key)).isNull();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("gate")
    void a_call_that_stores_nothing_answers_for_the_row(Kind kind) {
        IMap<String, Object> map = withZeros(kind);
        shop.execute(add(kind, 1));
        assertThat(map.<Integer>executeOnKey(key, entry -> number(entry.getValue())))
                .isEqualTo(1);

        shop.execute(add(kind, 1));
        assertThat(number(map.putIfAbsent(key, kind.value(key, 9)))).isEqualTo(2);

        shop.execute(add(kind, 1));
        assertThat(map.<Integer>executeOnKey(key, entry -> 6 / (number(entry.getValue()) - 2)))
                .isEqualTo(6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv", "expiring", "shared", "plain", "objects"})
    @Tag("gate")
    void a_write_of_an_entry_in_memory_needs_no_load_and_its_processor_runs_once(String name) {
        Kind kind = name.equals("objects") ? Kind.SHARED : Kind.valueOf(name.toUpperCase(Locale.ROOT));
        IMap<String, Object> map = client.getMap(name);
        map.set(key, kind.value(key, 0));
        List<String> runs = new CopyOnWriteArrayList<>();
        meanwhile = runs::add;
        double before = loadedKeys();

        assertThat(map.replace(key, kind.value(key, 0), kind.value(key, 1))).isTrue();
        assertThat(number(map.replace(key, kind.value(key, 2)))).isEqualTo(1);
        assertThat(map.executeOnKey(key, new AddOne(kind))).isEqualTo(3);
        assertThat(map.remove(key, kind.value(key, 3))).isTrue();

        assertThat(loadedKeys()).isEqualTo(before);
        assertThat(runs).hasSize(1);
    }

    @Test
    @Tag("gate")
    void a_processor_that_writes_its_own_key_through_its_map_runs_once() {
        IMap<String, Object> map = withZeros(Kind.KV);
        IMap<String, Object> inside = grid.ownersOf(key).get(0).getMap("kv");
        meanwhile = own -> inside.set(own, Kind.KV.plusOne(own, Objects.requireNonNull(inside.get(own))));

        map.executeOnKey(key, entry -> {
            meanwhile.accept(entry.getKey());
            return null;
        });
        assertThat(map.executeOnKey(key, new AddOne(Kind.KV))).isEqualTo(2);

        assertThat(row(Kind.KV, key)).containsExactly("2");

        assertThat(map.executeOnKeys(Set.of(key), new AddOne(Kind.KV))).containsValue(3);
        assertThat(row(Kind.KV, key)).containsExactly("3");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("gate")
    void conditions_that_a_processor_calls_on_its_map_are_decided_by_the_row(Kind kind) throws Exception {
        withZeros(kind);
        shop.execute(add(kind, 1));
        assertThat(this.<Boolean>nested(kind, map -> map.remove(key, kind.value(key, 0))))
                .isFalse();
        assertThat(racing(
                        add(kind, 99),
                        () -> this.<Boolean>nested(
                                kind, map -> map.replace(key, kind.value(key, 1), kind.value(key, 2)))))
                .isFalse();
        assertThat(racing(
                        add(kind, 100),
                        () -> this.<Integer>nested(kind, map -> map.executeOnKey(key, new AddOne(kind)))))
                .isEqualTo(201);
        assertThat(row(kind, key)).containsExactly("201");

        assertThat(racing(delete(kind), () -> this.<Object>nested(kind, map -> map.replace(key, kind.value(key, 7)))))
                .isNull();
        assertThat(this.<Object>nested(kind, map -> map.putIfAbsent(key, kind.value(key, 8))))
                .isNull();
        shop.execute(add(kind, 1));
        assertThat(this.<Integer>nested(kind, map -> number(map.putIfAbsent(key, kind.value(key, 5)))))
                .isEqualTo(9);
        assertThat(this.<Boolean>nested(kind, map -> map.remove(key, kind.value(key, 9))))
                .isTrue();
        assertThat(row(kind, key)).isEmpty();
    }

    @Test
    @Tag("gate")
    void a_processor_runs_again_if_its_own_call_finds_its_entry_outdated() {
        IMap<String, Object> map = withZeros(Kind.KV);
        IMap<String, Object> inside = grid.ownersOf(key).get(0).getMap("kv");
        meanwhile = own -> inside.putIfAbsent(own, "7");
        shop.execute(add(Kind.KV, 100));

        assertThat(map.executeOnKey(key, new AddOne(Kind.KV))).isEqualTo(101);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("gate")
    void a_time_to_live_that_a_processor_sets_through_its_map_stores_no_old_value(Kind kind) {
        int hours = kind == Kind.EXPIRING || kind == Kind.PLAIN ? 1 : 0;
        IMap<String, Object> map = withZeros(kind);
        IMap<String, Object> inside = grid.ownersOf(key).get(0).getMap(kind.map());
        shop.execute(add(kind, 1));
        assertThat(this.<Boolean>nested(kind, same -> same.setTtl(key, hours, TimeUnit.HOURS)))
                .isTrue();
        assertThat(row(kind, key)).containsExactly("1");
        if (hours > 0) {
            assertThat(map.getEntryView(key).getTtl()).isGreaterThan(TimeUnit.MINUTES.toMillis(59));
        }

        shop.execute(add(kind, 100));
        meanwhile = own -> inside.setTtl(own, hours, TimeUnit.HOURS);
        assertThat(map.executeOnKey(key, new AddOne(kind))).isEqualTo(102);

        shop.execute(delete(kind));
        assertThat(this.<Boolean>nested(kind, same -> same.setTtl(key, hours, TimeUnit.HOURS)))
                .isFalse();
        assertThat(row(kind, key)).isEmpty();
    }

    @Test
    @Tag("gate")
    void a_nested_processor_keeps_its_condition_after_a_call_that_stores_nothing() {
        withZeros(Kind.KV);
        IMap<String, Object> inside = grid.ownersOf(key).get(0).getMap("kv");
        meanwhile = own -> {
            meanwhile = any -> {};
            shop.execute(add(Kind.KV, 100));
            inside.putIfAbsent(own, "7");
        };

        assertThat(this.<Integer>nested(Kind.KV, map -> map.executeOnKey(key, new AddOne(Kind.KV))))
                .isEqualTo(101);
    }

    /** Makes a call from a processor of the other key. */
    private <T> T nested(Kind kind, Function<IMap<String, Object>, T> call) {
        IMap<String, Object> inside = grid.ownersOf(key).get(0).getMap(kind.map());
        return inside.executeOnKey(near, entry -> call.apply(inside));
    }

    @ParameterizedTest
    @EnumSource
    void processors_run_again_only_for_the_rows_that_have_changed(Kind kind) throws Exception {
        IMap<String, Object> map = withZeros(kind);
        List<Integer> heard = new CopyOnWriteArrayList<>();
        map.addEntryListener(
                (EntryUpdatedListener<String, Object>) event -> heard.add(number(event.getValue())), key, true);

        assertThat(racing(add(kind, 100), () -> map.executeOnKey(key, new AddOne(kind))))
                .isEqualTo(101);
        assertThat(number(racing(add(kind, 100), () -> map.compute(key, kind::plusOne))))
                .isEqualTo(202);
        assertThat(racing(add(kind, 100), () -> map.executeOnKeys(Set.of(key, near), new AddOne(kind))))
                .isEqualTo(Map.of(key, 303, near, 1));

        assertThat(row(kind, key)).containsExactly("303");
        assertThat(row(kind, near)).containsExactly("1");
        await().until(() -> heard, List.of(101, 202, 303)::equals);
    }

    @ParameterizedTest
    @EnumSource(names = {"ROWS", "RECORDS"})
    void calls_on_all_entries_check_their_predicate_again(Kind kind) throws Exception {
        IMap<String, Object> map = client.getMap(kind.map());
        Stream.of(key, near).forEach(each -> CachedCopies.setLasting(map, each, kind.value(each, -5)));

        assertThat(racing(delete(kind), () -> map.executeOnEntries(new AddOne(kind), Predicates.equal("n", -5))))
                .isEqualTo(Map.of(near, -4));
        CachedCopies.setLasting(map, key, kind.value(key, -9));
        racing(add(kind, 10), Executors.callable(() -> map.removeAll(Predicates.equal("n", -9))));

        assertThat(row(kind, key)).containsExactly("1");
    }

    @Test
    @Tag("gate")
    void a_replace_does_not_take_a_transient_value_for_the_row() {
        IMap<String, Object> map = client.getMap("texts");
        map.set(key, "0");

        for (Object value : List.of("7", "0".getBytes(StandardCharsets.UTF_8), 7)) {
            map.putTransient(key, value, 1, TimeUnit.HOURS);
            assertThat(map.replace(key, value, "1")).isFalse();
        }
        assertThat(map.get(key)).isEqualTo("0");
    }

    @Test
    @Tag("gate")
    void a_replace_of_cached_text_does_not_revive_an_expired_row() throws Exception {
        IMap<String, Object> map = client.getMap("texts");
        map.set(key, "0");

        String expire = "UPDATE texts.entries SET expires_at = now() WHERE key = '" + key + "'";
        assertThat(racing(expire, () -> map.replace(key, "0", "1"))).isFalse();
        assertThat(map.get(key)).isNull();
    }

    @Test
    @Tag("gate")
    void a_later_round_that_fails_does_not_deny_what_is_stored() {
        Kind kind = Kind.ROWS;
        IMap<String, Object> map = withZeros(kind);
        assertThatThrownBy(() ->
                        racing(add(kind, 999_999), () -> map.executeOnKeys(Set.of(key, near), new AddOne(kind))))
                .hasMessageContainingAll("[UNKNOWN", "has stored 1 key(s)", "23514");
        assertThat(map.get(near)).isEqualTo(kind.value(near, 1));
    }

    @Test
    @Tag("gate")
    void a_row_is_also_checked_beside_one_that_violates_a_constraint() {
        Kind kind = Kind.ROWS;
        IMap<String, Object> map = withZeros(kind);
        map.set(near, kind.value(near, 999_999));
        meanwhile = any -> shop.execute(add(kind, 50));
        assertThatThrownBy(() -> map.executeOnKeys(Set.of(key, near), new AddOne(kind)))
                .hasMessageContaining("23514")
                .hasMessageNotContaining("Stored: '");
        assertThat(row(kind, key)).containsExactly("100");
    }

    @ParameterizedTest
    @EnumSource(names = {"ROWS", "KEPT", "EXPIRING"})
    @Tag("gate")
    void a_query_cache_drops_an_entry_whose_row_a_call_finds_deleted(Kind kind) throws Exception {
        IMap<String, Object> map = client.getMap(kind.map());
        QueryCache<String, Object> cache = map.getQueryCache(key, Predicates.equal("__key", key), true);
        try {
            await().until(() -> {
                CachedCopies.setLasting(map, key, kind.value(key, 0));
                return cache.containsKey(key);
            });
            assertThat(racing(delete(kind), () -> map.replace(key, kind.value(key, 1))))
                    .isNull();
            await().until(cache::isEmpty);
        } finally {
            cache.destroy();
        }
    }

    @Test
    @Tag("gate")
    void a_call_on_many_keys_waits_for_room_in_the_queue() {
        IMap<String, Object> map = client.getMap("kept");
        Map<String, Object> zeros = IntStream.range(0, 150).boxed().collect(Collectors.toMap(n -> key + n, n -> "0"));
        map.putAll(zeros);
        assertThat(map.executeOnKeys(zeros.keySet(), new AddOne(Kind.KEPT))).hasSameSizeAs(zeros);
    }

    @Test
    @Tag("gate")
    void a_write_that_always_loses_its_answer_is_given_up() {
        Kind kind = Kind.RECORDS;
        IMap<String, Object> map = withZeros(kind);
        shop.execute(add(kind, 7776));
        assertThatThrownBy(() -> map.executeOnKey(key, new AddOne(kind)))
                .hasMessageContainingAll("[UNKNOWN", "lost its connection each time");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("gate")
    void a_transfer_waits_for_an_open_sql_transaction_and_is_refused_whole(Kind kind) {
        withZeros(kind);
        assertThatThrownBy(() -> racing(
                        add(kind, 100),
                        () -> inTransaction(
                                kind,
                                both -> Stream.of(key, near)
                                        .forEach(each -> both.set(each, kind.plusOne(each, both.getForUpdate(each)))))))
                .hasMessageContaining("[REFUSED ROW_CHANGED]");
        assertThat(row(kind, near)).containsExactly("0");
    }

    @Test
    @Tag("gate")
    void a_call_gives_up_on_a_row_that_changes_every_time() {
        IMap<String, Object> map = withZeros(Kind.KEPT);
        meanwhile = any -> shop.execute(add(Kind.KEPT, 1000));
        assertThatThrownBy(() -> map.executeOnKey(key, new AddOne(Kind.KEPT))).hasMessageContaining("ROW_CHANGED]");
        assertThat(row(Kind.KEPT, key).get(0)).endsWith("000");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("gate")
    void a_transaction_stores_only_if_its_rows_are_as_it_has_read_them(Kind kind) {
        IMap<String, Object> map = withZeros(kind);
        assertThatThrownBy(() -> inTransaction(kind, both -> {
                    both.set(near, kind.plusOne(near, both.getForUpdate(key)));
                    shop.execute(add(kind, 100));
                }))
                .hasMessageContainingAll("[REFUSED ROW_CHANGED]", key);
        assertThat(row(kind, near)).containsExactly("0");
        assertThat(List.of(key, near)).noneMatch(map::isLocked);

        Consumer<TransactionalMap<String, Object>> addOne =
                one -> one.set(key, kind.plusOne(key, one.getForUpdate(key)));
        assertThatThrownBy(() -> racing(add(kind, 100), () -> inTransaction(kind, addOne)))
                .hasMessageContaining("ROW_CHANGED]");
        inTransaction(kind, addOne);
        assertThatThrownBy(() ->
                        racing(add(kind, 100), () -> inTransaction(kind, one -> one.remove(key, kind.value(key, 201)))))
                .hasMessageContaining("ROW_CHANGED]");
        assertThat(row(kind, key)).containsExactly("301");

        inTransaction(kind, blind -> {
            blind.set(key, kind.value(key, 5));
            shop.execute(add(kind, 100));
        });
        assertThat(row(kind, key)).containsExactly("5");
        for (int time = 0; time < 2; time++) {
            inTransaction(kind, one -> {
                one.getForUpdate(key);
                one.delete(key);
            });
            assertThat(row(kind, key)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_xa_branch_votes_against_its_commit(boolean onePhase) throws XAException {
        IMap<String, Object> map = withZeros(Kind.KEPT);
        HazelcastXAResource resource = XaResources.of(client);
        Xid xid = new SerializableXID(1, near.getBytes(StandardCharsets.UTF_8), new byte[] {1});
        resource.start(xid, XAResource.TMNOFLAGS);
        resource.getTransactionContext().getMap("kept").replace(key, "1");
        resource.end(xid, XAResource.TMSUCCESS);
        shop.execute(add(Kind.KEPT, 100));

        assertThatThrownBy(onePhase ? () -> resource.commit(xid, true) : () -> resource.prepare(xid))
                .hasFieldOrPropertyWithValue("errorCode", XAException.XA_RBROLLBACK);
        assertThat(map.isLocked(key)).isFalse();
    }

    /** A backup's copy interrupts the partition between the commit's store and its next step, so Hazelcast would repeat the commit. */
    @Test
    @Tag("gate")
    void a_commit_that_meets_its_own_write_is_not_called_refused() throws Exception {
        key = grid.keysOf(grid.member(0), key).get(0);
        Kind kind = Kind.ROWS;
        withZeros(kind);
        int partition = Partitions.of(client, key);
        Node node = ((HazelcastInstanceProxy) grid.member(0)).getOriginal().node;
        Executor onPartition =
                task -> node.nodeEngine.getOperationService().execute(new PartitionTask(partition, task));
        Runnable interruption = () -> {
            await().during(Duration.ofMillis(200)).until(() -> row(kind, key).contains("1"));
            Partitions.markMigrating(grid.member(0), key);
            onPartition.execute(() -> Partitions.clearMigrating(grid.member(0), key));
        };

        Throwable failure = catchThrowable(() -> racing(
                add(kind, 0),
                () -> inTransaction(kind, one -> one.replace(key, kind.value(key, 1))),
                () -> onPartition.execute(interruption)));

        assertThat(row(kind, key)).containsExactly("1");
        if (failure != null) { // On a busy machine, the interruption may miss the step.
            assertThat(failure).hasMessageContainingAll("[UNKNOWN PARTITION_MOVED]", "to see what became of it");
        }
    }

    @Test
    @Tag("gate")
    void a_locks_holder_overwrites_no_put_all_of_another_thread_of_its_client() {
        Kind kind = Kind.KV;
        IMap<String, Object> map = withZeros(kind);
        map.lock(key);
        map.get(key);

        CompletableFuture.runAsync(() -> {
                    map.putAll(Map.of(key, kind.value(key, 7)));
                    map.getAll(Set.of(key));
                })
                .join();

        assertChanged(() -> map.set(key, kind.value(key, 1)));
        map.set(key, kind.plusOne(key, Objects.requireNonNull(map.get(key))));
        map.unlock(key);
        assertThat(row(kind, key)).containsExactly("8");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("gate")
    void a_locks_holder_overwrites_no_write_that_it_has_not_read(Kind kind) throws Exception {
        for (HazelcastInstance holder : List.of(client, grid.member(0), grid.member(1))) {
            withZeros(kind);
            IMap<String, Object> map = holder.getMap(kind.map());
            shop.execute(add(kind, 1));
            map.lock(key);
            assertThat(number(Objects.requireNonNull(map.get(key))))
                    .as("although memory has 0")
                    .isEqualTo(1);
            map.set(key, kind.value(key, 2));
            map.putAll(Map.of(key, kind.value(key, 3)));
            map.executeOnKey(key, new AddOne(kind));
            map.delete(key);
            map.put(key, kind.value(key, 5));

            shop.execute(add(kind, 100));
            assertChanged(() -> map.set(key, kind.value(key, 6)));
            assertChanged(() -> map.set(key, kind.value(key, 6)));
            map.set(key, kind.plusOne(key, Objects.requireNonNull(map.get(key))));
            map.unlock(key);

            assertThat(row(kind, key)).containsExactly("106");
        }
    }

    @Test
    @Tag("gate")
    void each_read_of_a_holder_guards_each_of_its_writes() {
        Kind kind = Kind.KV;
        IMap<String, Object> map = withZeros(kind);
        List<Runnable> reads = List.of(
                () -> map.get(key),
                () -> map.getAll(Set.of(key, near)),
                () -> assertThat(map.containsKey(key)).isTrue(),
                () -> map.getEntryView(key),
                () -> map.putIfAbsent(key, "7"),
                () -> map.executeOnKey(key, Map.Entry::getValue));
        List<Runnable> writes = List.of(
                () -> map.put(key, "7"),
                () -> map.setAll(Map.of(key, "7")),
                () -> map.replace(key, "7"),
                () -> map.delete(key),
                () -> map.remove(key));
        for (Runnable read : reads) {
            for (Runnable write : writes) {
                map.lock(key);
                read.run();
                shop.execute(add(kind, 1));
                assertChanged(write::run);
                map.unlock(key);
            }
        }
        assertThat(row(kind, key)).containsExactly("" + reads.size() * writes.size());
    }

    @Test
    @Tag("gate")
    void a_holders_write_that_depends_on_no_earlier_read_is_stored() {
        Kind kind = Kind.KV;
        IMap<String, Object> map = withZeros(kind);
        map.lock(key);
        map.get(key);
        shop.execute(add(kind, 1));
        assertThat(map.replace(key, "1", "2")).isTrue();
        map.unlock(key);

        map.lock(key);
        shop.execute(add(kind, 1));
        map.set(key, "7");
        map.unlock(key);

        assertThat(row(kind, key)).containsExactly("7");
    }

    @Test
    @Tag("gate")
    void a_holders_writes_keep_their_condition_when_they_wait_behind_others_until_after_its_unlock() throws Exception {
        Kind kind = Kind.KV;
        IMap<String, Object> map = withZeros(kind);
        map.lock(key);
        map.get(key);
        shop.execute(add(kind, 1));
        List<Future<?>> writes;
        try (Connection other = shop.begin("UPDATE kv.entries SET value = value WHERE key = '" + near + "'")) {
            writes = Stream.of(near, key, key)
                    .<Future<?>>map(each -> map.setAsync(each, "7").toCompletableFuture())
                    .toList();
            map.unlock(key);
            other.commit();
        }

        writes.get(0).get();
        assertChanged(writes.get(1)::get);
        assertChanged(writes.get(2)::get);
        assertThat(row(kind, key)).containsExactly("1");
    }

    @Test
    @Tag("gate")
    void a_holder_that_reads_from_its_near_cache_overwrites_nothing() {
        Kind kind = Kind.ROWS;
        withZeros(kind);
        HazelcastInstance caching = grid.newClient(config -> config.addNearCacheConfig(new NearCacheConfig("rows")));
        try {
            IMap<String, Object> map = caching.getMap(kind.map());
            map.get(key);
            shop.execute(add(kind, 1));
            map.lock(key);
            assertChanged(() -> map.set(key, kind.value(key, 7)));
            map.unlock(key);

            map.lock(key);
            map.set(key, kind.value(key, 2));
            shop.execute(add(kind, 1));
            assertChanged(() -> map.set(key, kind.value(key, 7)));
            map.unlock(key);
        } finally {
            caching.shutdown();
        }
        assertThat(row(kind, key)).containsExactly("3");
    }

    /** It comes last, because for two write timeouts after a partition has moved, its refusals are reported as unknown. */
    @Test
    @Order(Integer.MAX_VALUE)
    void what_a_holder_has_read_moves_with_its_partition_and_must_be_read_again_after_the_owner_is_lost() {
        IMap<String, Object> map = grid.member(0).getMap("kv");
        HazelcastInstance leaving = grid.join();
        grid.awaitSafe();
        key = grid.keysOf(leaving, "moves").get(0);
        near = Partitions.neighbourOf(client, key);
        withZeros(Kind.KV);
        Stream.of(key, near).forEach(map::lock);
        map.getAll(Set.of(key, near));
        grid.shutDown(leaving);
        Stream.of("shard-1", "shard-2").forEach(shard -> grid.database().execute(shard, add(Kind.KV, 1)));

        map.set(near, "7");
        assertThatThrownBy(() -> map.set(key, "7")).hasMessageContaining("ROW_CHANGED]");
        assertThat(Partitions.rows(grid.database(), key)).containsExactly("1");

        HazelcastInstance dying = grid.join();
        grid.awaitSafe();
        key = grid.keysOf(dying, "dies").get(0);
        map.lock(key);
        map.get(key);
        grid.kill(dying);

        assertChanged(() -> map.set(key, "7"));
        map.get(key);
        map.set(key, "8");
        assertThat(Partitions.rows(grid.database(), key)).containsExactly("8");
        grid.awaitSafe();
    }

    private static void assertChanged(ThrowingCallable write) {
        assertThatThrownBy(write).hasMessageContaining("[REFUSED ROW_CHANGED]");
    }

    /** The set commits while the processor holds the partition's thread, so it reaches memory after the processor's later write. */
    @ParameterizedTest
    @EnumSource(names = {"KV", "PLAIN", "KEPT"})
    @Tag("gate")
    void a_processors_write_to_another_map_is_not_hidden_by_a_set_that_it_overtakes(Kind kind) throws Exception {
        IMap<String, Object> map = withZeros(kind);
        HazelcastInstance owner = grid.ownersOf(key).get(0);
        IMap<String, Object> inside = owner.getMap(kind.map());
        CompletableFuture<Void> running = new CompletableFuture<>();
        CompletableFuture<Void> committed = new CompletableFuture<>();
        CompletableFuture<?> set;
        CompletableFuture<Object> processor;
        try (Connection other = shop.begin(add(kind, 0))) {
            double before = retries();
            set = map.setAsync(key, "1").toCompletableFuture();
            await().pollInterval(Duration.ofMillis(10)).until(() -> retries() > before);
            processor = owner.<String, Object>getMap("texts")
                    .submitToKey(key, entry -> {
                        running.complete(null);
                        committed.join();
                        inside.set(key, "2");
                        return null;
                    })
                    .toCompletableFuture();
            running.get();
            other.commit();
            await().pollInterval(Duration.ofMillis(10))
                    .until(() -> row(kind, key).contains("1"));
        } finally {
            committed.complete(null);
        }
        set.get();
        processor.get();

        assertThat(map.get(key)).isEqualTo("2");
        await().atMost(Duration.ofSeconds(2))
                .until(() -> grid.members().stream().noneMatch(member -> "1".equals(Partitions.inMemory(member, key))));
    }

    @Test
    @Tag("soak")
    void three_writers_add_to_one_counter_a_thousand_times_each() throws Exception {
        Kind kind = Kind.KV;
        IMap<String, Object> map = withZeros(kind);
        try (Connection session = grid.database().connect(Shop.SHARD);
                Statement sql = session.createStatement()) {
            List<Future<?>> writers = List.of(
                    aThousandTimes(() -> sql.executeUpdate(add(kind, 1))),
                    aThousandTimes(() -> map.compute(key, kind::plusOne)),
                    aThousandTimes(() -> map.executeOnKey(key, new AddOne(kind))));
            for (Future<?> writer : writers) {
                writer.get();
            }
        }
        assertThat(row(kind, key)).containsExactly("3000");
    }

    private static Future<?> aThousandTimes(Callable<?> call) {
        return Partitions.inBackground(() -> {
            int acknowledged = 0;
            while (acknowledged < 1000) {
                try {
                    call.call();
                    acknowledged++;
                } catch (HazelcastException gaveUp) {
                    assertThat(gaveUp).hasMessageContaining("ROW_CHANGED]");
                }
            }
            return true;
        });
    }

    /** Commits a change by SQL when the call has decided without it, and its write has met the row's lock. */
    private <T> T racing(String sql, Callable<T> call) throws Exception {
        return racing(sql, call, () -> {});
    }

    private <T> T racing(String sql, Callable<T> call, Runnable beforeCommit) throws Exception {
        try (Connection other = shop.begin(sql)) {
            double before = retries();
            Future<T> answer = Partitions.inBackground(call);
            await().pollInterval(Duration.ofMillis(10)).until(() -> answer.isDone() || retries() > before);
            beforeCommit.run();
            other.commit();
            return answer.get();
        }
    }

    private double loadedKeys() {
        return grid.meters().get("throughline.load.keys").summaries().stream()
                .mapToDouble(DistributionSummary::totalAmount)
                .sum();
    }

    private double retries() {
        return grid.meters().get("throughline.batch.retries").counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    private boolean inTransaction(Kind kind, Consumer<TransactionalMap<String, Object>> work) {
        return client.executeTransaction(transaction -> {
            work.accept(transaction.getMap(kind.map()));
            return true;
        });
    }

    private IMap<String, Object> withZeros(Kind kind) {
        IMap<String, Object> map = client.getMap(kind.map());
        Stream.of(key, near).forEach(each -> map.set(each, kind.value(each, 0)));
        return map;
    }

    private String add(Kind kind, int n) {
        return kind.sql("UPDATE %1$s SET %4$s = (%3$s + " + n + ")%5$s WHERE %2$s = '" + key + "'");
    }

    private String delete(Kind kind) {
        return kind.sql("DELETE FROM %s WHERE %s = '" + key + "'");
    }

    private List<String> row(Kind kind, String of) {
        return shop.query(kind.sql("SELECT %3$s FROM %1$s WHERE %2$s = '" + of + "'"));
    }

    private static int number(Object value) {
        if (value instanceof GenericRecord record) {
            return record.getInt32("n");
        }
        String text = value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : value.toString();
        return Integer.parseInt(text.replaceAll(".*:|}", ""));
    }
}
