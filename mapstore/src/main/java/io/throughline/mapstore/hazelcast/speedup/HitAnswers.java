package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.ClientEndpoint;
import com.hazelcast.client.impl.ClientEngine;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapGetAllCodec;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.server.ServerConnection;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers a client's get or getAll from memory, in place of {@code MapGetMessageTask} and {@code MapGetAllMessageTask} (5.7.0). It never
 * sends an error. Thread-safe, but a request must be answered by the thread of its partition.
 */
record HitAnswers(ClientEngine clients, MemoryHits memory, GetCounts counts) {

    private static final Logger log = LoggerFactory.getLogger(HitAnswers.class);

    /** Returns false if Hazelcast's task has to answer. */
    boolean tryToAnswer(ClientMessage request) {
        try {
            // This connection counts the answer against the heap's limits.
            ServerConnection connection = (ServerConnection) request.getConnection();
            ClientMessage answer = mayRead(connection) ? answerTo(request) : null;
            if (answer == null) {
                return false;
            }
            answer.setCorrelationId(request.getCorrelationId());
            connection.write(answer);
            return true;
        } catch (RuntimeException | Error failure) {
            // The reads behind this one must still be answered, and Hazelcast tells the client of a malformed request.
            log.debug("a read could not be answered from memory, so it runs as an operation", failure);
            return false;
        }
    }

    /** Where there are permissions, Hazelcast's task checks them. */
    private boolean mayRead(ServerConnection connection) {
        ClientEndpoint client = clients.getEndpointManager().getEndpoint(connection);
        return client != null && client.isAuthenticated() && clients.getSecurityContext() == null;
    }

    private @Nullable ClientMessage answerTo(ClientMessage request) {
        return request.getMessageType() == MapGetCodec.REQUEST_MESSAGE_TYPE
                ? get(MapGetCodec.decodeRequest(request), request.getPartitionId())
                : getAll(MapGetAllCodec.decodeRequest(request), request.getPartitionId());
    }

    private @Nullable ClientMessage get(MapGetCodec.RequestParameters get, int partition) {
        long began = System.nanoTime();
        GridRecordStore records = memory.readable(get.name, partition);
        if (records == null) {
            return null;
        }
        Data value = memory.read(records, get.key);
        if (value == null) {
            return null;
        }
        counts.count(get.name, true);
        memory.countInStatistics(records, 1, System.nanoTime() - began);
        return MapGetCodec.encodeResponse(value);
    }

    /** Some clients send a key as often as their caller names it. Hazelcast answers it once. */
    private @Nullable ClientMessage getAll(MapGetAllCodec.RequestParameters getAll, int partition) {
        long began = System.nanoTime();
        GridRecordStore records = memory.readable(getAll.name, partition);
        if (records == null) {
            return null;
        }
        List<Map.Entry<Data, Data>> entries =
                memory.readAll(records, getAll.keys.size() == 1 ? getAll.keys : new LinkedHashSet<>(getAll.keys));
        if (entries == null) {
            return null;
        }
        memory.countInStatistics(records, getAll.keys.size(), System.nanoTime() - began);
        return MapGetAllCodec.encodeResponse(entries);
    }
}
