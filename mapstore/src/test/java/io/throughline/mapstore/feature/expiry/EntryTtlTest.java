package io.throughline.mapstore.feature.expiry;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.EntryView;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.ExtendedMapEntry;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryEvictedListener;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.internal.NearCacheRules;
import io.throughline.mapstore.settings.HazelcastSettings;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Maps with entry-ttl: row, used through a plain Hazelcast client. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EntryTtlTest {

    private static final String MAPS = """
              codes: {value-format: text, entry-ttl: row}
              tokens: {key-format: uuid, value-format: binary, entry-ttl: row, read-from: standby}
              offers: {key-format: long, value-format: json, entry-ttl: row}
              objects: {key-format: any, value-format: any, entry-ttl: row}
              "carts-*": {value-format: text, entry-ttl: row, refresh-ahead: 0.5, whole-map-calls: stored}
            """;

    /** An event is lost if its batch's answer is given up on, which must not happen just because the machine stalls. */
    private static final String PATIENT = """
            connections: {socket-timeout: 25s}
            write: {timeout: 50s}
            read: {timeout: 50s}
            fallback: {direct-timeout: 50s}
            """;

    private static final String PERMANENT = "null";

    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private IMap<String, String> codes;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                2,
                yaml -> PATIENT + yaml + MAPS,
                config -> config.addMapConfig(new MapConfig("carts-*")
                        .setTimeToLiveSeconds(2)
                        .setBackupCount(2)
                        .setReadBackupData(true)));
        grid.awaitSafe();
        client = grid.newClient(config -> config.addNearCacheConfig(new NearCacheConfig("carts-heard"))
                .addLabel(NearCacheRules.label("carts-heard")));
        codes = client.getMap("codes");
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    private static ConditionFactory soon() {
        return await();
    }

    private List<String> query(String sql) {
        return grid.database().hosts().keySet().stream()
                .flatMap(shard -> grid.database().query(shard, sql).stream())
                .toList();
    }

    private void execute(String sql) {
        grid.database().hosts().keySet().forEach(shard -> grid.database().execute(shard, sql));
    }

    private String column(String expression, String key) {
        return String.join(",", query("SELECT " + expression + " FROM codes.entries WHERE key = '" + key + "'"));
    }

    private String hoursOf(String key) {
        return column("round(extract(epoch FROM expires_at - written_at) / 3600)", key);
    }

    /** Sets a value with a time to live in hours. It keeps the entry's end for 0, and calls the plain setValue for -1. */
    private record Write(String value, int hours) implements EntryProcessor<String, String, String> {
        @Override
        public String process(Map.Entry<String, String> entry) {
            ExtendedMapEntry<String, String> extended = (ExtendedMapEntry<String, String>) entry;
            return switch (hours) {
                case 0 -> extended.setValueWithoutChangingExpiryTime(value);
                case -1 -> extended.setValue(value);
                default -> extended.setValue(value, hours, HOURS);
            };
        }
    }

    private static final class Events
            implements EntryAddedListener<Object, Object>,
                    EntryExpiredListener<Object, Object>,
                    EntryEvictedListener<Object, Object> {

        final List<EntryEvent<Object, Object>> heard = new CopyOnWriteArrayList<>();

        static Events of(IMap<?, ?> map) {
            Events events = new Events();
            map.addEntryListener(events, true);
            return events;
        }

        List<String> texts() {
            return heard.stream()
                    .map(event -> event.getEventType() + " " + event.getKey() + " " + event.getOldValue())
                    .toList();
        }

        @Override
        public void entryAdded(EntryEvent<Object, Object> event) {
            heard.add(event);
        }

        @Override
        public void entryExpired(EntryEvent<Object, Object> event) {
            heard.add(event);
        }

        @Override
        public void entryEvicted(EntryEvent<Object, Object> event) {
            heard.add(event);
        }
    }

    @Test
    void every_call_that_takes_a_time_to_live_stores_it() {
        codes.set("set", "v", 1, HOURS);
        codes.put("put", "v", 2, HOURS);
        codes.putIfAbsent("absent", "v", 3, HOURS);
        codes.putIfAbsent("absent", "late", 30, HOURS);
        codes.putAsync("async", "v", 4, HOURS).toCompletableFuture().join();
        codes.set("retimed", "v");
        assertThat(codes.setTtl("retimed", 5, HOURS)).isTrue();
        assertThat(codes.setTtl("missing", 5, HOURS)).isFalse();
        codes.executeOnKey("processed", new Write("v", 6));
        codes.executeOnKeys(Set.of("many"), new Write("v", 7));
        client.executeTransaction(transaction -> transaction.getMap("codes").put("committed", "v", 8, HOURS));
        client.getMap("codes").set("attempt", attempt("v", 2), 9, HOURS);
        grid.member(0).getMap("codes").set("member", "v", 10, HOURS);

        assertThat(List.of(
                        "set",
                        "put",
                        "absent",
                        "async",
                        "retimed",
                        "processed",
                        "many",
                        "committed",
                        "attempt",
                        "member",
                        "missing"))
                .map(this::hoursOf)
                .containsExactly("1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "");
    }

    private static AttemptEnvelope attempt(String value, long id) {
        return new AttemptEnvelope(new Attempt(System.currentTimeMillis() + 55_000, id), value);
    }

    @Test
    void a_write_without_a_time_to_live_makes_the_entry_permanent() {
        List<Consumer<String>> writes = List.of(
                key -> codes.set(key, "new"),
                key -> codes.tryPut(key, "new", 1, HOURS),
                key -> codes.replace(key, "old", "new"),
                key -> codes.putAll(Map.of(key, "new")),
                key -> codes.executeOnKey(key, new Write("new", -1)),
                key -> codes.set(key, "new", 0, HOURS),
                key -> codes.set(key, "new", -5, HOURS),
                key -> codes.set(key, "new", Long.MAX_VALUE, DAYS),
                key -> codes.setTtl(key, 0, HOURS));
        for (int number = 0; number < writes.size(); number++) {
            codes.set("permanent-" + number, "old", 1, HOURS);
            writes.get(number).accept("permanent-" + number);
        }

        assertThat(query("SELECT expires_at FROM codes.entries WHERE key LIKE 'permanent-%'"))
                .hasSameSizeAs(writes)
                .containsOnly(PERMANENT);
    }

    @Test
    void a_processor_can_keep_the_end_of_an_entry_whether_or_not_it_is_in_memory() {
        codes.set("kept", "first", 1, HOURS);
        String end = column("expires_at", "kept");

        codes.executeOnKey("kept", new Write("second", 0));
        codes.evict("kept");
        codes.executeOnKeys(Set.of("kept", "never-there"), new Write("third", 0));

        assertThat(column("value || ' ' || expires_at", "kept")).isEqualTo("third " + end);
        assertThat(column("value || ' ' || (expires_at IS NULL)", "never-there"))
                .isEqualTo("third true");
    }

    @Test
    void a_processor_on_all_entries_sets_and_keeps_their_ends() {
        IMap<String, String> map = client.getMap("carts-all");
        map.set("k", "first");

        map.executeOnEntries(new Write("second", 1));
        map.executeOnEntries(new Write("third", 0));

        assertThat(query("SELECT value FROM carts_any.entries WHERE map = 'carts-all' AND expires_at IS NOT NULL"))
                .containsExactly("third");
    }

    /** Makes the map's rows name a partition that does not exist, so that no member's purge finds them. */
    private void skipPurgeOf(String map) {
        execute("""
                CREATE FUNCTION carts_any."%1$s"() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.partition = 30000; RETURN NEW; END';
                CREATE TRIGGER "%1$s" BEFORE INSERT ON carts_any.entries
                FOR EACH ROW WHEN (NEW.map = '%1$s') EXECUTE FUNCTION carts_any."%1$s"()""".formatted(map));
    }

    @Test
    void an_expired_row_is_absent_before_it_is_purged() {
        IMap<String, String> map = client.getMap("carts-absent");
        skipPurgeOf("carts-absent");
        map.set("k", "v", 1, HOURS);
        map.evict("k");

        execute("UPDATE carts_any.entries SET expires_at = '2000-01-01' WHERE map = 'carts-absent'");

        map.loadAll(Set.of("k"), true);
        assertThat(map.get("k")).isNull();
        assertThat(map.getAll(Set.of("k"))).isEmpty();
        assertThat(map.containsKey("k")).isFalse();
        assertThat(map.size()).isZero();
        assertThat(map.keySet()).isEmpty();
        assertThat(map.replace("k", "again")).isNull();
        assertThat(map.remove("k", "v")).isFalse();
        assertThat(map.setTtl("k", 1, HOURS)).isFalse();
        assertThat(query("SELECT value FROM carts_any.entries WHERE map = 'carts-absent'"))
                .containsExactly("v");
    }

    /** Each read is judged by what the shard's clock said before and after it, so a slow machine cannot make the test fail. */
    @Test
    void an_entry_is_readable_until_its_row_ends_and_no_longer() throws SQLException {
        IMap<String, String> map = client.getMap("carts-copies");
        Map<String, Consumer<String>> ways = Map.of(
                "written", key -> {},
                "locked", map::lock,
                "loaded",
                        key -> {
                            map.evict(key);
                            map.get(key);
                        },
                "loaded-with-others",
                        key -> {
                            map.evict(key);
                            map.getAll(Set.of(key));
                        },
                "refreshed", key -> map.setTtl(key, 2_300, MILLISECONDS));
        // The purge would drop the copies too, and so hide one that outlives its row.
        skipPurgeOf("carts-copies");
        ways.forEach((key, way) -> {
            map.set(key, "v", 900, MILLISECONDS);
            way.accept(key);
        });
        List<IMap<String, String>> readers =
                List.of(grid.member(0).getMap(map.getName()), grid.member(1).getMap(map.getName()), map);

        try (Connection first = grid.database().connect("shard-1");
                Connection second = grid.database().connect("shard-2")) {
            Set<String> before;
            do {
                before = liveCopies("now() - interval '5 ms'", first, second);
                for (IMap<String, String> reader : readers) {
                    Set<String> read = ways.keySet().stream()
                            .filter(key -> reader.get(key) != null)
                            .collect(Collectors.toSet());
                    assertThat(read)
                            .isSubsetOf(before)
                            .containsAll(liveCopies("now() + interval '5 ms'", first, second));
                }
            } while (!before.isEmpty());
        }
    }

    private static Set<String> liveCopies(String time, Connection... shards) throws SQLException {
        Set<String> keys = new HashSet<>();
        for (Connection shard : shards) {
            try (Statement statement = shard.createStatement();
                    ResultSet rows = statement.executeQuery(
                            "SELECT key FROM carts_any.entries WHERE map = 'carts-copies' AND expires_at > " + time)) {
                while (rows.next()) {
                    keys.add(rows.getString(1));
                }
            }
        }
        return keys;
    }

    @Test
    void the_view_of_an_entry_shows_the_end_of_its_row() {
        codes.set("viewed", "v", 1, HOURS);
        long end = Long.parseLong(column("(extract(epoch FROM expires_at) * 1000)::bigint", "viewed"));

        EntryView<String, String> view = soon().until(
                        () -> {
                            codes.evict("viewed");
                            codes.get("viewed");
                            return codes.getEntryView("viewed");
                        },
                        found -> found != null);

        assertThat(view.getExpirationTime()).isBetween(end - 600_000, end + 1_000);
        assertThat(view.getTtl()).isBetween(3_000_000L, 3_602_000L);
    }

    @Test
    void listeners_hear_the_end_of_a_row_once_and_nothing_when_its_copy_leaves_memory() {
        IMap<String, String> map = client.getMap("carts-heard");
        Events events = Events.of(map);
        QueryCache<String, String> cache = map.getQueryCache("all", Predicates.alwaysTrue(), true);
        map.set("k", "last", 1, HOURS);
        soon().until(() -> !CachedCopies.inMemory(map, "k"));
        assertThat(cache.get("k")).isEqualTo("last");
        assertThat(map.get("k")).isEqualTo("last");

        execute("UPDATE carts_any.entries SET expires_at = now() WHERE map = 'carts-heard'");
        soon().until(() -> events.heard.size() > 1 && map.get("k") == null);
        map.set("k", "next");

        soon().untilAsserted(() ->
                assertThat(events.texts()).containsExactly("ADDED k null", "EXPIRED k last", "ADDED k null"));
    }

    @Test
    void a_query_cache_with_a_predicate_follows_the_writes_whose_events_lack_the_old_value() {
        IMap<String, String> map = client.getMap("carts-queried");
        QueryCache<String, String> open = map.getQueryCache("open", Predicates.like("this", "open%"), true);
        List.of("deleted", "closed", "hidden").forEach(key -> map.set(key, "open"));
        soon().until(() -> open.size() == 3);

        map.putTransient("hidden", "open for a moment", 1, HOURS);
        assertThatThrownBy(() -> map.delete("")).hasMessageContaining("[REFUSED KEY_INVALID] remove of key");
        map.delete("deleted");
        map.setAll(Map.of("closed", "closed"));

        soon().untilAsserted(() -> assertThat(open.entrySet()).containsExactly(Map.entry("hidden", "open")));
    }

    @Test
    void a_put_over_an_expired_row_publishes_its_end_first() {
        IMap<String, String> map = client.getMap("carts-overwritten");
        Events events = Events.of(map);
        skipPurgeOf("carts-overwritten");
        map.set("k", "last", 1, MILLISECONDS);
        soon().until(
                        () -> query(
                                "SELECT key FROM carts_any.entries WHERE map = 'carts-overwritten' AND expires_at > now()"),
                        List::isEmpty);

        assertThat(map.putIfAbsent("k", "next")).isNull();

        soon().untilAsserted(() ->
                assertThat(events.texts()).containsExactly("ADDED k null", "EXPIRED k last", "ADDED k null"));
    }

    @Test
    void entries_of_every_format_expire_with_their_last_value() {
        Map<String, List<Object>> entries = Map.of(
                "tokens", List.of(UUID.randomUUID(), new byte[] {1, 2}),
                "offers", List.of(7L, new HazelcastJsonValue("{ \"a\": 1 }")),
                "objects", List.of(List.of(1, 2), Map.of("a", 1)));
        entries.forEach((name, entry) -> {
            IMap<Object, Object> map = client.getMap(name);
            Object key = entry.get(0);
            map.set(key, entry.get(1), 1, HOURS);
            map.executeOnKey(
                    key,
                    found -> ((ExtendedMapEntry<Object, Object>) found)
                            .setValueWithoutChangingExpiryTime(found.getValue()));
            assertThat(map.setTtl(key, 2, HOURS)).isTrue();
            map.evict(key);
            assertThat(map.get(key)).isEqualTo(entry.get(1));
            List<Object> expired = new CopyOnWriteArrayList<>();
            map.addEntryListener(
                    (EntryExpiredListener<Object, Object>)
                            event -> expired.addAll(List.of(event.getKey(), event.getOldValue())),
                    true);

            execute("UPDATE " + name + ".entries SET expires_at = now() WHERE expires_at > now() + interval '1 hour'");

            soon().untilAsserted(() -> assertThat(expired).containsExactlyElementsOf(entry));
            assertThat(map.get(key)).isNull();
        });
    }

    @Test
    void many_rows_are_purged_and_each_is_heard_once() {
        IMap<String, String> map = client.getMap("carts-many");
        List<String> keys =
                IntStream.range(0, 1_500).mapToObj(number -> "k" + number).toList();
        map.putAll(keys.stream().collect(Collectors.toMap(key -> key, key -> "v")));
        List<String> expired = new CopyOnWriteArrayList<>();
        map.addEntryListener((EntryExpiredListener<String, String>) event -> expired.add(event.getKey()), false);

        execute("UPDATE carts_any.entries SET expires_at = now() WHERE map = 'carts-many'");

        soon().until(() -> expired.size() >= keys.size());
        assertThat(expired).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(query("SELECT key FROM carts_any.entries WHERE map = 'carts-many' AND value IS NOT NULL"))
                .isEmpty();
    }

    @Test
    void a_purged_row_still_refuses_an_attempt_that_it_has_taken() {
        IMap<String, Object> map = client.getMap("codes");
        map.set("fenced", attempt("v", 4), 1, MILLISECONDS);
        soon().until(() -> column("value IS NULL", "fenced"), "t"::equals);

        assertThatThrownBy(() -> map.set("fenced", attempt("v", 4), 1, HOURS)).hasMessageContaining("ATTEMPT_REPEATED");
        assertThat(map.get("fenced")).isNull();
    }

    @Test
    void max_idle_ends_a_row_and_the_maps_own_is_refused() {
        codes.set("idle", "v", 0, HOURS, 1, MILLISECONDS);
        soon().until(
                        () -> query("SELECT key FROM codes.entries WHERE key = 'idle' AND expires_at > now()"),
                        List::isEmpty);
        assertThat(codes.get("idle")).isNull();

        GridConfig file = grid.database().config(grid.database().yaml() + MAPS);
        Config hazelcast = new Config();
        HazelcastSettings.complete(hazelcast, file);
        hazelcast.getMapConfig("codes").setMaxIdleSeconds(60);
        assertThatThrownBy(() -> HazelcastSettings.check(hazelcast, file))
                .hasMessageContaining("map.codes.max-idle-seconds is 60");
    }
}
