package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.nearcache.NearCache;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.spi.impl.NodeEngineImpl;
import java.util.concurrent.CompletableFuture;

/**
 * Drops a key's copy from memory, and leaves its row. {@code IMap.evict} would delete the row of a plain map, and would take a thread
 * for each key of a stalled member. Thread-safe.
 */
public interface Evictor {

    CompletableFuture<?> evict(String map, Object key);

    static Evictor of(HazelcastInstance hazelcast) {
        if (hazelcast instanceof HazelcastClientProxy client) {
            return (map, key) -> throughClient(client.client, map, key);
        }
        if (hazelcast instanceof HazelcastInstanceProxy member) {
            return (map, key) -> throughMember(member.getOriginal().node.getNodeEngine(), map, key);
        }
        throw new IllegalArgumentException(
                hazelcast.getClass().getName() + " is neither a Hazelcast client nor a member");
    }

    private static CompletableFuture<?> throughClient(HazelcastClientInstanceImpl client, String map, Object key) {
        Data data = client.getSerializationService().toData(key);
        int partition = client.getClientPartitionService().getPartitionId(data);
        // Like IMap.evict, this drops the key from the Near Cache too, which the application's own IMap reads from.
        NearCache<Object, Object> nearCache = client.getProxyManager()
                .getContext()
                .getNearCacheManager(MapService.SERVICE_NAME)
                .getNearCache(map);
        if (nearCache != null) {
            nearCache.invalidate(
                    nearCache.isSerializeKeys()
                            ? data
                            : client.getSerializationService().toObject(key));
        }
        return new ClientInvocation(client, CopyEviction.request(map, data), map, partition).invoke();
    }

    private static CompletableFuture<?> throughMember(NodeEngineImpl engine, String map, Object key) {
        Data data = engine.getSerializationService().toData(key);
        int partition = engine.getPartitionService().getPartitionId(data);
        return engine.getOperationService()
                .createInvocationBuilder(MapService.SERVICE_NAME, new EvictOperation(map, data, false), partition)
                .invoke()
                .toCompletableFuture();
    }
}
