package io.throughline.mapstore.table;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.AttributeConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import com.hazelcast.query.impl.CachedQueryEntry;
import com.hazelcast.query.impl.getters.Extractors;
import com.hazelcast.query.impl.predicates.EqualPredicate;
import io.throughline.mapstore.feature.wholemap.JsonFilters;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.RandomJson;
import io.throughline.mapstore.fixture.SharedShards;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Holds the conditions against Hazelcast's own predicates, on documents in which every attribute has values of every type. */
@ExtendWith(SharedShards.class)
class JsonFilterTest {

    private static final InternalSerializationService SERIALIZATION = new DefaultSerializationServiceBuilder().build();
    private static final JsonIndexes INDEXES = new JsonIndexes();
    private static final List<Map.Entry<Integer, Object>> DOCUMENTS = new ArrayList<>();

    private static Connection connection;

    @BeforeAll
    static void fill(GridDatabase database) throws SQLException {
        connection = database.connect("shard-1");
        execute(Sql.of("CREATE TEMPORARY TABLE documents (key integer, value json)"));
        for (String index : RandomJson.INDEXES) {
            execute(Sql.of("CREATE INDEX ON documents " + index));
        }
        List<String> values = Stream.of(RandomJson.STRINGS, RandomJson.NUMBERS, RandomJson.OTHERS)
                .flatMap(List::stream)
                .toList();
        RandomJson random = new RandomJson(1);
        Extractors extractors = Extractors.newBuilder(SERIALIZATION).build();
        for (int key = 0; key < 200; key++) {
            String document = random.document(attribute -> values);
            execute(Sql.of("INSERT INTO documents VALUES (?, ?::json)")
                    .with(key)
                    .with(document));
            DOCUMENTS.add(new CachedQueryEntry<>(
                    SERIALIZATION,
                    SERIALIZATION.toData(key),
                    SERIALIZATION.toData(new HazelcastJsonValue(document)),
                    extractors));
        }
    }

    @AfterAll
    static void disconnect() throws SQLException {
        connection.close();
    }

    @Test
    void a_condition_is_true_for_every_document_that_the_predicate_accepts() throws SQLException {
        List<Comparable<?>> arguments = new ArrayList<>(RandomJson.STRING_ARGUMENTS);
        arguments.addAll(RandomJson.NUMBER_ARGUMENTS);
        arguments.addAll(List.of(true, false, "١"));
        int narrowed = 0;
        for (int seed : IntStream.range(0, 1_000).toArray()) {
            Supplier<Predicate<Integer, Object>> predicate =
                    () -> new RandomJson(seed * 7_919L).predicate(attribute -> arguments);
            Optional<Sql> condition = condition(predicate.get());
            if (condition.isPresent()) {
                Set<Integer> found = keys(condition.get());
                assertThat(found)
                        .as(
                                "seed %d: %s as %s",
                                seed, predicate.get(), condition.get().text())
                        .containsAll(accepted(predicate, seed));
                narrowed += found.size() < DOCUMENTS.size() / 2 ? 1 : 0;
            }
        }
        assertThat(narrowed).as("conditions that exclude most documents").isGreaterThan(100);
    }

    /** A predicate remembers the type of the first attribute that it sees. So each document meets a new predicate and a used one. */
    private static Set<Integer> accepted(Supplier<Predicate<Integer, Object>> predicates, int seed) {
        List<Map.Entry<Integer, Object>> shuffled = new ArrayList<>(DOCUMENTS);
        Collections.shuffle(shuffled, new Random(seed));
        Predicate<Integer, Object> used = predicates.get();
        Set<Integer> keys = new HashSet<>();
        for (Map.Entry<Integer, Object> document : shuffled) {
            if (accepts(used, document) || accepts(predicates.get(), document)) {
                keys.add(document.getKey());
            }
        }
        return keys;
    }

    private static boolean accepts(Predicate<Integer, Object> predicate, Map.Entry<Integer, Object> document) {
        try {
            return predicate.apply(document);
        } catch (IllegalArgumentException | ClassCastException notComparable) {
            return false;
        }
    }

    @Test
    void paging_and_partition_predicates_are_filtered_by_what_they_contain() throws SQLException {
        Predicate<Integer, Object> inner = Predicates.equal("text", "a");

        assertThat(condition(Predicates.partitionPredicate(1, Predicates.pagingPredicate(inner, 10))))
                .map(Sql::text)
                .isEqualTo(condition(inner).map(Sql::text))
                .isPresent();
    }

    @Test
    void attributes_that_do_not_come_from_the_document_are_not_filtered() {
        MapConfig map = new MapConfig().addAttributeConfig(new AttributeConfig("custom", "org.example.Extractor"));

        assertThat(Stream.of("custom", "this", "__key", "__key.text", "text[0]", "text[any]", "text..a", ""))
                .allMatch(attribute ->
                        JsonFilters.of(Predicates.equal(attribute, "a"), map).equals(JsonFilter.NONE));
    }

    @Test
    void a_subclass_of_a_predicate_is_not_filtered() throws SQLException {
        assertThat(condition(new EqualPredicate("text", "a") {})).isEmpty();
    }

    @Test
    void a_list_with_more_numbers_than_a_statement_can_take_is_not_filtered() throws SQLException {
        Integer[] numbers = IntStream.range(0, 40_000).boxed().toArray(Integer[]::new);

        assertThat(condition(Predicates.in("number", numbers))).isEmpty();
    }

    @Test
    void an_index_that_covers_only_some_rows_or_changes_the_value_is_not_used() throws SQLException {
        execute(Sql.of("CREATE INDEX ON documents ((value ->> 'partial')) WHERE key > 5"));
        execute(Sql.of("CREATE INDEX ON documents (lower(value ->> 'lower'))"));

        assertThat(condition(Predicates.equal("partial", "a"))).isEmpty();
        assertThat(condition(Predicates.equal("lower", "a"))).isEmpty();
    }

    @Test
    void a_new_index_counts_at_once_and_a_dropped_one_is_forgotten() throws SQLException {
        Predicate<?, ?> predicate = Predicates.equal("late", "a");
        assertThat(condition(predicate)).isEmpty();

        execute(Sql.of("CREATE INDEX late ON documents ((value ->> 'late'))"));
        assertThat(condition(predicate)).isPresent();

        execute(Sql.of("DROP INDEX late"));
        await().until(() -> condition(predicate).isEmpty());
    }

    private static Optional<Sql> condition(Predicate<?, ?> predicate) throws SQLException {
        return INDEXES.condition(connection, "documents", JsonFilters.of(predicate, new MapConfig()));
    }

    private static Set<Integer> keys(Sql condition) throws SQLException {
        Set<Integer> keys = new HashSet<>();
        try (PreparedStatement statement = Sql.of("SELECT key FROM documents WHERE " + condition.text())
                        .withParametersOf(condition)
                        .prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                keys.add(rows.getInt(1));
            }
        }
        return keys;
    }

    private static void execute(Sql sql) throws SQLException {
        try (PreparedStatement statement = sql.prepare(connection)) {
            statement.execute();
        }
    }
}
