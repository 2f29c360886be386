package io.throughline.mapstore.feature.wholemap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.MapConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.MapEvent;
import com.hazelcast.map.impl.MapService;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.MemberMaps;
import io.throughline.mapstore.hazelcast.access.RawEntries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls on all entries of maps with semantics: plain. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlainWholeMapTest {

    private static final String MAPS = """
              notes: {value-format: text, semantics: plain, outside-writes: seen-at-once}
              "app-*": {value-format: text, semantics: plain, schema: app}
            """;
    private static final Map<String, String> ENTRIES =
            IntStream.range(0, 20).boxed().collect(Collectors.toMap(n -> "k" + n, n -> n % 2 == 0 ? "even" : "odd"));

    private EmbeddedGrid grid;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                2,
                yaml -> yaml + MAPS,
                config -> config.addMapConfig(new MapConfig("app-near*")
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
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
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
            map.set("k0", "last");
            soon().untilAsserted(() -> assertThat(heard).containsExactly("UPDATED"));
            memory.destroy();
        } finally {
            tool.shutdown();
        }
        assertThat(rows(map)).isEqualTo(20);
    }
}
