package io.throughline.mapstore.hazelcast.node;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapEntriesWithPredicateCodec;
import com.hazelcast.client.impl.protocol.codec.MapFetchKeysCodec;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.client.impl.protocol.codec.MapGetEntryViewCodec;
import com.hazelcast.client.impl.protocol.codec.MapPutIfAbsentWithMaxIdleCodec;
import com.hazelcast.client.impl.protocol.codec.MapSizeCodec;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.core.EntryView;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.internal.util.ExceptionUtil;
import com.hazelcast.internal.util.ThreadUtil;
import com.hazelcast.map.IMap;
import com.hazelcast.query.PartitionPredicate;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.Lifetime;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Works on a map's entries through a client, as the bytes that the members hold. {@link IMap} would deserialize them, which needs the
 * application's classes and runs their code. Thread-safe.
 */
public final class RawEntries {

    /** Members answer a client with this label from memory when it makes a call on a whole map, whatever {@code whole-map-calls} says. */
    public static final String MEMORY_LABEL = "throughline-memory";

    private final HazelcastClientInstanceImpl client;
    private final InternalSerializationService serialization;
    private final String map;

    /** An entry with its times, which are milliseconds on its owner's clock. */
    public record View(Serialized value, long expirationTime, long lastUpdateTime, Lifetime lifetime) {}

    /** A place among the keys of a partition. */
    public record Cursor(int partition, List<Map.Entry<Integer, Integer>> pointers) {

        public boolean hasMore() {
            return !pointers.isEmpty() && pointers.get(pointers.size() - 1).getKey() >= 0;
        }
    }

    public record KeyPage(List<Serialized> keys, Cursor next) {}

    public RawEntries(HazelcastInstance client, IMap<?, ?> map) {
        this(client, map.getName());
    }

    /** Unlike {@code getMap}, this does not create the map. */
    public RawEntries(HazelcastInstance client, String map) {
        this.client = ((HazelcastClientProxy) client).client;
        this.serialization = this.client.getSerializationService();
        this.map = map;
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

    /** Works like {@link IMap#getEntryView}. On a stock member, it loads nothing, calls no interceptor and renews no idle time. */
    public CompletableFuture<Optional<View>> view(Serialized key) {
        Data data = new HeapData(key.bytes());
        return send(
                MapGetEntryViewCodec.encodeRequest(map, data, ThreadUtil.getThreadId()), partitionOf(data), answer -> {
                    EntryView<Data, Data> view = MapGetEntryViewCodec.decodeResponse(answer).response;
                    return view == null
                            ? Optional.empty()
                            : Optional.of(new View(
                                    Serialization.fromHazelcast(view.getValue()),
                                    view.getExpirationTime(),
                                    view.getLastUpdateTime(),
                                    new Lifetime(view.getTtl(), view.getMaxIdle()).or(Lifetime.ENDLESS)));
                });
    }

    /** Completes with the value that the key had already. */
    public CompletableFuture<Optional<Serialized>> putIfAbsent(Serialized key, Serialized value, Lifetime lifetime) {
        Data data = new HeapData(key.bytes());
        return send(
                MapPutIfAbsentWithMaxIdleCodec.encodeRequest(
                        map,
                        data,
                        new HeapData(value.bytes()),
                        ThreadUtil.getThreadId(),
                        lifetime.ttlMillis(),
                        lifetime.maxIdleMillis()),
                partitionOf(data),
                answer -> Optional.ofNullable(MapPutIfAbsentWithMaxIdleCodec.decodeResponse(answer))
                        .map(Serialization::fromHazelcast));
    }

    /** Fetches about this many more keys of a partition. Hazelcast may include keys that have expired. */
    public CompletableFuture<KeyPage> keys(Cursor cursor, int count) {
        return send(MapFetchKeysCodec.encodeRequest(map, cursor.pointers(), count), cursor.partition(), answer -> {
            MapFetchKeysCodec.ResponseParameters page = MapFetchKeysCodec.decodeResponse(answer);
            return new KeyPage(
                    page.keys.stream().map(Serialization::fromHazelcast).toList(),
                    new Cursor(cursor.partition(), page.iterationPointers));
        });
    }

    /** Returns a cursor at the start of each partition. */
    public List<Cursor> cursors() {
        return IntStream.range(0, client.getClientPartitionService().getPartitionCount())
                .mapToObj(partition -> new Cursor(partition, List.of(Map.entry(Integer.MAX_VALUE, -1))))
                .toList();
    }

    public int size() {
        return MapSizeCodec.decodeResponse(new ClientInvocation(client, MapSizeCodec.encodeRequest(map), map)
                .invoke()
                .join());
    }

    private int partitionOf(Data key) {
        return client.getClientPartitionService().getPartitionId(key);
    }

    private <T> CompletableFuture<T> send(ClientMessage request, int partition, Function<ClientMessage, T> decode) {
        return new ClientInvocation(client, request, map, partition).invoke().thenApplyAsync(decode, Runnable::run);
    }

    private ClientMessage ask(ClientMessage request, Data key) {
        try {
            return new ClientInvocation(client, request, map, partitionOf(key))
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
