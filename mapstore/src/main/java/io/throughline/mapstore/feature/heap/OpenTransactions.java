package io.throughline.mapstore.feature.heap;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.builtin.FixedSizeTypesCodec;
import io.throughline.mapstore.heap.Allowance;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Counts the large values that one client has written in its open transactions. The member keeps them until the commit, long after it has
 * answered the request that brought them. Thread-safe.
 */
final class OpenTransactions {

    /** Every request within a transaction, and the one that ends it, has the transaction's id as its first parameter. */
    private static final int ID_OFFSET = ClientMessage.PARTITION_ID_FIELD_OFFSET + Integer.BYTES;

    private final Allowance ofAllClients;
    private final Map<UUID, Long> bytesByTransaction = new HashMap<>();

    OpenTransactions(Allowance ofAllClients) {
        this.ofAllClients = ofAllClients;
    }

    /** Returns false, and counts nothing, if the member's transactions hold too much already. */
    synchronized boolean add(ClientMessage request) {
        int bytes = request.getFrameLength();
        if (bytes <= HeapLimits.SMALL_BYTES) {
            return true;
        }
        if (ofAllClients.held() >= ofAllClients.limit()) {
            return false;
        }
        bytesByTransaction.merge(idIn(request), (long) bytes, Long::sum);
        ofAllClients.take(bytes);
        return true;
    }

    synchronized void end(ClientMessage commitOrRollback) {
        Long bytes = bytesByTransaction.remove(idIn(commitOrRollback));
        if (bytes != null) {
            ofAllClients.giveBack(bytes, true);
        }
    }

    /** Hazelcast rolls back the transactions of a client whose connection has closed. */
    synchronized void endAll() {
        bytesByTransaction.values().forEach(bytes -> ofAllClients.giveBack(bytes, false));
        bytesByTransaction.clear();
    }

    private static UUID idIn(ClientMessage request) {
        return FixedSizeTypesCodec.decodeUUID(request.getStartFrame().content, ID_OFFSET);
    }
}
