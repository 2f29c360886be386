package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.partition.IPartition;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.HeapData;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The message of {@link BatchedBackups}. Members of other releases read it, so another form needs another value of {@link #ATTRIBUTE}.
 *
 * @param id what the receiver acknowledges
 */
public record BackupBatch(long id, List<Entry> entries) {

    /** A member that reads this message has this attribute, with the value {@link #VERSION}. */
    public static final String ATTRIBUTE = "throughline.backup-batches";

    public static final String VERSION = "1";

    /** It stands where every other packet of an operation has the type of its serializer, which is below zero. */
    private static final int TYPE = 1_953_000_002;

    private static final int HEADER = 2 * Integer.BYTES + Long.BYTES;

    /**
     * One backup, with what Hazelcast's {@code Backup} would carry.
     *
     * @param versions the partition's replica versions, one for each of the map's backups
     * @param operation Hazelcast's own backup operation
     */
    @SuppressWarnings("ArrayRecordComponent") // Hazelcast takes and gives them in this form.
    record Entry(int partition, int replicaIndex, long[] versions, Data key, Data operation) {

        private int size() {
            return 3 * Integer.BYTES + 2 + versions.length * Long.BYTES + key.totalSize() + operation.totalSize();
        }

        /** Returns the versions as Hazelcast's array, which has a place for every possible backup. */
        long[] allVersions() {
            return Arrays.copyOf(versions, IPartition.MAX_BACKUP_COUNT);
        }
    }

    static int sizeOf(List<Entry> entries) {
        return HEADER + entries.stream().mapToInt(Entry::size).sum();
    }

    Packet toPacket() {
        ByteBuffer out =
                ByteBuffer.allocate(sizeOf(entries)).putInt(0).putInt(TYPE).putLong(id);
        for (Entry entry : entries) {
            out.putInt(entry.partition).put((byte) entry.replicaIndex).put((byte) entry.versions.length);
            for (long version : entry.versions) {
                out.putLong(version);
            }
            out.putInt(entry.key.totalSize()).put(entry.key.toByteArray());
            out.putInt(entry.operation.totalSize()).put(entry.operation.toByteArray());
        }
        return new Packet(out.array(), entries.get(0).partition).setPacketType(Packet.Type.OPERATION);
    }

    static boolean isIn(Packet packet) {
        return packet.getPacketType() == Packet.Type.OPERATION && packet.getType() == TYPE;
    }

    /** @throws BufferUnderflowException if the message is incomplete */
    static BackupBatch of(Packet packet) {
        ByteBuffer in = ByteBuffer.wrap(packet.toByteArray()).position(2 * Integer.BYTES);
        BackupBatch batch = new BackupBatch(in.getLong(), new ArrayList<>());
        while (in.hasRemaining()) {
            int partition = in.getInt();
            int replicaIndex = in.get();
            long[] versions = new long[Byte.toUnsignedInt(in.get())];
            for (int slot = 0; slot < versions.length; slot++) {
                versions[slot] = in.getLong();
            }
            batch.entries.add(new Entry(partition, replicaIndex, versions, data(in), data(in)));
        }
        return batch;
    }

    private static Data data(ByteBuffer in) {
        int size = in.getInt();
        if (size < HeapData.HEAP_DATA_OVERHEAD || size > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[size];
        in.get(bytes);
        return new HeapData(bytes);
    }
}
