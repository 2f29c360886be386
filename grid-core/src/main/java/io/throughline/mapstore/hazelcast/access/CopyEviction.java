package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapEvictCodec;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.EvictOperation;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A client's request that drops a key's copy from memory and never deletes its row. It is Hazelcast's evict request with one more frame.
 * The protocol ignores frames that it does not know, so Hazelcast's own codec can read it. The Python client
 * builds the same request in {@code copy_eviction.py}.
 */
public final class CopyEviction {

    private static final byte[] MARK = "throughline-copy".getBytes(StandardCharsets.UTF_8);

    /**
     * Our record stores let this thread id pass every lock, and no real thread has it. A subclass of the operation would not do, because
     * it arrives at another member as Hazelcast's own class.
     */
    public static final long THREAD_ID = Long.MIN_VALUE + 1_953_000_001;

    /** With this thread id, an eviction passes locks too, and drops all copies of its key's partition. */
    public static final long WHOLE_PARTITION = THREAD_ID + 1;

    /** As {@link #THREAD_ID}, but the eviction's answer says whether there was a copy, and not whether the map has listeners. */
    public static final long OF_TOOL = THREAD_ID + 2;

    /** Clients of 0.6.0 warn of a member that lacks this attribute, because it would not know {@link #WHOLE_PARTITION}. */
    public static final String PARTITIONS_ATTRIBUTE = "throughline.partition-evictions";

    private CopyEviction() {}

    /** Returns the operation with which a member drops a copy, even if its key is locked. */
    public static EvictOperation operation(String map, Data key) {
        EvictOperation eviction = new EvictOperation(map, key, false);
        eviction.setThreadId(THREAD_ID);
        return eviction;
    }

    public static EvictOperation operationOnPartition(String map, Data anyKey) {
        EvictOperation eviction = operation(map, anyKey);
        eviction.setThreadId(WHOLE_PARTITION);
        return eviction;
    }

    public static boolean passesLocks(long threadId) {
        return threadId == THREAD_ID || threadId == WHOLE_PARTITION || threadId == OF_TOOL;
    }

    static ClientMessage request(String map, Data key, long threadId) {
        return MapEvictCodec.encodeRequest(map, key, threadId).add(new ClientMessage.Frame(MARK));
    }

    /** Tells whether an evict request has the mark, which follows the map's name and the key. */
    public static boolean isMarked(ClientMessage evict) {
        int index = 0;
        for (ClientMessage.Frame frame = evict.getStartFrame(); frame != null; frame = frame.next) {
            if (index++ > 2 && Arrays.equals(frame.content, MARK)) {
                return true;
            }
        }
        return false;
    }
}
