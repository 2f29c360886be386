package io.throughline.mapstore.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.example.shop.Settings;
import com.hazelcast.config.CacheDeserializedValues;
import com.hazelcast.config.Config;
import com.hazelcast.config.EntryListenerConfig;
import com.hazelcast.config.EventJournalConfig;
import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.IndexConfig;
import com.hazelcast.config.IndexType;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.config.PartitioningStrategyConfig;
import com.hazelcast.config.QueueConfig;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.journal.EventJournalReader;
import com.hazelcast.jet.Util;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.EventJournalMapEvent;
import com.hazelcast.map.IMap;
import com.hazelcast.map.MapStoreAdapter;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.admin.MapStorage;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.CacheReader;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.NearCopies;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import java.io.InvalidObjectException;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** An application's own map settings, in a drop-in grid that also has maps with semantics: cache. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ConfiguredMapsTest {

    private static final String MAPS = """
              "cached-*": {value-format: text}
              __library.counters: {key-format: any, value-format: any, semantics: plain, schema: counters}
              named-bounded: {value-format: text, semantics: plain}
              "*": {key-format: any, value-format: any, semantics: plain, schema: app, max-value-bytes: 1000}
            excluded-maps: [scratch]
            """;

    private final Logger log = (Logger) LoggerFactory.getLogger(ConfiguredMaps.class.getPackageName());
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final List<Object> heard = new CopyOnWriteArrayList<>();
    private final List<Object> ownStore = new CopyOnWriteArrayList<>();
    private Consumer<Config> ofNextMember = config -> {};
    private EmbeddedGrid grid;
    private HazelcastInstance member;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        appender.start();
        log.addAppender(appender);
        log.setLevel(Level.INFO);
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + MAPS, this::configure);
        member = grid.member(0);
        client = grid.newClient();
    }

    private void configure(Config config) {
        EntryAddedListener<Object, Object> listener = event -> heard.add(event.getKey());
        config.addMapConfig(new MapConfig("default").setTimeToLiveSeconds(3_600))
                .addMapConfig(new MapConfig("*-short").setTimeToLiveSeconds(3))
                .addMapConfig(new MapConfig("cached-silent"))
                .addMapConfig(indexed())
                .addMapConfig(withJournal("*-journal"))
                .addMapConfig(bounded("bounded"))
                .addMapConfig(bounded("named-bounded"))
                .addMapConfig(new MapConfig("own").setMapStoreConfig(storeInto(ownStore)))
                .addMapConfig(new MapConfig("objects").setInMemoryFormat(InMemoryFormat.OBJECT))
                .addMapConfig(new MapConfig("tuned")
                        .setBackupCount(0)
                        .setNearCacheConfig(new NearCacheConfig().setCacheLocalEntries(true))
                        .setCacheDeserializedValues(CacheDeserializedValues.ALWAYS)
                        .setPartitioningStrategyConfig(new PartitioningStrategyConfig(new StringPartitioningStrategy()))
                        .addEntryListenerConfig(new EntryListenerConfig(listener, false, false)))
                .addQueueConfig(new QueueConfig("cached-*").setMaxSize(7));
        config.getMapConfigs().put("nameless.*", new MapConfig().setTimeToLiveSeconds(600));
        ofNextMember.accept(config);
    }

    @AfterAll
    void stop() {
        log.detachAndStopAllAppenders();
        log.setLevel(null);
        client.shutdown();
        grid.close();
    }

    private static MapStoreConfig storeInto(List<Object> keys) {
        return new MapStoreConfig().setImplementation(new MapStoreAdapter<>() {
            @Override
            public void store(Object key, Object value) {
                keys.add(key);
            }
        });
    }

    private static MapConfig indexed() {
        return new MapConfig("indexed").addIndexConfig(new IndexConfig(IndexType.HASH, "this"));
    }

    private static MapConfig withJournal(String name) {
        return new MapConfig(name).setEventJournalConfig(new EventJournalConfig().setEnabled(true));
    }

    private static MapConfig bounded(String name) {
        MapConfig map = new MapConfig(name);
        map.getEvictionConfig().setEvictionPolicy(EvictionPolicy.LRU).setSize(1_000);
        return map;
    }

    private static GridConfig configOf(HazelcastInstance member) {
        return Throughline.of(member).orElseThrow().config();
    }

    private long sum(String expression, String map) {
        return grid.database()
                .sum("SELECT coalesce(sum(" + expression + "), 0) FROM app.entries WHERE value IS NOT NULL AND map = '"
                        + map + "'");
    }

    private void execute(String sql) {
        List.of("shard-1", "shard-2").forEach(shard -> grid.database().execute(shard, sql));
    }

    /** After two minutes, the purge stops waiting for the listener of an opened map. That must not end a wait. */
    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(1));
    }

    private void awaitLine(String text) {
        soon().untilAsserted(() -> assertThat(lines).anyMatch(line -> line.contains(text)));
    }

    @ParameterizedTest
    @CsvSource({
        "other, true, 3600",
        "other@eu, true, 3600",
        "default, true, 3600",
        "indexed, true, 0",
        "a-short, true, 3",
        "named-bounded, true, 0",
        "kv, true, 5",
        "cached-1, true, 5",
        "cached-silent, true, 5",
        "cached-short, true, 3",
        "scratch, false, 3600",
        "__library.counters, true, 0",
        "__library.nodes, false, 3600",
        "__mc.config, false, 3600",
        "bounded, false, 0",
        "bounded@eu, false, 0",
        "own, false, 0"
    })
    void hazelcast_gives_our_store_to_exactly_the_stored_maps(String map, boolean stored, int seconds) {
        MapConfig found = member.getConfig().findMapConfig(map);

        assertThat(found.getMapStoreConfig().getFactoryClassName() != null).isEqualTo(stored);
        assertThat(configOf(member).storedMaps().test(map)).isEqualTo(stored);
        assertThat(found.getTimeToLiveSeconds()).isEqualTo(seconds);
    }

    @Test
    void a_map_that_is_named_like_a_pattern_is_refused_and_queues_keep_their_settings() {
        assertThatThrownBy(() -> client.getMap("*-short").set("k", "v")).hasMessageContaining("MAP_UNDECLARED");
        assertThat(member.getConfig().findQueueConfig("cached-1").getMaxSize()).isEqualTo(7);
    }

    @Test
    void rows_get_the_lifetime_of_the_default_and_of_settings_that_are_added_repeatedly() {
        for (HazelcastInstance caller : List.of(client, member, client)) {
            caller.getConfig().addMapConfig(new MapConfig("added-*").setTimeToLiveSeconds(7_200));
            caller.getMap("added-1").set("k", "v");
        }
        member.getConfig().addMapConfig(indexed());
        member.getConfig().getMapConfig("edited").setTimeToLiveSeconds(9_000);
        List.of("default", "unnamed", "edited")
                .forEach(map -> client.getMap(map).set("k", "v"));

        assertThat(Stream.of("added-1", "default", "unnamed", "edited").map(map -> sum("ttl_ms / 1000", map)))
                .containsExactly(7_200L, 3_600L, 3_600L, 9_000L);
        assertThat(lines)
                .filteredOn(line -> line.contains("added-1"))
                .singleElement()
                .asString()
                .contains("a time to live of 7200 s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain-journal", "cached-journal", "journal-later"})
    void the_event_journal_gives_the_writes_of_a_key_to_members_and_clients(String name) {
        client.getConfig().addMapConfig(withJournal("journal-later"));
        IMap<String, String> map = client.getMap(name);
        map.put("k", "open");
        map.set("k", "paid");
        map.evict("k");
        map.set("k", "sent");

        for (HazelcastInstance reader : List.of(member, client)) {
            assertThat(journalOf(reader, name, "k"))
                    .filteredOn(Util.<String, String>mapPutEvents())
                    .extracting(EventJournalMapEvent::getNewValue)
                    .containsExactly("open", "paid", "sent");
        }
        awaitLine("The event journal is not stored, and also records entries that enter and leave memory.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"renewed-journal", "cached-renewed-journal"})
    void the_event_journal_has_no_removal_of_an_entry_that_gets_a_new_time_to_live(String name) {
        IMap<String, String> map = client.getMap(name);
        map.set("k", "open");

        assertThat(map.setTtl("k", 0, TimeUnit.HOURS)).isTrue();

        assertThat(journalOf(client, name, "k"))
                .extracting(EventJournalMapEvent::getType)
                .startsWith(EntryEventType.ADDED)
                .doesNotContain(EntryEventType.REMOVED);
    }

    /** Reads the key's partition with the calls that {@code Sources.mapJournal} makes. */
    @SuppressWarnings("unchecked") // Hazelcast's proxies of a map implement this interface.
    private static List<EventJournalMapEvent<String, String>> journalOf(
            HazelcastInstance reader, String map, String key) {
        var journal = (EventJournalReader<EventJournalMapEvent<String, String>>) reader.getMap(map);
        int partition = reader.getPartitionService().getPartition(key).getPartitionId();
        long oldest = journal.subscribeToEventJournal(partition)
                .toCompletableFuture()
                .join()
                .getOldestSequence();
        List<EventJournalMapEvent<String, String>> events = new ArrayList<>();
        journal.<EventJournalMapEvent<String, String>>readFromEventJournal(oldest, 0, 20, partition, null, null)
                .toCompletableFuture()
                .join()
                .forEach(events::add);
        return events;
    }

    @Test
    void an_entry_without_a_name_applies_by_its_key() {
        client.getMap("nameless.User").set("k", "v");

        assertThat(sum("ttl_ms / 1000", "nameless.User")).isEqualTo(600);
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "other", "indexed", "tuned", "a-short", "named-bounded", "kv", "cached-silent"})
    void an_application_finds_the_settings_that_a_stock_member_would_show(String map) {
        Config stock = new Config().setMapConfigs(member.getConfig().getMapConfigs());

        assertThat(Settings.copyOf(member, map)).isEqualTo(new MapConfig(stock.findMapConfig(map)));
    }

    /** Settings that are added at run time are serialized, so they name their store by its class. */
    public static final class NamedStore extends MapStoreAdapter<Object, Object> {
        private static final List<Object> keys = new CopyOnWriteArrayList<>();

        @Override
        public void store(Object key, Object value) {
            keys.add(key);
        }
    }

    @Test
    void copied_settings_keep_their_store_and_their_bound() {
        MapConfig own = Settings.copyOf(member, "default").setName("copied-own");
        own.getMapStoreConfig().setEnabled(true).setClassName(NamedStore.class.getName());
        member.getConfig().addMapConfig(own);
        MapConfig bounded = Settings.copyOf(member, "other").setName("copied-bounded");
        bounded.getEvictionConfig().setEvictionPolicy(EvictionPolicy.LRU).setSize(1_000);
        client.getConfig().addMapConfig(bounded);
        client.getConfig().addMapConfig(Settings.copyOf(member, "kv").setName("copied-stored"));
        List<String> maps = List.of("copied-own", "copied-bounded", "copied-stored");

        maps.forEach(map -> client.getMap(map).set("k", "v"));

        assertThat(NamedStore.keys).containsExactly("k");
        assertThat(maps).map(map -> sum("ttl_ms / 1000", map)).containsExactly(0L, 0L, 3_600L);
    }

    /** Gives a map that nobody has opened a permanent row and an expired one, as if they were from before a restart. */
    private void leaveRows(String map, String expiredAgo) {
        IMap<String, String> before = client.getMap("before-" + map);
        before.set("expired", "v");
        before.set("kept", "v", 0, TimeUnit.SECONDS);
        execute("""
                UPDATE app.entries SET map = '%1$s', written_at = now() - interval '30 days',
                    expires_at = expires_at - interval '1 hour' - interval '%2$s'
                WHERE map = 'before-%1$s'""".formatted(map, expiredAgo));
    }

    private void letThePurgeCreate(String map) {
        leaveRows(map, "8 days");
        soon().until(() -> sum("1", map) == 1);
    }

    /** Rows are purged in the order of their ends, and this key is on the same shard as those that wait. */
    private void awaitPurge() {
        client.getMap("purged-last").set("expired", "v", 1, TimeUnit.MILLISECONDS);
        soon().until(() -> sum("1", "purged-last") == 0);
    }

    @Test
    void the_events_of_rows_from_before_the_start_wait_for_a_listener() {
        leaveRows("reminders", "1 day");
        awaitPurge();
        assertThat(new MemberMaps(MemberInternals.of(member)).names()).doesNotContain("reminders");

        IMap<String, String> reminders = client.getMap("reminders");
        assertThat(reminders.get("expired")).isNull();
        awaitPurge();
        List<String> expired = new CopyOnWriteArrayList<>();
        reminders.addEntryListener((EntryExpiredListener<String, String>) event -> expired.add(event.getKey()), false);

        soon().untilAsserted(() -> assertThat(expired).containsExactly("expired"));
    }

    @Test
    void more_waiting_rows_than_one_step_takes_hold_up_no_other_map() {
        leaveRows("backlog", "1 day");
        execute("""
                INSERT INTO app.entries (map, key, partition, value, written_at, expires_at, ttl_ms, max_idle_ms)
                SELECT 'backlog-' || number, key, partition, value, written_at, expires_at, 1, 0
                FROM app.entries, generate_series(1, 600) AS number WHERE map = 'backlog' AND expires_at IS NOT NULL""");

        awaitPurge();

        assertThat(grid.database().sum("SELECT count(value) FROM app.entries WHERE map LIKE 'backlog-%'"))
                .isEqualTo(600);
    }

    @Test
    void a_row_of_sql_gets_the_lifetime_that_the_application_adds_later() {
        client.getMap("before-inserted").set("expired", "v");
        execute(
                "UPDATE app.entries SET map = 'inserted', ttl_ms = NULL, max_idle_ms = NULL, expires_at = NULL WHERE map = 'before-inserted'");
        awaitPurge();
        awaitPurge();

        client.getConfig().addMapConfig(new MapConfig("inserted").setTimeToLiveSeconds(7_200));
        client.getMap("inserted");

        soon().until(() -> sum("ttl_ms", "inserted") > 0);
        assertThat(sum("ttl_ms / 1000", "inserted")).isEqualTo(7_200);
    }

    @Test
    void an_edited_store_and_bound_apply_although_the_purge_has_created_the_maps_before() {
        List<String> maps = List.of("purged-own", "purged-bounded");
        maps.forEach(this::letThePurgeCreate);
        List<Object> keys = new CopyOnWriteArrayList<>();

        member.getConfig().getMapConfig("purged-own").setMapStoreConfig(storeInto(keys));
        member.getConfig()
                .getMapConfig("purged-bounded")
                .setEvictionConfig(bounded("any").getEvictionConfig());
        maps.forEach(map -> member.getMap(map).set("new", "v"));

        assertThat(keys).containsExactly("new");
        assertThat(maps).map(map -> sum("1", map)).containsExactly(1L, 1L);
    }

    @Test
    void an_edited_lifetime_applies_although_the_purge_has_created_the_map_before() {
        letThePurgeCreate("purged");

        member.getConfig().getMapConfig("purged").setTimeToLiveSeconds(9_000);
        member.getMap("purged").set("new", "v");

        assertThat(sum("ttl_ms / 1000", "purged")).isEqualTo(9_000);
        assertThat(member.getMap("purged").keySet()).containsOnly("kept", "new");
    }

    @Test
    void a_map_in_use_keeps_its_lifetime_and_the_log_says_so() {
        member.getMap("busy").set("k", "v");

        member.getConfig().addMapConfig(new MapConfig("busy").setTimeToLiveSeconds(7_200));
        member.getMap("busy").set("k", "w");

        assertThat(sum("ttl_ms / 1000", "busy")).isEqualTo(3_600);
        awaitLine("added for map busy have no effect");
    }

    @Test
    void settings_apply_although_the_purge_has_created_the_map_before() {
        letThePurgeCreate("restarted");

        client.getConfig()
                .addMapConfig(new MapConfig("restarted").setBackupCount(3).setTimeToLiveSeconds(7_200));
        client.getMap("restarted").set("new", "v");

        assertThat(member.getMap("restarted").getLocalMapStats().getBackupCount())
                .isEqualTo(3);
        assertThat(sum("ttl_ms / 1000", "restarted")).isEqualTo(7_200);
        assertThat(client.getMap("restarted").keySet()).containsOnly("kept", "new");
    }

    @Test
    void listeners_indexes_near_caches_and_strategies_work() {
        IMap<String, String> tuned = member.getMap("tuned");
        tuned.set("a@one", "1");
        tuned.set("b@one", "2");
        client.getMap("indexed").set("k", "v");

        assertThat(sum("partition", "tuned"))
                .isEqualTo(2L * member.getPartitionService().getPartition("one").getPartitionId());
        assertThat(client.getMap("indexed").keySet(Predicates.equal("this", "v")))
                .containsExactly("k");
        soon().until(() -> "1".equals(tuned.get("a@one"))
                && tuned.getLocalMapStats().getNearCacheStats().getHits() > 0);
        soon().untilAsserted(() -> assertThat(heard).contains("a@one", "b@one"));
    }

    @Test
    void a_resilient_map_reads_past_a_near_cache_with_the_applications_settings() {
        IMap<Object, Object> tuned = member.getMap("tuned@resilient");
        tuned.set("k", "v");

        assertThat(NearCopies.of(member, tuned, Duration.ofSeconds(5))).isNull();
        assertThat(CacheReader.of(member, tuned).get("k").join()).isEqualTo("v");
        assertThat(tuned.getLocalMapStats().getNearCacheStats().getMisses()).isZero();
    }

    private static final class Unreadable implements Serializable {
        private static final long serialVersionUID = 1;

        private Object readResolve() throws InvalidObjectException {
            throw new InvalidObjectException("not here");
        }
    }

    @Test
    void an_object_that_the_member_cannot_read_gets_no_row() {
        IMap<String, Object> objects = client.getMap("objects@unreadable");

        assertThatThrownBy(() -> objects.set("k", new Unreadable())).hasMessageContainingAll("VALUE_TYPE", "not here");
        assertThatThrownBy(() -> objects.putAll(Map.of("k", new Unreadable()))).hasMessageContaining("not here");
        assertThat(sum("1", objects.getName())).isZero();
    }

    @Test
    void only_a_map_of_objects_finds_an_equal_value_with_other_bytes() {
        Stream.of("objects@equal", "bytes").forEach(map -> client.getMap(map).set("k", new ArrayList<>(List.of("a"))));

        assertThat(client.getMap("objects@equal").containsValue(List.of("a"))).isTrue();
        assertThat(client.getMap("objects@equal").containsValue(List.of("b"))).isFalse();
        assertThat(client.getMap("bytes").containsValue(List.of("a"))).isFalse();
    }

    @Test
    void the_log_says_that_an_added_index_is_not_used() {
        client.getMap("indexed-by-call").addIndex(IndexType.HASH, "this");

        awaitLine("An index was added to map indexed-by-call");
    }

    private record Append(String text) implements EntryProcessor<String, List<String>, Boolean> {
        @Override
        public Boolean process(Map.Entry<String, List<String>> entry) {
            entry.getValue().add(text);
            entry.setValue(entry.getValue());
            return true;
        }
    }

    @Test
    void a_refused_change_of_an_object_does_not_stay_in_memory() {
        IMap<String, List<String>> objects = client.getMap("objects");
        Append tooLong = new Append("x".repeat(2_000));
        objects.set("k", new ArrayList<>());
        objects.executeOnKey("k", new Append("stored"));

        for (Runnable call : List.<Runnable>of(
                () -> objects.executeOnKey("k", tooLong),
                () -> objects.executeOnKeys(Set.of("k"), tooLong),
                () -> objects.executeOnEntries(tooLong))) {
            assertThatThrownBy(call::run).hasMessageContaining("VALUE_TOO_LARGE");
            assertThat(objects.get("k")).containsExactly("stored");
        }
    }

    @Test
    void a_bounded_map_and_one_with_its_own_store_stay_in_memory_and_say_so() {
        client.getConfig().addMapConfig(bounded("bounded-later"));
        AttemptEnvelope resilient = new AttemptEnvelope(new Attempt(System.currentTimeMillis() + 30_000, 1), "v");
        for (String name : List.of("bounded", "bounded-later", "own")) {
            IMap<String, Object> map = client.getMap(name);
            map.set("k", "v");

            assertThat(map.values()).containsExactly("v");
            assertThat(sum("1", name)).isZero();
            assertThatThrownBy(() -> map.set("k", resilient))
                    .hasMessageContainingAll("[REFUSED ENVELOPE_INVALID]", "stays in memory");
            assertThat(whyNotStored(name)).get().asString().contains("stays in memory");
        }
        assertThat(ownStore).containsExactly("k");
        assertThat(whyNotStored("other")).isEmpty();
    }

    private Optional<String> whyNotStored(String map) {
        return MapStorage.whyNotStored(
                client, grid.database().config(grid.database().yaml() + MAPS), map);
    }

    @Test
    void the_rows_of_a_map_that_now_stays_in_memory_are_reported_and_kept() {
        client.getMap("once-stored").set("k", "v");
        execute("UPDATE app.entries SET map = 'bounded@old' WHERE map = 'once-stored'");

        assertThat(client.getMap("bounded@old").get("k")).isNull();

        awaitLine("has rows that no member reads: map 'bounded@old'");
        assertThat(sum("1", "bounded@old")).isOne();
    }

    @Test
    void a_cache_refuses_a_lifetime_that_would_not_end_its_entries() {
        for (HazelcastInstance caller : List.of(member, client)) {
            for (String name : List.of("cached-added", "cached-added-*")) {
                assertThatThrownBy(() -> caller.getConfig().addMapConfig(new MapConfig(name).setTimeToLiveSeconds(60)))
                        .hasMessageContainingAll("[REFUSED EXPIRY_UNSUPPORTED]", "semantics: plain");
                assertThat(member.getConfig().getMapConfigs()).doesNotContainKey(name);
            }
        }
    }

    @Test
    void the_start_logs_one_table() {
        assertThat(String.join("\n", lines))
                .containsPattern("indexed +plain .* Queries scan the table")
                .containsPattern("named-bounded +plain .* bounds memory")
                .containsPattern(" bounded +no .* an eviction policy")
                .containsPattern("own +no .* a store or loader")
                .containsPattern("without an entry. +plain .* 3600 s")
                .containsPattern("kv +cache");
    }

    @Test
    void a_member_that_joins_later_stores_the_same_maps_or_is_refused() {
        client.getConfig()
                .addMapConfig(new MapConfig("joined-timed").setMaxIdleSeconds(60))
                .addMapConfig(bounded("joined-bounded"));
        client.getMap("joined-late").set("k", "v");
        client.getConfig().addMapConfig(bounded("joined-late"));
        ofNextMember = config -> config.addMapConfig(bounded("carts"));
        assertThatThrownBy(grid::join)
                .hasMessageContaining("map 'carts' stays in memory on it, but not in the cluster");

        ofNextMember = config -> config.getMapConfigs().remove("default");
        HazelcastInstance second = grid.join();
        try {
            grid.awaitSafe();
            assertThat(second.getConfig().findMapConfig("joined-timed").getMaxIdleSeconds())
                    .isEqualTo(60);
            assertThat(configOf(second).map("joined-bounded")).isEmpty();
            assertThat(configOf(second).map("joined-late")).isPresent();
            second.getConfig().getMapConfig("looked-at");
            assertThat(Stream.of("other", "looked-at")
                            .map(map -> second.getConfig().findMapConfig(map)))
                    .allMatch(map -> map.getBackupCount() == 2 && map.getTimeToLiveSeconds() == 0);
            assertThat(new MapConfig(second.getConfig().getMapConfig("looked-at")))
                    .isEqualTo(new MapConfig("looked-at"));
            second.getConfig().getMapConfig("one-backup").setBackupCount(1);
            assertThat(second.getConfig().findMapConfig("one-backup").getBackupCount())
                    .isOne();
            awaitLine("has a time to live of 3600 s here, and no lifetime there");
        } finally {
            grid.shutDown(second);
        }
    }
}
