package io.throughline.client.direct;

import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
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
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The writes of a resilient client to a user's table: attempts through a member, and direct writes. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UserTableAttemptsTest {

    private static final String MAPS = Shop.map("users") + Shop.map("tickets");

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
        assertThat(run(direct.replace(1L, row(1, "a"), named("b"))).applied()).isTrue();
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
