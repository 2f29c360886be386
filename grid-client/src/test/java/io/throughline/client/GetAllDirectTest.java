package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.member.SharedGrid;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GetAllDirectTest {

    private SharedGrid grid;
    private TestClient client;
    private ResilientMap<String> kv;

    @BeforeAll
    void open(SharedGrid shared) {
        grid = shared;
        client = TestClient.of(grid, "fallback: {cache-timeout: 30s, queue-limit: 10}\n");
        kv = client.kv();
    }

    @AfterAll
    void close() {
        client.close();
    }

    private Connection psql() throws SQLException {
        return grid.shards().connect(grid.shards().shard("shard-1").primary());
    }

    @Test
    void more_keys_than_fit_into_a_query_come_in_their_order_and_an_absent_one_is_null() {
        List<String> keys =
                new ArrayList<>(Stream.generate(grid::freshKey).limit(700).toList());
        kv.putAll(keys.stream().collect(Collectors.toMap(key -> key, key -> "of " + key)));
        String absent = grid.freshKey();
        keys.add(absent);

        Map<String, Reading<String>> found = kv.getAllDirect(
                Stream.concat(keys.stream(), Stream.of(keys.get(0))).toList());

        assertThat(found.keySet()).containsExactlyElementsOf(keys);
        assertThat(found).allSatisfy((key, reading) -> {
            assertThat(reading.value()).isEqualTo(key.equals(absent) ? null : "of " + key);
            assertThat(reading.servedBy()).isEqualTo(ServedBy.SHARD);
        });
    }

    @Test
    void a_later_get_does_not_go_back_to_the_older_value_in_memory() throws SQLException {
        String key = grid.freshKeysOn("shard-1", 1).get(0);
        IMap<String, String> other = grid.client().getMap("kv");
        CachedCopies.setLasting(other, key, "old");
        try (Connection psql = psql();
                Statement statement = psql.createStatement()) {
            statement.execute("UPDATE kv.entries SET value = 'new' WHERE key = '" + key + "'");
        }

        assertThat(kv.getAllDirect(List.of(key))).containsEntry(key, new Reading<>("new", ServedBy.SHARD));
        assertThat(kv.get(key).value()).isEqualTo("new");
        assertThat(other.get(key)).isEqualTo("old");
    }

    @Test
    void it_sees_the_unfinished_write_of_its_own_thread() throws Exception {
        String key = grid.freshKeysOn("shard-1", 1).get(0);
        kv.put(key, "old");
        CompletableFuture<Map<String, Reading<String>>> found;
        try (Connection psql = psql();
                Statement statement = psql.createStatement()) {
            statement.execute("BEGIN; SELECT FROM kv.entries WHERE key = '" + key + "' FOR UPDATE");
            var unused = kv.putAsync(key, "new");
            found = kv.getAllDirectAsync(List.of(key)).toCompletableFuture();
            assertThat(resultOf(CompletableFuture.supplyAsync(() -> kv.getAllDirect(List.of(key)))))
                    .as("what another thread reads meanwhile")
                    .containsEntry(key, new Reading<>("old", ServedBy.SHARD));
        }

        assertThat(resultOf(found)).containsEntry(key, new Reading<>("new", ServedBy.SHARD));
    }

    @Test
    void it_waits_for_a_locked_table() throws Exception {
        List<String> keys = grid.freshKeysOn("shard-1", 3);
        keys.forEach(key -> kv.put(key, "there"));
        CompletableFuture<Map<String, Reading<String>>> found;
        try (Connection psql = psql();
                Statement statement = psql.createStatement()) {
            statement.execute("BEGIN; LOCK TABLE kv.entries");
            found = kv.getAllDirectAsync(keys).toCompletableFuture();
            await().during(Duration.ofMillis(600)).until(() -> !found.isDone());
        }

        assertThat(resultOf(found).values()).extracting(Reading::value).containsExactly("there", "there", "there");
    }
}
