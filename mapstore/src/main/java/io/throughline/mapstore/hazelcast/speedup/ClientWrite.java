package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapPutCodec;
import com.hazelcast.client.impl.protocol.codec.MapSetCodec;
import com.hazelcast.internal.monitor.impl.LocalMapStatsImpl;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.BasePutOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MapOperationProvider;
import com.hazelcast.map.impl.record.Record;
import org.jspecify.annotations.Nullable;

/** A client's set or put. It has what {@code MapSetMessageTask} and {@code MapPutMessageTask} (5.7.0) do around their operation. */
record ClientWrite(ClientMessage request, String map, Data key, Data value, long ttl, long thread) {

    static boolean isOne(ClientMessage message) {
        return message.getMessageType() == MapSetCodec.REQUEST_MESSAGE_TYPE
                || message.getMessageType() == MapPutCodec.REQUEST_MESSAGE_TYPE;
    }

    /** Throws for a malformed request. */
    static ClientWrite decode(ClientMessage request) {
        if (request.getMessageType() == MapSetCodec.REQUEST_MESSAGE_TYPE) {
            MapSetCodec.RequestParameters set = MapSetCodec.decodeRequest(request);
            return new ClientWrite(request, set.name, set.key, set.value, set.ttl, set.threadId);
        }
        MapPutCodec.RequestParameters put = MapPutCodec.decodeRequest(request);
        return new ClientWrite(request, put.name, put.key, put.value, put.ttl, put.threadId);
    }

    boolean returnsOldValue() {
        return request.getMessageType() == MapPutCodec.REQUEST_MESSAGE_TYPE;
    }

    int partition() {
        return request.getPartitionId();
    }

    BasePutOperation newOperation(MapServiceContext maps) {
        MapOperationProvider operations = maps.getMapOperationProvider(map);
        MapOperation operation = returnsOldValue()
                ? operations.createPutOperation(map, key, value, ttl, Record.UNSET)
                : operations.createSetOperation(map, key, value, ttl, Record.UNSET);
        operation.setThreadId(thread);
        operation.setNodeEngine(maps.getNodeEngine()).setPartitionId(partition());
        return (BasePutOperation) operation;
    }

    void count(LocalMapStatsImpl statistics, long nanos) {
        if (returnsOldValue()) {
            statistics.incrementPutLatencyNanos(nanos);
        } else {
            statistics.incrementSetLatencyNanos(nanos);
        }
    }

    void succeed(@Nullable Object oldValue) {
        answer(returnsOldValue() ? MapPutCodec.encodeResponse((Data) oldValue) : MapSetCodec.encodeResponse());
    }

    void answer(ClientMessage answer) {
        ((ServerConnection) request.getConnection()).write(answer.setCorrelationId(request.getCorrelationId()));
    }
}
