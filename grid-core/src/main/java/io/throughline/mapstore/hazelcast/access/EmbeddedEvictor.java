package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.cluster.Member;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.internal.EvictionOutcome;
import io.throughline.mapstore.internal.RowChange;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Evicts through a member in the application's JVM. Members send each other single evictions. Thread-safe. */
record EmbeddedEvictor(NodeEngineImpl engine) implements Evictor {

    @Override
    public CompletableFuture<Boolean> evict(String map, Object key) {
        return invoke(CopyEviction.operation(map, engine.toData(key)));
    }

    @Override
    public CompletableFuture<?> evictPartitionOf(String map, Object key) {
        return invoke(CopyEviction.operationOnPartition(map, engine.toData(key)));
    }

    private CompletableFuture<Boolean> invoke(EvictOperation eviction) {
        return engine.getOperationService()
                .createInvocationBuilder(MapService.SERVICE_NAME, eviction, partitionOf(eviction.getKey()))
                .<Boolean>invoke()
                .toCompletableFuture();
    }

    @Override
    public CompletableFuture<Boolean> sendNotice(String map, int partition, List<RowChange> changes) {
        return Objects.requireNonNull(sender()).send(NoticeMessage.of(map, partition, changes, engine::toData));
    }

    private NoticeMessage.@Nullable Sender sender() {
        return (NoticeMessage.Sender)
                engine.getHazelcastInstance().getUserContext().get(NoticeMessage.ATTRIBUTE);
    }

    @Override
    public boolean takesNotices(UUID owner) {
        Member member = engine.getClusterService().getMember(owner);
        return sender() != null && (member == null || member.getAttribute(NoticeMessage.ATTRIBUTE) != null);
    }

    @Override
    public CompletableFuture<List<EvictionOutcome>> evictAll(UUID owner, String map, List<?> keys) {
        throw new UnsupportedOperationException("only clients send eviction messages");
    }

    /** The owner tells a member's Near Cache when it evicts. */
    @Override
    public void dropNearCopy(String map, Object key) {}

    @Override
    public int partitionOf(Object key) {
        Data data = engine.getSerializationService().toData(key);
        return engine.getPartitionService().getPartitionId(data);
    }

    @Override
    public @Nullable UUID ownerOf(int partition) {
        PartitionReplica owner = partition < 0
                ? null
                : engine.getPartitionService().getPartition(partition, false).getOwnerReplicaOrNull();
        return owner == null ? null : owner.uuid();
    }

    @Override
    public Way wayTo(@Nullable UUID owner) {
        return engine.isRunning() ? Way.SINGLY : Way.NONE;
    }
}
