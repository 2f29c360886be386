package io.throughline.mapstore.hazelcast.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BeatTest {

    private final Random random = new Random(1);

    @Test
    void a_beat_is_read_as_it_was_written_even_with_fields_of_a_later_release() {
        for (int round = 0; round < 200; round++) {
            Beat beat = beat();
            byte[] bytes = beat.toBytes(round);

            ByteBuffer message = ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length + round % 5));
            assertThat(Beat.of(message)).isEqualTo(beat);
            assertThat(message.getLong()).isEqualTo(round);
        }
    }

    @Test
    void an_unknown_standing_counts_as_serving() {
        byte[] bytes = new Beat(member(), member(), 1, 1, true, Set.of(), Set.of(), Standing.HUNG).toBytes(0);
        bytes[bytes.length - 1] = 99;
        assertThat(Beat.of(ByteBuffer.wrap(bytes)).standing()).isEqualTo(Standing.SERVING);
    }

    @Test
    void an_incomplete_beat_is_refused() {
        byte[] bytes = beat().toBytes(0);
        for (int length = 0; length < bytes.length; length++) {
            ByteBuffer part = ByteBuffer.wrap(bytes, 0, length);

            assertThatThrownBy(() -> Beat.of(part)).isInstanceOf(BufferUnderflowException.class);
        }
    }

    @Test
    void random_bytes_cause_no_other_failure() {
        for (int round = 0; round < 1_000; round++) {
            byte[] bytes = new byte[random.nextInt(200)];
            random.nextBytes(bytes);

            Throwable failure = catchThrowable(() -> Beat.of(ByteBuffer.wrap(bytes)));
            if (failure != null) {
                assertThat(failure).isInstanceOf(BufferUnderflowException.class);
            }
        }
    }

    private Beat beat() {
        return new Beat(
                member(),
                member(),
                random.nextLong(),
                random.nextLong(),
                random.nextBoolean(),
                members(),
                members(),
                Standing.of(random.nextInt(3)));
    }

    private Set<UUID> members() {
        return Stream.generate(this::member).limit(random.nextInt(4)).collect(Collectors.toSet());
    }

    private UUID member() {
        return new UUID(random.nextLong(), random.nextLong());
    }
}
