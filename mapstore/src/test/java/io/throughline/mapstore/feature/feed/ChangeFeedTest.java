package io.throughline.mapstore.feature.feed;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.feature.feed.KeptEntryWaits.TTL_MILLIS;
import static io.throughline.mapstore.feature.feed.KeptEntryWaits.awaitKept;
import static io.throughline.mapstore.feature.feed.KeptEntryWaits.endOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.Sending;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.FeedStatus;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.table.ChangeNotes;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Maps with {@code keep-for}, whose entries would stay wrong for an hour if a change were missed. The sampler would find such an entry
 * too, so each test checks that it has found none.
 */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class ChangeFeedTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String KEPT = "outside-writes: seen-at-once, keep-for: 1h";

    private static final String MAPS = "  words: {value-format: text, " + KEPT + "}\n"
            + "  brief: {value-format: text, outside-writes: seen-at-once, keep-for: 6s}\n"
            + "  watched: {value-format: text, outside-writes: seen-at-once}\n"
            + "  'carts-*': {key-format: any, value-format: text, schema: carts, " + KEPT + "}\n"
            + Shop.map("preloaded", KEPT, "initial-load: all")
            + Stream.of(
                            "parents",
                            "children",
                            "parts",
                            "emptied",
                            "switched",
                            "hidden",
                            "visits",
                            "stays",
                            "days",
                            "countries",
                            "settings")
                    .map(table -> Shop.map(table, KEPT))
                    .collect(Collectors.joining());

    private Shop shop;
    private EmbeddedGrid grid;
    private HazelcastInstance member;
    private boolean hasHiddenWrites;

    @BeforeAll
    void start(GridDatabase database) {
        shop = Shop.create(database, """
                CREATE TABLE parents (id integer PRIMARY KEY, name text);
                CREATE TABLE children (id integer PRIMARY KEY, parent integer REFERENCES parents ON DELETE CASCADE);
                CREATE TABLE parts (id integer PRIMARY KEY, name text) PARTITION BY RANGE (id);
                CREATE TABLE low_parts PARTITION OF parts FOR VALUES FROM (0) TO (10);
                CREATE TABLE emptied (LIKE parents INCLUDING ALL);
                CREATE TABLE switched (LIKE parents INCLUDING ALL);
                CREATE TABLE hidden (LIKE parents INCLUDING ALL);
                CREATE TABLE visits (
                    guest text, day date, local timestamp, instant timestamptz, name text, PRIMARY KEY (guest, day, local, instant));
                CREATE TABLE stays (LIKE visits INCLUDING ALL) PARTITION BY RANGE (instant);
                CREATE TABLE early_stays PARTITION OF stays FOR VALUES FROM (MINVALUE) TO ('2026-02-04Z');
                CREATE TABLE late_stays PARTITION OF stays DEFAULT;
                CREATE TYPE channel AS ENUM ('mail');
                CREATE TABLE days (id date PRIMARY KEY);
                CREATE TABLE countries (id char(3) PRIMARY KEY);
                CREATE TABLE settings (channel channel, urgent boolean, country char(3), PRIMARY KEY (channel, urgent, country));
                CREATE TABLE preloaded (store integer, item integer, PRIMARY KEY (store, item));
                INSERT INTO preloaded SELECT n % 7, n / 7 FROM generate_series(0, 69) AS n;
                GRANT USAGE ON SCHEMA shop TO throughline_owner;
                GRANT TRIGGER ON ALL TABLES IN SCHEMA shop TO throughline_owner""");
        grid = EmbeddedGrid.start(database, 2, yaml -> "partitions: 23\n" + yaml + MAPS);
        grid.awaitSafe();
        member = grid.member(0);
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @AfterEach
    void the_sampler_has_found_nothing() {
        if (!hasHiddenWrites) {
            assertThat(mismatches()).isZero();
        }
    }

    private long mismatches() {
        return feeds().mapToLong(FeedStatus::mismatches).sum();
    }

    private Stream<FeedStatus> feeds() {
        return grid.members().stream().flatMap(each -> Throughline.of(each).orElseThrow().changeFeeds().stream());
    }

    private static <K> void awaitValue(IMap<K, ?> map, K key, @Nullable Object value) {
        await().pollInterval(Duration.ofMillis(10)).until(() -> Objects.equals(map.get(key), value));
    }

    private void onBothShards(String sql) {
        grid.database().execute("shard-1", sql);
        grid.database().execute("shard-2", sql);
    }

    private IMap<Integer, HazelcastJsonValue> withKeptRow(String table, int id) {
        shop.execute("INSERT INTO shop.%s VALUES (%d, 'old')".formatted(table, id));
        IMap<Integer, HazelcastJsonValue> map = member.getMap(table);
        awaitKept(map, id);
        return map;
    }

    private static HazelcastJsonValue row(int id, String name) {
        return Shop.json("{'id':%d,'name':'%s'}".formatted(id, name));
    }

    @Test
    void sql_and_direct_writes_reach_the_entries_of_our_own_tables() {
        IMap<String, String> words = member.getMap("words");
        IMap<Long, String> carts = member.getMap("carts-eu");
        List<String> keys = List.of("updated", "deleted", "direct", "locked");
        keys.forEach(key -> words.set(key, "old"));
        words.set("updated", "old");
        carts.set(7L, "old");
        words.lock("locked");
        keys.forEach(key -> awaitKept(words, key));
        awaitKept(carts, 7L);
        assertThat(grid.database().sum("SELECT count(*) FROM throughline.change WHERE 'updated' = ANY (keys)"))
                .as("notes of members' puts")
                .isZero();

        onBothShards("""
                SET bytea_output = escape;
                UPDATE words.entries SET value = 'new' WHERE key IN ('updated', 'locked');
                DELETE FROM words.entries WHERE key = 'deleted';
                UPDATE carts.entries SET value = 'new'""");
        try (DirectGrid shards =
                DirectGrid.open(Throughline.of(member).orElseThrow().config(), new SimpleMeterRegistry())) {
            shards.map("words", String.class).put("direct", "new").run(null, new Sending(TIMEOUT));
        }

        keys.forEach(key -> awaitValue(words, key, key.equals("deleted") ? null : "new"));
        awaitValue(carts, 7L, "new");
    }

    /** It runs first, because other tests make the members drop their entries. */
    @Test
    @Tag("soak")
    @Order(0)
    void rows_with_composite_keys_are_in_memory_from_the_start() {
        IMap<String, HazelcastJsonValue> preloaded = member.getMap("preloaded");

        await().until(() -> IntStream.range(0, 70).allMatch(n -> endOf(preloaded, CompositeKey.of(n % 7, n / 7)) > 0));
    }

    @Test
    void a_delete_is_seen_although_postgresql_pads_and_abbreviates_its_key() {
        Map<String, String> keys =
                Map.of("days", "2026-02-03", "countries", "de", "settings", CompositeKey.of("mail", true, "de"));
        keys.forEach((map, key) -> member.getMap(map).set(key, Shop.json("{}")));
        keys.forEach((map, key) -> awaitKept(member.getMap(map), key));

        shop.execute("""
                DO $$ BEGIN SET DateStyle = 'SQL, DMY';
                DELETE FROM shop.days; DELETE FROM shop.countries; DELETE FROM shop.settings; RESET DateStyle; END $$""");

        keys.forEach((map, key) -> awaitValue(member.getMap(map), key, null));
    }

    /** The trigger prints the key in the writer's session. */
    @Test
    void sql_that_changes_a_part_of_a_key_is_seen_whatever_its_session_prints() {
        LocalDate day = LocalDate.of(2026, 2, 3);
        Instant instant = Instant.parse("2026-02-03T23:30:00.25Z");
        String old = CompositeKey.of("é\"\n", day, day.atTime(4, 5), instant);
        String moved = CompositeKey.of("é\"\n", day, day.atTime(4, 5), instant.plusSeconds(3_600));
        String foreign = "SET DateStyle = 'SQL, DMY'; SET TimeZone = 'Asia/Kathmandu'; ";
        List<IMap<String, HazelcastJsonValue>> maps = List.of(member.getMap("visits"), member.getMap("stays"));
        for (IMap<String, HazelcastJsonValue> map : maps) {
            map.set(old, Shop.json("{'name':'old'}"));
        }
        for (IMap<String, HazelcastJsonValue> map : maps) {
            awaitKept(map, old);
            // The driver closes a connection whose DateStyle stays changed.
            shop.execute("DO $$ BEGIN " + foreign + "UPDATE shop." + map.getName()
                    + " SET instant = instant + interval '1 hour' WHERE name = 'old'; RESET DateStyle; END $$");
            assertThat(shop.query("SELECT cardinality(keys) FROM throughline.change WHERE strpos(table_name, '"
                            + map.getName() + "') > 0"))
                    .as("keys of the notes, without which members would drop the whole map")
                    .containsOnly("1");

            awaitValue(map, old, null);
            assertThat(map.get(moved)).isNotNull();
        }
    }

    @Test
    @Tag("soak")
    void a_cascade_of_a_members_own_delete_is_seen() {
        IMap<Integer, HazelcastJsonValue> parents = withKeptRow("parents", 1);
        shop.execute("INSERT INTO shop.children VALUES (1, 1)");
        awaitKept(member.getMap("children"), 1);

        parents.delete(1);

        awaitValue(member.getMap("children"), 1, null);
    }

    @Test
    void a_transaction_that_commits_after_a_later_one_is_seen() throws SQLException {
        shop.execute("INSERT INTO shop.parents VALUES (2, 'old')");
        IMap<Integer, HazelcastJsonValue> parents = withKeptRow("parents", 3);
        try (Connection slow = shop.begin("UPDATE shop.parents SET name = 'new' WHERE id = 2")) {
            shop.execute("UPDATE shop.parents SET name = 'new' WHERE id = 3");
            awaitValue(parents, 3, row(3, "new"));
            awaitKept(parents, 2);

            slow.commit();
        }

        awaitValue(parents, 2, row(2, "new"));
    }

    @Test
    @Tag("soak")
    void a_write_to_one_partition_of_a_table_is_seen_also_in_a_new_one() {
        shop.execute(
                "CREATE TABLE shop.high_parts PARTITION OF shop.parts FOR VALUES FROM (10) TO (20); INSERT INTO shop.parts VALUES (11, 'old')");
        IMap<Integer, HazelcastJsonValue> parts = withKeptRow("parts", 1);
        awaitKept(parts, 11);

        shop.execute("UPDATE shop.low_parts SET name = 'new'; UPDATE shop.high_parts SET name = 'new'");
        awaitValue(parts, 1, row(1, "new"));
        awaitValue(parts, 11, row(11, "new"));

        awaitKept(parts, 11);
        shop.execute("DROP TABLE shop.high_parts");
        awaitValue(parts, 11, null);
    }

    @Test
    void a_statement_on_very_many_rows_and_a_truncate_are_seen() {
        shop.execute("INSERT INTO shop.emptied SELECT generate_series(2, " + (ChangeNotes.MOST_KEYS + 9) + ")");
        IMap<Integer, HazelcastJsonValue> emptied = withKeptRow("emptied", 1);

        shop.execute("UPDATE shop.emptied SET name = 'new'");
        awaitValue(emptied, 1, row(1, "new"));

        awaitKept(emptied, 1);
        shop.execute("TRUNCATE shop.emptied");
        awaitValue(emptied, 1, null);
    }

    @Test
    void a_trigger_that_is_disabled_ends_the_keeping_even_if_only_for_one_transaction() {
        IMap<Integer, HazelcastJsonValue> switched = withKeptRow("switched", 1);

        shop.execute(
                "ALTER TABLE shop.switched DISABLE TRIGGER ALL; UPDATE shop.switched SET name = 'new'; ALTER TABLE shop.switched ENABLE TRIGGER ALL");
        awaitValue(switched, 1, row(1, "new"));

        shop.execute("ALTER TABLE shop.switched DISABLE TRIGGER throughline_delete");
        try {
            await().until(() -> feeds().filter(feed -> feed.problem().contains("\"switched\" are missing"))
                            .count()
                    == 2);
            assertThat(switched.get(1)).isNotNull();
            shop.execute("DELETE FROM shop.switched");
            awaitValue(switched, 1, null);
        } finally {
            shop.execute("ALTER TABLE shop.switched ENABLE TRIGGER ALL");
        }
    }

    /** The lock stops every poll of the shard, and it cuts the feeds off when their socket timeout is over. */
    @Test
    void no_entry_outlasts_its_feed_by_more_than_the_time_to_live() throws SQLException {
        IMap<Integer, HazelcastJsonValue> parents = withKeptRow("parents", 4);
        parents.set(6, row(6, "old"));

        try (Connection blocker = shop.begin("LOCK throughline.change")) {
            long stopped = System.currentTimeMillis();
            await().until(() -> {
                long end = Math.max(endOf(parents, 4), endOf(parents, 6));
                assertThat(end).isLessThanOrEqualTo(stopped + TTL_MILLIS);
                return end == 0;
            });
            blocker.rollback();
        }

        awaitKept(parents, 4);
    }

    @Test
    void a_change_that_falls_between_two_connections_is_seen() {
        IMap<Integer, HazelcastJsonValue> parents = withKeptRow("parents", 5);

        // A crash empties the table of notes. Here the transaction deletes its own note instead.
        shop.execute("""
                UPDATE shop.parents SET name = 'new' WHERE id = 5;
                DELETE FROM throughline.change WHERE xid = pg_current_xact_id();
                LOCK throughline.change;
                SELECT pg_terminate_backend(pid) FROM pg_stat_activity
                WHERE datname = current_database() AND application_name = 'throughline feed'""");

        awaitValue(parents, 5, row(5, "new"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void the_sampler_finds_a_write_that_has_fired_no_trigger() {
        IMap<Integer, HazelcastJsonValue> hidden = withKeptRow("hidden", 1);
        hasHiddenWrites = true;

        // On a stalled machine the entry can end before it is sampled, so the write is repeated.
        await().until(() -> {
            assertThat(hidden.get(1)).isNotNull();
            shop.execute("SET session_replication_role = replica; UPDATE shop.hidden SET name = name || '!'");
            return mismatches() > 0;
        });
    }

    @Test
    void a_copy_ends_with_keep_for_and_takes_no_time_to_live_of_its_own() {
        IMap<String, String> brief = member.getMap("brief");
        IMap<String, String> words = member.getMap("words");
        brief.set("a", "1");

        await().until(() -> endOf(brief, "a") == 0);

        assertThatThrownBy(() -> words.set("short", "1", 2, TimeUnit.SECONDS))
                .hasMessageContainingAll("[REFUSED EXPIRY_UNSUPPORTED]", "keep-for");
        assertThatThrownBy(() -> words.putTransient("b", "1", 0, TimeUnit.SECONDS))
                .hasMessageContaining("has keep-for");
    }

    @Test
    void a_partition_that_comes_back_has_none_of_its_old_entries() {
        IMap<String, String> words = member.getMap("words");
        List<String> keys =
                IntStream.range(0, 40).mapToObj(number -> "moved-" + number).toList();
        keys.forEach(key -> words.set(key, "old"));
        awaitKept(words, keys.get(0));

        HazelcastInstance third = grid.join();
        grid.awaitSafe();
        onBothShards("UPDATE words.entries SET value = 'new' WHERE key LIKE 'moved-%'");
        grid.shutDown(third);
        grid.awaitSafe();

        keys.forEach(key -> awaitValue(words, key, "new"));
    }

    /** The entry's own time to live keeps its copy alive, and the lock keeps a new lease from dropping it. */
    @Test
    void a_new_owner_does_not_serve_a_copy_that_has_missed_its_eviction() throws SQLException {
        IMap<String, String> watched = member.getMap("watched");
        HazelcastInstance owner = grid.join();
        grid.awaitSafe();
        String key = grid.keyOn(owner, Shop.SHARD);

        try (Connection blocker = shop.begin("LOCK throughline.change")) {
            await().until(() -> {
                watched.set(key, "old");
                return endOf(watched, key) > 0;
            });
            shop.execute(ChangeNotes.OF_MEMBER + "; UPDATE watched.entries SET value = 'new'");
            grid.shutDown(owner);
            grid.awaitSafe();

            assertThat(watched.get(key)).isEqualTo("new");
            blocker.rollback();
        }
    }
}
