package io.throughline.mapstore.hazelcast.lease;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The message that a member sends to each other member at every tick. A later release may append fields, which this one ignores.
 *
 * @param to the receiver, because a new member at the same address has another clock
 * @param stamp the sender's time, which is above zero
 * @param echo the receiver's latest stamp, or zero
 * @param expellable whether the sender agrees to be expelled when it falls silent
 * @param suspects the members that the sender has missed for too long
 * @param released the members that the sender has stopped echoing, and whose last echo has run out
 */
record Beat(
        UUID from,
        UUID to,
        long stamp,
        long echo,
        boolean expellable,
        Set<UUID> suspects,
        Set<UUID> released,
        Standing standing) {

    private static final int UUID_BYTES = 2 * Long.BYTES;

    /** The cluster's time, as the sender has it, stands before the standing in the same message. */
    @SuppressWarnings("EnumOrdinal") // Standing fixes its order.
    byte[] toBytes(long clusterTime) {
        int members = 2 + suspects.size() + released.size();
        ByteBuffer bytes = ByteBuffer.allocate(members * UUID_BYTES + 3 * Long.BYTES + 2 + 2 * Integer.BYTES);
        write(bytes, from);
        write(bytes, to);
        bytes.putLong(stamp).putLong(echo).put((byte) (expellable ? 1 : 0));
        for (Set<UUID> set : List.of(suspects, released)) {
            bytes.putInt(set.size());
            set.forEach(member -> write(bytes, member));
        }
        return bytes.putLong(clusterTime).put((byte) standing.ordinal()).array();
    }

    private static void write(ByteBuffer bytes, UUID member) {
        bytes.putLong(member.getMostSignificantBits()).putLong(member.getLeastSignificantBits());
    }

    /**
     * Leaves the buffer at the cluster's time.
     *
     * @throws BufferUnderflowException if the message is incomplete
     */
    static Beat of(ByteBuffer bytes) {
        return new Beat(
                member(bytes),
                member(bytes),
                bytes.getLong(),
                bytes.getLong(),
                bytes.get() != 0,
                members(bytes),
                members(bytes),
                standingAfterTime(bytes.duplicate()));
    }

    private static Standing standingAfterTime(ByteBuffer rest) {
        rest.getLong();
        return Standing.of(rest.get());
    }

    private static UUID member(ByteBuffer bytes) {
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    private static Set<UUID> members(ByteBuffer bytes) {
        Set<UUID> members = new HashSet<>();
        for (int left = bytes.getInt(); left > 0; left--) {
            members.add(member(bytes));
        }
        return members;
    }
}
