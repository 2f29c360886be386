package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.ExtendedMapEntry;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.LongTtl;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
class GridRecordStoreTest {

    private static final EntryProcessor<String, String, Void> SETS_WITHOUT_END = entry -> {
        ((ExtendedMapEntry<String, String>) entry).setValue("new", 0, TimeUnit.SECONDS);
        return null;
    };

    /** What is there before is evicted, or in memory. */
    private static Map<String, BiConsumer<IMap<String, String>, String>> waysIn(HazelcastInstance client) {
        Map<String, BiConsumer<IMap<String, String>, String>> ways = new LinkedHashMap<>();
        ways.put("put", (kv, key) -> kv.put(key, "new", 0, TimeUnit.SECONDS));
        ways.put("set", (kv, key) -> kv.set(key, "new", 0, TimeUnit.SECONDS));
        ways.put("setForThousandsOfYears", (kv, key) -> kv.set(key, "new", Long.MAX_VALUE, TimeUnit.DAYS));
        ways.put("setWhileUsed", (kv, key) -> kv.set(key, "new", 0, TimeUnit.SECONDS, 0, TimeUnit.HOURS));
        ways.put(
                "putAsync",
                (kv, key) -> kv.putAsync(key, "new", 0, TimeUnit.SECONDS)
                        .toCompletableFuture()
                        .join());
        ways.put("putIfAbsent", (kv, key) -> {
            kv.delete(key);
            kv.putIfAbsent(key, "new", 0, TimeUnit.SECONDS);
        });
        ways.put("putTransient", (kv, key) -> kv.putTransient(key, "new", 0, TimeUnit.SECONDS));
        ways.put("long putTransient", (kv, key) -> kv.putTransient(key, "new", 1, TimeUnit.DAYS));
        ways.put("setTtl", (kv, key) -> kv.setTtl(key, 0, TimeUnit.SECONDS));
        ways.put("replace", (kv, key) -> kv.replace(key, "new"));
        ways.put("putAll", (kv, key) -> kv.putAll(Map.of(key, "new")));
        ways.put("get", IMap::get);
        ways.put("getAll", (kv, key) -> kv.getAll(Set.of(key)));
        ways.put("loadAll", (kv, key) -> {
            kv.loadAll(Set.of(key), true);
            await().until(() -> CachedCopies.inMemory(kv, key));
        });
        ways.put("entry processor", (kv, key) -> kv.executeOnKey(key, SETS_WITHOUT_END));
        ways.put(
                "transaction",
                (kv, key) -> client.executeTransaction(
                        transaction -> transaction.getMap("kv").put(key, "new", 0, TimeUnit.SECONDS)));
        return ways;
    }

    @Test
    void whatever_brings_an_entry_to_memory_it_leaves_with_the_maps_time_to_live(GridDatabase database) {
        try (EmbeddedGrid grid = LongTtl.start(database, 2, yaml -> yaml)) {
            grid.awaitSafe();
            HazelcastInstance client = grid.newClient();
            IMap<String, String> kv = client.getMap("kv");
            Map<String, Set<Long>> ttls = new LinkedHashMap<>();
            waysIn(client).forEach((name, way) -> {
                for (String key : Set.of(name + " of what is in memory", name + " of what isn't")) {
                    kv.set(key, "old");
                    if (key.endsWith("isn't")) {
                        kv.evict(key);
                    }
                    way.accept(kv, key);
                    ttls.put(key, ttls(grid, key));
                }
            });

            assertThat(ttls).allSatisfy((key, ttl) -> assertThat(ttl).containsExactly(LongTtl.TTL.toMillis()));
            client.shutdown();
        }
    }

    /** Of the owner's copy and of the backup's, where there is one. */
    private static Set<Long> ttls(EmbeddedGrid grid, String key) {
        return grid.members().stream()
                .map(member ->
                        ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine())
                .flatMap(engine -> ttls(engine, engine.toData(key)))
                .collect(Collectors.toSet());
    }

    private static Stream<Long> ttls(NodeEngineImpl member, Data key) {
        MapService maps = member.getService(MapService.SERVICE_NAME);
        int partition = member.getPartitionService().getPartitionId(key);
        RecordStore<?> store =
                maps.getMapServiceContext().getPartitionContainer(partition).getExistingRecordStore("kv");
        return store == null || store.getRecord(key) == null
                ? Stream.empty()
                : Stream.of(store.getExpirySystem().getExpiryMetadata(key).getTtl());
    }
}
