package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** CombiningTest has the cases in which the caller stays. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class CallTimeoutsTest {

    @Test
    void a_write_of_a_member_that_has_left_is_dropped_after_the_call_timeout(GridDatabase database) throws Exception {
        try (EmbeddedGrid grid =
                EmbeddedGrid.start(database, 1, yaml -> yaml + "partitions: 2\nwrite: {timeout: 60s}\n")) {
            HazelcastInstance owner = grid.member(0);
            IMap<String, String> kv = grid.kv();
            String key = Partitions.newKey(owner);
            await().until(() -> {
                kv.setAsync(key, "x");
                kv.setAsync(key, "x");
                kv.set(key, "x");
                return grid.combinedWrites() > 0;
            });
            grid.awaitSafe();
            // A migration would turn the queued writes away.
            owner.getCluster().changeClusterState(ClusterState.NO_MIGRATION);
            HazelcastInstance caller = grid.join();
            IMap<String, String> remote = caller.getMap("kv");

            try (HeldRow held = HeldRow.of(database, SHARD, key)) {
                kv.setAsync(key, "held");
                Partitions.awaitOperations(owner, key, 1);
                kv.setAsync(key, "awaited");
                remote.setAsync(key, "abandoned");
                Partitions.ageQueue(owner, key, 3);
                grid.kill(caller);
                await().until(() -> owner.getCluster().getMembers().size() == 1);
                held.letGo();
            }
            Partitions.awaitOperations(owner, key, 0);

            assertThat(Partitions.rows(database, key)).containsExactly("awaited");
        }
    }
}
