package io.throughline.mapstore.table.user;

import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row of a table with a key that is spelt as a string has exactly one key. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeySpellingsTest {

    private static final String MAPS = Shop.map("readings")
            + Shop.map("links", "key-column: [channel, urgent, country]")
            + Shop.map("channels") + Shop.map("countries") + Shop.map("days") + Shop.map("flags") + Shop.map("times")
            + "whole-map-calls: stored\n";

    private Shop shop;
    private EmbeddedGrid grid;
    private IMap<Object, HazelcastJsonValue> readings;

    @BeforeAll
    void start(GridDatabase database) {
        shop = Shop.create(database, """
                CREATE TABLE readings (taken timestamptz(3), sensor varchar(3), site smallint, amount integer,
                    PRIMARY KEY (site, sensor, taken));
                CREATE SCHEMA closed;
                CREATE TYPE closed.channel AS ENUM ('push', 'mail', 'a "b"');
                CREATE DOMAIN way AS closed.channel NOT NULL;
                CREATE TABLE links (channel way, urgent boolean, country char(3), amount integer, UNIQUE (channel, urgent, country));
                INSERT INTO links VALUES ('push', NULL, 'de'), ('push', true, NULL);
                CREATE TABLE channels (id closed.channel PRIMARY KEY, amount integer);
                CREATE TABLE countries (id char(3) PRIMARY KEY, amount integer);
                CREATE TABLE days (id date PRIMARY KEY, amount integer);
                CREATE TABLE flags (id boolean PRIMARY KEY, amount integer);
                CREATE TABLE times (id timestamptz(0) PRIMARY KEY, amount integer)""");
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + MAPS);
        readings = grid.member(0).getMap("readings");
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            links     | ["push", true, "de"]      | ["a \\"b\\"", false, ""] | ["push", true, "de "]
            links     | ["push", false, "d"]      | ["push", true, "d"]      | ["push", "f", "d"]
            channels  | push                      | a "b"                    |
            countries | de                        | ésp                      | `de `
            days      | 2026-01-31                | infinity                 | ` 2026-01-31`
            flags     | false                     | true                     | F
            times     | 2026-01-31T12:30:00+00:00 | infinity                 | 2026-01-31 13:30+01
            """)
    void a_row_has_the_same_key_in_every_call(String name, String first, String second, String firstMisspelt)
            throws SQLException, InterruptedException {
        IMap<String, HazelcastJsonValue> map = grid.member(0).getMap(name);
        map.set(second, json("{'amount':2}"));
        assertThat(map.putIfAbsent(first, json("{'amount':1}"))).isNull();
        map.evictAll();
        map.set(first, map.get(first));
        assertThat(map.replace(second, map.get(second), json("{'amount':3}"))).isTrue();
        if (firstMisspelt != null) {
            assertThatThrownBy(() -> map.get(firstMisspelt)).hasMessageContainingAll("must be spelt", first);
            assertThatThrownBy(() -> map.delete(firstMisspelt)).hasMessageContaining("must be spelt");
        }

        assertThat(map.keySet()).containsExactlyInAnyOrder(first, second);
        assertThat(map.iterator(1)).toIterable().extracting(Map.Entry::getKey).containsExactlyInAnyOrder(first, second);
        assertThat(exported(name, new Table.Range(first, second))).containsExactly(second);
        map.removeAll(Predicates.alwaysTrue());
        assertThat(shop.query("SELECT 1 FROM shop." + name + " WHERE amount > 0"))
                .isEmpty();
    }

    private List<String> exported(String name, Table.Range range) throws SQLException, InterruptedException {
        GridDatabase database = shop.database();
        Table table = new UserTable(UserTables.lookUp(database.config(database.yaml() + MAPS))
                .map(name)
                .orElseThrow());
        List<String> keys = new ArrayList<>();
        try (Connection connection = database.connect(Shop.SHARD)) {
            table.export().read(connection, range, new Table.Export.EntryConsumer() {
                @Override
                public void entry(Key key, Object value, EntryEnd end) {
                    keys.add(key.text());
                }

                @Override
                public void damaged(Key key, String fault) {
                    throw new AssertionError(fault);
                }
            });
        }
        return keys;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            links     | ["mail", true, "deu"]     | ["fax", true, "deu"]        | invalid input value for enum
            links     | ["mail", true, "deu"]     | ["mail", true, "deut"]      | more than the 3 characters
            channels  | mail                      | MAIL                        | invalid input value for enum
            countries | deu                       | deut                        | more than the 3 characters
            times     | 2026-01-31T12:30:00+00:00 | 2026-01-31T12:30:00.1+00:00 | more than the 0 digits
            """)
    void a_key_that_its_column_cannot_hold_harms_no_other(String name, String good, String bad, String message) {
        IMap<String, HazelcastJsonValue> map = grid.member(0).getMap(name);
        var refused = map.setAsync(bad, json("{'amount':2}")).toCompletableFuture();
        map.set(good, json("{'amount':1}"));
        assertThatThrownBy(refused::join).hasMessageContainingAll("REFUSED", message);
        map.delete(bad);
        map.evictAll();

        assertThat(map.getAll(Set.of(good, bad))).containsOnlyKeys(good);
        assertThat(map.remove(good)).asString().contains("\"amount\":1");
    }

    @Test
    void a_new_label_needs_no_restart() {
        IMap<String, HazelcastJsonValue> links = grid.member(0).getMap("links");
        String key = CompositeKey.of("pigeon", true, "de");
        assertThat(links.get(key)).isNull();
        shop.execute("ALTER TYPE closed.channel ADD VALUE 'pigeon' BEFORE 'mail'");

        links.set(key, json("{}"));
        links.evictAll();

        assertThat(links.remove(key)).asString().contains("pigeon");
    }

    @Test
    void the_key_has_the_order_of_the_primary_key_and_its_time_in_utc() {
        String key = CompositeKey.of(7, "é\u00A0\"", OffsetDateTime.parse("2026-01-31T13:30:00.500+01:00"));
        String endless = "[7, \"a\", \"infinity\"]";
        assertThat(key).isEqualTo("[7, \"é\u00A0\\\"\", \"2026-01-31T12:30:00.5+00:00\"]");

        readings.set(key, json("{'amount':1,'site':7,'taken':'2026-01-31T14:30:00.5+02:00'}"));
        readings.set(endless, json("{}"));
        readings.evictAll();

        assertThat(
                        shop.query(
                                "SELECT amount FROM shop.readings WHERE sensor = 'é\u00A0\"' AND taken = '2026-01-31 12:30:00.5Z'"))
                .containsExactly("1");
        assertThat(readings.keySet()).containsExactlyInAnyOrder(key, endless);
        assertThat(readings.remove(key)).asString().contains("\"amount\":1");
        readings.delete(endless);
        assertThat(shop.query("SELECT 1 FROM shop.readings")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [1,"a","2026-01-31T12:30:00+00:00"]        | must be spelt [1, "a", "2026-01-31T12:30:00+00:00"]
            ["1", "a", "2026-01-31 13:30+01"]          | must be spelt [1, "a", "2026-01-31T12:30:00+00:00"]
            (01, 'a', 2026-01-31T12:30:00.000Z)        | must be spelt [1, "a", "2026-01-31T12:30:00+00:00"]
            [1, "a", "2026-01-31T12:30:00"]            | with an offset
            [1, "a"]                                   | form [site, sensor, taken]: it has 2 parts
            [1, null, "infinity"]                      | a part is missing, null
            [1, "\\u0000", "infinity"]                 | KEY_INVALID
            """)
    void another_spelling_is_refused_also_in_a_get(String key, String message) {
        assertThatThrownBy(() -> readings.set(key, json("{}"))).hasMessageContainingAll("KEY_INVALID", message);
        assertThatThrownBy(() -> readings.get(key)).hasMessageContainingAll("KEY_INVALID", message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [1, "abc ", "infinity"]                    | {}           | more than the 3 characters of the column "sensor"
            [1, "a", "2026-01-31T12:30:00.0004+00:00"] | {}           | more than the 3 digits after the second
            [1, "a", "infinity"]                       | {'site': 2}  | must agree with the key
            """)
    void a_write_that_would_reach_another_row_is_refused(String key, String value, String message) {
        assertThatThrownBy(() -> readings.set(key, json(value))).hasMessageContaining(message);
    }
}
