package io.throughline.mapstore.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.Sending;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.shard.EarlierSessions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table becomes plain and goes back, as docs/guides/drop-in.md#switching-a-map describes it. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class PlainSwitchTest {

    private static final String PLAIN = "semantics: plain";
    private static final String CACHE = "semantics: cache";
    private static final String ROW_TTL = "entry-ttl: row";
    private static final String NOTICES = "SELECT count(*) FROM throughline.shard_map WHERE partitions = '{}'";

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

    private Connection earlierClient(String shard) throws SQLException {
        Connection session = database.connect(shard);
        session.setClientInfo("ApplicationName", "throughline client");
        return session;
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
        assertThat(database.sum(NOTICES)).isZero();
    }

    @Test
    void a_switch_waits_for_members_and_earlier_clients() throws SQLException {
        SchemaMigration.migrate(config(ROW_TTL));
        database.execute("shard-2", """
                WITH running AS (INSERT INTO throughline.writer (member, address) VALUES (gen_random_uuid(), 'there:5701') RETURNING member)
                INSERT INTO throughline.writer_seen SELECT member, now() + interval '1 hour' FROM running""");
        assertNoSwitch("Stop all members");
        database.execute("shard-2", "DELETE FROM throughline.writer_seen");
        assertThat(diagnosis(PLAIN)).isEmpty();
        Connection earlier = earlierClient("shard-2");
        try (earlier) {
            assertNoSwitch("0.2.0 or earlier are connected");
        }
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
        assertThat(database.sum(NOTICES)).isEqualTo(2);
        for (String shard : database.hosts().keySet()) {
            try (Connection connection = database.connect(shard)) {
                assertThat(EarlierSessions.on(connection).sinceRestartForSwitch() != null)
                        .isEqualTo(Queries.holds(connection, "SELECT EXISTS (SELECT FROM notes.entries)"));
            }
        }

        String page = Files.readString(Path.of("..", SwitchedSetting.PLAIN.page()));
        String wayBack = page.substring(page.indexOf("BEGIN;"), page.indexOf("COMMIT;")) + "COMMIT";
        database.hosts().keySet().forEach(shard -> database.execute(shard, wayBack));
        SchemaMigration.migrate(config(CACHE));
        assertThat(database.sum(NOTICES)).isZero();
        assertThat(database.sum("SELECT count(*) FROM notes.entries WHERE value = 'kept'"))
                .isOne();
        try (DirectGrid client = open(CACHE)) {
            put(client, "again");
        }
    }

    @Test
    void no_client_evicts_a_row_while_an_earlier_client_is_connected() throws SQLException {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, usual -> yaml(PLAIN))) {
            HazelcastInstance client = grid.newClient();
            Connection earlier = earlierClient("shard-1");
            try (earlier) {
                IMap<String, String> map = client.getMap("notes");
                for (String shard : database.hosts().keySet()) {
                    String key = grid.keyOn(grid.member(0), shard);
                    map.set(key, "kept");
                    assertThatThrownBy(() -> map.evict(key))
                            .hasMessageContainingAll("[REFUSED EARLIER_CLIENT]", "connected to shard-1");
                    Evictor.of(client).evict("notes", key).join();
                    assertThat(map.get(key)).isEqualTo("kept");
                    assertThat(grid.member(0).getMap("notes").evict(key)).isTrue();
                }
            } finally {
                client.shutdown();
            }
        }
        database.execute("shard-2", "DELETE FROM throughline.shard_map WHERE partitions = '{}'");
        assertThatThrownBy(() -> SchemaCheck.verify(config(PLAIN)))
                .hasMessageContaining("shard-2: throughline.shard_map lacks the row");
    }
}
