package io.throughline.mapstore.table;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.IndexType;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import com.hazelcast.transaction.TransactionContext;
import com.hazelcast.transaction.TransactionalMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Predicates on a user's table find what SQL finds. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TypedQueryTest {

    /**
     * @param inMemory whether members know the type's order
     * @param values those of the rows, which are also the arguments
     */
    private record Type(String sql, boolean inMemory, List<Comparable<?>> values) {

        static Type known(String sql, Comparable<?>... values) {
            return new Type(sql, true, List.of(values));
        }

        static Type other(String sql, Comparable<?>... values) {
            return new Type(sql, false, List.of(values));
        }

        String column() {
            return "of_" + sql.replaceAll("[^a-z]", "");
        }
    }

    private record Question(Predicate<Integer, Object> predicate, String sql) {}

    private static final List<Type> TYPES = List.of(
            Type.known("boolean", true, false, "t", "TRUE", "off", "false", 1),
            Type.known("smallint", -32768, 0, "7", 7L, new BigDecimal(8), "010"),
            Type.known("integer", -1, 0, 2, "2", Integer.MAX_VALUE),
            Type.known(
                    "bigint",
                    2,
                    9007199254740992L,
                    9007199254740993L,
                    "9007199254740993",
                    Long.MIN_VALUE,
                    Long.MAX_VALUE),
            Type.known("real", 0.1, 0.1f, "0.10000000001", 0, -0.0, 16777217, 1e30, Float.NaN, "-Infinity"),
            Type.known("float8", 0.1, 0.3, 0.1 + 0.2, 9007199254740993L, 1e-300, "NaN", Double.POSITIVE_INFINITY),
            Type.known(
                    "numeric",
                    0.1,
                    "0.10",
                    new BigDecimal("0.10000000000000000001"),
                    9,
                    10,
                    "1e30",
                    "NaN",
                    "-Infinity"),
            Type.known("text COLLATE \"C\"", "a", "B", "", "10", 9, "é"),
            Type.known("char(3) COLLATE \"C\"", "a", "a  ", "B", "ab"),
            Type.known(
                    "uuid",
                    new UUID(0, 10),
                    new UUID(-1, 1),
                    "00000000-0000-0000-0000-00000000000A",
                    "7fffffffffffffff0000000000000000"),
            Type.known("bytea", "\\x", "\\x00", "\\xFF", "\\xff", "\\x7f00", "\\xa0"),
            Type.known(
                    "date",
                    "2026-01-31",
                    LocalDate.of(2026, 2, 1),
                    "12345-01-01",
                    "0044-03-15 BC",
                    "0001-02-29 BC",
                    "infinity"),
            Type.known(
                    "time",
                    "12:00",
                    "12:00:00.000",
                    LocalTime.NOON,
                    "12:00:00.0000004",
                    "11:59:60",
                    "12:00:00.5",
                    "24:00"),
            Type.known(
                    "timestamp",
                    "2026-01-31",
                    "2026-01-30 24:00",
                    LocalDateTime.parse("2026-01-31T00:00:00.0000006"),
                    "2026-01-31 12:00:00",
                    "0044-03-15T12:00 BC",
                    "-infinity"),
            Type.known(
                    "timestamptz",
                    "2026-01-31T12:00:00Z",
                    "2026-01-31T13:00:00+09:00",
                    "2026-01-31 08:30-0330",
                    OffsetDateTime.parse("2026-02-01T01:00+13:00"),
                    "2026-01-31T12:00:00.50+00",
                    "10000-01-01T00:00+01",
                    "infinity"),
            Type.other("feeling", "sad", "calm", "glad"),
            Type.other("interval", "1 day", "24 hours", "PT90M", "10 days", "2 days"),
            Type.other("inet", "10.0.0.9", "10.0.0.10", "10.0.0.9/32", "::1"),
            Type.other("money", 9, 10, "1000.50"),
            Type.other("citext", "Ada", "ADA", "bob", "Eve"),
            Type.other("timetz", "12:00+01", "11:30Z", "12:00:00+01:00"),
            Type.other("tstzrange", "[2026-01-31T12:00Z,)", "[2026-01-31T13:00+01,)", "empty", "(,2026-01-31T12:00Z)"));

    private static final List<Comparable<?>> BESIDE_WHOLE_NUMBERS =
            List.of(1.5, "7.0", 65_543, "65543", 4294967298L, 1e30);

    private static final int ROWS = 40;
    private static final int ROUNDS = Integer.getInteger("rounds", 200);
    private static final String NOON = "2026-01-31T21:00:00+09:00";

    private Shop shop;
    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private HazelcastInstance ofMemory;

    @BeforeAll
    void start(GridDatabase database) {
        shop = Shop.create(database, """
                ALTER DATABASE %1$s SET timezone = 'Asia/Tokyo';
                ALTER DATABASE %1$s SET search_path = shop;
                CREATE SCHEMA extensions;
                CREATE EXTENSION citext SCHEMA extensions;
                GRANT USAGE ON SCHEMA extensions TO throughline;
                SET search_path = shop, extensions;
                CREATE TYPE mood AS ENUM ('sad', 'calm', 'glad');
                CREATE DOMAIN feeling AS mood;
                CREATE TABLE events (id integer PRIMARY KEY, at timestamptz, span interval, name citext);
                CREATE TABLE heard (LIKE events INCLUDING ALL);
                CREATE VIEW spans AS SELECT id, id * interval '1 s' AS span FROM generate_series(1, 10001) AS id;
                """.formatted(database.name()) + table("as_json") + table("as_records"));
        grid = EmbeddedGrid.start(
                database,
                2,
                yaml -> "partitions: 7\n" + yaml + Shop.map("as_json")
                        + Shop.map("as_records", "value-format: columns") + Shop.map("events") + Shop.map("heard")
                        + Shop.map("spans", "key-column: id") + "whole-map-calls: stored\n");
        grid.awaitSafe();
        client = grid.newClient();
        ofMemory = grid.newClient(config -> config.addLabel("throughline-memory"));
    }

    @AfterAll
    void stop() {
        shop.execute("ALTER DATABASE " + shop.database().name() + " RESET ALL");
        client.shutdown();
        ofMemory.shutdown();
        grid.close();
    }

    /** Each type has a plain column and an array. Compact has no dates and decimals that are not finite. */
    private static String table(String name) {
        Random random = new Random(1);
        StringBuilder sql = new StringBuilder("CREATE TABLE " + name + " (id integer PRIMARY KEY");
        TYPES.forEach(type -> sql.append(", %1$s %2$s, %1$s_array %3$s"
                .formatted(type.column(), type.sql(), type.sql().replaceFirst("^\\S+", "$0[]"))));
        for (int id = 0; id < ROWS; id++) {
            sql.append("); INSERT INTO " + name + " VALUES (" + id);
            for (Type type : TYPES) {
                List<String> literals = new ArrayList<>(List.of("NULL"));
                type.values().stream()
                        .filter(value -> name.equals("as_json")
                                || !(value instanceof String text && text.matches("(?i)-?infinity|nan|24:00")))
                        .forEach(value -> literals.add("'" + value + "'"));
                sql.append(", %s, ARRAY[%s, %s]::%s[]"
                        .formatted(
                                pick(random, literals),
                                pick(random, literals),
                                pick(random, literals),
                                type.sql().replaceFirst(" .*", "")));
            }
        }
        return sql + ");";
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Question question(Random random, List<Type> types) {
        Question first = comparison(random, pick(random, types));
        Question second = comparison(random, pick(random, types));
        return switch (random.nextInt(8)) {
            case 0 ->
                new Question(
                        Predicates.and(first.predicate(), second.predicate()), first.sql() + " AND " + second.sql());
            case 1 ->
                new Question(Predicates.or(first.predicate(), second.predicate()), first.sql() + " OR " + second.sql());
            case 2 -> new Question(Predicates.pagingPredicate(first.predicate(), ROWS), first.sql());
            default -> first;
        };
    }

    private static Question comparison(Random random, Type type) {
        boolean whole = type.sql().matches("smallint|integer|bigint");
        Comparable<?> one = pick(random, whole && random.nextInt(3) == 0 ? BESIDE_WHOLE_NUMBERS : type.values());
        Comparable<?> other = pick(random, type.values());
        String field = type.column() + pick(random, List.of("", "", "", "_array[any]", "_array[0]"));
        Question question = pick(
                random,
                List.of(
                        new Question(Predicates.equal(field, one), "= $1"),
                        new Question(Predicates.notEqual(field, one), "NOT = $1"),
                        new Question(Predicates.in(field, one, other), "IN ($1, $2)"),
                        new Question(Predicates.not(Predicates.in(field, one, other)), "NOT IN ($1, $2)"),
                        new Question(Predicates.in(field, one, null), "= $1 OR value IS NULL"),
                        new Question(Predicates.lessThan(field, one), "< $1"),
                        new Question(Predicates.lessEqual(field, one), "<= $1"),
                        new Question(Predicates.greaterThan(field, one), "> $1"),
                        new Question(Predicates.greaterEqual(field, one), ">= $1"),
                        new Question(Predicates.not(Predicates.greaterEqual(field, one)), "< $1"),
                        new Question(Predicates.between(field, one, other), "BETWEEN $1 AND $2")));
        String value = field.replace("[0]", "[1]").replaceFirst("(.*)\\[any]", "unnest($1)")
                + (whole ? "::numeric" : type.sql().equals("feeling") ? "::mood" : "");
        return new Question(
                question.predicate(),
                (question.sql().startsWith("NOT") ? "NOT " : "") + "EXISTS (SELECT FROM (SELECT " + value
                        + ") AS held (value) WHERE value "
                        + question.sql()
                                .replace("NOT", "")
                                .replace("$1", "'" + one + "'")
                                .replace("$2", "'" + other + "'")
                        + ")");
    }

    /** With {@code -Drounds=10000}, it asks more questions. */
    private void compareWithSql(IMap<Integer, Object> map, List<Type> types) throws SQLException {
        Random random = new Random(map.getName().hashCode());
        int found = 0;
        try (Connection connection = shop.database().connect(Shop.SHARD);
                Statement statement = connection.createStatement()) {
            statement.execute("SET search_path = shop, extensions"); // The members' path lacks the schema of citext.
            for (int round = 0; round < ROUNDS; round++) {
                Question question = question(random, types);
                Set<Integer> expected = new HashSet<>();
                try (ResultSet rows =
                        statement.executeQuery("SELECT id FROM " + map.getName() + " WHERE " + question.sql())) {
                    while (rows.next()) {
                        expected.add(rows.getInt(1));
                    }
                }
                assertThat(keys(map, question.predicate()))
                        .as(question.sql())
                        .containsExactlyInAnyOrderElementsOf(expected);
                found += expected.size();
            }
        }
        assertThat(found).isGreaterThan(ROUNDS * ROWS / 5);
    }

    /** Entries leave memory after some seconds, so an answer counts only if all of them are still there after it. */
    private static Set<Integer> keys(IMap<Integer, Object> map, Predicate<Integer, Object> predicate) {
        while (true) {
            Set<Integer> keys = map.keySet(predicate);
            if (map.keySet().size() == ROWS) {
                return keys;
            }
            map.getAll(IntStream.range(0, ROWS).boxed().collect(Collectors.toSet()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"as_json", "as_records"})
    void random_predicates_on_the_rows_find_what_sql_finds(String name) throws SQLException {
        compareWithSql(client.getMap(name), TYPES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"as_json", "as_records"})
    void random_predicates_on_memory_find_what_sql_finds(String name) throws SQLException {
        ofMemory.getMap(name).addIndex(IndexType.SORTED, "of_timestamptz");
        compareWithSql(
                ofMemory.getMap(name), TYPES.stream().filter(Type::inMemory).toList());
    }

    /** The documents have long numbers, and so JSON metadata, and some have a character of two bytes before the field. */
    @Test
    void a_typed_comparison_does_not_disturb_the_next_one_on_its_entry() {
        Predicate<Integer, Object> either =
                Predicates.or(Predicates.equal("of_real", 5), Predicates.equal("of_text_array[0]", null));

        assertThat(keys(ofMemory.getMap("as_json"), either)).hasSameElementsAs(keys(client.getMap("as_json"), either));
    }

    @Test
    void sql_predicates_and_builders_compare_by_type_too() {
        IMap<Integer, Object> map = grid.member(0).getMap("as_json");
        Set<Integer> expected = Set.copyOf(map.keySet(Predicates.equal("of_timestamptz", NOON)));
        @SuppressWarnings("unchecked") // Hazelcast's builder is a raw predicate.
        Predicate<Integer, Object> built = Predicates.newPredicateBuilder()
                .getEntryObject()
                .get("of_timestamptz")
                .equal(NOON);

        assertThat(map.keySet(built)).isNotEmpty().hasSameElementsAs(expected);
        assertThat(map.keySet(Predicates.sql("of_timestamptz = '" + NOON + "' AND of_timestamptz != null")))
                .hasSameElementsAs(expected);
        assertThat(map.keySet(Predicates.lessThan("of_real", Double.MAX_VALUE)))
                .hasSameElementsAs(map.keySet(Predicates.lessThan("of_real", "Infinity")));
    }

    @Test
    void arguments_that_are_spelled_as_in_the_values_keep_their_meaning() {
        for (HazelcastInstance caller : List.of(client, ofMemory)) {
            IMap<Integer, Object> map = caller.getMap("as_json");
            assertThat(keys(map, Predicates.between("of_timestamptz", "2026-01-31", "2026-01-31T12:00:00")).stream()
                            .map(String::valueOf))
                    .isNotEmpty()
                    .hasSameElementsAs(
                            shop.query(
                                    "SELECT id FROM as_json WHERE of_timestamptz BETWEEN '2026-01-31T00:00Z' AND '2026-01-31T12:00Z'"));
            assertThat(keys(map, Predicates.equal("of_interval", "10 days")).stream()
                            .map(String::valueOf))
                    .isNotEmpty()
                    .hasSameElementsAs(shop.query("SELECT id FROM as_json WHERE of_interval = '10 days'"));
        }
    }

    @Test
    void what_cannot_be_compared_by_its_type_is_refused() {
        for (HazelcastInstance caller : List.of(client, ofMemory, grid.member(0))) {
            IMap<Integer, Object> map = caller.getMap("as_json");
            EntryAddedListener<Integer, Object> listener = event -> {};
            for (Predicate<Integer, Object> unfit : List.<Predicate<Integer, Object>>of(
                    Predicates.lessThan("of_timestamptz", "31.01.2026"),
                    Predicates.equal("of_date", "2026-02-30"),
                    Predicates.equal("of_boolean", "maybe"),
                    Predicates.equal("of_date_array", "2026-01-31"))) {
                assertThatThrownBy(() -> map.keySet(unfit)).hasMessageContainingAll("[REFUSED VALUE_TYPE]", "'of_");
                assertThatThrownBy(() -> map.removeAll(unfit)).hasMessageContaining("[REFUSED VALUE_TYPE]");
                assertThatThrownBy(() -> map.addEntryListener(listener, unfit, true))
                        .hasStackTraceContaining("[REFUSED VALUE_TYPE]");
            }
            assertThatThrownBy(
                            () -> map.addEntryListener(listener, Predicates.lessThan("of_interval", "1 day"), 1, true))
                    .hasStackTraceContaining("only PostgreSQL");
        }
        assertThatThrownBy(() -> client.getMap("spans").keySet(Predicates.equal("span", "long")))
                .hasMessageContainingAll("[REFUSED DATABASE_REFUSED]", "\"long\"");
        assertThatThrownBy(() -> client.getMap("spans").keySet(Predicates.lessThan("span", "1 day")))
                .hasMessageContaining("[REFUSED ANSWER_TOO_LARGE]");
    }

    @Test
    void calls_that_write_and_transactions_compare_by_type() {
        shop.execute("""
                INSERT INTO shop.events SELECT n, '2026-01-31T12:00Z'::timestamptz + (n - 10) * interval '1 min', n * interval '1 day'
                FROM generate_series(1, 30) AS n""");
        IMap<Integer, Object> events = client.getMap("events");

        events.removeAll(Predicates.between("at", "2026-01-31T20:00+09", NOON));
        events.removeAll(Predicates.greaterThan("span", "288 hours"));
        assertThat(events.keySet()).containsExactlyInAnyOrder(11, 12);
        await().until(() -> {
            events.getAll(Set.of(11, 12));
            ofMemory.getMap("events").removeAll(Predicates.equal("at", "2026-01-31T21:02+09"));
            return events.size() == 1;
        });

        TransactionContext transaction = client.newTransactionContext();
        transaction.beginTransaction();
        TransactionalMap<Integer, Object> own = transaction.getMap("events");
        own.put(40, json("{'at':'2026-01-31T07:00-05'}"));
        own.put(41, json("{'at':'2026-01-31T23:00+12'}"));
        assertThat(own.keySet(Predicates.greaterEqual("at", NOON))).containsExactlyInAnyOrder(11, 40);
        assertThat(own.values(Predicates.greaterEqual("at", NOON))).containsExactlyInAnyOrder(own.get(11), own.get(40));
        transaction.rollbackTransaction();
    }

    @Test
    void listeners_and_query_caches_compare_by_type() {
        IMap<Integer, Object> map = client.getMap("heard");
        Predicate<Integer, Object> wanted =
                Predicates.and(Predicates.greaterEqual("at", NOON), Predicates.equal("name", "ADA"));
        List<Object> heard = new CopyOnWriteArrayList<>();
        EntryAddedListener<Integer, Object> listener = event -> heard.add(event.getValue());
        map.addEntryListener(listener, wanted, true);
        map.getQueryCache("late", listener, wanted, true);

        map.set(1, json("{'at':'2026-01-31T11:59:59Z','name':'Ada'}"));
        map.delete(1);
        map.set(1, json("{'at':'2026-01-31T12:00:00Z','name':'Ada'}"));

        await().until(() -> heard.size() >= 2);
        assertThat(heard).allMatch(value -> value.toString().contains("T12:00:00"));
    }
}
