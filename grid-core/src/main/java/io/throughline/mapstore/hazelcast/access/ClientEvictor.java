package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.connection.ClientConnection;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapEvictCodec;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.cluster.Member;
import com.hazelcast.internal.nearcache.NearCache;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.ThreadUtil;
import com.hazelcast.map.impl.MapService;
import io.throughline.mapstore.internal.EvictionOutcome;
import io.throughline.mapstore.internal.RowChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Evicts through a Hazelcast client. Thread-safe. */
record ClientEvictor(HazelcastClientInstanceImpl client) implements Evictor {

    @Override
    public CompletableFuture<Boolean> evict(String map, Object key) {
        return evict(map, key, ThreadUtil.getThreadId());
    }

    @Override
    public CompletableFuture<?> evictPartitionOf(String map, Object key) {
        return evict(map, key, CopyEviction.WHOLE_PARTITION);
    }

    private CompletableFuture<Boolean> evict(String map, Object key, long threadId) {
        Data data = serialized(key);
        int partition = client.getClientPartitionService().getPartitionId(data);
        dropNearCopy(map, key);
        return invoke(CopyEviction.request(map, data, threadId), map, partition);
    }

    private CompletableFuture<Boolean> invoke(ClientMessage request, String map, int partition) {
        return new ClientInvocation(client, request, map, partition)
                .invoke()
                .thenApplyAsync(MapEvictCodec::decodeResponse, Runnable::run);
    }

    @Override
    public CompletableFuture<Boolean> sendNotice(String map, int partition, List<RowChange> changes) {
        return invoke(
                NoticeMessage.of(map, partition, changes, this::serialized).encode(), map, partition);
    }

    /** Without a connection to the owner, any member may have to pass the notice on. */
    @Override
    public boolean takesNotices(UUID owner) {
        boolean connected = client.getConnectionManager().getActiveConnection(owner) != null;
        return client.getClientClusterService().getMemberList().stream()
                .filter(member -> !connected || member.getUuid().equals(owner))
                .allMatch(member -> member.getAttribute(NoticeMessage.ATTRIBUTE) != null);
    }

    /** An invocation that is bound to a connection fails with it, and is not sent to another member. */
    @Override
    public CompletableFuture<List<EvictionOutcome>> evictAll(UUID owner, String map, List<?> keys) {
        ClientConnection connection = client.getConnectionManager().getActiveConnection(owner);
        if (connection == null) {
            return CompletableFuture.failedFuture(new IOException("there is no connection to member " + owner));
        }
        List<Data> all = new ArrayList<>(keys.size());
        keys.forEach(key -> all.add(serialized(key)));
        EvictionMessage request = new EvictionMessage(map, all);
        return new ClientInvocation(client, request.encode(), map, connection)
                .invoke()
                .thenApplyAsync(request::decodeAnswer, Runnable::run);
    }

    @Override
    public void dropNearCopy(String map, Object key) {
        NearCache<Object, Object> nearCache = client.getProxyManager()
                .getContext()
                .getNearCacheManager(MapService.SERVICE_NAME)
                .getNearCache(map);
        if (nearCache != null) {
            nearCache.invalidate(
                    nearCache.isSerializeKeys()
                            ? serialized(key)
                            : client.getSerializationService().toObject(key));
        }
    }

    @Override
    public int partitionOf(Object key) {
        return client.getClientPartitionService().getPartitionCount() == 0
                ? -1
                : client.getClientPartitionService().getPartitionId(serialized(key));
    }

    @Override
    public @Nullable UUID ownerOf(int partition) {
        return partition < 0 ? null : client.getClientPartitionService().getPartitionOwner(partition);
    }

    /** Any member passes a single eviction on, so that way needs no connection to the owner. */
    @Override
    public Way wayTo(@Nullable UUID owner) {
        if (owner != null && client.getConnectionManager().getActiveConnection(owner) != null) {
            return takesMessages(owner) ? Way.TOGETHER : Way.SINGLY;
        }
        return client.getConnectionManager().getActiveConnections().isEmpty() ? Way.NONE : Way.SINGLY;
    }

    private boolean takesMessages(UUID owner) {
        Member member = client.getClientClusterService().getMember(owner);
        return member != null && member.getAttribute(EvictionMessage.ATTRIBUTE) != null;
    }

    private Data serialized(Object key) {
        return client.getSerializationService().toData(key);
    }
}
