package io.throughline.client.direct;

import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.PartitionService;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.Reading;
import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientMap;
import io.throughline.client.ServedBy;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The writes of a resilient client to a user's table: attempts through a member, and direct writes. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UserTableAttemptsTest {

    private static final String MAPS = Shop.map("users")
            + Shop.map("tickets")
            + Shop.map("seats")
            + Shop.map("links")
            + Shop.map("logins")
            + Shop.map("alerts", "key-column: [channel, urgent, country]")
            + Shop.map("channels")
            + Shop.map("countries")
            + Shop.map("days")
            + Shop.map("flags")
            + Shop.map("initials")
            + Shop.map("tags", "key-column: slug");

    /** Within {@code attempts.max-clock-skew}, and long enough for a slow machine. */
    private static final Duration LONG = Duration.ofSeconds(50);

    private Shop shop;
    private EmbeddedGrid grid;
    private GridConfig config;
    private DirectGrid shards;
    private DirectMap direct;
    private IMap<Long, Object> plain;

    @BeforeAll
    void start(GridDatabase database) {
        shop = Shop.create(database, """
                CREATE TABLE users (id bigint PRIMARY KEY, name text CHECK (name <> 'bad'), age integer DEFAULT 1);
                CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
                CREATE TRIGGER skip BEFORE INSERT OR UPDATE ON users FOR EACH ROW WHEN (NEW.name = 'skip') EXECUTE FUNCTION skip();
                CREATE FUNCTION undo() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN DELETE FROM shop.users WHERE id = NEW.id; RETURN NULL; END';
                CREATE CONSTRAINT TRIGGER undo AFTER INSERT ON users
                    INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.name = 'undo') EXECUTE FUNCTION undo();
                CREATE FUNCTION unready() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE object_not_in_prerequisite_state; END';
                CREATE TRIGGER unready BEFORE INSERT ON users FOR EACH ROW WHEN (NEW.name = 'unready') EXECUTE FUNCTION unready();
                CREATE TABLE seats (show timestamptz, seat text, name text CHECK (name <> 'bad'), PRIMARY KEY (show, seat));
                CREATE TABLE links (source integer, target integer, PRIMARY KEY (source, target));
                CREATE TABLE logins (
                    login text GENERATED ALWAYS AS (lower(name)) STORED, tenant integer, name text, PRIMARY KEY (login, tenant));
                CREATE FUNCTION tidy() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.name := trim(NEW.name); RETURN NEW; END';
                CREATE TRIGGER tidy BEFORE INSERT OR UPDATE ON logins FOR EACH ROW EXECUTE FUNCTION tidy();
                CREATE TABLE tags (
                    id integer GENERATED ALWAYS AS IDENTITY, name text DEFAULT 'New', slug text GENERATED ALWAYS AS (lower(name)) STORED UNIQUE);
                CREATE TYPE channel AS ENUM ('mail', 'push', 'a "b"');
                CREATE TABLE alerts (
                    id serial PRIMARY KEY, country char(3), urgent boolean, channel channel, name text, UNIQUE (channel, urgent, country));
                CREATE TABLE channels (id channel PRIMARY KEY, name text);
                CREATE TABLE countries (id char(3) PRIMARY KEY, name text);
                CREATE TABLE days (id date PRIMARY KEY, name text);
                CREATE TABLE flags (id boolean PRIMARY KEY, name text);
                CREATE TABLE initials (
                    channel channel, initial char(2) GENERATED ALWAYS AS (left(name, 1)) STORED, name text, PRIMARY KEY (channel, initial));
                CREATE TABLE tickets (id serial PRIMARY KEY)""");
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + MAPS);
        config = database.config(database.yaml() + MAPS);
        shards = DirectGrid.open(config, new SimpleMeterRegistry());
        direct = shards.map("users", Long.class);
        plain = grid.member(0).getMap("users");
    }

    @AfterAll
    void stop() {
        shards.close();
        grid.close();
    }

    private static HazelcastJsonValue named(String name) {
        return json("{'name':'" + name + "'}");
    }

    private static HazelcastJsonValue row(long id, String name) {
        return json("{'id':" + id + ",'name':'" + name + "','age':1}");
    }

    private static DirectOutcome run(DirectOperation operation, @Nullable SentAttempt attempt) {
        return operation.run(attempt, new Sending(Duration.ofMinutes(1)));
    }

    private static DirectOutcome run(DirectOperation operation) {
        return run(operation, null);
    }

    private void send(long id, SentAttempt attempt, String name) {
        plain.set(id, new AttemptEnvelope(attempt.attempt(), named(name)));
    }

    private List<String> name(long id) {
        return shop.query("SELECT name FROM shop.users WHERE id = " + id);
    }

    @Test
    void every_kind_of_direct_write_decides_by_the_row() {
        assertThat(run(direct.replace(1L, row(1, "a"), named("b"))).applied()).isFalse();
        assertThat(run(direct.putIfAbsent(1L, named("a"))).applied()).isTrue();
        assertThat(run(direct.putIfAbsent(1L, named("b")))).isEqualTo(new DirectOutcome(false, row(1, "a")));
        assertThat(run(direct.replace(1L, named("a"), named("b"))).applied()).isFalse();
        assertThat(run(direct.replace(1L, row(1, "a"), json("{}"))).applied()).isTrue();
        HazelcastJsonValue spaced =
                new HazelcastJsonValue(row(1, "a").getValue().replace(",", ", "));
        assertThat(run(direct.replace(1L, spaced, named("b"))).applied()).isTrue();
        assertThat(name(1)).containsExactly("b");
        run(direct.put(1L, named("c")));
        assertThat(plain.get(1L)).isEqualTo(row(1, "c"));
        run(direct.remove(1L));
        assertThat(name(1)).isEmpty();
    }

    @Test
    void an_attempt_that_was_taken_is_not_written_again_by_its_fallback() {
        DirectOperation put = direct.put(2L, named("first"));
        SentAttempt attempt = put.attempt(LONG);

        send(2, attempt, "first");
        assertThat(plain.get(2L)).isEqualTo(row(2, "first"));
        plain.set(2L, named("later"));

        assertThatThrownBy(() -> send(2, attempt, "first")).hasMessageContaining("ATTEMPT_REPEATED");
        assertThat(run(put, attempt).applied()).isTrue();
        assertThat(name(2)).containsExactly("later");
    }

    @Test
    void a_late_attempt_neither_overwrites_a_row_nor_brings_one_back() {
        DirectOperation remove = direct.remove(3L);
        SentAttempt late = direct.put(3L, named("late")).attempt(LONG.minusSeconds(1));
        run(remove, remove.attempt(LONG));

        assertThatThrownBy(() -> send(3, late, "late")).hasMessageContaining("ATTEMPT_OVERTAKEN");
        assertThat(name(3)).isEmpty();
    }

    @Test
    void a_write_that_the_row_has_not_taken_is_not_remembered() {
        for (Map.Entry<String, String> codes :
                Map.of("bad", "DATABASE_REFUSED", "skip", "WRITE_ALTERED").entrySet()) {
            DirectOperation put = direct.put(4L, named(codes.getKey()));
            SentAttempt attempt = put.attempt(LONG);

            assertThatThrownBy(() -> send(4, attempt, codes.getKey())).hasMessageContaining(codes.getValue());
            assertThatThrownBy(() -> run(put, attempt))
                    .hasMessageContaining(codes.getValue())
                    .hasMessageNotContaining("Failing row");
        }
        assertThat(
                        shop.query(
                                "SELECT key FROM throughline.row_guard WHERE admitted[2] IS NOT NULL OR (key = '4' AND attempts IS NOT NULL)"))
                .isEmpty();
    }

    @Test
    void a_put_is_not_acknowledged_because_later_puts_have_written_other_columns() {
        DirectOperation put = direct.put(5L, named("needed"));
        SentAttempt lost = new SentAttempt(put.attempt(Duration.ofMillis(1)).attempt(), 1);
        for (int age = 0; age < 8; age++) {
            run(direct.put(5L, json("{'age':" + age + "}")));
        }

        assertThatThrownBy(() -> run(put, lost)).hasMessageContaining("[UNKNOWN ATTEMPT_REPEATED]");
    }

    @Test
    void a_direct_write_that_a_deferred_trigger_undoes_is_not_acknowledged() {
        assertThatThrownBy(() -> run(direct.put(6L, named("undo")))).hasMessageContaining("WRITE_ALTERED");
        assertThatThrownBy(() -> run(direct.putIfAbsent(6L, named("undo")))).hasMessageContaining("WRITE_ALTERED");
    }

    @Test
    void an_error_that_would_pass_on_a_table_of_ours_is_not_retried_until_the_timeout() {
        assertThatThrownBy(() -> plain.set(7L, named("unready"))).hasMessageContainingAll("DATABASE_REFUSED", "55000");
    }

    private static String seat(int show, String seat) {
        return CompositeKey.of(Instant.EPOCH.plusSeconds(show), seat);
    }

    private List<String> seats(String pattern) {
        return shop.query(
                "SELECT concat(extract(epoch FROM show)::integer, seat, ' ', name) FROM shop.seats WHERE seat ~ '"
                        + pattern + "' ORDER BY 1");
    }

    private ResilientGrid openResilient() {
        GridDatabase database = shop.database();
        return ResilientGrid.open(
                grid.member(0), database.settings("fallback: {cache-timeout: 30s}\n" + database.yaml() + MAPS));
    }

    @Test
    void every_call_of_the_resilient_map_reaches_only_the_rows_of_its_composite_keys() {
        try (ResilientGrid resilient = openResilient()) {
            ResilientMap<HazelcastJsonValue> seats = resilient.map("seats");

            assertThat(seats.put(seat(1, "a"), named("put"))).isEqualTo(ServedBy.CACHE);
            seats.putAll(Map.of(seat(1, "b"), named("all"), seat(2, "a"), named("all")));
            assertThat(seats.getAll(List.of(seat(1, "a"), seat(2, "b"))).values())
                    .filteredOn(reading -> reading.value() != null)
                    .hasSize(1);
            assertThat(seats.putIfAbsent(seat(2, "b"), named("absent")).applied())
                    .isTrue();
            assertThat(seats.putIfAbsent(seat(2, "b"), named("again")).applied())
                    .isFalse();
            assertThat(seats("[ab]")).containsExactly("1a put", "1b all", "2a all", "2b absent");

            seats.putAllDirect(Map.of(seat(1, "a"), named("direct"), seat(2, "b"), named("direct")));
            HazelcastJsonValue row =
                    Objects.requireNonNull(seats.get(seat(2, "b")).value());
            assertThat(seats.replace(seat(1, "b"), row, named("wrong")).applied())
                    .isFalse();
            assertThat(seats.replace(seat(2, "b"), row, named("replaced")).applied())
                    .isTrue();
            seats.remove(seat(2, "a"));
            assertThat(seats("[ab]")).containsExactly("1a direct", "1b all", "2b replaced");

            assertThat(seats.putEach(Map.of(seat(1, "b"), named("bad"), seat(2, "a"), named("each"))))
                    .allSatisfy((key, outcome) ->
                            assertThat(outcome.failure() != null).isEqualTo(key.equals(seat(1, "b"))));
            assertThat(seats.getEach(List.of(seat(2, "a"))).values())
                    .singleElement()
                    .satisfies(outcome ->
                            assertThat(outcome.orThrow().value()).asString().contains("each"));
            String misspelt = seat(1, "a").replace(", ", ",");
            assertThatThrownBy(() -> seats.remove(misspelt)).hasMessageContainingAll("KEY_INVALID", seat(1, "a"));
            assertThatThrownBy(() -> seats.putAllDirect(Map.of(misspelt, named("x"))))
                    .hasMessageContainingAll("KEY_INVALID", seat(1, "a"));
            assertThat(seats("[ab]")).containsExactly("1a direct", "1b all", "2a each", "2b replaced");
        }
    }

    /** All names begin with the letter that the table {@code initials} has in its keys. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            alerts    | ["mail", true, "de"] | ["mail", false, "de"] | ["mail", true, "de "] | ["fax", true, "de"] | value for enum
            channels  | a "b"                | mail                  |                       | MAIL                | value for enum
            countries | de                   | deu                   | `de `                 | deut                | the 3 characters
            days      | 2026-01-31           | infinity              | ` 2026-01-31`         | 2026-02-30          | is no date
            flags     | true                 | false                 | t                     | maybe               | is no boolean
            initials  | ["mail", "n"]        | ["a \\"b\\"", "n"]    | ["mail", "n "]        | ["push", "x"]       | does not generate
            """)
    void members_and_shards_agree_on_the_row_of_each_type_of_key(
            String table, String key, String neighbour, @Nullable String misspelt, String impossible, String reason) {
        String names = "SELECT name FROM shop." + table + " ORDER BY name";
        IMap<String, HazelcastJsonValue> members = grid.member(0).getMap(table);
        try (ResilientGrid resilient = openResilient()) {
            ResilientMap<HazelcastJsonValue> map = resilient.map(table);

            assertThat(map.put(neighbour, named("n0"))).isEqualTo(ServedBy.CACHE);
            var outcomes = map.putEach(Map.of(key, named("n1"), impossible, named("n9")));
            assertThat(Objects.requireNonNull(outcomes.get(key)).orThrow()).isEqualTo(ServedBy.CACHE);
            assertThatThrownBy(Objects.requireNonNull(outcomes.get(impossible))::orThrow)
                    .hasMessageContainingAll("REFUSED", reason);
            assertThat(map.get(key)).isEqualTo(new Reading<>(members.get(key), ServedBy.CACHE));
            assertThat(shop.query(names)).containsExactly("n0", "n1");

            assertThat(map.putAllDirect(Map.of(key, named("n2")))).containsEntry(key, ServedBy.SHARD);
            HazelcastJsonValue row = Objects.requireNonNull(members.get(key));
            assertThat(row).asString().contains("n2");
            assertThat(map.getAllDirect(List.of(key, neighbour)))
                    .containsEntry(key, new Reading<>(row, ServedBy.SHARD))
                    .containsEntry(neighbour, new Reading<>(members.get(neighbour), ServedBy.SHARD));
            assertThat(map.putIfAbsent(key, named("n9")).current()).isEqualTo(row);
            assertThat(map.replace(neighbour, row, named("n9")).applied()).isFalse();
            assertThat(map.replace(key, row, row).applied()).isTrue();
            assertThat(map.replace(key, row, named("n3")).applied()).isTrue();
            assertThat(shop.query(names)).containsExactly("n0", "n3");
            map.remove(key);
            assertThat(map.get(key).value()).isNull();
            assertThat(map.putIfAbsent(key, named("n4")).applied()).isTrue();

            assertThatThrownBy(() -> map.putAllDirect(Map.of(impossible, named("n9"))))
                    .hasMessageContaining(reason);
            assertThatThrownBy(() -> map.putIfAbsent(impossible, named("n9")))
                    .hasMessageContainingAll("REFUSED", reason);
            if (misspelt != null) {
                assertThatThrownBy(() -> map.get(misspelt)).hasMessageContaining("must be spelt");
                assertThatThrownBy(() -> map.put(misspelt, named("n9"))).hasMessageContaining("must be spelt");
                assertThatThrownBy(() -> map.remove(misspelt)).hasMessageContaining("must be spelt");
            }
            assertThat(shop.query(names)).containsExactly("n0", "n4");
        }
    }

    @Test
    void the_guard_of_a_composite_key_stops_only_the_late_attempts_of_that_key() {
        DirectMap seats = shards.map("seats", String.class);
        IMap<String, Object> members = grid.member(0).getMap("seats");
        SentAttempt late = seats.put(seat(3, "x"), named("late")).attempt(LONG.minusSeconds(1));
        DirectOperation beside = seats.put(seat(3, "y"), named("first"));
        SentAttempt taken = beside.attempt(LONG.minusSeconds(1));
        DirectOperation remove = seats.remove(seat(3, "x"));
        run(remove, remove.attempt(LONG));

        assertThatThrownBy(() -> members.set(seat(3, "x"), new AttemptEnvelope(late.attempt(), named("late"))))
                .hasMessageContaining("ATTEMPT_OVERTAKEN");
        members.set(seat(3, "y"), new AttemptEnvelope(taken.attempt(), named("first")));
        members.set(seat(3, "y"), named("later"));

        assertThat(run(beside, taken).applied()).isTrue();
        assertThat(seats("[xy]")).containsExactly("3y later");
    }

    @Test
    void every_kind_of_direct_write_works_on_a_link_table() {
        DirectMap links = shards.map("links", String.class);
        HazelcastJsonValue row = json("{'source':1,'target':2}");

        assertThat(run(links.putIfAbsent("[1, 2]", json("{}"))).applied()).isTrue();
        assertThat(run(links.putIfAbsent("[1, 2]", json("{}")))).isEqualTo(new DirectOutcome(false, row));
        assertThat(run(links.replace("[1, 2]", row, json("{}"))).applied()).isTrue();
        assertThat(run(links.replace("[2, 1]", row, json("{}"))).applied()).isFalse();
        run(links.put("[1, 2]", row));
        run(links.put("[1, 1]", json("{}")));
        run(links.remove("[1, 2]"));

        assertThat(shop.query("SELECT concat(source, target) FROM shop.links")).containsExactly("11");
    }

    private static void assertGeneratesAnotherKey(ThrowingCallable write) {
        assertThatThrownBy(write).hasMessageContainingAll("[REFUSED DATABASE_REFUSED]", "does not generate this key");
    }

    private List<String> logins(int tenant) {
        return shop.query("SELECT name FROM shop.logins WHERE tenant = " + tenant + " ORDER BY login");
    }

    @Test
    void every_kind_of_put_writes_a_generated_key_and_no_other() {
        DirectMap logins = shards.map("logins", String.class);
        IMap<String, Object> members = grid.member(0).getMap("logins");
        List<BiConsumer<String, HazelcastJsonValue>> puts = List.of(
                members::set,
                (key, value) -> members.set(
                        key,
                        new AttemptEnvelope(logins.put(key, value).attempt(LONG).attempt(), value)),
                (key, value) -> run(logins.put(key, value)),
                (key, value) -> {
                    Object row = members.putIfAbsent(key, value);
                    assertThat(row == null || members.replace(key, row, value)).isTrue();
                },
                (key, value) -> {
                    Object row = run(logins.putIfAbsent(key, value)).current();
                    assertThat(row == null
                                    || run(logins.replace(key, row, value)).applied())
                            .isTrue();
                });

        for (int tenant = 0; tenant < puts.size(); tenant++) {
            BiConsumer<String, HazelcastJsonValue> put = puts.get(tenant);
            String ada = CompositeKey.of("ada", tenant);
            assertGeneratesAnotherKey(() -> put.accept(ada, named("Eve")));
            put.accept(ada, named("Ada"));
            put.accept(ada, named(" ADA "));
            put.accept(ada, json("{}"));
            assertGeneratesAnotherKey(() -> put.accept(ada, named("Eve")));
            assertThat(logins(tenant)).containsExactly("ADA");
        }
    }

    @Test
    void puts_of_one_batch_cannot_generate_each_others_keys() {
        PartitionService partitions = grid.member(0).getPartitionService();
        int tenant = IntStream.iterate(100, next -> next + 1)
                .filter(each -> partitions
                                .getPartition(CompositeKey.of("a", each))
                                .getPartitionId()
                        == partitions.getPartition(CompositeKey.of("b", each)).getPartitionId())
                .findFirst()
                .orElseThrow();
        String first = CompositeKey.of("a", tenant);
        String second = CompositeKey.of("b", tenant);
        IMap<String, HazelcastJsonValue> members = grid.member(0).getMap("logins");
        try (ResilientGrid resilient = openResilient()) {
            ResilientMap<HazelcastJsonValue> logins = resilient.map("logins");
            Map<String, HazelcastJsonValue> swapped = Map.of(first, named("B"), second, named("A"));

            assertThatThrownBy(() -> members.putAll(swapped)).hasMessageContaining("does not generate this key");
            assertThatThrownBy(() -> logins.putAllDirect(swapped)).hasMessageContaining("does not generate this key");
            assertThat(logins(tenant)).isEmpty();

            members.putAll(Map.of(first, named(" A"), second, named(" B")));
            assertThat(logins(tenant)).containsExactly("A", "B");
            logins.putAllDirect(Map.of(first, named(" a"), second, named(" b")));
            assertThat(logins(tenant)).containsExactly("a", "b");
        }
    }

    @Test
    void a_generated_column_can_be_the_whole_key_beside_an_identity() {
        DirectMap tags = shards.map("tags", String.class);
        IMap<String, Object> members = grid.member(0).getMap("tags");

        members.set("new", json("{}"));
        members.delete("new");
        assertThat(run(tags.putIfAbsent("new", json("{}"))).applied()).isTrue();
        members.set("new", json("{'id':9,'name':'NEW','slug':'new'}"));
        Object row = Objects.requireNonNull(members.get("new"));

        assertThat(run(tags.replace("absent", row, named("x"))).applied()).isFalse();
        assertGeneratesAnotherKey(() -> run(tags.putIfAbsent("absent", named("new"))));
        assertGeneratesAnotherKey(() -> run(tags.replace("new", row, json("{'name':null}"))));
        assertThat(shop.query("SELECT name FROM shop.tags")).containsExactly("NEW");
    }

    @Test
    void what_the_map_does_not_allow_is_refused() {
        assertThatThrownBy(() -> run(shards.map("tickets", Integer.class).put(1, json("{}"))))
                .hasMessageContainingAll("[REFUSED ", "sequence");
        assertThatThrownBy(() -> run(shards.map("tickets", Integer.class).putIfAbsent(1, json("{}"))))
                .hasMessageContaining("sequence");
        assertThatThrownBy(() -> shards.map("users", String.class)).hasMessageContaining("its keys are Long");
    }

    @Test
    void only_guards_that_no_late_write_can_need_are_purged() throws SQLException {
        shop.execute("""
                INSERT INTO throughline.row_guard (table_name, key, not_before, written_at) VALUES
                    ('t', 'old', 0, now() - interval '2 hours'), ('t', 'new', 0, now()), ('t', 'ahead', 9e15, now() - interval '2 hours')""");
        Table.Tombstones guards =
                Tables.of(UserTables.lookUp(config).map("users").orElseThrow()).tombstones();

        try (Connection connection = shop.database().connect(Shop.SHARD)) {
            guards.purge(connection, 0, guards.pages(connection), Duration.ofHours(1));
        }

        assertThat(shop.query("SELECT key FROM throughline.row_guard WHERE table_name = 't'"))
                .containsExactlyInAnyOrder("new", "ahead");
    }
}
