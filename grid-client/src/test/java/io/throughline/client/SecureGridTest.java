package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.admin.GridUsers;
import io.throughline.admin.users.UserRight;
import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.NearCaches;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.PassiveInterceptor;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.internal.RowChange;
import io.throughline.tls.GridTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Users' resilient maps on one secure member. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class SecureGridTest {

    private static final String MAPS = """
          objects: {key-format: any, value-format: any}
          "orders-*": {value-format: text}
          plain_rows: {value-format: text, semantics: plain}
          codes: {value-format: text, entry-ttl: row}
          watched: {value-format: text, outside-writes: seen-at-once}
          copied: {value-format: text, read-from: standby}
          shouted: {value-format: text}
          people: {table: shop.people, shard: shard-1, value-format: json, outside-writes: seen-at-once}
          visits: {table: shop.visits, shard: shard-1, value-format: json, outside-writes: seen-at-once}
          wages: {table: office.wages, shard: shard-1, value-format: json}
        """;
    private static final List<String> GRANTED = List.of(
            "kv", "objects", "orders-*", "plain_rows", "codes", "watched", "copied", "shouted", "people", "visits");

    record Point(int x, int y) {}

    static final class Shouting extends PassiveInterceptor {
        @Override
        public Object interceptPut(@Nullable Object old, Object value) {
            return value + "!";
        }
    }

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private GridDatabase database;
    private SecureDatabase secure;
    private EmbeddedGrid grid;
    private GridUsers users;
    private Path membersFile;
    private Path withoutSecrets;
    private HazelcastInstance readersClient;
    private HazelcastInstance writersClient;
    private ResilientGrid reader;
    private ResilientGrid writer;

    @BeforeAll
    void start(GridDatabase empty, @TempDir Path elsewhere) throws IOException {
        database = empty;
        secure = closedAtTheEnd(new SecureDatabase(database));
        database.execute("shard-1", """
            CREATE SCHEMA shop CREATE TABLE people (id bigint PRIMARY KEY, name text, number serial);
            CREATE TABLE shop.visits (person bigint, day date, note text, PRIMARY KEY (person, day));
            CREATE SCHEMA office CREATE TABLE wages (id bigint PRIMARY KEY, amount int);
            GRANT USAGE ON SCHEMA shop, office TO throughline, throughline_owner;
            GRANT ALL ON shop.people, shop.visits, shop.people_number_seq, office.wages TO throughline, throughline_owner""");
        grid = closedAtTheEnd(EmbeddedGrid.start(
                database, 1, yaml -> yaml + MAPS + secure.yaml("mode: require") + TestClient.PATIENT));
        GridConfig config = Throughline.of(grid.member(0)).orElseThrow().config();
        membersFile = config.file();
        withoutSecrets = Files.writeString(
                elsewhere.resolve("throughline.yaml"),
                Files.readString(membersFile).replaceAll("password-file: .*", "password-file: absent"));
        Credentials postgres = new Credentials(
                "postgres", PasswordFile.read(database.shards().secrets().postgres()));
        users = new GridUsers(config, shard -> new Administrator(postgres, null));
        readersClient = newUser("resilient_reader", Right.READ);
        writersClient = newUser("resilient_writer", Right.WRITE, Right.DELETE);
        // Even a copy from before the grid was secure must not lend the reader the members' role.
        reader = open(readersClient, changed("security:\\s+mode: require", ""));
        writer = closedAtTheEnd(ResilientGrid.open(writersClient, withoutSecrets, meters));
    }

    @AfterAll
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T closedAtTheEnd(T part) {
        opened.push(part);
        return part;
    }

    private HazelcastInstance newUser(String name, Right... rights) {
        users.add(
                secure.addUser(name),
                null,
                Stream.of(rights)
                        .flatMap(right -> GRANTED.stream().map(map -> UserRight.on(right, map)))
                        .toList());
        HazelcastInstance client = grid.newClient(config -> {
            config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
            NearCaches.enable(config, "kv");
            GridTls.login(config, secure.authority(), name, SecureDatabase.passwordOf(name));
        });
        opened.push(client::shutdown);
        return client;
    }

    private ResilientGrid open(HazelcastInstance client, Path file) {
        return closedAtTheEnd(ResilientGrid.open(client, file, new SimpleMeterRegistry()));
    }

    private Path changed(String pattern, String replacement) throws IOException {
        return Files.writeString(
                membersFile.resolveSibling("changed.yaml"),
                Files.readString(membersFile).replaceAll(pattern, replacement));
    }

    private static void assertDenied(ThrowingCallable call, String... words) {
        assertThatThrownBy(call)
                .isInstanceOf(RefusedException.class)
                .hasMessageStartingWith("[REFUSED ACCESS_DENIED]")
                .hasMessageContainingAll(words);
    }

    private static void awaitDenied(ThrowingCallable call, String... words) {
        await().untilAsserted(() -> assertDenied(call, words));
    }

    private <K> void assertOnlyTheWriterWrites(String name, Class<K> keys, K key, Object value) {
        ResilientKeyedMap<K, Object> written = writer.map(name, keys);
        ResilientKeyedMap<K, Object> read = reader.map(name, keys);
        assertThat(written.putIfAbsent(key, value).applied()).isTrue();
        Object stored = Objects.requireNonNull(written.get(key).value());
        assertThat(written.replace(key, stored, value).applied()).isTrue();
        assertThat(written.put(key, value)).isEqualTo(ServedBy.CACHE);

        String[] words = {"'resilient_reader'", "map '" + name + "'", "GRANT"};
        assertDenied(() -> read.put(key, value), words);
        assertDenied(() -> read.putAll(Map.of(key, value)), words);
        assertDenied(() -> read.putIfAbsent(key, value), words);
        assertDenied(() -> read.replace(key, stored, value), words);
        assertDenied(() -> read.remove(key), words);
        assertThat(read.get(key).value()).isEqualTo(stored);

        written.remove(key);
        assertThat(written.get(key).value()).isNull();
    }

    @Test
    void a_writer_needs_no_secret_of_the_members_and_a_reader_gains_nothing_from_one() {
        for (String name : List.of("kv", "orders-7", "plain_rows", "codes", "watched")) {
            assertOnlyTheWriterWrites(name, String.class, "key", "value");
        }
        assertOnlyTheWriterWrites("objects", Point.class, new Point(1, 2), new Point(3, 4));
        assertOnlyTheWriterWrites("people", Long.class, 1L, new HazelcastJsonValue("{\"name\": \"Ada\"}"));
        assertOnlyTheWriterWrites(
                "visits",
                String.class,
                CompositeKey.of(1, LocalDate.of(2026, 1, 31)),
                new HazelcastJsonValue("{\"note\": \"first\"}"));
        assertThat(writer.map("codes")
                        .putIfAbsent("brief", "value", Duration.ofHours(1))
                        .applied())
                .isTrue();
    }

    @Test
    void a_file_from_before_the_grid_was_secure_does_not_lend_the_members_role() throws IOException {
        ResilientGrid old = open(readersClient, changed("security:\n.*\n", ""));
        assertDenied(() -> old.map("kv").remove("key"), "resilient_reader");
    }

    @Test
    void a_file_may_name_the_own_role() throws IOException {
        ResilientGrid own = open(writersClient, changed("database:\n", "database:\n  user: resilient_writer\n"));
        assertThat(own.map("kv").putIfAbsent("own", "value").applied()).isTrue();
    }

    @Test
    void an_embedded_member_keeps_the_members_role() {
        assertThat(open(grid.member(0), membersFile).map("wages", Long.class).remove(1L))
                .isEqualTo(ServedBy.SHARD);
    }

    @Test
    void a_forbidden_map_is_refused_when_it_is_opened() {
        assertDenied(() -> writer.map("blobs"), "'resilient_writer'", "'blobs'", "GRANT SELECT");
        assertDenied(() -> writer.map("wages", Long.class), "'resilient_writer'", "'wages'", "GRANT SELECT");
    }

    @Test
    void a_user_reads_from_standbys() {
        ResilientMap<String> copied = writer.map("copied");
        List<String> keys = IntStream.range(0, 60).mapToObj(Integer::toString).toList();
        await().until(() -> {
            // After a direct write, the key is read at its shard.
            keys.forEach(key -> copied.putIfAbsent(key, "value"));
            assertThat(copied.getAll(keys).values()).extracting(Reading::value).containsOnly("value");
            return meters.get("throughline.client.standby.loads").counters().stream()
                    .anyMatch(loads -> loads.count() > 0);
        });
    }

    @Test
    void a_user_does_not_get_past_an_interceptor() {
        grid.member(0).getMap("shouted").addInterceptor(new Shouting());
        writer.map("shouted").putIfAbsent("key", "value");
        assertThat(reader.map("shouted").get("key").value()).isEqualTo("value!");
    }

    @Test
    void a_denial_that_only_the_statement_meets_is_access_denied() {
        ResilientKeyedMap<Long, Object> people =
                open(newUser("resilient_clerk", Right.WRITE), withoutSecrets).map("people", Long.class);
        database.execute("shard-1", "REVOKE ALL ON shop.people_number_seq FROM resilient_clerk");
        assertDenied(
                () -> people.putIfAbsent(2L, new HazelcastJsonValue("{}")),
                "'resilient_clerk'",
                "'people'",
                "people_number_seq");
    }

    @Test
    void a_user_who_may_only_delete_is_told_which_call_works() {
        HazelcastInstance janitor = newUser("resilient_janitor", Right.CLEAR);
        ResilientMap<String> kv = open(janitor, withoutSecrets).map("kv");

        assertDenied(() -> kv.remove("swept"), "lacks the right 'write'", "IMap's delete works");
        assertThatThrownBy(() -> janitor.getMap("kv").set("swept", "value"))
                .hasMessageContaining("lacks the right 'write' on map 'kv'");
        janitor.getMap("kv").delete("swept");
    }

    @Test
    void a_reader_hears_direct_writes_and_only_a_writer_can_report_a_value() {
        List<String> heard = new CopyOnWriteArrayList<>();
        UUID listener = readersClient.getMap("kv").addEntryListener(ListenersTest.noting(heard), "reported", true);
        List<RowChange> forged = List.of(new RowChange("reported", 1, RowChange.Kind.ADDED, "forged", null));

        for (HazelcastInstance user : List.of(readersClient, newUser("resilient_sweeper", Right.CLEAR))) {
            Evictor evictor = Evictor.of(user);
            assertThatThrownBy(() -> evictor.sendNotice("kv", evictor.partitionOf("reported"), forged)
                            .join())
                    .hasMessageContaining("lacks the right 'write' on map 'kv'");
        }
        writer.<String>map("kv").putIfAbsent("reported", "written");

        await().untilAsserted(() -> assertThat(heard).containsExactly("ADDED null written"));
        readersClient.getMap("kv").removeEntryListener(listener);
    }

    @Test
    void the_events_of_a_users_table_show_its_rows_whatever_a_client_reports() {
        List<String> heard = new CopyOnWriteArrayList<>();
        UUID listener = readersClient.getMap("people").addEntryListener(ListenersTest.noting(heard), 77L, true);
        ResilientKeyedMap<Long, HazelcastJsonValue> people = writer.map("people", Long.class);
        Evictor evictor = Evictor.of(writersClient);

        people.remove(77L);
        people.putAllDirect(Map.of(77L, new HazelcastJsonValue("{\"name\":\"a\"}")));
        people.putAllDirect(Map.of(77L, new HazelcastJsonValue("{\"name\":\"b\"}")));
        evictor.sendNotice(
                        "people",
                        evictor.partitionOf(77L),
                        List.of(new RowChange(77L, 2, RowChange.Kind.UPDATED, "{\"name\":\"forged\"}", null)))
                .join();
        people.remove(77L);

        await().untilAsserted(() -> assertThat(heard)
                .map(event -> event.replaceFirst("\\d+}", "N}"))
                .containsExactly(
                        "ADDED null {\"id\":77,\"name\":\"a\",\"number\":N}",
                        "UPDATED null {\"id\":77,\"name\":\"b\",\"number\":N}",
                        "UPDATED null {\"id\":77,\"name\":\"b\",\"number\":N}",
                        "REMOVED null null"));
        readersClient.getMap("people").removeEntryListener(listener);
    }

    @Test
    void a_revoke_on_one_shard_ends_every_path_and_leaves_the_other_rights() {
        ResilientGrid user = open(newUser("resilient_demoted", Right.WRITE, Right.DELETE), withoutSecrets);
        ResilientMap<String> kv = user.map("kv");
        ResilientMap<String> codes = user.map("codes");
        kv.get("near");
        database.execute(
                "shard-2",
                "REVOKE ALL ON kv.entries FROM resilient_demoted; REVOKE DELETE ON codes.entries FROM resilient_demoted");

        awaitDenied(() -> codes.remove("gone"), "GRANT DELETE ON");
        assertDenied(() -> kv.get("near"), "GRANT SELECT ON");
        assertDenied(() -> kv.getAll(List.of("a", "b", "c")), "GRANT SELECT ON");
        assertDenied(() -> kv.put("near", "value"), "GRANT SELECT, INSERT, UPDATE ON");
        codes.put("left", "value");
    }

    @Test
    void a_role_without_login_cannot_use_its_open_sessions() {
        HazelcastInstance client = newUser("resilient_dismissed", Right.WRITE);
        ResilientMap<String> kv = open(client, withoutSecrets).map("kv");
        secure.everywhere("ALTER ROLE resilient_dismissed NOLOGIN");

        awaitDenied(() -> kv.replace("dismissed", "old", "new"), "'resilient_dismissed' is no user");
        assertDenied(() -> kv.put("dismissed", "value"), "LOGIN");
        assertDenied(() -> kv.get("dismissed"), "LOGIN");
        assertThatThrownBy(() -> open(client, withoutSecrets))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageStartingWith("[REFUSED ACCESS_DENIED] user 'resilient_dismissed' cannot log in");
        client.shutdown();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void without_members_each_user_keeps_its_own_rights() throws IOException {
        Path impatient = changed("fallback: .*", "");
        ResilientMap<String> written = open(writersClient, impatient).map("codes");
        ResilientMap<String> read = open(readersClient, impatient).map("codes");
        grid.close();

        assertThat(written.put("alone", "value")).isEqualTo(ServedBy.SHARD);
        assertDenied(() -> read.put("alone", "other"), "'resilient_reader'");
        assertThat(read.get("alone")).isEqualTo(new Reading<>("value", ServedBy.SHARD));
    }
}
