package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.ClientMessage.Frame;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.HeapData;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The frames that Throughline's own client messages have in common. A request has a header, the map's name and one frame for each key. */
final class OwnMessages {

    /** The fields of a request's own header begin here. */
    static final int REQUEST_HEADER = ClientMessage.PARTITION_ID_FIELD_OFFSET + Integer.BYTES;

    private OwnMessages() {}

    static ClientMessage request(int type, String operation, int headerBytes, String map, List<Data> keys) {
        ClientMessage message = begin(type, headerBytes);
        message.setPartitionId(-1);
        message.setOperationName(operation);
        message.add(new Frame(map.getBytes(StandardCharsets.UTF_8)));
        keys.forEach(key -> message.add(new Frame(key.toByteArray())));
        return message;
    }

    static String mapOf(ClientMessage request) {
        return new String(request.getStartFrame().next.content, StandardCharsets.UTF_8);
    }

    static List<Data> keysOf(ClientMessage request) {
        List<Data> keys = new ArrayList<>();
        for (Frame key = request.getStartFrame().next.next; key != null; key = key.next) {
            keys.add(new HeapData(key.content));
        }
        return keys;
    }

    /** Returns an answer that has only its header. */
    static ClientMessage answerTo(int requestType) {
        return begin(requestType + 1, ClientMessage.RESPONSE_BACKUP_ACKS_FIELD_OFFSET + Byte.BYTES);
    }

    private static ClientMessage begin(int type, int headerBytes) {
        return ClientMessage.createForEncode()
                .add(new Frame(new byte[headerBytes], ClientMessage.UNFRAGMENTED_MESSAGE))
                .setMessageType(type);
    }
}
