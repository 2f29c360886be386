package io.throughline.mapstore.table.user;

import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row of a table with a key of several columns has exactly one key. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeySpellingsTest {

    private Shop shop;
    private EmbeddedGrid grid;
    private IMap<Object, HazelcastJsonValue> readings;

    @BeforeAll
    void start(GridDatabase database) {
        shop = Shop.create(database, """
                CREATE TABLE readings (taken timestamptz(3), sensor varchar(3), site smallint, amount integer,
                    PRIMARY KEY (site, sensor, taken))""");
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + Shop.map("readings", "whole-map-calls: stored"));
        readings = grid.member(0).getMap("readings");
    }

    @AfterAll
    void stop() {
        grid.close();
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
