package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import io.micrometer.core.instrument.DistributionSummary;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.member.SharedGrid;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The calls that put many keys. */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManyPutsTest {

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

    private static Map<String, String> entries(List<String> keys, String prefix) {
        return keys.stream().collect(Collectors.toMap(key -> key, key -> prefix + key));
    }

    private List<String> keysOfOnePartition(int count) {
        return grid.freshKeysOn("shard-1", 1).stream()
                .flatMap(first -> Stream.generate(grid::freshKey).filter(key -> partitionOf(key) == partitionOf(first)))
                .limit(count)
                .toList();
    }

    private int partitionOf(String key) {
        return client.hazelcast().getPartitionService().getPartition(key).getPartitionId();
    }

    /** A single put would wait for the lock on its key, which Hazelcast's putAll ignores. */
    @Test
    void the_keys_of_a_partition_travel_in_one_message_and_each_row_remembers_its_attempt() {
        Map<String, String> entries = entries(keysOfOnePartition(16), "together ");

        IMap<String, String> other = grid.client().getMap("kv");
        String locked = entries.keySet().iterator().next();
        other.lock(locked);
        try {
            assertThat(kv.putAll(entries).values()).containsOnly(ServedBy.CACHE);
        } finally {
            other.unlock(locked);
        }

        assertThat(other.getAll(entries.keySet())).isEqualTo(entries);
        assertThat(grid.sql("shard-1")
                        .<String>column(
                                "SELECT count(DISTINCT attempts[1]) || ' ' || (count(DISTINCT xmin::text) < 8) FROM kv.entries WHERE key = ANY (?)",
                                (Object) entries.keySet().toArray(String[]::new)))
                .containsExactly("16 true");
    }

    private void onShard(String sql) throws SQLException {
        try (Connection psql =
                        grid.shards().connect(grid.shards().shard("shard-1").primary());
                Statement statement = psql.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void a_row_that_fails_the_message_of_its_partition_is_refused_and_the_others_are_stored() throws SQLException {
        List<String> keys = keysOfOnePartition(8);
        Map<String, String> entries = entries(keys, "good ");
        entries.put(keys.get(3), "not welcome");
        onShard("ALTER TABLE kv.entries ADD CONSTRAINT welcome CHECK (value <> 'not welcome') NOT VALID");
        try {
            assertThat(kv.putEach(entries)).allSatisfy((key, outcome) -> {
                if (key.equals(keys.get(3))) {
                    assertThat(outcome.failure())
                            .isInstanceOf(RefusedException.class)
                            .hasMessageContainingAll("welcome", key);
                } else {
                    assertThat(outcome.failure()).isNull();
                }
            });
        } finally {
            onShard("ALTER TABLE kv.entries DROP CONSTRAINT welcome");
        }
        entries.remove(keys.get(3));
        assertThat(TestClient.rows(grid, keys)).isEqualTo(entries);
    }

    @Test
    void a_message_of_which_nothing_was_stored_is_refused_and_not_unknown() throws SQLException {
        List<String> keys = keysOfOnePartition(4);
        // This also refuses a seal, so the shard could not make the outcome certain.
        onShard("ALTER TABLE kv.entries ADD CONSTRAINT closed CHECK (partition <> " + partitionOf(keys.get(0))
                + ") NOT VALID");
        try {
            // For two write timeouts after it has gained a partition, a member calls no failure certain
            // (MigrationRetries).
            await().pollInterval(Duration.ofMillis(500))
                    .untilAsserted(
                            () -> assertThat(kv.putEach(entries(keys, "none ")).values())
                                    .extracting(Outcome::failure)
                                    .hasOnlyElementsOfType(RefusedException.class)
                                    .doesNotContainNull());
        } finally {
            onShard("ALTER TABLE kv.entries DROP CONSTRAINT closed");
        }
    }

    @Test
    void a_value_that_a_trigger_has_changed_is_not_reported_as_written() throws SQLException {
        List<String> keys = keysOfOnePartition(4);
        Map<String, String> entries = entries(keys, "kept ");
        entries.put(keys.get(2), "change me");
        onShard("""
                CREATE FUNCTION kv.change() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.value = ''changed''; RETURN NEW; END';
                CREATE TRIGGER change BEFORE INSERT ON kv.entries FOR EACH ROW WHEN (NEW.value = 'change me') EXECUTE FUNCTION kv.change()""");
        try {
            assertThat(kv.putEach(entries))
                    .extractingByKey(keys.get(2))
                    .extracting(Outcome::failure)
                    .isInstanceOfSatisfying(
                            UnknownOutcomeException.class,
                            unknown -> assertThat(unknown.code()).isEqualTo(ErrorCode.WRITE_ALTERED));
        } finally {
            onShard("DROP FUNCTION kv.change() CASCADE");
        }
    }

    @Test
    void a_direct_putAll_shares_commits_is_heard_and_is_seen_by_other_clients_when_it_returns() {
        IMap<String, String> other = grid.client().getMap("kv");
        List<String> keys = Stream.generate(grid::freshKey).limit(1000).toList();
        Set<String> added = ConcurrentHashMap.newKeySet();
        other.setAll(entries(keys.subList(0, 100), "cached "));
        UUID listener =
                other.addEntryListener((EntryAddedListener<String, String>) event -> added.add(event.getKey()), false);
        long commitsBefore = commits();
        Map<String, String> entries = entries(keys, "direct ");

        assertThat(kv.putAllDirect(entries)).hasSize(1000).doesNotContainValue(ServedBy.CACHE);

        assertThat(other.getAll(Set.copyOf(keys.subList(0, 100)))).isEqualTo(entries(keys.subList(0, 100), "direct "));
        assertThat(TestClient.rows(grid, keys)).isEqualTo(entries);
        assertThat(commits() - commitsBefore).isBetween(2L, 100L);
        await().untilAsserted(() -> assertThat(added).containsAll(keys.subList(100, 1000)));
        other.removeEntryListener(listener);
    }

    private long commits() {
        return client.meters().get("throughline.client.direct.batch.rows").summaries().stream()
                .mapToLong(DistributionSummary::count)
                .sum();
    }
}
