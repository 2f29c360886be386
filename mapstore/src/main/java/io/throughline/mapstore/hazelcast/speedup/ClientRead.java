package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapGetAllCodec;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.server.ServerConnection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * A stock client's get, or its getAll for one partition.
 *
 * @param keys has each key once. Some clients send a key as often as their caller names it, and Hazelcast answers it once
 * @param keysSent counts the repetitions too, as Hazelcast's statistics do
 */
record ClientRead(ClientMessage request, String map, List<Data> keys, int keysSent) {

    /** Throws for a malformed request. */
    static ClientRead decode(ClientMessage request) {
        if (request.getMessageType() == MapGetCodec.REQUEST_MESSAGE_TYPE) {
            MapGetCodec.RequestParameters get = MapGetCodec.decodeRequest(request);
            return new ClientRead(request, get.name, List.of(get.key), 1);
        }
        MapGetAllCodec.RequestParameters getAll = MapGetAllCodec.decodeRequest(request);
        List<Data> keys = getAll.keys.size() == 1 ? getAll.keys : List.copyOf(new LinkedHashSet<>(getAll.keys));
        return new ClientRead(request, getAll.name, keys, getAll.keys.size());
    }

    boolean isGet() {
        return request.getMessageType() == MapGetCodec.REQUEST_MESSAGE_TYPE;
    }

    int partition() {
        return request.getPartitionId();
    }

    /** The request's connection counts the answer against the heap's limits. */
    void answer(List<Map.Entry<Data, Data>> found) {
        ClientMessage answer = isGet()
                ? MapGetCodec.encodeResponse(
                        found.isEmpty() ? null : found.get(0).getValue())
                : MapGetAllCodec.encodeResponse(found);
        send(answer);
    }

    void send(ClientMessage answer) {
        ((ServerConnection) request.getConnection()).write(answer.setCorrelationId(request.getCorrelationId()));
    }
}
