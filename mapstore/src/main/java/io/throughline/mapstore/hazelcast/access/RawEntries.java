package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapEntriesWithPredicateCodec;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.internal.util.ExceptionUtil;
import com.hazelcast.internal.util.ThreadUtil;
import com.hazelcast.map.IMap;
import com.hazelcast.query.PartitionPredicate;
import io.throughline.mapstore.internal.Serialized;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/**
 * Reads a map's entries through a client, as the bytes that the members hold. {@link IMap} would deserialize them, which needs the
 * application's classes and runs their code. Thread-safe.
 */
public final class RawEntries {

    /** Members answer a client with this label from memory when it makes a call on a whole map, whatever {@code whole-map-calls} says. */
    public static final String MEMORY_LABEL = "throughline-memory";

    private final HazelcastClientInstanceImpl client;
    private final InternalSerializationService serialization;
    private final String map;

    public RawEntries(HazelcastInstance client, IMap<?, ?> map) {
        this.client = ((HazelcastClientProxy) client).client;
        this.serialization = this.client.getSerializationService();
        this.map = map.getName();
    }

    /** Works like {@link IMap#get}, so a miss loads the row. */
    public Optional<Serialized> get(Object key) {
        Data data = serialization.toData(Serialization.forHazelcast(key));
        ClientMessage answer = ask(MapGetCodec.encodeRequest(map, data, ThreadUtil.getThreadId()), data);
        return Optional.ofNullable(MapGetCodec.decodeResponse(answer)).map(Serialization::fromHazelcast);
    }

    /** Works like {@link IMap#entrySet(com.hazelcast.query.Predicate)}. It sees only memory if the client has the {@link #MEMORY_LABEL}. */
    public List<Map.Entry<Serialized, Serialized>> matching(PartitionPredicate<?, ?> predicate) {
        ClientMessage answer = ask(
                MapEntriesWithPredicateCodec.encodeRequest(map, serialization.toData(predicate)),
                serialization.toData(predicate.getPartitionKey()));
        return MapEntriesWithPredicateCodec.decodeResponse(answer).stream()
                .map(entry -> Map.entry(
                        Serialization.fromHazelcast(entry.getKey()), Serialization.fromHazelcast(entry.getValue())))
                .toList();
    }

    /**
     * Returns the type name and the fields of a Compact object as JSON, or nothing for any other object. The schemas come from the
     * members. Unlike {@code toObject}, {@code readAsInternalGenericRecord} does not look for a class with the type's name, and neither
     * do the nested records (Hazelcast 5.7, CompactStreamSerializer).
     *
     * @throws IOException if a schema is missing, or the bytes do not fit it
     */
    public Optional<String> compactFields(Serialized value) throws IOException {
        Data data = new HeapData(value.bytes());
        try {
            return data.isCompact()
                    ? Optional.of(
                            serialization.readAsInternalGenericRecord(data).toString())
                    : Optional.empty();
        } catch (RuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private ClientMessage ask(ClientMessage request, Data key) {
        int partition = client.getClientPartitionService().getPartitionId(key);
        try {
            return new ClientInvocation(client, request, map, partition)
                    .invoke()
                    .get();
        } catch (ExecutionException e) {
            throw ExceptionUtil.rethrow(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ExceptionUtil.rethrow(e);
        }
    }
}
