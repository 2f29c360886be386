package io.throughline.mapstore.feature.wholemap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.aggregation.Aggregators;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import com.hazelcast.query.QueryException;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.RandomJson;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A stock client's queries on a stored JSON map with indexes. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class JsonQueryTest {

    /** A plain map cannot read a number with an exponent and no point, or a whole number that is no long. */
    private static final List<String> NUMBERS = RandomJson.NUMBERS.stream()
            .filter(number -> number.matches(".*\\..*|-?\\d{1,18}"))
            .toList();

    private static final HazelcastJsonValue LARGE = new HazelcastJsonValue(
            "{\"id\": 18446744073709551615, \"list\": [9223372036854775807, -9223372036854775809]}");

    private static final Set<Object> SEEN = ConcurrentHashMap.newKeySet();

    private static EmbeddedGrid grid;
    private static HazelcastInstance client;
    private static IMap<String, HazelcastJsonValue> stored;
    private static IMap<String, HazelcastJsonValue> plain;

    @BeforeAll
    static void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                1,
                yaml -> "whole-map-calls: stored\npartitions: 7\n" + yaml
                        + "  unindexed: {value-format: json}\n  large: {key-format: any, value-format: json}\n");
        for (String shard : database.hosts().keySet()) {
            RandomJson.INDEXES.forEach(index -> database.execute(shard, "CREATE INDEX ON documents.entries " + index));
        }
        client = grid.newClient();
        stored = client.getMap("documents");
        plain = client.getMap("only-in-memory");

        RandomJson random = new RandomJson(2);
        Map<String, HazelcastJsonValue> documents = new HashMap<>();
        for (int key = 0; key < 200; key++) {
            String document = random.document(attribute -> isString(attribute) ? RandomJson.STRINGS : NUMBERS);
            documents.put("key" + key, new HazelcastJsonValue(document));
        }
        stored.putAll(documents);
        stored.evictAll();
        plain.putAll(documents);
    }

    /** Each attribute has one type here. Otherwise a plain map's answer depends on the order in which it visits its entries. */
    private static boolean isString(String attribute) {
        return attribute.endsWith("text") || attribute.equals("sorted");
    }

    @AfterAll
    static void stop() {
        client.shutdown();
        grid.close();
    }

    @Test
    void random_predicates_find_the_same_keys_as_in_a_plain_map() {
        RandomJson random = new RandomJson(3);
        for (int round = 0; round < 300; round++) {
            Predicate<String, HazelcastJsonValue> predicate = random.predicate(
                    attribute -> isString(attribute) ? RandomJson.STRING_ARGUMENTS : RandomJson.NUMBER_ARGUMENTS);

            assertThat(stored.keySet(predicate))
                    .as("%s", predicate)
                    .containsExactlyInAnyOrderElementsOf(plain.keySet(predicate));
        }
    }

    @Test
    void only_the_rows_that_an_index_finds_reach_the_member() {
        Predicate<String, HazelcastJsonValue> watching = entry -> {
            SEEN.add(entry.getKey());
            return true;
        };

        Set<String> found = stored.keySet(Predicates.and(watching, Predicates.equal("text", "ab")));

        assertThat(SEEN).isNotEmpty().containsExactlyInAnyOrderElementsOf(found);
    }

    @Test
    void without_an_index_a_query_also_finds_documents_that_postgresql_reads_differently_or_not_at_all() {
        IMap<String, HazelcastJsonValue> map = client.getMap("unindexed");
        map.set("nul", new HazelcastJsonValue("{\"text\": \"a\", \"other\": \"\\u0000\"}"));
        map.set("twice", new HazelcastJsonValue("{\"text\": \"a\", \"text\": \"b\"}"));

        assertThat(map.keySet(Predicates.equal("text", "a"))).containsExactlyInAnyOrder("nul", "twice");
    }

    @Test
    void a_search_of_the_rows_fails_if_it_reads_an_integer_beyond_64_bits() {
        IMap<Object, HazelcastJsonValue> map = client.getMap("large");
        map.set(LARGE, LARGE);

        for (String attribute : List.of("id", "list[1]", "list[any]", "__key.id")) {
            String message = "'" + attribute + "' of a JSON document is an integer beyond 64 bits";
            assertThatThrownBy(() -> map.keySet(Predicates.greaterThan(attribute, 0)))
                    .hasMessageContaining(message);
            assertThatThrownBy(() -> map.aggregate(Aggregators.longMax(attribute)))
                    .hasMessageContaining(message);
            assertThatThrownBy(() -> map.removeAll(Predicates.equal(attribute, null)))
                    .hasMessageContaining(message);
        }
        assertThat(map.keySet(Predicates.equal("list[0]", Long.MAX_VALUE))).containsExactly(LARGE);
        assertThat(map.keySet(Predicates.equal("absent", null))).containsExactly(LARGE);
    }

    @Test
    void a_search_of_memory_fails_if_it_reads_an_integer_beyond_64_bits() {
        IMap<Object, HazelcastJsonValue> map = grid.member(0).getMap("large");
        CachedCopies.setLasting(map, LARGE, LARGE);

        for (String attribute : List.of("id", "list[1]", "__key.id")) {
            assertThatThrownBy(() -> map.localKeySet(Predicates.equal(attribute, null)))
                    .isInstanceOf(QueryException.class);
        }
        assertThat(map.localKeySet(Predicates.equal("list[0]", Long.MAX_VALUE))).containsExactly(LARGE);
    }

    @Test
    void a_document_that_an_index_cannot_take_is_refused() {
        HazelcastJsonValue document = new HazelcastJsonValue("{\"text\": \"a\", \"other\": \"\\u0000\"}");

        assertThatThrownBy(() -> stored.set("nul", document)).hasMessageContaining("DATABASE_REFUSED");
    }
}
