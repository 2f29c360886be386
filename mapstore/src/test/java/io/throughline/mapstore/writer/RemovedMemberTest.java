package io.throughline.mapstore.writer;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.map.IMap;
import com.hazelcast.spi.impl.NodeEngine;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.lease.MaxSilence;
import io.throughline.mapstore.hazelcast.node.PartitionGains;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Hazelcast can remove a member that lives and holds its lease. That member serves its clients until it notices. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class RemovedMemberTest {

    @Test
    void nobody_overwrites_what_a_removed_member_still_serves(GridDatabase database) throws Exception {
        try (EmbeddedGrid grid =
                EmbeddedGrid.start(database, 3, yaml -> yaml, config -> config.setProperty(MaxSilence.PROPERTY, "3"))) {
            HazelcastInstance removed = grid.join();
            HazelcastInstance leaving = grid.member(2);
            grid.kv().get("assigns the partitions");
            grid.awaitSafe();
            List<String> keys = grid.keysOf(removed, "inherited-");
            IMap<String, String> old = removed.getMap("kv");
            old.setAll(keys.stream().collect(Collectors.toMap(key -> key, key -> "old")));
            List<CompletableFuture<String>> reads = new ArrayList<>();

            Lock newsOfRemoval = clusterLockOf(removed);
            newsOfRemoval.lock();
            try {
                // Hazelcast does this when a member's port refuses connections.
                ClusterServiceImpl oldest = clusterOf(grid.member(0));
                oldest.suspectMember(oldest.getMember(clusterOf(removed).getThisAddress()), "A test removes it.", true);
                await().until(() -> keys.stream()
                        .allMatch(key -> grid.ownersOf(key).stream().anyMatch(owner -> !owner.equals(removed))));
                Map<Boolean, List<String>> handedOn = keys.stream()
                        .collect(Collectors.partitioningBy(
                                key -> grid.ownersOf(key).contains(leaving)));
                assertThat(handedOn.values()).noneMatch(List::isEmpty);

                List<CompletableFuture<Void>> writes = new ArrayList<>();
                Consumer<String> writeAndRead = key -> {
                    CompletableFuture<Void> write =
                            grid.kv().setAsync(key, "new").toCompletableFuture();
                    writes.add(write);
                    reads.add(write.thenCompose(done -> old.getAsync(key)).exceptionally(refusal -> "refused"));
                };
                Objects.requireNonNull(handedOn.get(false)).forEach(writeAndRead);
                leaving.getCluster().demoteLocalDataMember();
                Objects.requireNonNull(handedOn.get(true)).forEach(writeAndRead);
                resultOf(CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)));
            } finally {
                newsOfRemoval.unlock();
            }

            for (CompletableFuture<String> read : reads) {
                assertThat(resultOf(read)).isIn("new", "refused");
            }

            grid.shutDown(grid.member(1));
            NodeEngine last = MemberInternals.of(grid.member(0)).engine();
            assertThat(IntStream.range(0, last.getPartitionService().getPartitionCount()))
                    .as("An orderly leave delays no write.")
                    .noneMatch(partition -> PartitionGains.isLeased(last, partition));
        }
    }

    private static ClusterServiceImpl clusterOf(HazelcastInstance member) {
        return MemberInternals.of(member).engine().getNode().getClusterService();
    }

    /** While this lock is held, the member does not learn of its removal, as if the network had lost that message. */
    private static Lock clusterLockOf(HazelcastInstance member) throws ReflectiveOperationException {
        Field lock = ClusterServiceImpl.class.getDeclaredField("clusterServiceLock");
        lock.setAccessible(true);
        return (Lock) lock.get(clusterOf(member));
    }
}
