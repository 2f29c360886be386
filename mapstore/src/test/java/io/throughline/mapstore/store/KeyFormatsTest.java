package io.throughline.mapstore.store;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.schema.SchemaCheck;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Maps whose keys are numbers or UUIDs, used through a plain Hazelcast client. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyFormatsTest {

    private static final String MAPS = """
              longs: {key-format: long, value-format: text}
              integers: {key-format: integer, value-format: text}
              uuids: {key-format: uuid, value-format: text}
              bulk: {key-format: long, value-format: text}
            """;

    private EmbeddedGrid grid;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml + MAPS);
        client = grid.newClient();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    private List<String> query(String sql) {
        return grid.database().hosts().keySet().stream()
                .flatMap(shard -> grid.database().query(shard, sql).stream())
                .toList();
    }

    static Stream<Arguments> keys() {
        return Stream.of(
                Arguments.of("longs", 0L, "bigint"),
                Arguments.of("longs", Long.MIN_VALUE, "bigint"),
                Arguments.of("integers", -1, "integer"),
                Arguments.of("uuids", UUID.fromString("ff8fad5b-d9cb-469f-a165-70867728950e"), "uuid"));
    }

    @ParameterizedTest
    @MethodSource("keys")
    void a_key_is_stored_in_its_own_sql_type_and_found_again(String name, Object key, String type) {
        IMap<Object, String> map = client.getMap(name);
        String row = "SELECT concat_ws(' ', pg_typeof(key), partition, value) FROM %s.entries WHERE key = '%s'"
                .formatted(name, key);

        assertThat(map.put(key, "first")).isNull();
        map.evict(key);
        assertThat(map.put(key, "second")).isEqualTo("first");
        map.evict(key);

        int partition = client.getPartitionService().getPartition(key).getPartitionId();
        assertThat(query(row)).containsExactly(type + " " + partition + " second");
        assertThat(map.get(key)).isEqualTo("second");
        assertThat(map.remove(key)).isEqualTo("second");
        assertThat(query(row)).isEmpty();
    }

    @Test
    void many_keys_are_written_read_and_loaded_together() {
        IMap<Long, String> map = client.getMap("bulk");
        Map<Long, String> entries = LongStream.range(-500, 500).boxed().collect(toMap(key -> key, key -> "v" + key));

        map.putAll(entries);
        map.evictAll();
        assertThat(map.getAll(entries.keySet())).isEqualTo(entries);

        map.evictAll();
        // The entries may expire before the look at them.
        Set<Long> loaded = await().until(
                        () -> {
                            map.loadAll(false);
                            return map.keySet();
                        },
                        keys -> !keys.isEmpty());
        assertThat(loaded).isSubsetOf(entries.keySet());
    }

    @Test
    void a_key_of_another_type_is_refused_and_nothing_is_stored() {
        IMap<Object, String> map = client.getMap("longs");

        assertThatThrownBy(() -> map.set(77, "v")).hasMessageContainingAll("[REFUSED KEY_TYPE]", "default_int_type");
        assertThatThrownBy(() -> map.get(77)).hasMessageContaining("[REFUSED KEY_TYPE]");
        assertThatThrownBy(() -> map.set("77", "v")).hasMessageContaining("keys are Long (key-format: long)");
        assertThat(query("SELECT value FROM longs.entries WHERE key = 77")).isEmpty();
    }

    /** The second run is the first one after an upgrade, in which the migration that sets the key's type is still pending. */
    @Test
    void another_key_format_for_an_existing_map_is_refused_and_changes_nothing() {
        GridDatabase database = grid.database();
        GridConfig changed = database.config(database.yaml().replace("kv: {", "kv: {key-format: long, "));
        for (int run = 0; run < 2; run++) {
            SchemaMigration.migrate(changed);

            assertThatThrownBy(() -> SchemaCheck.verify(changed))
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining(
                            "\"kv\".entries has column key of type text; expected key bigint, as maps.kv has"
                                    + " key-format long. Correct that, or give the map another schema");
            if (run == 0) {
                database.hosts()
                        .keySet()
                        .forEach(shard ->
                                database.execute(shard, "DELETE FROM kv.flyway_schema_history WHERE version >= '2'"));
            }
        }
    }
}
