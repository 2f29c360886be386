package io.throughline.client;

import com.hazelcast.client.impl.ClientDelegatingFuture;
import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.client.map.impl.nearcache.NearCachedClientMapProxy;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.ThreadUtil;
import com.hazelcast.map.IMap;
import java.util.concurrent.CompletableFuture;

/**
 * Reads a key from the member that owns it, never from the client's Near Cache. Thread-safe.
 *
 * <p>A Near Cache can stay wrong for ever: it remembers that a key is absent, and a member sends no invalidation for a row that was
 * written straight to the shard. Hazelcast's API has no get that skips the Near Cache, so this class sends the request itself.
 */
interface CacheReader {

    CompletableFuture<Object> get(String key);

    static CacheReader of(HazelcastInstance hazelcast, IMap<String, Object> map) {
        // Only a client can have a Near Cache: a member refuses to start with one on a map of the grid.
        if (hazelcast instanceof HazelcastClientProxy proxy && map instanceof NearCachedClientMapProxy) {
            HazelcastClientInstanceImpl client = proxy.client;
            return key -> fromOwner(client, map.getName(), key);
        }
        return key -> map.getAsync(key).toCompletableFuture();
    }

    private static CompletableFuture<Object> fromOwner(HazelcastClientInstanceImpl client, String map, String key) {
        Data data = client.getSerializationService().toData(key);
        int partition = client.getClientPartitionService().getPartitionId(data);
        ClientMessage request = MapGetCodec.encodeRequest(map, data, ThreadUtil.getThreadId());
        return new ClientDelegatingFuture<>(
                new ClientInvocation(client, request, map, partition).invoke(),
                client.getSerializationService(),
                MapGetCodec::decodeResponse);
    }
}
