package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.operation.SetOperation;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryRemovedListener;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.ValueCall;
import io.throughline.mapstore.hazelcast.Partitions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A member gives its partitions up while writes are under way. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class WaitingPartitionTest {

    private final List<String> removed = new CopyOnWriteArrayList<>();
    private EmbeddedGrid grid;

    @BeforeAll
    void start(GridDatabase database) {
        String more = "  other: {value-format: text}\npartitions: 4\nwrite: {timeout: 60s}\n";
        // A member without partitions does not count, so one member must be a majority.
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml.replace("members: 2", "members: 1") + more);
        grid.kv().addEntryListener((EntryRemovedListener<String, String>) event -> removed.add(event.getKey()), true);
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"PUT", "REMOVE", "PROCESSOR"})
    void a_write_ends_before_its_partition_migrates(ValueCall call) throws Exception {
        String key = Partitions.newKey(grid.member(0));
        grid.kv().set(key, ValueCall.BEFORE);
        grid.kv().evict(key); // A second run would then load what the first has written.
        grid.awaitSafe();
        HazelcastInstance owner = grid.ownersOf(key).get(0);
        HazelcastInstance other = grid.member(owner == grid.member(0) ? 1 : 0);
        IMap<String, String> kv = other.getMap("kv");

        Future<String> answer;
        Future<?> demotion;
        try (HeldRow held = HeldRow.ofEveryWrite(grid.database(), SHARD)) {
            answer = Partitions.inBackground(() -> call.on(kv, key));
            await().until(() -> grid.database().sum("SELECT count(*) FROM pg_locks WHERE NOT granted") > 0);
            showProgress(owner, key);
            demotion = Partitions.inBackground(Executors.callable(owner.getCluster()::demoteLocalDataMember));
            await().until(() -> {
                showProgress(owner, key);
                return isClosed(owner, key) || grid.ownersOf(key).contains(other);
            });
            held.letGo();
        }
        resultOf(demotion);
        owner.getCluster().promoteLocalLiteMember();

        assertThat(resultOf(answer)).isEqualTo(call.answer());
        assertThat(Partitions.rows(grid.database(), key)).isEqualTo(call.rows());
        if (call == ValueCall.REMOVE) {
            await().until(() -> removed.contains(key));
        }
    }

    @Test
    void a_clients_listener_hears_every_write_while_a_member_joins() throws Exception {
        HazelcastInstance client = grid.newClient();
        IMap<String, String> map = client.getMap("other");
        Set<String> heard = ConcurrentHashMap.newKeySet();
        map.addEntryListener((EntryAddedListener<String, String>) event -> heard.add(event.getKey()), false);
        AtomicBoolean stop = new AtomicBoolean();
        Future<Integer> writes = Partitions.inBackground(() -> {
            int count = 0;
            for (; !stop.get(); count++) {
                map.set("joining-" + count, "v");
            }
            return count;
        });
        HazelcastInstance newcomer = grid.join();
        try {
            await().until(() -> newcomer.getPartitionService().getPartitions().stream()
                    .anyMatch(partition -> partition.getOwner().localMember()));
            int before = heard.size();
            await().until(() -> heard.size() > before + 100);
            stop.set(true);

            int written = resultOf(writes);
            await().untilAsserted(() -> assertThat(heard.size()).isEqualTo(written));
        } finally {
            stop.set(true);
            client.shutdown();
            grid.shutDown(newcomer);
        }
    }

    /** An eviction in another map counts as the turn of a write, so a slow machine does not use up the migration's patience. */
    private static void showProgress(HazelcastInstance owner, String key) {
        if (!isClosed(owner, key)) {
            Future<?> unused =
                    Partitions.inBackground(() -> owner.getMap("other").evict(key));
        }
    }

    private static boolean isClosed(HazelcastInstance owner, String key) {
        return Partitions.onPartitionThread(
                owner, key, store -> ((GridRecordStore) store).refusalBeforeMigration(new SetOperation()) != null);
    }
}
