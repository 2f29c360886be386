package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapPutAllCodec;
import com.hazelcast.client.impl.protocol.codec.MapSetCodec;
import com.hazelcast.client.impl.proxy.ClientMapProxy;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.ThreadUtil;
import com.hazelcast.map.IMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends sets to the member that owns their keys. A call that cannot be sent returns a failed future. Thread-safe.
 *
 * <p>A client's {@code setAsync} and {@code setAllAsync} pass every answer to the common pool (5.7.0, {@code ClientDelegatingFuture}). On two
 * cores, Java starts a thread for each of those tasks. So this class sends the requests itself, and invalidates the Near Cache as those calls do.
 */
public final class CacheWriter {

    /** For Hazelcast, this stands for the map's own time to live. */
    private static final long UNSET = -1;

    private final IMap<Object, Object> map;
    private final @Nullable HazelcastClientInstanceImpl client;

    public CacheWriter(HazelcastInstance hazelcast, IMap<Object, Object> map) {
        this.map = map;
        this.client =
                hazelcast instanceof HazelcastClientProxy proxy && map instanceof ClientMapProxy ? proxy.client : null;
    }

    public String map() {
        return map.getName();
    }

    /** @param ttlMillis 0 for the map's own */
    public CompletableFuture<?> set(Object key, Object value, long ttlMillis) {
        long ttl = ttlMillis == 0 ? UNSET : ttlMillis;
        try {
            if (client == null) {
                return map.setAsync(key, value, ttl, TimeUnit.MILLISECONDS).toCompletableFuture();
            }
            Map.Entry<Data, Data> entry = serialized(client, key, value);
            ClientMessage request = MapSetCodec.encodeRequest(
                    map.getName(), entry.getKey(), entry.getValue(), ThreadUtil.getThreadId(), ttl);
            CompletableFuture<?> answer = send(client, request, entry.getKey());
            new ClientEvictor(client).dropNearCopy(map.getName(), key);
            return answer;
        } catch (RuntimeException notSent) {
            return CompletableFuture.failedFuture(notSent);
        }
    }

    /** @param entries all of one partition */
    public CompletableFuture<?> setAll(Map<Object, Object> entries) {
        try {
            if (client == null) {
                return map.setAllAsync(entries).toCompletableFuture();
            }
            List<Map.Entry<Data, Data>> all = entries.entrySet().stream()
                    .map(entry -> serialized(client, entry.getKey(), entry.getValue()))
                    .toList();
            ClientMessage request = MapPutAllCodec.encodeRequest(map.getName(), all, false);
            return send(client, request, all.get(0).getKey())
                    .whenCompleteAsync(
                            (answer, failure) -> entries.keySet()
                                    .forEach(key -> new ClientEvictor(client).dropNearCopy(map.getName(), key)),
                            Runnable::run);
        } catch (RuntimeException notSent) {
            return CompletableFuture.failedFuture(notSent);
        }
    }

    private static Map.Entry<Data, Data> serialized(HazelcastClientInstanceImpl client, Object key, Object value) {
        return Map.entry(
                client.getSerializationService().toData(key),
                client.getSerializationService().toData(value));
    }

    private CompletableFuture<?> send(HazelcastClientInstanceImpl client, ClientMessage request, Data key) {
        int partition = client.getClientPartitionService().getPartitionId(key);
        return new ClientInvocation(client, request, map.getName(), partition).invoke();
    }
}
