package io.throughline.mapstore.feature.heap;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.builtin.FixedSizeTypesCodec;
import io.throughline.mapstore.heap.Allowance;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Counts what one client's open transactions keep on this member until they end, long after their requests were answered: each value that
 * they have written, and each key that they have locked, with its old value. Thread-safe.
 */
final class OpenTransactions {

    /** Every request within a transaction, and the one that ends it, has the transaction's id as its first parameter. */
    private static final int ID_OFFSET = ClientMessage.PARTITION_ID_FIELD_OFFSET + Integer.BYTES;

    /** A locked key has a lock, a record in the transaction's log, and entries in two tables. */
    private static final int BYTES_BESIDE_KEY = 256;

    /** Up to this size, a transaction goes on although others have reached the limit. */
    private static final int SMALL_TRANSACTION = 64 << 10;

    private final Allowance ofAllClients;
    private final Map<UUID, OpenTransactions> byTransaction;
    private final Map<UUID, Long> bytesByTransaction = new HashMap<>();

    /** @param byTransaction finds the client of each transaction that is counted. All clients share it. */
    OpenTransactions(Allowance ofAllClients, Map<UUID, OpenTransactions> byTransaction) {
        this.ofAllClients = ofAllClients;
        this.byTransaction = byTransaction;
    }

    /** Counts a request that locks a key. It returns false, and counts nothing, if the member's transactions hold too much already. */
    synchronized boolean add(ClientMessage request) {
        UUID id = idIn(request);
        int bytes = request.getFrameLength();
        boolean small = bytes <= HeapLimits.SMALL_BYTES && bytesByTransaction.getOrDefault(id, 0L) <= SMALL_TRANSACTION;
        if (ofAllClients.held() >= (small ? 2 : 1) * ofAllClients.limit()) {
            return false;
        }
        byTransaction.put(id, this);
        take(id, bytes);
        return true;
    }

    /** @param bytes of the key and its old value */
    synchronized void locked(UUID id, long bytes) {
        if (bytesByTransaction.containsKey(id)) {
            take(id, bytes + BYTES_BESIDE_KEY);
        }
    }

    private void take(UUID id, long bytes) {
        bytesByTransaction.merge(id, bytes, Long::sum);
        ofAllClients.take(bytes);
    }

    synchronized void end(ClientMessage commitOrRollback) {
        UUID id = idIn(commitOrRollback);
        Long bytes = bytesByTransaction.remove(id);
        if (bytes != null) {
            byTransaction.remove(id, this);
            ofAllClients.giveBack(bytes, true);
        }
    }

    /** Hazelcast rolls back the transactions of a client whose connection has closed. */
    synchronized void endAll() {
        bytesByTransaction.forEach((id, bytes) -> {
            byTransaction.remove(id, this);
            ofAllClients.giveBack(bytes, false);
        });
        bytesByTransaction.clear();
    }

    private static UUID idIn(ClientMessage request) {
        return FixedSizeTypesCodec.decodeUUID(request.getStartFrame().content, ID_OFFSET);
    }
}
