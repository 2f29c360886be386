package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.ClientMessage.Frame;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.HeapData;
import io.throughline.mapstore.internal.RowChange;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A resilient client's report of its direct writes in one partition, for the map's listeners. The answer is that of Hazelcast's evict, and
 * says whether the map still has listeners. Clients and members of different releases exchange it, so another form needs another
 * {@link #TYPE} and {@link #ATTRIBUTE}. The Python client builds it in {@code notices.py}.
 *
 * @param body has the key, id, kind, value and old value of each change. Numbers are big-endian. A key or value follows its length, which is
 *     -1 for none.
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody changes or compares the body.
public record NoticeMessage(String map, int partition, byte[] body) {

    /** Sends a notice from within a member. A member's user context has one under {@link #ATTRIBUTE}. */
    @FunctionalInterface
    public interface Sender {
        CompletableFuture<Boolean> send(NoticeMessage notice);
    }

    public static final int TYPE = 0x740300;

    /** Only a member with this attribute knows the message. */
    public static final String ATTRIBUTE = "throughline.notices";

    /** The writes of the partition wait while the owner reads these rows. */
    public static final int MOST_CHANGES = 256;

    /** A kind travels as its place in this list. */
    private static final List<RowChange.Kind> KINDS = List.of(RowChange.Kind.values());

    public static NoticeMessage of(String map, int partition, List<RowChange> changes, Function<Object, Data> keys) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(body)) {
            for (RowChange change : changes) {
                write(out, keys.apply(change.key()).toByteArray());
                out.writeLong(change.id());
                out.writeByte(KINDS.indexOf(change.kind()));
                write(out, change.value());
                write(out, change.oldValue());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new NoticeMessage(map, partition, body.toByteArray());
    }

    private static void write(DataOutputStream out, @Nullable Object column) throws IOException {
        if (column == null) {
            out.writeInt(-1);
            return;
        }
        byte[] bytes = column instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : (byte[]) column;
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    public ClientMessage encode() {
        return OwnMessages.request(TYPE, "Throughline.Notice", OwnMessages.REQUEST_HEADER, map, List.of())
                .add(new Frame(body))
                .setPartitionId(partition);
    }

    /** @throws RuntimeException if the message is malformed */
    public static NoticeMessage decode(ClientMessage message) {
        return new NoticeMessage(
                OwnMessages.mapOf(message), message.getPartitionId(), message.getStartFrame().next.next.content);
    }

    /**
     * Returns the changes, whose keys are {@code Data} and whose values are bytes.
     *
     * @throws RuntimeException if the body is malformed
     */
    public List<RowChange> changes() {
        List<RowChange> changes = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(body); in.hasRemaining(); ) {
            if (changes.size() == MOST_CHANGES) {
                throw new IllegalArgumentException("a notice has more than " + MOST_CHANGES + " changes");
            }
            changes.add(new RowChange(new HeapData(read(in)), in.getLong(), KINDS.get(in.get()), read(in), read(in)));
        }
        return changes;
    }

    private static byte @Nullable [] read(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0) {
            return null;
        }
        if (length > in.remaining()) {
            throw new IllegalArgumentException("a notice ends within a key or value");
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
