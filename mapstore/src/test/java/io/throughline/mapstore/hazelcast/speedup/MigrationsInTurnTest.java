package io.throughline.mapstore.hazelcast.speedup;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.internal.partition.operation.MigrationOperation;
import com.hazelcast.internal.partition.operation.MigrationRequestOperation;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class MigrationsInTurnTest {

    private final List<String> passed = new CopyOnWriteArrayList<>();

    @Test
    void an_arriving_partition_passes_once_after_the_waiting_calls_or_after_its_longest_wait(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            NodeEngineImpl engine = Partitions.engine(grid.member(0));
            PartitionReplica self = PartitionReplica.from(engine.getLocalMember());
            MigrationInfo migration = new MigrationInfo(0, self, self, 0, -1, -1, 0);
            migration.setMaster(engine.getThisAddress());
            Packet partition = packet(engine, new MigrationOperation(migration, List.of(), 0, null, true, true));
            Packet other = packet(engine, new MigrationRequestOperation(migration, List.of(), 0, true, true, 1));
            CompletableFuture<Void> busy = new CompletableFuture<>();
            try {
                engine.getOperationService().execute(new PartitionTask(0, busy::join));
                engine.getOperationService().execute(new PartitionTask(0, () -> passed.add("earlier call")));

                inTurn(engine, "patient", Duration.ofHours(1)).accept(partition);
                inTurn(engine, "other operation", Duration.ofHours(1)).accept(other);
                inTurn(engine, "overdue", Duration.ofMillis(1)).accept(partition);

                engine.getOperationService().execute(new PartitionTask(0, () -> passed.add("later call")));
                await().until(() -> passed.contains("overdue"));
            } finally {
                busy.complete(null);
            }

            await().until(() -> passed.contains("later call"));
            assertThat(passed).containsExactly("other operation", "overdue", "earlier call", "patient", "later call");
        }
    }

    private Consumer<Packet> inTurn(NodeEngineImpl engine, String name, Duration longestWait) {
        return new MigrationsInTurn(engine, _ -> passed.add(name), longestWait);
    }

    private static Packet packet(NodeEngineImpl engine, Operation operation) {
        return new Packet(engine.toData(operation).toByteArray(), operation.getPartitionId())
                .setPacketType(Packet.Type.OPERATION)
                .raiseFlags(Packet.FLAG_URGENT);
    }
}
