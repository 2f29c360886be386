package io.throughline.mapstore.hazelcast.speedup;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Hang;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class GatheredWritesInTroubleTest {

    private static final int CALLS = 40;

    @Test
    void a_backup_that_does_not_announce_batches_gets_single_ones(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 2)) {
            HazelcastInstance without = grid.join("speed-ups: {gathered-writes: false}\n");
            grid.kv().get("assigns the partitions");
            grid.awaitSafe();
            String key = grid.keyOn(grid.member(0), SHARD);
            HazelcastInstance client = grid.newClient();
            try {
                long before = Partitions.operationsRun(without, key);

                IntStream.range(0, CALLS).forEach(call -> client.getMap("kv").set(key, "value"));

                assertThat(Partitions.operationsRun(without, key) - before).isGreaterThanOrEqualTo(CALLS);
            } finally {
                client.shutdown();
            }
        }
    }

    @Test
    void a_batch_that_a_migration_has_overtaken_is_acknowledged_by_the_new_owner(GridDatabase database)
            throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(
                        database,
                        2,
                        yaml -> yaml,
                        config -> config.setProperty("hazelcast.operation.backup.timeout.millis", "600000")
                                .setProperty("hazelcast.partition.max.parallel.migrations", "1000")
                                .setProperty("hazelcast.operation.thread.count", "1"));
                Hang hang = new Hang()) {
            grid.kv().get("assigns the partitions");
            grid.awaitSafe();
            // An excuse would end the wait as well, but a member that acknowledges other batches gets none.
            database.execute(SHARD, "ALTER TABLE throughline.backup_claim ADD CHECK (false) NOT VALID");
            HazelcastInstance owner = grid.member(0);
            String key = grid.keyOn(owner, SHARD);
            long owned = MemberInternals.of(owner).ownedPartitions().count();
            var threads =
                    Partitions.engine(grid.member(1)).getOperationService().getOperationExecutor();
            HazelcastInstance client = grid.newClient();
            try {
                IMap<String, String> kv = client.getMap("kv");
                kv.set(key, "first");
                threads.executeOnPartitionThreads(hang);
                resultOf(hang.begun);
                Future<?> set = kv.setAsync(key, "second").toCompletableFuture();
                await().until(() -> Partitions.inMemory(owner, key), "second"::equals);

                Future<?> demoted = Partitions.inBackground(() -> {
                    owner.getCluster().demoteLocalDataMember();
                    return true;
                });
                await().until(() -> threads.getPriorityQueueSize() >= owned);
                assertThat(set).isNotDone();
                hang.ended.complete(true);

                resultOf(demoted);
                resultOf(set);
                assertThat(Partitions.inMemory(grid.member(1), key)).isEqualTo("second");
            } finally {
                client.shutdown();
            }
        }
    }

    /** Another check of the thread that watches the writes fails in each of its rounds. */
    @Test
    void a_write_ends_with_its_timeout_although_no_thread_waits_for_it(GridDatabase database) throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(
                database, 1, yaml -> yaml + "write: {timeout: 3s}\nconnections: {socket-timeout: 2s}\n")) {
            Field watched = WriteCoalescer.class.getDeclaredField("all");
            watched.setAccessible(true);
            ((List<?>) watched.get(Partitions.engine(grid.member(0)).getService(WriteCoalescer.SERVICE_NAME)))
                    .add(null);
            HazelcastInstance client = grid.newClient();
            IMap<String, String> kv = client.getMap("kv");
            String key = Partitions.newKey(client);
            kv.set(key, "first");
            try (HeldRow held = HeldRow.of(database, SHARD, key)) {
                Future<?> set = kv.setAsync(key, "second").toCompletableFuture();

                assertThatThrownBy(() -> resultOf(set)).hasMessageContainingAll("[UNKNOWN ", "write.timeout");
                held.letGo();
            } finally {
                client.shutdown();
            }
        }
    }
}
