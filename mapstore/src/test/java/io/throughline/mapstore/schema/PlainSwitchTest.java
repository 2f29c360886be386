package io.throughline.mapstore.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.Sending;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table gains expiry, or becomes plain and goes back, as the manual's sections "Switching a map" describe it. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class PlainSwitchTest {

    private static final String PLAIN = "semantics: plain";
    private static final String CACHE = "semantics: cache";
    private static final String ROW_TTL = "entry-ttl: row";

    private GridDatabase database;

    @BeforeEach
    void use(GridDatabase own) {
        database = own;
    }

    private String yaml(String setting) {
        return "members: 1\npartitions: 2\n" + database.yaml(database.hosts()) + "maps:\n  notes: {value-format: text, "
                + setting + "}\n";
    }

    private GridConfig config(String setting) {
        return database.config(yaml(setting));
    }

    private DirectGrid open(String setting) {
        return DirectGrid.open(config(setting), new SimpleMeterRegistry());
    }

    private static void put(DirectGrid client, String value) {
        client.map("notes", String.class).put("key", value).run(null, new Sending(Duration.ofMinutes(1)));
    }

    /** Returns what doctor reports about the tables. */
    private String diagnosis(String setting) throws SQLException {
        try (Connection connection = database.connect("shard-2")) {
            return String.join("\n", new OwnTables(config(setting), true).all(connection));
        }
    }

    private void assertRefused(String setting, String reason) {
        assertThatThrownBy(() -> open(setting)).hasMessageContaining(reason);
        assertThatThrownBy(() -> SchemaCheck.verify(config(setting))).hasMessageContaining(reason);
    }

    private void assertNoSwitch(String reason) throws SQLException {
        assertThatThrownBy(() -> SchemaMigration.migrate(config(PLAIN)))
                .hasMessageContainingAll("maps.notes has semantics: plain", reason);
        assertThat(diagnosis(PLAIN)).contains(reason);
    }

    @Test
    void a_map_gains_expiry_when_its_last_member_has_been_restarted() {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> "partitions: 7\n" + yaml)) {
            HazelcastInstance earlier = grid.member(0);
            grid.kv().set("old", "permanent");
            SchemaMigration.migrate(database.config(ROW_TTL + "\npartitions: 7\n" + database.yaml()));
            HazelcastInstance restarted = grid.join(ROW_TTL + "\n");
            grid.awaitSafe();
            IMap<String, String> kv = restarted.getMap("kv");
            List<String> keys = Stream.of(earlier, restarted)
                    .map(owner -> grid.keysOf(owner, "code-").get(0))
                    .toList();
            for (String key : keys) {
                kv.set(key, "before");
                assertThatThrownBy(() -> kv.set(key, "refused", 1, TimeUnit.SECONDS))
                        .hasMessageContaining("EXPIRY_UNSUPPORTED]");
                assertThat(kv.get(key)).isEqualTo("before");
            }

            grid.shutDown(earlier);

            await().ignoreExceptions()
                    .untilAsserted(() -> keys.forEach(key -> kv.set(key, "ending", 1, TimeUnit.SECONDS)));
            await().until(() -> database.sum("SELECT count(*) FROM kv.living"), entries -> entries == 1);
            await().until(() -> kv.getAll(Set.copyOf(keys)), Map::isEmpty);
            assertThat(kv.get("old")).isEqualTo("permanent");
        }
    }

    @Test
    void a_switch_waits_for_members() throws SQLException {
        SchemaMigration.migrate(config(ROW_TTL));
        database.execute("shard-2", """
                WITH running AS (INSERT INTO throughline.writer (member, address) VALUES (gen_random_uuid(), 'there:5701') RETURNING member)
                INSERT INTO throughline.writer_seen SELECT member, now() + interval '1 hour' FROM running""");
        assertNoSwitch("Stop all members");
        database.execute("shard-2", "DELETE FROM throughline.writer_seen");
        assertThat(diagnosis(PLAIN)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {CACHE, ROW_TTL})
    void only_files_that_agree_with_the_table_work_on_the_way_there_and_back(String before) throws Exception {
        SchemaMigration.migrate(config(before));
        assertRefused(PLAIN, "has no column max_idle_ms, but its map has semantics: plain");
        try (DirectGrid stale = open(before)) {
            put(stale, "kept");
            SchemaMigration.migrate(config(PLAIN));
            assertThatThrownBy(() -> put(stale, "other")).hasMessageContaining("writer_needs_semantics_plain");
        }
        SchemaCheck.verify(config(PLAIN));
        assertRefused(before, "its map lacks semantics: plain");
        assertThat(diagnosis(before)).contains("its map lacks semantics: plain");
        assertThatThrownBy(() -> SchemaMigration.migrate(config(before))).hasMessageContaining("switch the table back");

        String page = Files.readString(Path.of("..", SwitchedSetting.PLAIN.page()));
        String wayBack = page.substring(page.indexOf("BEGIN;"), page.indexOf("COMMIT;")) + "COMMIT";
        database.hosts().keySet().forEach(shard -> database.execute(shard, wayBack));
        SchemaMigration.migrate(config(CACHE));
        assertThat(database.sum("SELECT count(*) FROM notes.entries WHERE value = 'kept'"))
                .isOne();
        try (DirectGrid client = open(CACHE)) {
            put(client, "again");
        }
    }
}
