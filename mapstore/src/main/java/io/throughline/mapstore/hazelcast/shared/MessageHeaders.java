package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Bits;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.spi.impl.SpiDataSerializerHook;
import com.hazelcast.spi.impl.operationservice.impl.responses.Response;
import java.nio.ByteOrder;

/** Reads the first bytes of a serialized operation or response. Both begin with their factory, their type and their call id. */
public record MessageHeaders(boolean bigEndian) {

    public static MessageHeaders of(Node node) {
        return new MessageHeaders(node.getSerializationService().getByteOrder() == ByteOrder.BIG_ENDIAN);
    }

    public boolean hasFactory(byte[] message, int factory) {
        return message.length > Response.OFFSET_CALL_ID
                && Bits.readInt(message, Response.OFFSET_TYPE_FACTORY_ID, bigEndian) == factory;
    }

    public int type(byte[] message) {
        return Bits.readInt(message, Response.OFFSET_TYPE_ID, bigEndian);
    }

    public long callId(byte[] message) {
        return Bits.readLong(message, Response.OFFSET_CALL_ID, bigEndian);
    }

    public void setCallId(byte[] message, long id) {
        Bits.writeLong(message, Response.OFFSET_CALL_ID, id, bigEndian);
    }

    public boolean isBackupAck(Packet packet) {
        return packet.getPacketType() == Packet.Type.OPERATION
                && packet.isFlagRaised(Packet.FLAG_OP_RESPONSE)
                && type(packet.toByteArray()) == SpiDataSerializerHook.BACKUP_ACK_RESPONSE;
    }
}
