package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.client.impl.proxy.ClientMapProxy;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.client.impl.spi.impl.ClientInvocationFuture;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.ThreadUtil;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.proxy.NearCachedMapProxyImpl;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.internal.Serialized;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Reads a key from the member that owns it, never from the client's Near Cache. Thread-safe.
 *
 * <p>A Near Cache with settings of the application's own can stay wrong for ever, and {@link NearCopies} reads those with the supported
 * settings. Hazelcast's API has no get that skips the Near Cache, so this class sends the request itself. That also keeps a client's
 * answers out of the common pool ({@link CacheWriter}).
 */
public interface CacheReader {

    CompletableFuture<Object> get(Object key);

    static CacheReader of(HazelcastInstance hazelcast, IMap<Object, Object> map) {
        if (map instanceof NearCachedMapProxyImpl<Object, Object> member) {
            CacheReader owners = ofSerialized(hazelcast, map.getName());
            return key -> owners.get(key)
                    .thenApplyAsync(
                            value -> value == null
                                    ? null
                                    : member.getNodeEngine().toObject(Serialization.forHazelcast(value)),
                            Runnable::run);
        }
        if (hazelcast instanceof HazelcastClientProxy proxy && map instanceof ClientMapProxy) {
            HazelcastClientInstanceImpl client = proxy.client;
            return key -> fromOwner(client, map.getName(), key);
        }
        return key -> map.getAsync(key).toCompletableFuture();
    }

    /**
     * As {@link #of}, but values come as {@link Serialized}. Hazelcast would deserialize them on a response thread, where a Compact
     * object of a new class would wait for its schema, and so for that same thread.
     */
    static CacheReader ofSerialized(HazelcastInstance hazelcast, String map) {
        if (hazelcast instanceof HazelcastClientProxy proxy) {
            return key -> ask(proxy.client, map, key)
                    .thenApplyAsync(answer -> serialized(MapGetCodec.decodeResponse(answer)), Runnable::run);
        }
        NodeEngineImpl engine = MemberInternals.of(hazelcast).engine();
        MapServiceContext maps =
                engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
        return key -> {
            Data data = engine.toData(key);
            MapOperation get = maps.getMapOperationProvider(map).createGetOperation(map, data);
            get.setThreadId(ThreadUtil.getThreadId());
            return engine.getOperationService()
                    .createInvocationBuilder(
                            MapService.SERVICE_NAME,
                            get,
                            engine.getPartitionService().getPartitionId(data))
                    .setResultDeserialized(false)
                    .<Data>invoke()
                    .thenApplyAsync(CacheReader::serialized, Runnable::run);
        };
    }

    private static @Nullable Object serialized(@Nullable Data value) {
        return value == null ? null : Serialization.fromHazelcast(value);
    }

    private static CompletableFuture<Object> fromOwner(HazelcastClientInstanceImpl client, String map, Object key) {
        return ask(client, map, key)
                .thenApplyAsync(
                        answer -> client.getSerializationService().toObject(MapGetCodec.decodeResponse(answer)),
                        Runnable::run);
    }

    private static ClientInvocationFuture ask(HazelcastClientInstanceImpl client, String map, Object key) {
        Data data = client.getSerializationService().toData(key);
        int partition = client.getClientPartitionService().getPartitionId(data);
        ClientMessage request = MapGetCodec.encodeRequest(map, data, ThreadUtil.getThreadId());
        return new ClientInvocation(client, request, map, partition).invoke();
    }
}
