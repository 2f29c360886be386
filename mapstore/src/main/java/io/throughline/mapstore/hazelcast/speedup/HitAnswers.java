package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.ClientEndpoint;
import com.hazelcast.client.impl.ClientEngine;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.server.ServerConnection;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import java.util.List;
import java.util.Map;

/**
 * Answers a client's get or getAll from memory, in place of {@code MapGetMessageTask} and {@code MapGetAllMessageTask} (5.7.0). It never
 * sends an error. Thread-safe, but a request must be answered by the thread of its partition.
 */
record HitAnswers(ClientEngine clients, MemoryHits memory, GetCounts counts) {

    /** Where there are permissions, Hazelcast's task checks them. */
    boolean mayRead(ClientMessage request) {
        ClientEndpoint client = clients.getEndpointManager().getEndpoint((ServerConnection) request.getConnection());
        return client != null && client.isAuthenticated() && clients.getSecurityContext() == null;
    }

    /** Returns false, and changes nothing, unless all keys are hits. */
    boolean tryToAnswer(ClientRead read, GridRecordStore records) {
        long began = System.nanoTime();
        List<Map.Entry<Data, Data>> found = memory.readAll(records, read.keys());
        if (found == null) {
            return false;
        }
        count(read, records, true, began);
        read.answer(found);
        return true;
    }

    void count(ClientRead read, GridRecordStore records, boolean hit, long beganNanos) {
        if (read.isGet()) {
            counts.count(read.map(), hit);
        }
        memory.countInStatistics(records, read.keysSent(), System.nanoTime() - beganNanos);
    }
}
