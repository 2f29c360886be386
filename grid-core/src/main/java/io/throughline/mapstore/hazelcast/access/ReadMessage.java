package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.ClientMessage.Frame;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.HeapData;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A resilient client's request for several keys of one member. The answer has one frame for each key, in the same order. Clients and
 * members of different releases exchange both, so a form may only gain fields at the end of its header, which earlier members skip.
 *
 * @param threadId the caller's, which may read the keys that its own transaction has locked
 * @param patienceMillis after this time the member answers with the values that it has
 * @param memoryOnly whether the member leaves a key unanswered instead of loading it or waiting for its write
 */
public record ReadMessage(String map, List<Data> keys, long threadId, int patienceMillis, boolean memoryOnly) {

    /** Hazelcast's protocol has no service 0x74. */
    public static final int TYPE = 0x740100;

    /** Only a member with this attribute knows the message. */
    public static final String ATTRIBUTE = "throughline.member-reads";

    /** The attribute's value, which clients of 0.6.0 compare. */
    public static final String VERSION = "2";

    /** More keys would hold up a partition thread, and their loads would not fit into one query. */
    public static final int MOST_KEYS = 128;

    /** The value of a key that has no entry. A key that the member has left unanswered has null instead. */
    public static final Data ABSENT = new HeapData(new byte[0]);

    private static final int THREAD_OFFSET = OwnMessages.REQUEST_HEADER;
    private static final int PATIENCE_OFFSET = THREAD_OFFSET + Long.BYTES;
    private static final int MEMORY_ONLY_OFFSET = PATIENCE_OFFSET + Integer.BYTES;

    public ReadMessage {
        if (keys.isEmpty() || keys.size() > MOST_KEYS) {
            throw new IllegalArgumentException(
                    "a read message needs 1 to " + MOST_KEYS + " keys, but has " + keys.size());
        }
    }

    public ClientMessage encode() {
        ClientMessage message =
                OwnMessages.request(TYPE, "Throughline.Read", MEMORY_ONLY_OFFSET + Byte.BYTES, map, keys);
        header(message)
                .putLong(THREAD_OFFSET, threadId)
                .putInt(PATIENCE_OFFSET, patienceMillis)
                .put(MEMORY_ONLY_OFFSET, (byte) (memoryOnly ? 1 : 0));
        return message;
    }

    /** @throws RuntimeException if the message is malformed */
    public static ReadMessage decode(ClientMessage message) {
        ByteBuffer header = header(message);
        return new ReadMessage(
                OwnMessages.mapOf(message),
                OwnMessages.keysOf(message),
                header.getLong(THREAD_OFFSET),
                header.getInt(PATIENCE_OFFSET),
                header.get(MEMORY_ONLY_OFFSET) != 0);
    }

    public static ClientMessage encodeAnswer(@Nullable Data[] values) {
        ClientMessage answer = OwnMessages.answerTo(TYPE);
        for (Data value : values) {
            answer.add(value == null ? ClientMessage.NULL_FRAME.copy() : new Frame(value.toByteArray()));
        }
        return answer;
    }

    public static List<@Nullable Data> decodeAnswer(ClientMessage answer) {
        List<@Nullable Data> values = new ArrayList<>();
        for (Frame value = answer.getStartFrame().next; value != null; value = value.next) {
            values.add(value.isNullFrame() ? null : new HeapData(value.content));
        }
        return values;
    }

    private static ByteBuffer header(ClientMessage message) {
        return ByteBuffer.wrap(message.getStartFrame().content).order(ByteOrder.LITTLE_ENDIAN);
    }
}
