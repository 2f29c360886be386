package io.throughline.mapstore.feature.expiry;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.MapConfig;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.EntryView;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.ExtendedMapEntry;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryLoadedListener;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.node.Evictions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls on single keys of maps with semantics: plain. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlainMapTest {

    private static final String MAPS = """
              notes: {value-format: text, semantics: plain, outside-writes: seen-at-once}
              "app-*": {value-format: text, semantics: plain, schema: app}
              objects: {value-format: any, semantics: plain}
            """;

    private EmbeddedGrid grid;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                2,
                yaml -> yaml + MAPS,
                config -> config.addMapConfig(new MapConfig("app-timed*").setTimeToLiveSeconds(7_200))
                        .addMapConfig(new MapConfig("app-idle*").setMaxIdleSeconds(10_800))
                        .addMapConfig(new MapConfig("notes").setMaxIdleSeconds(10_800)));
        grid.awaitSafe();
        client = grid.newClient();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(20));
    }

    private static String table(IMap<?, ?> map) {
        return map.getName().equals("notes") ? "notes.entries" : "app.entries";
    }

    private static String where(IMap<?, ?> map, String key) {
        return " WHERE value IS NOT NULL AND key = '" + key
                + (map.getName().equals("notes") ? "'" : "' AND map = '" + map.getName() + "'");
    }

    private String shardOf(String key) {
        return "shard-" + (1 + partitionOf(key) % 2);
    }

    private int partitionOf(String key) {
        return grid.member(0).getPartitionService().getPartition(key).getPartitionId();
    }

    private String column(IMap<?, ?> map, String key, String expression) {
        return String.join(
                ",",
                grid.database().query(shardOf(key), "SELECT " + expression + " FROM " + table(map) + where(map, key)));
    }

    private String hoursLeft(IMap<?, ?> map, String key) {
        return column(map, key, "round(extract(epoch FROM expires_at - now()) / 3600)");
    }

    private void endIn(IMap<?, ?> map, String key, String interval) {
        grid.database()
                .execute(
                        shardOf(key),
                        "UPDATE " + table(map) + " SET expires_at = now() + interval '" + interval + "'"
                                + where(map, key));
        dropCopy(map, key);
    }

    private void dropCopy(IMap<?, ?> map, String key) {
        Evictor.of(grid.member(0)).evict(map.getName(), key).join();
    }

    private static List<String> eventsOf(IMap<String, String> map) {
        List<String> heard = new CopyOnWriteArrayList<>();
        map.addEntryListener(
                new EntryAdapter<String, String>() {
                    @Override
                    public void onEntryEvent(EntryEvent<String, String> event) {
                        heard.add(event.getEventType() + " " + event.getOldValue());
                    }
                },
                true);
        map.addEntryListener((EntryLoadedListener<String, String>) event -> heard.add("LOADED"), true);
        return heard;
    }

    @Test
    void evict_deletes_the_row_whichever_member_or_client_calls_it() {
        for (HazelcastInstance caller : List.of(client, grid.member(0), grid.member(1))) {
            IMap<String, String> map = caller.getMap("app-evicted");
            map.putTransient("key", "value", 0, HOURS);
            dropCopy(map, "key");
            assertThat(column(map, "key", "value")).isEqualTo("value");
            assertThat(map.evict("key")).isTrue();
            assertThat(column(map, "key", "value")).isEmpty();
            assertThat(map.evict("key")).isFalse();
            assertThat(map.get("key")).isNull();
        }
    }

    @Test
    void the_evictions_of_resilient_clients_and_tools_drop_only_the_copy() {
        IMap<String, String> map = client.getMap("app-kept");
        HazelcastInstance tool = grid.newClient(config -> config.addLabel("throughline-memory"));
        try {
            for (Runnable eviction : List.<Runnable>of(
                    () -> Evictor.of(client).evict(map.getName(), "key").join(),
                    () -> tool.getMap(map.getName()).evict("key"))) {
                map.set("key", "old");
                grid.database().execute(shardOf("key"), "UPDATE app.entries SET value = 'new'" + where(map, "key"));
                eviction.run();
                assertThat(map.get("key")).isEqualTo("new");
            }
        } finally {
            tool.shutdown();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"app-heard", "notes"})
    void events_do_not_depend_on_what_is_in_memory(String name) {
        IMap<String, String> map = client.getMap(name);
        List<String> heard = eventsOf(map);
        List<Runnable> calls = List.of(
                () -> map.set("key", "1"),
                () -> map.get("key"),
                () -> map.getAll(Set.of("key")),
                () -> map.set("key", "2"),
                () -> client.executeTransaction(transaction -> {
                    transaction.getMap(name).set("key", "3");
                    new Evictions(MemberInternals.of(grid.ownersOf("key").get(0)))
                            .evict(name, "key", partitionOf("key"));
                    return true;
                }),
                () -> assertThat(map.deleteAsync("key").toCompletableFuture().join())
                        .isTrue(),
                () -> map.delete("key"),
                () -> map.set("key", "4"),
                () -> map.evict("key"),
                () -> map.set("key", "5", 0, HOURS, 1, MILLISECONDS));
        for (Runnable call : calls) {
            call.run();
            dropCopy(map, "key");
        }
        soon().until(() -> heard.contains("EXPIRED 5"));
        assertThat(heard)
                .containsExactly(
                        "ADDED null",
                        "UPDATED 1",
                        "UPDATED 2",
                        "REMOVED null",
                        "ADDED null",
                        "EVICTED 4",
                        "ADDED null",
                        "EXPIRED 5");
    }

    @Test
    void every_write_takes_the_time_to_live_of_its_map_unless_it_has_its_own() {
        IMap<String, String> map = client.getMap("app-timed");
        map.set("set", "v");
        map.putAll(Map.of("all", "v"));
        map.executeOnKey("one", entry -> entry.setValue("v"));
        map.executeOnKeys(Set.of("many"), entry -> entry.setValue("v"));
        client.executeTransaction(transaction -> transaction.getMap("app-timed").put("committed", "v"));
        map.set("own", "v", 5, HOURS);
        map.set("retimed", "v");
        map.setTtl("retimed", 6, HOURS);
        map.set("endless", "v", 0, HOURS);
        assertThat(List.of("set", "all", "one", "many", "committed", "own", "retimed", "endless"))
                .map(key -> hoursLeft(map, key))
                .containsExactly("2", "2", "2", "2", "2", "5", "6", "null");
    }

    @Test
    void a_map_without_settings_keeps_its_rows_and_drops_its_copies() {
        IMap<String, String> map = client.getMap("app-permanent");
        map.set("key", "old");
        assertThat(hoursLeft(map, "key")).isEqualTo("null");
        grid.database().execute(shardOf("key"), "UPDATE app.entries SET value = 'new'" + where(map, "key"));
        soon().until(() -> "new".equals(map.get("key")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"app-idle", "notes"})
    void every_read_lets_the_idle_time_begin_anew(String name) {
        IMap<String, String> map = client.getMap(name);
        map.putIfAbsent("read", "v");
        map.replace("read", "v");
        assertThat(hoursLeft(map, "read")).isEqualTo("3");
        Map<String, Runnable> reads = Map.of(
                "get",
                () -> map.get("read"),
                "getAll",
                () -> map.getAll(Set.of("read")),
                "containsKey",
                () -> assertThat(map.containsKey("read")).isTrue(),
                "putIfAbsent",
                () -> map.putIfAbsent("read", "w"),
                "replace",
                () -> map.replace("read", "x", "y"),
                "executeOnKey",
                () -> map.executeOnKey("read", Map.Entry::getValue),
                "executeOnKeys",
                () -> map.executeOnKeys(Set.of("read"), Map.Entry::getValue));
        reads.forEach((call, read) -> {
            endIn(map, "read", "1 hour");
            read.run();
            soon().alias(call).until(() -> hoursLeft(map, "read").equals("3"));
        });
    }

    @Test
    void a_read_moves_the_end_no_further_than_the_time_to_live() {
        IMap<String, String> map = client.getMap("app-idle");
        map.set("bounded", "v", 2, HOURS);
        endIn(map, "bounded", "1 hour");
        map.get("bounded");
        soon().until(() -> hoursLeft(map, "bounded").equals("2"));
    }

    @Test
    void a_read_does_not_wait_for_its_locked_row_and_counts_when_the_lock_is_gone() throws SQLException {
        IMap<String, String> map = client.getMap("app-idle");
        map.set("locked", "v");
        endIn(map, "locked", "1 hour");
        try (Connection session = grid.database().connect(shardOf("locked"));
                Statement sql = session.createStatement()) {
            sql.execute("BEGIN; SELECT FROM app.entries" + where(map, "locked") + " FOR UPDATE");
            assertThat(map.get("locked")).isEqualTo("v");
            await().during(Duration.ofMillis(300))
                    .until(() -> hoursLeft(map, "locked").equals("1"));
        }
        soon().until(() -> hoursLeft(map, "locked").equals("3"));
    }

    @Test
    void a_row_that_sql_has_inserted_gets_the_lifetime_of_its_map() {
        grid.database().execute(shardOf("sql"), """
                INSERT INTO app.entries (map, key, partition, value, written_at, expires_at)
                SELECT map, 'sql', %s, 'v', now(), now() + ends::interval
                FROM (VALUES ('app-timed', NULL), ('app-idle', NULL), ('app-timed-own', '9 hours'), ('app-other', NULL)) AS given (map, ends)""".formatted(partitionOf("sql")));
        List<IMap<Object, Object>> maps = Stream.of("app-timed", "app-idle", "app-timed-own", "app-other")
                .map(client::getMap)
                .toList();
        soon().until(() ->
                maps.stream().noneMatch(map -> column(map, "sql", "max_idle_ms").equals("null")));
        assertThat(maps).map(map -> hoursLeft(map, "sql")).containsExactly("2", "3", "9", "null");
    }

    @Test
    void a_view_shows_the_times_of_an_entry_that_is_not_in_memory() {
        IMap<String, String> map = client.getMap("app-viewed");
        map.set("timed", "v", 2, HOURS, 3, HOURS);
        map.set("endless", "v");
        dropCopy(map, "timed");
        dropCopy(map, "endless");
        for (HazelcastInstance caller : List.of(client, grid.member(0), grid.member(1))) {
            IMap<String, String> same = caller.getMap("app-viewed");
            EntryView<String, String> view = same.getEntryView("timed");
            assertThat(List.of(view.getTtl(), view.getMaxIdle())).containsExactly(HOURS.toMillis(2), HOURS.toMillis(3));
            assertThat(view.getExpirationTime() - view.getLastUpdateTime() - view.getTtl())
                    .isBetween(-1_000L, 1_000L);
            assertThat(same.getEntryView("endless").getExpirationTime()).isEqualTo(Long.MAX_VALUE);
            assertThat(same.getEntryView("absent")).isNull();
        }
    }

    @Test
    void an_entry_that_was_read_never_looks_absent_while_its_row_cannot_be_renewed() throws SQLException {
        IMap<String, String> map = client.getMap("app-idle-stuck");
        List<String> heard = eventsOf(map);
        String neighbour = Stream.iterate(0, number -> number + 1)
                .map(String::valueOf)
                .filter(key -> partitionOf(key) == partitionOf("key"))
                .findFirst()
                .orElseThrow();
        try (Connection session = grid.database().connect(shardOf("key"));
                Statement sql = session.createStatement()) {
            // On a slow machine, the row can end before the read. The next try then has more time.
            int seconds = 0;
            do {
                sql.execute("ROLLBACK");
                map.set("key", "v" + ++seconds);
                endIn(map, "key", seconds + " seconds");
                sql.execute("BEGIN; SELECT FROM app.entries" + where(map, "key") + " FOR UPDATE");
            } while (map.get("key") == null);
            soon().until(() -> column(map, "key", "(expires_at < now())::text").equals("true"));

            assertThatThrownBy(() -> map.delete("key"))
                    .hasMessageContainingAll("[REFUSED SHARD_UNAVAILABLE]", "new expiry time");
            assertThat(map.get(neighbour)).isNull();
            dropCopy(map, "key");

            var waiting = map.getAsync("key").toCompletableFuture();
            sql.execute("ROLLBACK");
            assertThat(waiting.exceptionally(refused -> "refused").join()).isNotNull();
            soon().until(() -> hoursLeft(map, "key").equals("3"));
            assertThat(heard).doesNotContain("EXPIRED v" + seconds);
        }
    }

    /** A miss counts only if it comes within the idle time of the last use, so a slow machine cannot fail this test. */
    @Test
    void entries_that_are_read_outlive_several_idle_times_and_migrations() {
        IMap<String, String> map = client.getMap("app-busy");
        Map<String, Long> used = new HashMap<>();
        CompletableFuture<?> migrations = CompletableFuture.runAsync(() -> {
            HazelcastInstance third = grid.join();
            grid.awaitSafe();
            grid.shutDown(third);
            grid.awaitSafe();
        });
        long end = System.nanoTime() + SECONDS.toNanos(6);
        try {
            await().until(() -> {
                for (String key : "abcdefghijkl".split("", 0)) {
                    Long last = used.put(key, System.nanoTime());
                    if (map.get(key) == null) {
                        assertThat(last == null || System.nanoTime() - last > SECONDS.toNanos(2))
                                .as("%s has been idle", key)
                                .isTrue();
                        map.set(key, "v", 0, SECONDS, 2, SECONDS);
                    }
                }
                return migrations.isDone() && System.nanoTime() - end > 0;
            });
        } finally {
            migrations.join();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void delete_and_set_replace_a_damaged_row(boolean deletes) {
        IMap<String, String> map = client.getMap("objects");
        String key = "damaged-" + deletes;
        map.set(key, "old");
        String expected = deletes ? null : "new";
        var cache = map.getQueryCache(key, Predicates.equal("__key", key), true);
        grid.database()
                .execute(shardOf(key), "UPDATE objects.entries SET value = 'other bytes' WHERE key = '" + key + "'");
        dropCopy(map, key);
        assertThatThrownBy(() -> map.get(key)).hasMessageContaining("[REFUSED ROW_DAMAGED]");
        if (deletes) {
            map.delete(key);
        } else {
            map.set(key, "new");
        }
        assertThat(map.get(key)).isEqualTo(expected);
        soon().untilAsserted(() -> assertThat(cache.get(key)).isEqualTo(expected));
    }

    @Test
    void a_map_whose_rows_cannot_expire_refuses_every_lifetime() {
        IMap<String, String> kv = client.getMap("kv");
        kv.set("key", "v");
        List<ThrowingCallable> calls = List.of(
                () -> kv.set("key", "w", 1, HOURS),
                () -> kv.put("key", "w", 0, HOURS, 1, HOURS),
                () -> kv.putIfAbsent("absent", "w", 1, HOURS),
                () -> kv.setTtl("key", 1, HOURS),
                () -> grid.kv()
                        .executeOnKey(
                                "key", entry -> ((ExtendedMapEntry<String, String>) entry).setValue("w", 1, HOURS)),
                () -> client.executeTransaction(transaction -> {
                    transaction.getMap("kv").set("absent", "w");
                    return transaction.getMap("kv").put("key", "w", 1, HOURS);
                }));

        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(call)
                        .hasMessageContainingAll("[REFUSED EXPIRY_UNSUPPORTED]", "entry-ttl: row"));

        kv.evictAll();
        assertThat(kv.getAll(Set.of("key", "absent"))).isEqualTo(Map.of("key", "v"));
    }

    @Test
    void a_get_that_an_entry_processor_calls_counts_as_a_read() {
        IMap<String, String> map = client.getMap("app-idle");
        map.set("nested", "v");
        endIn(map, "nested", "1 hour");
        String owner = grid.ownersOf("nested").get(0).getName();
        client.getMap("app-outer")
                .executeOnKey(
                        "nested",
                        entry -> Hazelcast.getHazelcastInstanceByName(owner)
                                .getMap("app-idle")
                                .get("nested"));
        soon().until(() -> hoursLeft(map, "nested").equals("3"));
    }
}
