package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapEvictCodec;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.ThreadUtil;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A client's request that drops a key's copy from memory and never deletes its row. It is Hazelcast's evict request with one more frame.
 * The protocol ignores frames that it does not know, so members of earlier releases run it as an ordinary evict. The Python client
 * builds the same request in {@code copy_eviction.py}.
 */
public final class CopyEviction {

    private static final byte[] MARK = "throughline-copy".getBytes(StandardCharsets.UTF_8);

    private CopyEviction() {}

    static ClientMessage request(String map, Data key) {
        return MapEvictCodec.encodeRequest(map, key, ThreadUtil.getThreadId()).add(new ClientMessage.Frame(MARK));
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
