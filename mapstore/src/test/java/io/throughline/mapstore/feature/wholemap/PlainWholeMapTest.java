package io.throughline.mapstore.feature.wholemap;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.impl.proxy.ClientMapProxy;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.config.PredicateConfig;
import com.hazelcast.config.QueryCacheConfig;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.MapEvent;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.MapEvictedListener;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.hazelcast.node.RawEntries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls on all entries of maps with semantics: plain. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class PlainWholeMapTest {

    private static final String MAPS = """
              notes: {value-format: text, semantics: plain, outside-writes: seen-at-once}
              "app-*": {value-format: text, semantics: plain, schema: app}
            """;
    private static final Map<String, String> ENTRIES =
            IntStream.range(0, 20).boxed().collect(Collectors.toMap(n -> "k" + n, n -> n % 2 == 0 ? "even" : "odd"));

    private static final Predicate<String, String> EVEN = Predicates.equal("this", "even");

    private EmbeddedGrid grid;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        try (EmbeddedGrid earlier = EmbeddedGrid.start(database, 1, yaml -> yaml + MAPS)) {
            earlier.member(0).getMap("app-earlier").set("key", "value");
            earlier.shutDown(earlier.member(0));
        }
        grid = EmbeddedGrid.start(
                database,
                2,
                yaml -> yaml + MAPS,
                config -> config.addMapConfig(new MapConfig("app-member-cached")
                                .addQueryCacheConfig(
                                        new QueryCacheConfig("declared").setPredicateConfig(new PredicateConfig(EVEN))))
                        .addMapConfig(new MapConfig("app-near*")
                                .setNearCacheConfig(new NearCacheConfig()
                                        .setSerializeKeys(true)
                                        .setTimeToLiveSeconds(5)
                                        .setCacheLocalEntries(true))));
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

    /** Returns a map whose entries are only rows. */
    private IMap<String, String> filled(String caller, String name) {
        IMap<String, String> map =
                (caller.equals("client") ? client : grid.member(0)).getMap("app-" + caller + "-" + name);
        map.putAll(ENTRIES);
        new MemberMaps(MemberInternals.of(grid.member(0))).dropCopies(map.getName());
        return map;
    }

    private long rows(IMap<?, ?> map) {
        return grid.database().sum("SELECT count(value) FROM app.entries WHERE map = '" + map.getName() + "'");
    }

    private static List<String> eventsOf(IMap<String, String> map) {
        List<String> heard = new CopyOnWriteArrayList<>();
        map.addEntryListener(
                new EntryAdapter<String, String>() {
                    @Override
                    public void onEntryEvent(EntryEvent<String, String> event) {
                        heard.add(event.getEventType().name());
                    }

                    @Override
                    public void onMapEvent(MapEvent event) {
                        heard.add(event.getEventType() + " " + event.getNumberOfEntriesAffected());
                    }
                },
                true);
        return heard;
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "member", "near"})
    void evictAll_deletes_the_rows_of_unlocked_keys(String caller) {
        IMap<String, String> map = filled(caller, "evicted");
        List<String> heard = eventsOf(map);
        map.lock("k0");
        assertThat(map.get("k1")).isEqualTo("odd");

        map.evictAll();

        assertThat(rows(map)).isOne();
        assertThat(map.get("k0")).isEqualTo("even");
        assertThat(map.get("k1")).isNull();
        soon().untilAsserted(() -> assertThat(heard).containsExactly("EVICT_ALL 19"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "member", "near"})
    void destroy_deletes_all_rows_of_its_map_once(String caller) {
        IMap<String, String> other = filled(caller, "spared");
        IMap<String, String> map = filled(caller, "destroyed");
        map.lock("k0");

        map.destroy();

        assertThat(rows(map)).isZero();
        assertThat(rows(other)).isEqualTo(20);
        IMap<String, String> again = filled(caller, "destroyed");
        // A member that hears of the destroy late does this.
        MemberInternals.of(grid.member(1))
                .engine()
                .getProxyService()
                .destroyLocalDistributedObject(MapService.SERVICE_NAME, map.getName(), UUID.randomUUID(), false);
        assertThat(rows(again)).isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "member"})
    void a_destroy_that_cannot_delete_fails(String caller) {
        IMap<String, String> map = filled(caller, "guarded");
        grid.database()
                .execute(
                        "shard-1",
                        "CREATE FUNCTION app.refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE check_violation; END';"
                                + " CREATE TRIGGER refuse BEFORE UPDATE OR DELETE ON app.entries FOR EACH ROW EXECUTE FUNCTION app.refuse()");
        try {
            assertThatThrownBy(map::destroy).hasMessageContaining("CALL_INCOMPLETE");
        } finally {
            grid.database().execute("shard-1", "DROP FUNCTION app.refuse CASCADE");
        }
    }

    @Test
    void loadAll_and_the_clients_of_tools_only_drop_copies() {
        IMap<String, String> map = filled("client", "reloaded");
        List<String> heard = eventsOf(map);
        map.loadAll(true);
        map.loadAll(true);
        HazelcastInstance tool = grid.newClient(config -> config.addLabel(RawEntries.MEMORY_LABEL));
        try {
            IMap<String, String> memory = tool.getMap(map.getName());
            memory.evictAll();
            assertThat(memory.size()).isZero();
            int partition = tool.getPartitionService().getPartition("k1").getPartitionId();
            assertThat(((ClientMapProxy<String, String>) memory).iterator(10, partition, true))
                    .isExhausted();
            assertThat(map.remove("k1", "another value")).isFalse();
            map.set("k0", "last");
            soon().untilAsserted(() -> assertThat(heard).containsExactly("UPDATED"));
            memory.destroy();
        } finally {
            tool.shutdown();
        }
        assertThat(rows(map)).isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"member", "near"})
    void local_queries_see_the_rows_of_the_members_partitions(String caller) {
        IMap<String, String> map = filled(caller, "local");
        List<String> own = ENTRIES.keySet().stream()
                .filter(key -> grid.ownersOf(key).get(0).equals(grid.member(0)))
                .toList();

        assertThat(map.localKeySet()).containsExactlyInAnyOrderElementsOf(own);
        assertThat(map.localValues(EVEN)).hasSize((int)
                own.stream().map(ENTRIES::get).filter("even"::equals).count());
    }

    private void onShards(String sql) {
        List.of("shard-1", "shard-2").forEach(shard -> grid.database().execute(shard, sql));
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "member", "near"})
    void a_query_cache_is_filled_from_the_rows_and_follows_a_fallback(String caller) {
        IMap<String, String> map = filled(caller, "cached");
        QueryCache<String, String> cache =
                caller.equals("member") ? map.getQueryCache("declared") : map.getQueryCache("given", EVEN, true);
        assertThat(cache.size()).isEqualTo(10);
        new MemberMaps(MemberInternals.of(grid.member(0))).dropCopies(map.getName());

        onShards(
                "UPDATE app.entries SET value = CASE key WHEN 'k0' THEN 'odd' WHEN 'k1' THEN 'even' END WHERE key IN ('k0', 'k1', 'k2') AND map = '"
                        + map.getName() + "'");
        List.of("k0", "k1", "k2")
                .forEach(key -> Evictor.of(client).evict(map.getName(), key).join());

        soon().untilAsserted(() ->
                assertThat(cache.keySet()).hasSize(9).contains("k1").doesNotContain("k0", "k2"));
        map.evictAll();
        soon().until(cache::isEmpty);
    }

    @Test
    void changes_during_a_slow_fill_are_not_overwritten_by_its_older_rows() throws Exception {
        IMap<String, String> map = filled("client", "slow");
        assertFillSurvives(map, () -> {
            List<String> read =
                    Stopping.SEEN.stream().filter(ENTRIES::containsKey).toList();
            map.set(read.get(0), "through a member");
            onShards("UPDATE app.entries SET value = 'direct' WHERE key = '%s' AND map = '%s'"
                    .formatted(read.get(1), map.getName()));
            Evictor.of(client).evict(map.getName(), read.get(1)).join();
            map.delete(read.get(2));
        });
    }

    @Test
    void a_clear_during_a_slow_fill_is_not_undone_by_its_older_rows() throws Exception {
        IMap<String, String> map = filled("client", "slow-cleared");
        assertFillSurvives(map, map::clear);
    }

    /**
     * One member's fill stops at a row, until the query cache has heard that member's events. Hazelcast sends them after up to 5 s. The
     * other member's events are no signal, because its fill may still take them into its answer.
     */
    private void assertFillSurvives(IMap<String, String> map, Runnable changes) throws Exception {
        String last = grid.keysOf(grid.ownersOf("stop").get(0), "last-").get(0);
        Set<String> heard = ConcurrentHashMap.newKeySet();
        EntryAddedListener<String, String> listener = event -> heard.add(event.getKey());
        map.set("stop", "here");
        Stopping.SEEN.clear();
        Stopping.goOn = new CompletableFuture<>();
        CompletableFuture<QueryCache<String, String>> filling =
                CompletableFuture.supplyAsync(() -> map.getQueryCache("slow", listener, new Stopping(), true));
        try {
            soon().until(() -> Stopping.SEEN.size() > 3 && Stopping.SEEN.contains("stop"));
            changes.run();
            map.set(last, "change");
            soon().until(() -> heard.contains(last));
        } finally {
            Stopping.goOn.complete(true);
        }

        QueryCache<String, String> cache = filling.get();
        soon().untilAsserted(() -> assertThat(cache.getAll(cache.keySet())).isEqualTo(map.getAll(map.keySet())));
    }

    private record Stopping() implements Predicate<String, String> {
        static final Set<String> SEEN = ConcurrentHashMap.newKeySet();
        static volatile CompletableFuture<Boolean> goOn = new CompletableFuture<>();

        @Override
        public boolean apply(Map.Entry<String, String> entry) {
            SEEN.add(entry.getKey());
            return !entry.getKey().equals("stop") || goOn.join();
        }
    }

    @Test
    void a_query_cache_that_could_not_be_filled_is_filled_later_and_empties_no_other() {
        IMap<String, String> map = filled("member", "outage");
        QueryCache<String, String> earlier = map.getQueryCache("earlier", EVEN, true);
        AtomicInteger emptied = new AtomicInteger();
        earlier.addEntryListener((MapEvictedListener) event -> emptied.incrementAndGet(), false);

        grid.database().execute("shard-2", "ALTER TABLE app.entries RENAME TO away");
        QueryCache<String, String> later;
        try {
            later = map.getQueryCache("later", EVEN, true);
            assertThat(later.size()).isLessThan(10);
        } finally {
            grid.database().execute("shard-2", "ALTER TABLE app.away RENAME TO entries");
        }

        soon().until(() -> later.size() == 10 && earlier.size() == 10);
        assertThat(emptied).hasValue(0);
    }

    private void insert(String table, String key, String moreColumns, String moreValues) {
        int partition = grid.member(0).getPartitionService().getPartition(key).getPartitionId();
        grid.database()
                .execute(
                        "shard-" + (1 + partition % 2),
                        "INSERT INTO %s.entries (key, partition, value, written_at%s) VALUES ('%s', %d, 'even', now()%s)"
                                .formatted(table, moreColumns, key, partition, moreValues));
    }

    @Test
    void a_query_cache_follows_the_change_feed() {
        IMap<String, String> map = client.getMap("notes");
        insert("notes", "unused", "", "");
        QueryCache<String, String> cache = map.getQueryCache("fed", EVEN, true);
        soon().until(() -> cache.containsKey("unused"));
        onShards("DELETE FROM notes.entries");
        soon().until(cache::isEmpty);
        map.putAll(ENTRIES);

        // After a TRUNCATE, the feed names no keys.
        onShards(
                "CREATE TEMP TABLE kept AS SELECT * FROM notes.entries WHERE key IN ('k1', 'k2'); UPDATE kept SET value = 'even';"
                        + " TRUNCATE notes.entries; INSERT INTO notes.entries TABLE kept");

        soon().untilAsserted(() -> assertThat(cache.keySet()).containsExactlyInAnyOrder("k1", "k2"));
    }

    @Test
    void loadAll_does_not_let_the_idle_time_begin_anew() {
        IMap<String, String> map = client.getMap("app-idle");
        List<String> keys = grid.keysOn(grid.member(0), "shard-1", "idle", 2);
        keys.forEach(key -> map.set(key, "v", 0, TimeUnit.HOURS, 3, TimeUnit.HOURS));
        onShards("UPDATE app.entries SET expires_at = now() + interval '1 hour' WHERE map = 'app-idle'");

        map.loadAll(true);
        map.get(keys.get(0));

        String renewed =
                "SELECT key FROM app.entries WHERE map = 'app-idle' AND expires_at > now() + interval '2 hours'";
        soon().until(() -> !grid.database().query("shard-1", renewed).isEmpty());
        assertThat(grid.database().query("shard-1", renewed)).containsExactly(keys.get(0));
    }

    @Test
    void addMapConfig_counts_although_the_purge_has_used_the_map_before() {
        insert("app", "key", ", map, expires_at", ", 'app-late', now() - interval '8 days'");
        soon().until(() -> grid.database().sum("SELECT count(value) FROM app.entries WHERE map = 'app-late'") == 0);

        client.getConfig().addMapConfig(new MapConfig("app-late").setTimeToLiveSeconds(3_600));
        client.getMap("app-late").set("key", "v");

        assertThat(client.getMap("app-late").getEntryView("key").getTtl()).isEqualTo(3_600_000);
    }

    @Test
    void maps_from_before_the_start_are_listed_until_they_are_destroyed() {
        assertThat(client.getDistributedObjects())
                .map(DistributedObject::getName)
                .containsOnlyOnce("app-earlier");
        IMap<?, ?> listed = (IMap<?, ?>) grid.member(0).getDistributedObjects().stream()
                .filter(map -> map.getName().equals("app-earlier"))
                .findAny()
                .orElseThrow();
        assertThat(new MemberMaps(MemberInternals.of(grid.member(0))).names()).doesNotContain("app-earlier");

        assertThat(listed.get("key")).isEqualTo("value");
        assertThat(grid.member(0).getDistributedObjects())
                .map(DistributedObject::getName)
                .containsOnlyOnce("app-earlier");
        soon().until(() -> MemberInternals.of(grid.member(1))
                .engine()
                .getProxyService()
                .existsDistributedObject(MapService.SERVICE_NAME, "app-earlier"));
        listed.destroy();

        for (HazelcastInstance member : grid.members()) {
            soon().untilAsserted(() -> assertThat(member.getDistributedObjects())
                    .map(DistributedObject::getName)
                    .doesNotContain("app-earlier"));
        }
    }
}
