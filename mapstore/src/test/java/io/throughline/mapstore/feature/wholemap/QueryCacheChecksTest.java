package io.throughline.mapstore.feature.wholemap;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Query caches follow the changes that nobody tells the members of. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class QueryCacheChecksTest {

    private static final String MAPS = """
              notes: {value-format: text, whole-map-calls: stored}
              copies: {value-format: text, whole-map-calls: stored}
              "app-*": {value-format: text, semantics: plain, schema: app}
              prices: {table: public.prices, key-column: id, shard: shard-1, value-format: json, whole-map-calls: stored}
            """;

    private EmbeddedGrid grid;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        database.execute("shard-1", "CREATE TABLE public.prices (id text PRIMARY KEY, price numeric(9, 2), day date)");
        database.execute("shard-1", "GRANT ALL ON public.prices TO throughline");
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml + MAPS);
        grid.awaitSafe();
        client = grid.newClient();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    private void onShards(String sql) {
        List.of("shard-1", "shard-2").forEach(shard -> grid.database().execute(shard, sql));
    }

    private static List<String> eventsOf(QueryCache<String, ?> cache) {
        List<String> heard = new CopyOnWriteArrayList<>();
        cache.addEntryListener(
                new EntryAdapter<String, Object>() {
                    @Override
                    public void onEntryEvent(EntryEvent<String, Object> event) {
                        heard.add(event.getEventType() + " " + event.getKey());
                    }
                },
                true);
        return heard;
    }

    /** {@link ChangesDuringFill} sends a write twice until it has noticed that the fill is over. */
    private static void awaitEndOfFill() {
        await().pollDelay(Duration.ofSeconds(2)).until(() -> true);
    }

    private static void awaitEntries(QueryCache<String, String> cache, Map<String, String> expected) {
        await().untilAsserted(() -> assertThat(cache.getAll(cache.keySet())).isEqualTo(expected));
    }

    @Test
    void a_query_cache_hears_once_of_each_change_by_sql_or_by_a_member() {
        IMap<String, String> map = client.getMap("notes");
        map.putAll(Map.of("same", "in", "updated", "in", "deleted", "in", "leaves", "in", "enters", "out"));
        QueryCache<String, String> cache = map.getQueryCache("values", Predicates.like("this", "in%"), true);
        QueryCache<String, String> keys = map.getQueryCache("keys", Predicates.like("this", "in%"), false);
        await().until(() -> cache.size() == 4);
        List<String> heard = eventsOf(cache);
        int partition = client.getPartitionService().getPartition("inserted").getPartitionId();

        awaitEndOfFill();
        map.put("written", "in");
        onShards("""
                UPDATE notes.entries SET value = CASE key WHEN 'leaves' THEN 'out' ELSE 'in 2' END
                 WHERE key IN ('updated', 'leaves', 'enters');
                DELETE FROM notes.entries WHERE key = 'deleted'""");
        grid.database()
                .execute(
                        "shard-" + (1 + partition % 2),
                        "INSERT INTO notes.entries (key, partition, value, written_at) VALUES ('inserted', %d, 'in', now())"
                                .formatted(partition));

        awaitEntries(
                cache, Map.of("same", "in", "updated", "in 2", "enters", "in 2", "written", "in", "inserted", "in"));
        await().untilAsserted(() -> assertThat(keys.keySet()).isEqualTo(cache.keySet()));
        await().untilAsserted(() -> assertThat(heard)
                .containsExactlyInAnyOrder(
                        "ADDED written",
                        "UPDATED updated",
                        "REMOVED leaves",
                        "ADDED enters",
                        "REMOVED deleted",
                        "ADDED inserted"));
    }

    @Test
    void an_eviction_tells_a_query_cache_only_of_the_rows_that_have_changed() {
        IMap<String, String> map = client.getMap("copies");
        map.putAll(Map.of("same", "old", "evicted", "old", "updated", "old", "deleted", "old"));
        QueryCache<String, String> cache = map.getQueryCache("all", Predicates.alwaysTrue(), true);
        await().until(() -> cache.size() == 4);
        List<String> heard = eventsOf(cache);
        awaitEndOfFill();

        map.evict("evicted");
        onShards(
                "UPDATE copies.entries SET value = 'new' WHERE key = 'updated'; DELETE FROM copies.entries WHERE key = 'deleted'");
        map.evictAll();

        awaitEntries(cache, Map.of("same", "old", "evicted", "old", "updated", "new"));
        await().during(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(heard).containsExactlyInAnyOrder("UPDATED updated", "REMOVED deleted"));
    }

    @Test
    void a_query_cache_follows_a_users_table_and_compares_by_its_types() {
        IMap<String, HazelcastJsonValue> map = client.getMap("prices");
        QueryCache<String, HazelcastJsonValue> cache =
                map.getQueryCache("cheap", Predicates.lessThan("day", "12345-01-01"), true);
        List<String> heard = eventsOf(cache);
        awaitEndOfFill();
        map.put("written", new HazelcastJsonValue("{ \"day\": \"2026-01-31\",  \"price\": 1 }"));

        for (String key : List.of("first", "second")) {
            grid.database().execute("shard-1", "INSERT INTO public.prices VALUES ('" + key + "', 2, '2026-02-01')");
            await().until(() -> heard.contains("ADDED " + key));
        }

        assertThat(heard).containsExactlyInAnyOrder("ADDED written", "ADDED first", "ADDED second");
    }

    @Test
    void listeners_hear_nothing_of_a_member_that_joins_and_leaves() {
        IMap<String, String> map = client.getMap("app-moving");
        IntStream.range(0, 50).forEach(number -> map.set("key-" + number, "same"));
        QueryCache<String, String> cache = map.getQueryCache("moving", Predicates.alwaysTrue(), true);
        await().until(() -> cache.size() == 50);
        List<String> heard = eventsOf(cache);
        awaitEndOfFill();

        HazelcastInstance member = grid.join();
        grid.awaitSafe();
        String key = cache.keySet().stream()
                .filter(each -> grid.ownersOf(each).contains(member))
                .findFirst()
                .orElseThrow();
        onShards("DELETE FROM app.entries WHERE map = 'app-moving' AND key = '" + key + "'");
        grid.shutDown(member);
        grid.awaitSafe();

        await().until(() -> !heard.isEmpty());
        assertThat(heard).containsExactly("REMOVED " + key);
        assertThat(cache.size()).isEqualTo(49);
    }

    @Test
    void a_new_owner_corrects_what_the_dead_one_had_sent() {
        HazelcastInstance owner = grid.join();
        grid.awaitSafe();
        List<String> keys = grid.keysOf(owner, "key-");
        IMap<String, String> map = client.getMap("app-orphans");
        map.putAll(Map.of(keys.get(0), "deleted", keys.get(1), "old"));
        QueryCache<String, String> cache = map.getQueryCache("orphans", Predicates.alwaysTrue(), true);
        await().until(() -> cache.size() == 2);

        grid.kill(owner);
        onShards(
                "DELETE FROM app.entries WHERE value = 'deleted'; UPDATE app.entries SET value = 'new' WHERE value = 'old'");

        awaitEntries(cache, Map.of(keys.get(1), "new"));
        grid.awaitSafe();
    }
}
