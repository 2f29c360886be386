package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.MaxSizePolicy;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryUpdatedListener;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** executeOnKeys never hands a processor null for a key that has a row, and neither does putAll a listener. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HeldValuesTest {

    private static final int ENTRIES_IN_A_PARTITION = 4;

    private static final EntryProcessor<String, String, String> APPENDS = entry -> {
        entry.setValue(entry.getValue() + "!");
        return entry.getValue();
    };

    private EmbeddedGrid grid;
    private HazelcastInstance member;
    private IMap<String, String> kv;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                1,
                yaml -> yaml,
                config -> config.getMapConfig("kv")
                        .setBackupCount(2)
                        .setTimeToLiveSeconds(5)
                        .getEvictionConfig()
                        .setEvictionPolicy(EvictionPolicy.LRU)
                        .setMaxSizePolicy(MaxSizePolicy.PER_PARTITION)
                        .setSize(ENTRIES_IN_A_PARTITION));
        member = grid.member(0);
        kv = grid.kv();
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @Test
    void an_entry_expires_while_another_key_of_its_partition_is_loaded() throws Exception {
        String warm = Partitions.newKey(member);
        String cold = Partitions.neighbourOf(member, warm);
        CachedCopies.setLasting(kv, warm, "warm");
        kv.set(cold, "cold");
        kv.evict(cold);
        Future<Map<String, String>> results;
        try (Connection sql = grid.database().connect(SHARD);
                Statement statement = sql.createStatement()) {
            sql.setAutoCommit(false);
            statement.execute("LOCK TABLE kv.entries");
            results = kv.submitToKeys(Set.of(warm, cold), APPENDS).toCompletableFuture();
            Partitions.awaitOperations(member, warm, 1);
            Partitions.expire(member, warm);
        }

        assertThat(resultOf(results)).isEqualTo(Map.of(warm, "warm!", cold, "cold!"));
        assertThat(kv.get(warm)).isEqualTo("warm!");
    }

    @Test
    void an_entry_expires_while_a_put_all_overwrites_it() throws Exception {
        String key = Partitions.newKey(member);
        CachedCopies.setLasting(kv, key, "old");
        CompletableFuture<String> heard = new CompletableFuture<>();
        kv.addEntryListener(
                (EntryUpdatedListener<String, String>) event -> heard.complete(event.getOldValue()), key, true);
        Future<Void> written;
        try (Connection sql = grid.database().connect(SHARD);
                Statement statement = sql.createStatement()) {
            sql.setAutoCommit(false);
            statement.execute("LOCK TABLE kv.entries");
            written = kv.putAllAsync(Map.of(key, "new")).toCompletableFuture();
            Partitions.awaitOperations(member, key, 1);
            Partitions.expire(member, key);
        }

        resultOf(written);
        assertThat(resultOf(heard)).isEqualTo("old");
    }

    @Test
    void a_map_that_is_full_admits_only_some_of_the_loaded_entries() {
        String first = Partitions.newKey(member);
        Set<String> keys = Stream.generate(() -> Partitions.neighbourOf(member, first))
                .limit(3 * ENTRIES_IN_A_PARTITION)
                .collect(Collectors.toSet());
        keys.forEach(key -> kv.set(key, "row"));
        assertThat(keys).anyMatch(key -> Partitions.inMemory(member, key) == null);

        assertThat(kv.executeOnKeys(keys, APPENDS).values()).hasSameSizeAs(keys).containsOnly("row!");
    }
}
