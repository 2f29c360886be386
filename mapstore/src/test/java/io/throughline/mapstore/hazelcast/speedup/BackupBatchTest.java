package io.throughline.mapstore.hazelcast.speedup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.HeapData;
import io.throughline.mapstore.hazelcast.speedup.BackupBatch.Entry;
import java.nio.BufferUnderflowException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupBatchTest {

    private final Random random = new Random(1);

    /** Members of other releases read this form. */
    @Test
    void version_1_keeps_its_bytes() {
        Entry entry = new Entry(270, 2, new long[] {5, 6}, new HeapData(new byte[8]), new HeapData(new byte[9]));

        assertThat(HexFormat.of()
                        .formatHex(new BackupBatch(7, List.of(entry)).toPacket().toByteArray()))
                .isEqualTo("00000000" + "74686a42" + "0000000000000007" + "0000010e" + "0202" + "0000000000000005"
                        + "0000000000000006" + "00000008" + "00".repeat(8) + "00000009" + "00".repeat(9));
    }

    @Test
    void a_batch_is_read_as_it_was_written() {
        for (int round = 0; round < 100; round++) {
            BackupBatch batch = batch();
            Packet packet = batch.toPacket();

            assertThat(BackupBatch.isIn(packet)).isTrue();
            assertThat(BackupBatch.of(packet).id()).isEqualTo(batch.id());
            assertThat(BackupBatch.of(packet).toPacket().toByteArray()).isEqualTo(packet.toByteArray());
        }
    }

    @Test
    void damaged_bytes_cause_no_other_failure_than_an_underflow() {
        for (int round = 0; round < 2_000; round++) {
            byte[] whole = batch().toPacket().toByteArray();
            byte[] bytes = Arrays.copyOf(whole, round % 2 == 0 ? whole.length : 8 + random.nextInt(whole.length - 8));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();

            Throwable failure = catchThrowable(() -> BackupBatch.of(new Packet(bytes)));

            if (failure != null) {
                assertThat(failure).isInstanceOf(BufferUnderflowException.class);
            }
        }
    }

    private BackupBatch batch() {
        return new BackupBatch(
                random.nextLong(),
                Stream.generate(() -> new Entry(
                                random.nextInt(271),
                                1 + random.nextInt(6),
                                random.longs(1 + random.nextInt(6)).toArray(),
                                data(),
                                data()))
                        .limit(1 + random.nextInt(4))
                        .toList());
    }

    private Data data() {
        byte[] bytes = new byte[8 + random.nextInt(30)];
        random.nextBytes(bytes);
        return new HeapData(bytes);
    }
}
