package io.throughline.mapstore.hazelcast.speedup;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.partition.IPartitionService;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.internal.partition.impl.MigrationManager;
import com.hazelcast.internal.partition.impl.MigrationManagerImpl;
import com.hazelcast.internal.partition.operation.MigrationRequestOperation;
import com.hazelcast.internal.util.scheduler.CoalescingDelayedTrigger;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class PromptPromotionsTest {

    @Test
    void a_failed_migration_pauses_the_master_unless_a_promotion_is_due(GridDatabase database) throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 3)) {
            grid.kv().set("first", "assigns the partitions");
            grid.awaitSafe();
            HazelcastInstance lost = grid.member(2);
            String key = grid.keyOn(lost, "shard-1");
            grid.kv().set(key, "kept");
            int ownPartition = Partitions.of(lost, grid.keyOn(grid.member(0), "shard-1"));

            // The watch over a pause outlasts it for a moment, and would end the next one early. So another member
            // shows the usual pause.
            MigrationManager usual = migrationsOf(grid.member(1));
            long paused = System.nanoTime();
            usual.pauseMigration();
            resumeAsAfterFailure(usual);
            await().until(usual::areMigrationTasksAllowed);
            assertThat(Duration.ofNanos(System.nanoTime() - paused)).isGreaterThan(Duration.ofSeconds(2));

            MigrationManager migrations = migrationsOf(grid.member(0));
            migrations.pauseMigration();
            grid.kill(lost);
            await().until(() -> grid.member(0).getCluster().getMembers().size() == 2);
            assertThatThrownBy(() -> migrateToSecond(grid, ownPartition)).hasMessageContaining("put off");
            resumeAsAfterFailure(migrations);

            assertThat(migrations.areMigrationTasksAllowed()).isTrue();
            assertThat(grid.kv().get(key)).isEqualTo("kept");
        }
    }

    private static MigrationManager migrationsOf(HazelcastInstance member) {
        return Partitions.engine(member).getNode().partitionService.getMigrationManager();
    }

    private static void resumeAsAfterFailure(MigrationManager migrations) throws ReflectiveOperationException {
        ((CoalescingDelayedTrigger)
                        PrivateFields.get(MigrationManagerImpl.class, "delayedResumeMigrationTrigger", migrations))
                .executeWithDelay();
    }

    private static void migrateToSecond(EmbeddedGrid grid, int partition) {
        var engine = Partitions.engine(grid.member(0));
        PartitionReplica second =
                PartitionReplica.from(grid.member(1).getCluster().getLocalMember());
        MigrationInfo migration =
                new MigrationInfo(partition, PartitionReplica.from(engine.getLocalMember()), second, 0, -1, -1, 0);
        migration.setMaster(engine.getThisAddress());
        migration.setInitialPartitionVersion(
                engine.getPartitionService().getPartition(partition).version());
        engine.getOperationService()
                .invokeOnTarget(
                        IPartitionService.SERVICE_NAME,
                        new MigrationRequestOperation(migration, List.of(), 0, false, false, 1),
                        engine.getThisAddress())
                .join();
    }
}
