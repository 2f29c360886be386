package io.throughline.mapstore.table;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.query.Predicates;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.DirectMap;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.Sending;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.statement.DirectStatement;
import io.throughline.mapstore.statement.TableLocks;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keys of 64 KiB that PostgreSQL cannot compress, in a map's own table and in that of a pattern. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LongKeysTest {

    private static final String MAPS = """
              own: {key-format: any, value-format: text, semantics: plain, read-from: standby}
              "app-*": {key-format: any, value-format: text, semantics: plain, outside-writes: seen-at-once}
              cache: {key-format: any, value-format: text}
            """;

    private static final String NOISE =
            new Random(1).ints(64 << 10, '!', '~').mapToObj(Character::toString).collect(Collectors.joining());

    private EmbeddedGrid grid;
    private GridConfig config;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        // The table "own" begins as that of a cache.
        SchemaMigration.migrate(database.config(database.yaml() + "  own: {key-format: any, value-format: text}\n"));
        config = database.config(database.yaml() + MAPS);
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + MAPS);
        client = grid.newClient();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    static Stream<String> maps() {
        return Stream.of("own", "app-results");
    }

    /** The keys differ only at their ends. */
    private static String key(Object end) {
        return NOISE + end;
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(20));
    }

    private IMap<String, String> emptyMap(String name) {
        IMap<String, String> map = client.getMap(name);
        map.clear();
        return map;
    }

    private Table table(String name) {
        return Tables.of(config.map(name).orElseThrow());
    }

    private String shardOf(String key) {
        return "shard-" + (1 + client.getPartitionService().getPartition(key).getPartitionId() % 2);
    }

    private void dropCopy(String name, String key) {
        Evictor.of(grid.member(0)).evict(name, key).join();
    }

    private Map<String, String> fill(IMap<String, String> map) {
        Map<String, String> entries = new HashMap<>(
                Map.of("short", "s", "k".repeat(2036), "longest short", "k".repeat(2037), "shortest long"));
        IntStream.range(0, 20).forEach(number -> entries.put(key(number), "v" + number));
        map.putAll(entries);
        entries.keySet().forEach(key -> dropCopy(map.getName(), key));
        return entries;
    }

    @ParameterizedTest
    @MethodSource("maps")
    void calls_on_one_key_find_its_row(String name) {
        IMap<String, String> map = emptyMap(name);
        String key = key("one");
        List<BooleanSupplier> calls = List.of(
                () -> map.putIfAbsent(key, "1") == null,
                () -> map.keySet().equals(Set.of(key)),
                () -> map.get(key("other")) == null,
                () -> map.replace(key, "1", "2"),
                () -> map.setTtl(key, 1, TimeUnit.HOURS),
                () -> "2".equals(map.executeOnKey(key, entry -> entry.setValue("3"))),
                () -> map.remove(key, "3"),
                () -> map.put(key, "4") == null,
                () -> map.keySet().equals(Set.of(key)),
                () -> map.evict(key),
                map::isEmpty);

        for (BooleanSupplier call : calls) {
            assertThat(call.getAsBoolean()).as("call %s", calls.indexOf(call)).isTrue();
            dropCopy(name, key);
        }
    }

    @ParameterizedTest
    @MethodSource("maps")
    void calls_on_many_keys_return_the_whole_keys(String name) {
        IMap<String, String> map = emptyMap(name);
        Map<String, String> entries = fill(map);

        assertThat(map.entrySet()).containsExactlyInAnyOrderElementsOf(entries.entrySet());
        assertThat(map.keySet(Predicates.equal("this", "v7"))).containsExactly(key(7));
        assertThat(map.getAll(entries.keySet())).isEqualTo(entries);
        assertThat(map.iterator(2))
                .toIterable()
                .map(Map.Entry::getKey)
                .containsExactlyInAnyOrderElementsOf(entries.keySet());

        map.clear();
        assertThat(map.size()).isZero();
    }

    @ParameterizedTest
    @MethodSource("maps")
    void a_read_renews_the_row_and_its_expiry_names_the_whole_key(String name) {
        IMap<String, String> map = emptyMap(name);
        String key = key("idle");
        String table = table(name).name();
        List<String> expired = new CopyOnWriteArrayList<>();
        map.addEntryListener((EntryExpiredListener<String, String>) event -> expired.add(event.getKey()), false);
        map.set(key, "idle", 0, TimeUnit.HOURS, 3, TimeUnit.HOURS);
        String endIn = "UPDATE " + table + " SET expires_at = now() + interval '%s hours' WHERE value = 'idle'";

        grid.database().execute(shardOf(key), endIn.formatted(1));
        dropCopy(name, key);
        assertThat(map.get(key)).isEqualTo("idle");
        soon().until(() ->
                grid.database().sum("SELECT count(*) FROM " + table + " WHERE expires_at > now() + interval '2 hours'")
                        == 1);

        grid.database().execute(shardOf(key), endIn.formatted(0));
        soon().until(() -> expired.contains(key));

        // No purge finds a row of this partition, so the write that replaces it must announce its end.
        map.set(key, "idle");
        grid.database()
                .execute(
                        shardOf(key),
                        "UPDATE " + table + " SET partition = 999, expires_at = now() WHERE value = 'idle'");
        map.set(key, "new");
        soon().until(() -> expired.size() == 2);
    }

    @ParameterizedTest
    @MethodSource("maps")
    void attempts_and_direct_writes_share_the_rows_of_members(String name) {
        IMap<String, String> map = emptyMap(name);
        KeyType keys = table(name).keyType();
        try (DirectGrid shards = DirectGrid.open(config, new SimpleMeterRegistry())) {
            DirectMap direct = shards.map(name, Object.class);
            Attempt attempt = new Attempt(System.currentTimeMillis() + 30_000, 1);
            client.getMap(name).set(key("attempt"), new AttemptEnvelope(attempt, "1"));
            direct.put(keys.parse(key("direct")), "2").run(null, new Sending(Duration.ofMinutes(1)));
            DirectOperation sealed = direct.replace(keys.parse(key("attempt")), "1", "3");
            sealed.run(sealed.attempt(Duration.ZERO), new Sending(Duration.ofMinutes(1)));
        }

        assertThat(map.entrySet())
                .containsExactlyInAnyOrder(Map.entry(key("attempt"), "3"), Map.entry(key("direct"), "2"));
    }

    @ParameterizedTest
    @MethodSource("maps")
    void commands_find_the_rows_and_can_continue_after_a_long_key(String name) throws SQLException {
        Map<String, String> entries = fill(emptyMap(name));
        Table table = table(name);
        Table.Audit audit = table.audit(List.of(), false, key -> 0);

        try (Connection connection = grid.database().connect(shardOf(key(7)))) {
            List<AuditedRow> rows = audit.page(connection, null, 100);
            List<String> keys = rows.stream().map(AuditedRow::key).toList();
            assertThat(rows)
                    .filteredOn(row -> row.entry().present())
                    .map(AuditedRow::key)
                    .contains(key(7))
                    .isSubsetOf(entries.keySet());
            assertThat(audit.page(connection, key(7), 100))
                    .isEqualTo(rows.subList(keys.indexOf(key(7)) + 1, rows.size()));
            assertThat(table.lookUp(connection, key(7), 10).orElseThrow().value())
                    .isEqualTo("v7");
            assertThat(table.export().sampleOfKeys(connection, 0)).isSubsetOf(keys);
        }
    }

    @ParameterizedTest
    @MethodSource("maps")
    void the_session_that_has_locked_a_row_is_found(String name) throws SQLException {
        emptyMap(name).set(key("locked"), "v");
        Table table = table(name);
        Key key = table.keyType().find(key("locked")).orElseThrow();

        try (Connection locker = grid.database().connect(shardOf(key("locked")));
                Connection observer = grid.database().connect(shardOf(key("locked")));
                Statement sql = locker.createStatement()) {
            assertThat(DirectStatement.read(observer, table, List.of(key), List.of()))
                    .containsEntry(key, "v");
            // docs/guides/sql.md has this formula.
            sql.execute("BEGIN; SELECT FROM " + table.name()
                    + " WHERE key = int4send(length(long_key)) || int4send(0) || sha256(long_key) FOR UPDATE");

            assertThat(new TableLocks(table).anyBusy(observer, List.of(key))).isEqualTo(key);
            assertThat(new TableLocks(table)
                            .holders(observer, key, Duration.ofHours(1))
                            .sessions())
                    .isNotEmpty();
        }
    }

    @Test
    void a_longer_key_is_refused_in_a_short_message_and_a_cache_names_the_way_out() {
        assertThatThrownBy(() -> client.getMap("own").set(key(NOISE), "v"))
                .hasMessageContainingAll("KEY_INVALID", "131084 bytes", "at most 66560")
                .message()
                .hasSizeLessThan(500);
        assertThatThrownBy(() -> client.getMap("cache").set(key(""), "v"))
                .hasMessageContainingAll("KEY_INVALID", "at most 2048", "semantics: plain")
                .message()
                .hasSizeLessThan(500);
    }

    @Test
    void load_all_brings_long_keys_into_memory() {
        IMap<String, String> map = emptyMap("app-loaded");
        fill(map);
        MemberMaps memory = new MemberMaps(MemberInternals.of(grid.member(0)));

        soon().until(() -> {
            map.loadAll(false);
            return memory.entryBytes() > 20L * NOISE.length();
        });
    }

    @Test
    void the_change_feed_goes_on_after_the_note_of_a_long_key() {
        IMap<String, String> map = emptyMap("app-watched");
        map.set(key("watched"), "unseen");
        double endedLeases = endedLeases();

        grid.database()
                .execute(
                        shardOf(key("watched")),
                        "UPDATE " + table(map.getName()).name() + " SET value = 'seen' WHERE map = 'app-watched'");
        soon().until(() -> "seen".equals(map.get(key("watched"))));

        assertThat(endedLeases()).isEqualTo(endedLeases);
    }

    private double endedLeases() {
        return grid.meters().get("throughline.feed.leases.ended").counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }
}
