package io.throughline.mapstore.feature.heap;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.IndexType;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.listener.EntryAddedListener;
import io.throughline.mapstore.NearCaches;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The tests drop the record stores themselves, because these members have memory to spare. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EmptyStoresTest {

    private EmbeddedGrid grid;
    private String key;
    private int partition;
    private HazelcastInstance owner;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database, 1, yaml -> yaml + "undeclared-maps: store\npartitions: 4\nwrite: {timeout: 60s}\n");
        grid.join();
        key = Partitions.newKey(grid.member(0));
        partition = Partitions.of(grid.member(0), key);
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @BeforeEach
    void findOwner() {
        grid.awaitSafe();
        owner = grid.members().stream()
                .filter(member -> member.getPartitionService()
                        .getPartition(key)
                        .getOwner()
                        .localMember())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_map_keeps_its_rows_listeners_and_statistics() {
        IMap<String, String> map = owner.getMap("plain");
        List<String> added = new CopyOnWriteArrayList<>();
        map.addEntryListener((EntryAddedListener<String, String>) event -> added.add(event.getValue()), true);
        CachedCopies.setLasting(map, key, "first");
        map.get(key);
        long hits = map.getLocalMapStats().getHits();
        map.evict(key);

        awaitDropped(owner, "plain");

        assertThat(maps(owner).getService().getStats())
                .hasEntrySatisfying(
                        "plain", all -> assertThat(all.getOwnedEntryCount()).isZero());
        assertThat(map.getLocalMapStats().getHits()).isPositive().isEqualTo(hits);
        assertThat(map.remove(key)).isEqualTo("first");
        map.set(key, "second");
        await().untilAsserted(() -> assertThat(added).containsExactly("first", "second"));
    }

    @Test
    void a_record_store_stays_for_an_entry_a_lock_an_index_a_near_cache_and_an_operation() throws Exception {
        CachedCopies.setLasting(owner.getMap("filled"), key, "v");
        owner.getMap("locked").lock(key);
        owner.getMap("indexed").addIndex(IndexType.HASH, "this");
        HazelcastInstance client = grid.newClient(config -> NearCaches.enable(config, "near"));
        IMap<String, String> busy = emptied("kv");
        emptied("idle");
        try (HeldRow held = HeldRow.of(grid.database(), Partitions.SHARD, key)) {
            client.getMap("near").get(key);
            Future<?> write = busy.setAsync(key, "held").toCompletableFuture();

            awaitDropped(owner, "idle");

            assertThat(List.of("filled", "locked", "indexed", "near", "kv")).allMatch(map -> hasStore(owner, map));
            held.letGo();
            resultOf(write);
        } finally {
            client.shutdown();
        }
    }

    @Test
    void the_owner_and_its_backup_both_count_writes_from_zero_again() {
        IMap<String, String> map = emptied("versions");
        awaitDropped(owner, "versions");

        CachedCopies.setLasting(map, key, "next");

        assertThat(grid.members())
                .allSatisfy(member -> assertThat(version(member, "versions")).isOne());
        assertThat(backup().getMap("versions").getLocalMapStats().getBackupEntryCount())
                .isOne();
    }

    @Test
    void a_promoted_backup_passes_on_the_version_of_a_record_store_that_it_had_dropped() {
        emptied("promoted");
        HazelcastInstance backup = backup();
        long version = version(backup, "promoted");
        awaitDropped(backup, "promoted");

        grid.kill(owner);
        grid.awaitSafe();
        HazelcastInstance joined = grid.join();
        grid.awaitSafe();

        assertThat(version(joined, "promoted")).isPositive().isEqualTo(version);
    }

    private IMap<String, String> emptied(String name) {
        IMap<String, String> map = owner.getMap(name);
        map.set(key, "v");
        map.evict(key);
        return map;
    }

    private HazelcastInstance backup() {
        return grid.members().stream()
                .filter(member -> !member.equals(owner))
                .findFirst()
                .orElseThrow();
    }

    private static MapServiceContext maps(HazelcastInstance member) {
        return Partitions.engine(member)
                .<MapService>getService(MapService.SERVICE_NAME)
                .getMapServiceContext();
    }

    private boolean hasStore(HazelcastInstance member, String map) {
        return maps(member).getExistingRecordStore(partition, map) != null;
    }

    private void awaitDropped(HazelcastInstance member, String map) {
        assertThat(hasStore(member, map)).isTrue();
        EmptyStores stores = new EmptyStores(Partitions.engine(member), name -> true, (RetainedStatistics)
                maps(member).getLocalMapStatsProvider());
        await().until(() -> onPartition(member, () -> {
            stores.drop(partition);
            return !hasStore(member, map);
        }));
    }

    private long version(HazelcastInstance member, String map) {
        return onPartition(
                member,
                () -> Partitions.engine(member)
                        .getPartitionService()
                        .getPartitionReplicaVersionManager()
                        .getPartitionReplicaVersions(partition, MapService.getObjectNamespace(map))[0]);
    }

    private <T> T onPartition(HazelcastInstance member, Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                        work,
                        task -> Partitions.engine(member)
                                .getOperationService()
                                .execute(new PartitionTask(partition, task)))
                .join();
    }
}
