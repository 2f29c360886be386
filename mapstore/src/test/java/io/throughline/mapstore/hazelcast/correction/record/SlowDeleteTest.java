package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.LongTtl;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Found by the torture while primaries were replaced: Hazelcast's own deletes end in a NullPointerException. */
@ExtendWith(SharedShards.class)
@Tag("slow")
@Tag("gate")
class SlowDeleteTest {

    private static final String SHARD = "shard-1";

    private static final EntryProcessor<String, String, Boolean> REMOVES = entry -> entry.setValue(null) != null;

    private interface Delete {
        @Nullable
        Object of(IMap<String, String> kv, String key) throws Exception;
    }

    /** All that delete what is in memory, each with an answer that says that it was there. */
    private static final List<Delete> DELETES = List.of(
            (kv, key) -> kv.deleteAsync(key).toCompletableFuture().get(),
            IMap::remove,
            (kv, key) -> kv.remove(key, "value"),
            (kv, key) -> kv.executeOnKey(key, REMOVES),
            (kv, key) -> kv.executeOnKeys(Set.of(key), REMOVES).get(key),
            (kv, key) ->
                    kv.executeOnEntries(REMOVES, Predicates.equal("__key", key)).get(key));

    private static final List<String> ANSWERS = List.of("true", "value", "true", "true", "true", "true");

    @Test
    void a_delete_whose_entry_expires_meanwhile_succeeds(GridDatabase database) throws Exception {
        ExecutorService callers = Executors.newCachedThreadPool();
        try (EmbeddedGrid grid = LongTtl.start(database, 1, yaml -> yaml + "write: {timeout: 10m}\n")) {
            HazelcastInstance client = grid.newClient();
            IMap<String, String> kv = client.getMap("kv");
            List<String> keys = grid.keysOn(grid.member(0), SHARD, "slow-", DELETES.size());
            List<HeldRow> held = new ArrayList<>();
            for (String key : keys) {
                kv.set(key, "value");
                held.add(HeldRow.of(database, SHARD, key));
            }
            List<CompletableFuture<String>> deletes = new ArrayList<>();
            for (int number = 0; number < keys.size(); number++) {
                Delete delete = DELETES.get(number);
                String key = keys.get(number);
                deletes.add(CompletableFuture.supplyAsync(() -> answer(delete, kv, key), callers));
                Partitions.awaitOperations(grid.member(0), key, 1);
            }
            keys.forEach(key -> Partitions.expire(grid.member(0), key));
            assertThat(keys).allMatch(key -> Partitions.inMemory(grid.member(0), key) == null);
            assertThat(deletes).noneMatch(CompletableFuture::isDone);
            for (HeldRow row : held) {
                row.letGo();
            }

            assertThat(deletes).map(delete -> resultOf(delete)).isEqualTo(ANSWERS);
            assertThat(kv.getAll(Set.copyOf(keys))).isEmpty();
            assertThat(database.query(SHARD, "SELECT key FROM kv.entries WHERE value IS NOT NULL"))
                    .isEmpty();
            client.shutdown();
        } finally {
            callers.shutdownNow();
        }
    }

    private static String answer(Delete delete, IMap<String, String> kv, String key) {
        try {
            return String.valueOf(delete.of(kv, key));
        } catch (Exception e) {
            return e.toString();
        }
    }
}
