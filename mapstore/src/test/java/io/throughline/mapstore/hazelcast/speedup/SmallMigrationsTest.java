package io.throughline.mapstore.hazelcast.speedup;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.partition.FragmentedMigrationAwareService;
import com.hazelcast.internal.partition.PartitionMigrationEvent;
import com.hazelcast.internal.partition.PartitionReplicationEvent;
import com.hazelcast.internal.services.ServiceNamespace;
import com.hazelcast.map.IMap;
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
    void only_a_partition_that_is_large_or_of_unknown_size_migrates_map_by_map(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            HazelcastInstance first = grid.member(0);
            first.getConfig().addMapConfig(new MapConfig("objects").setInMemoryFormat(InMemoryFormat.OBJECT));
            first.getMap("bytes").set("large", new byte[5 << 20]);
            first.getMap("objects").set("unknown", "size");
            first.getMap("bytes").set("small", "entry");
            first.getMap("bytes").lock("small");
            WholeCopies copies = new WholeCopies();
            ((ServiceManagerImpl) Partitions.engine(first).getServiceManager()).registerService("whole-copies", copies);

            HazelcastInstance second = grid.join();
            grid.awaitSafe();

            assertThat(copies.partitions)
                    .hasSize(first.getPartitionService().getPartitions().size() - 2)
                    .doesNotContain(Partitions.of(first, "large"), Partitions.of(first, "unknown"));
            IMap<String, Object> bytes = second.getMap("bytes");
            assertThat(bytes.isLocked("small")).isTrue();
            grid.kill(first);
            assertThat(bytes.get("small")).isEqualTo("entry");
            assertThat((byte[]) bytes.get("large")).hasSize(5 << 20);
            assertThat(second.getMap("objects").get("unknown")).isEqualTo("size");
        }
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
