package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientExceptionFactory;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapDeleteCodec;
import com.hazelcast.client.impl.protocol.codec.MapPutAllCodec;
import com.hazelcast.client.impl.protocol.codec.MapPutCodec;
import com.hazelcast.client.impl.protocol.codec.MapRemoveCodec;
import com.hazelcast.client.impl.protocol.codec.MapSetCodec;
import com.hazelcast.internal.monitor.impl.LocalMapStatsImpl;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.map.impl.MapEntries;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MapOperationProvider;
import com.hazelcast.map.impl.record.Record;
import io.throughline.mapstore.hazelcast.access.WriteMessage;
import io.throughline.mapstore.hazelcast.shared.PutAllTask;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's write without a condition. It has what Hazelcast's message tasks (5.7.0) do around their operation.
 *
 * @param values has one for each key, or none in a removal
 * @param part null unless this is a part of a {@link WriteMessage}. It is then told the outcome in place of the client.
 */
record ClientWrite(
        ClientMessage request,
        Kind kind,
        String map,
        int partition,
        List<Data> keys,
        List<Data> values,
        long ttl,
        long thread,
        @Nullable Consumer<? super String> part) {

    private ClientWrite(
            ClientMessage request, Kind kind, String map, List<Data> keys, List<Data> values, long ttl, long thread) {
        this(request, kind, map, request.getPartitionId(), keys, values, ttl, thread, null);
    }

    enum Kind {
        SET,
        PUT,
        DELETE,
        REMOVE,
        /** Several sets, which are gathered only where a setAll does the same. */
        SETS,
        SET_ALL,
        PUT_ALL
    }

    static boolean isOne(ClientMessage message) {
        return switch (message.getMessageType()) {
            case MapSetCodec.REQUEST_MESSAGE_TYPE,
                    MapPutCodec.REQUEST_MESSAGE_TYPE,
                    MapDeleteCodec.REQUEST_MESSAGE_TYPE,
                    MapRemoveCodec.REQUEST_MESSAGE_TYPE,
                    MapPutAllCodec.REQUEST_MESSAGE_TYPE -> true;
            default -> false;
        };
    }

    /** Throws for a malformed request. */
    static ClientWrite decode(ClientMessage request) {
        return switch (request.getMessageType()) {
            case MapSetCodec.REQUEST_MESSAGE_TYPE -> {
                var set = MapSetCodec.decodeRequest(request);
                yield new ClientWrite(
                        request, Kind.SET, set.name, List.of(set.key), List.of(set.value), set.ttl, set.threadId);
            }
            case MapPutCodec.REQUEST_MESSAGE_TYPE -> {
                var put = MapPutCodec.decodeRequest(request);
                yield new ClientWrite(
                        request, Kind.PUT, put.name, List.of(put.key), List.of(put.value), put.ttl, put.threadId);
            }
            case MapDeleteCodec.REQUEST_MESSAGE_TYPE -> {
                var delete = MapDeleteCodec.decodeRequest(request);
                yield removal(request, Kind.DELETE, delete.name, delete.key, delete.threadId);
            }
            case MapRemoveCodec.REQUEST_MESSAGE_TYPE -> {
                var remove = MapRemoveCodec.decodeRequest(request);
                yield removal(request, Kind.REMOVE, remove.name, remove.key, remove.threadId);
            }
            default -> ofMany(request, MapPutAllCodec.decodeRequest(request));
        };
    }

    private static ClientWrite removal(ClientMessage request, Kind kind, String map, Data key, long thread) {
        return new ClientWrite(request, kind, map, List.of(key), List.of(), Record.UNSET, thread);
    }

    private static ClientWrite ofMany(ClientMessage request, MapPutAllCodec.RequestParameters all) {
        List<Data> keys = new ArrayList<>(all.entries.size());
        List<Data> values = new ArrayList<>(all.entries.size());
        all.entries.forEach(entry -> {
            keys.add(entry.getKey());
            values.add(entry.getValue());
        });
        Kind kind = !all.isTriggerMapLoaderExists || all.triggerMapLoader ? Kind.PUT_ALL : Kind.SET_ALL;
        return new ClientWrite(request, kind, all.name, keys, values, Record.UNSET, 0);
    }

    boolean removes() {
        return kind == Kind.DELETE || kind == Kind.REMOVE;
    }

    /** Tells whether this is one partition's part of a larger call. */
    boolean isOneOfMany() {
        return kind == Kind.SETS || kind == Kind.SET_ALL || kind == Kind.PUT_ALL;
    }

    MapOperation newOperation(MapServiceContext maps) {
        MapOperationProvider operations = maps.getMapOperationProvider(map);
        MapOperation operation = switch (kind) {
            case SET -> operations.createSetOperation(map, keys.get(0), values.get(0), ttl, Record.UNSET);
            case PUT -> operations.createPutOperation(map, keys.get(0), values.get(0), ttl, Record.UNSET);
            case DELETE -> operations.createDeleteOperation(map, keys.get(0), false);
            case REMOVE -> operations.createRemoveOperation(map, keys.get(0));
            case SETS, SET_ALL, PUT_ALL -> operations.createPutAllOperation(map, entries(), kind == Kind.PUT_ALL);
        };
        if (!isOneOfMany()) {
            operation.setThreadId(thread);
        }
        operation.setNodeEngine(maps.getNodeEngine()).setPartitionId(partition());
        return operation;
    }

    private MapEntries entries() {
        MapEntries entries = new MapEntries(keys.size());
        for (int index = 0; index < keys.size(); index++) {
            entries.add(keys.get(index), values.get(index));
        }
        return entries;
    }

    void count(LocalMapStatsImpl statistics, long nanos) {
        switch (kind) {
            case SET -> statistics.incrementSetLatencyNanos(nanos);
            case PUT, SETS, SET_ALL, PUT_ALL -> statistics.incrementPutLatencyNanos(keys.size(), nanos);
            case DELETE, REMOVE -> statistics.incrementRemoveLatencyNanos(nanos);
        }
    }

    void succeed(@Nullable Object response) {
        if (part != null) {
            part.accept(WriteMessage.WRITTEN);
            return;
        }
        answer(
                request,
                switch (kind) {
                    case SET -> MapSetCodec.encodeResponse();
                    case PUT -> MapPutCodec.encodeResponse((Data) response);
                    case DELETE -> MapDeleteCodec.encodeResponse(Boolean.TRUE.equals(response));
                    case REMOVE -> MapRemoveCodec.encodeResponse((Data) response);
                    case SETS, SET_ALL, PUT_ALL -> MapPutAllCodec.encodeResponse();
                });
    }

    void fail(Throwable error, ClientExceptionFactory errors) {
        if (part != null) {
            part.accept(error.toString());
        } else {
            answer(request, errors.createExceptionMessage(isOneOfMany() ? PutAllTask.ofOnePartition(error) : error));
        }
    }

    static void answer(ClientMessage request, ClientMessage answer) {
        ((ServerConnection) request.getConnection()).write(answer.setCorrelationId(request.getCorrelationId()));
    }
}
