package io.throughline.mapstore;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.nearcache.NearCacheStats;
import com.hazelcast.query.Predicates;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.internal.NearCacheRules;
import io.throughline.mapstore.settings.HazelcastSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The client's Near Caches have no time to live here, although it declares one, and Hazelcast's own batches of invalidations leave once an hour. A copy therefore
 * ends only if a member has sent its invalidation at once.
 */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class NearCachesTest {

    private static final String MAPS = """
              watched: {value-format: text, outside-writes: seen-at-once}
              emptied: {value-format: text, outside-writes: seen-at-once}
              cleared: {value-format: text}
              stock: {value-format: text}
              destroyed: {value-format: text}
              ordinary: {value-format: text, semantics: plain}
              "own-*": {value-format: text, whole-map-calls: stored}
            """;

    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private HazelcastInstance member;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml + MAPS, config -> {
            config.setProperty("hazelcast.map.invalidation.batchfrequency.seconds", "3600")
                    .setProperty("hazelcast.invalidation.reconciliation.interval.seconds", "0")
                    .addMapConfig(new MapConfig("plain"))
                    .addMapConfig(new MapConfig("ordinary")
                            .setNearCacheConfig(new NearCacheConfig().setCacheLocalEntries(true)));
            HazelcastSettings.addNearCache(config, "blobs");
            HazelcastSettings.addNearCache(config, "own-whole");
        });
        grid.awaitSafe();
        member = grid.member(0);
        client = grid.newClient(config -> config.addNearCacheConfig(new NearCacheConfig("*"))
                .addLabel(NearCacheRules.label("*"))
                .setProperty("hazelcast.invalidation.reconciliation.interval.seconds", "0"));
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    private static NearCacheStats statistics(IMap<?, ?> map) {
        return map.getLocalMapStats().getNearCacheStats();
    }

    private IMap<String, String> rememberedAsAbsent(String name, String key) {
        return rememberedAsAbsent(client, name, key);
    }

    private static IMap<String, String> rememberedAsAbsent(HazelcastInstance reader, String name, String key) {
        IMap<String, String> map = reader.getMap(name);
        long hits = statistics(map).getHits();
        await().until(() -> map.get(key) == null && statistics(map).getHits() > hits);
        return map;
    }

    /** @param script one transaction, in which %s stands for the insert */
    private void insert(String map, String key, String script) {
        int partition = member.getPartitionService().getPartition(key).getPartitionId();
        String insert = "INSERT INTO %s.entries (key, partition, value, written_at) VALUES ('%s', %d, 'by SQL', now())"
                .formatted(map, key, partition);
        grid.database().execute(Throughline.of(member).orElseThrow().shardOf(partition), script.replace("%s", insert));
    }

    @Test
    void a_put_and_a_delete_of_another_client_are_seen() {
        IMap<String, String> kv = rememberedAsAbsent("kv", "theirs");

        grid.kv().set("theirs", "new");
        await().until(() -> "new".equals(kv.get("theirs")));

        grid.kv().delete("theirs");
        await().until(() -> kv.get("theirs") == null);
    }

    @Test
    void the_eviction_after_a_direct_write_ends_a_remembered_absence() {
        IMap<String, String> kv = rememberedAsAbsent("kv", "direct");
        insert("kv", "direct", "%s");
        assertThat(kv.get("direct")).isNull();

        grid.kv().evict("direct");

        await().until(() -> "by SQL".equals(kv.get("direct")));
    }

    @Test
    void the_holder_of_a_lock_gets_a_row_that_its_near_cache_held_as_absent() {
        for (int i = 0; i < 20; i++) {
            String key = "inserted-" + i;
            IMap<String, String> kv = rememberedAsAbsent("kv", key);
            insert("kv", key, "%s");

            if (i % 2 == 0) {
                kv.lock(key);
            } else {
                assertThat(kv.tryLock(key)).isTrue();
            }
            assertThat(kv.get(key)).isEqualTo("by SQL");
            kv.set(key, "mine");
            kv.unlock(key);
        }
    }

    @Test
    void the_change_feed_ends_a_remembered_absence() {
        IMap<String, String> watched = rememberedAsAbsent("watched", "updated");

        // Only the update has a trigger.
        insert("watched", "updated", "%s; UPDATE watched.entries SET value = 'changed'");

        await().until(() -> "changed".equals(watched.get("updated")));
    }

    @Test
    void so_does_a_change_that_evicts_the_whole_map() {
        IMap<String, String> emptied = client.getMap("emptied");
        for (String key : new String[] {"first", "second", "third"}) {
            rememberedAsAbsent("emptied", key);

            insert("emptied", key, "TRUNCATE emptied.entries; %s");

            await().until(() -> "by SQL".equals(emptied.get(key)));
        }
    }

    @Test
    void a_write_that_waited_for_a_lock_ends_the_copy_of_its_own_client() {
        IMap<String, String> kv = client.getMap("kv");
        grid.kv().lock("locked");
        var write = kv.setAsync("locked", "mine").toCompletableFuture();
        rememberedAsAbsent("kv", "locked");

        grid.kv().unlock("locked");
        write.join();

        await().until(() -> "mine".equals(kv.get("locked")));
    }

    @Test
    void a_members_near_cache_hears_of_what_that_member_does_past_its_map() {
        IMap<String, byte[]> own = member.getMap("blobs");
        for (HazelcastInstance owner : grid.members()) {
            String key = grid.keyOn(owner, "shard-1");
            assertThat(own.get(key)).isNull();
            assertThat(statistics(own).getOwnedEntryCount()).isOne();

            Evictor.of(member).evict("blobs", key).join();

            await().until(() -> statistics(own).getOwnedEntryCount() == 0);
            assertThat(statistics(own).getExpirations()).isZero();
        }
    }

    @Test
    void a_clear_invalidates_each_key_because_its_partitions_finish_at_different_times() {
        IMap<String, String> heard = client.getMap("cleared");
        IMap<String, String> cleared = member.getMap("cleared");
        for (int key = 0; key < 20; key++) {
            CachedCopies.setLasting(cleared, "" + key, "value");
        }

        cleared.clear();

        await().until(() -> statistics(heard).getInvalidationRequests() >= 40);
    }

    @Test
    void a_members_near_cache_answers_gets_and_leaves_whole_map_calls_to_the_rows() {
        IMap<String, String> own = member.getMap("own-whole");
        own.putAll(Map.of("a", "1", "b", "2", "c", "3"));
        own.evictAll();

        assertThat(own.size()).isEqualTo(3);
        assertThat(own.isEmpty()).isFalse();
        assertThat(own.containsValue("2")).isTrue();
        assertThat(own.keySet()).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(own.iterator()).toIterable().hasSize(3);
        await().until(() -> "1".equals(own.get("a")) && statistics(own).getHits() > 0);

        own.removeAll(Predicates.equal("this", "1"));
        assertThat(own.get("a")).isNull();
        assertThat(own.get("b")).isEqualTo("2");
        own.clear();
        assertThat(own.get("b")).isNull();
        assertThat(own.get("c")).isNull();
        assertThat(member.getMap("own-other").getLocalMapStats().getNearCacheStats())
                .isNull();
    }

    @Test
    void a_near_cache_without_a_time_to_live_sees_an_insert_and_a_declared_one_keeps_its_copies() {
        HazelcastInstance stock = grid.newClient(config -> config.addNearCacheConfig(new NearCacheConfig("*")));
        try {
            IMap<String, String> declared = rememberedAsAbsent("stock", "inserted");
            stock.getMap("destroyed");
            member.getMap("destroyed").destroy();
            List<IMap<String, String>> forgetful = List.of(
                    rememberedAsAbsent(stock, "stock", "inserted"),
                    rememberedAsAbsent(stock, "ordinary", "inserted"),
                    rememberedAsAbsent(stock, "destroyed", "inserted"),
                    rememberedAsAbsent(member, "ordinary", "inserted"));

            List.of("stock", "ordinary", "destroyed").forEach(map -> insert(map, "inserted", "%s"));

            await().untilAsserted(() -> assertThat(forgetful)
                    .allSatisfy(map ->
                            assertThat(map.get("inserted")).as(map.getName()).isEqualTo("by SQL")));
            assertThat(declared.get("inserted")).isNull();

            // A client would log a warning for each message to a listener that it has removed.
            forgetful.subList(0, 3).forEach(IMap::destroy);
            await().until(() -> undeclared() == 0);
        } finally {
            stock.shutdown();
        }
    }

    @Test
    void members_count_the_near_caches_that_are_not_declared() {
        HazelcastInstance other = grid.newClient(config -> {
            NearCaches.enable(config, "kv");
            config.addNearCacheConfig(new NearCacheConfig("documents"))
                    .addNearCacheConfig(new NearCacheConfig("plain"));
        });
        try {
            for (String map : new String[] {"kv", "plain", "watched", "documents"}) {
                other.getMap(map);
            }
            await().until(() -> undeclared() == 1);
        } finally {
            other.shutdown();
        }
        await().until(() -> undeclared() == 0);
    }

    private double undeclared() {
        return grid.meters().get("throughline.near.caches.undeclared").gauge().value();
    }

    @Test
    void a_member_refuses_a_near_cache_for_a_map_that_it_does_not_store() {
        Path file = Throughline.of(member).orElseThrow().config().file();

        assertThatThrownBy(
                        () -> Throughline.open(file, new SimpleMeterRegistry()).nearCache("kw"))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContaining("Near Cache for kw");
        assertThatThrownBy(() -> Throughline.of(member).orElseThrow().nearCache("kv"))
                .hasMessageContaining("before join");
    }

    @Test
    void enabling_keeps_the_size_and_a_shorter_time_to_live() {
        NearCacheConfig given =
                new NearCacheConfig("kv").setTimeToLiveSeconds(2).setInvalidateOnChange(false);
        given.getEvictionConfig().setSize(7);

        NearCacheConfig enabled = NearCaches.enable(new ClientConfig().addNearCacheConfig(given), "kv");

        assertThat(NearCacheRules.faults(enabled)).isEmpty();
        assertThat(enabled.getTimeToLiveSeconds()).isEqualTo(2);
        assertThat(enabled.getEvictionConfig().getSize()).isEqualTo(7);
    }

    @Test
    void the_manual_shows_the_settings_that_enabling_makes() throws IOException {
        String yaml = Files.readString(Path.of("..", "docs", "guides", "clients.md"))
                .split("\n## Near Caches\n")[1]
                .split("```(yaml)?")[1];
        ClientConfig shown =
                new YamlClientConfigBuilder(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8))).build();
        ClientConfig made = new ClientConfig();

        assertThat(shown.getNearCacheConfig("kv")).isEqualTo(NearCaches.enable(made, "kv"));
        assertThat(shown.getLabels()).isEqualTo(made.getLabels());
    }
}
