package io.throughline.mapstore.hazelcast.speedup;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.partition.FragmentedMigrationAwareService;
import com.hazelcast.internal.partition.PartitionMigrationEvent;
import com.hazelcast.internal.partition.PartitionReplicationEvent;
import com.hazelcast.internal.services.ServiceNamespace;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.servicemanager.impl.ServiceManagerImpl;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class SmallMigrationsTest {

    @Test
    void only_a_few_copies_of_rows_for_a_new_replica_travel_in_one_message(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(
                database, 1, yaml -> "fallback: {overlay: 10m}\n" + yaml, SmallMigrationsTest::withLongTtl)) {
            HazelcastInstance first = grid.member(0);
            for (int number = 0; number < 5; number++) {
                grid.kv().set(Partitions.neighbourOf(first, "large"), "x".repeat(1_000_000));
            }
            first.getMap("in-memory").set("unstored", "entry");
            grid.kv().set("small", "copy");
            grid.kv().lock("small");
            WholeCopies copies = new WholeCopies();
            ((ServiceManagerImpl) Partitions.engine(first).getServiceManager()).registerService("whole-copies", copies);

            HazelcastInstance second = grid.join();
            grid.awaitSafe();

            assertThat(copies.partitions)
                    .hasSize(first.getPartitionService().getPartitions().size() - 2)
                    .doesNotContain(Partitions.of(first, "large"), Partitions.of(first, "unstored"));
            assertThat(Partitions.inMemory(second, "small")).isEqualTo("copy");

            copies.partitions.clear();
            first.getCluster().demoteLocalDataMember();

            assertThat(copies.partitions).isEmpty();
            assertThat(second.getMap("kv").isLocked("small")).isTrue();
            assertThat(second.getMap("in-memory").get("unstored")).isEqualTo("entry");
        }
    }

    /** The copies must outlast the join. */
    private static void withLongTtl(Config config) {
        config.addMapConfig(new MapConfig("kv").setBackupCount(2).setTimeToLiveSeconds(600));
        config.setProperty("hazelcast.max.no.heartbeat.seconds", "620");
        config.setProperty("hazelcast.operation.backup.timeout.millis", "600000");
    }

    /** Hazelcast asks such a service for a whole partition only if the migration has no fragments. */
    private static final class WholeCopies implements FragmentedMigrationAwareService {

        private final Set<Integer> partitions = ConcurrentHashMap.newKeySet();

        @Override
        public @Nullable Operation prepareReplicationOperation(PartitionReplicationEvent event) {
            partitions.add(event.getPartitionId());
            return null;
        }

        @Override
        public @Nullable Operation prepareReplicationOperation(
                PartitionReplicationEvent event, Collection<ServiceNamespace> namespaces) {
            return null;
        }

        @Override
        public Collection<ServiceNamespace> getAllServiceNamespaces(PartitionReplicationEvent event) {
            return List.of();
        }

        @Override
        public boolean isKnownServiceNamespace(ServiceNamespace namespace) {
            return false;
        }

        @Override
        public void beforeMigration(PartitionMigrationEvent event) {}

        @Override
        public void commitMigration(PartitionMigrationEvent event) {}

        @Override
        public void rollbackMigration(PartitionMigrationEvent event) {}
    }
}
