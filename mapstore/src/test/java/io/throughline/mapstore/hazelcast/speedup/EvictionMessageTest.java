package io.throughline.mapstore.hazelcast.speedup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.ClientMessage.Frame;
import com.hazelcast.client.impl.protocol.ClientMessageWriter;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import io.throughline.mapstore.hazelcast.access.EvictionMessage;
import io.throughline.mapstore.internal.EvictionOutcome;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class EvictionMessageTest {

    private static final InternalSerializationService SERIALIZATION = new DefaultSerializationServiceBuilder().build();
    private static final Data KEY = SERIALIZATION.toData("a");

    @Test
    void requests_and_answers_are_laid_out_as_in_the_vectors() throws IOException {
        JsonNode vectors = new ObjectMapper().readTree(new File("../clients/vectors/evictions.json"));
        assertThat(vectors).isNotEmpty();
        for (JsonNode vector : vectors) {
            List<Data> keys = new ArrayList<>();
            vector.get("keys").forEach(key -> keys.add(SERIALIZATION.toData(key.textValue())));
            List<EvictionOutcome> outcomes = new ArrayList<>();
            vector.get("outcomes").forEach(outcome -> outcomes.add(EvictionOutcome.valueOf(outcome.textValue())));
            EvictionMessage request = new EvictionMessage(vector.get("map").textValue(), keys);
            ClientMessage answer = EvictionMessage.encodeAnswer(outcomes, false);

            assertThat(onTheWire(request.encode()))
                    .isEqualTo(vector.get("request").textValue());
            assertThat(onTheWire(answer)).isEqualTo(vector.get("answer").textValue());
            assertThat(EvictionMessage.decode(request.encode())).isEqualTo(request);
            assertThat(request.decodeAnswer(answer)).isEqualTo(outcomes);
        }
    }

    private static String onTheWire(ClientMessage message) {
        ByteBuffer bytes = ByteBuffer.allocate(message.getFrameLength());
        assertThat(new ClientMessageWriter().writeTo(bytes, message)).isTrue();
        return HexFormat.of().formatHex(bytes.array());
    }

    @Test
    void only_one_byte_reads_as_done() {
        EvictionMessage request = new EvictionMessage("kv", List.of(KEY));
        for (int outcome = Byte.MIN_VALUE; outcome <= Byte.MAX_VALUE; outcome++) {
            ClientMessage answer = EvictionMessage.encodeAnswer(List.of(EvictionOutcome.DONE), false);
            answer.getStartFrame().next.content[0] = (byte) outcome;
            assertThat(request.decodeAnswer(answer).get(0) == EvictionOutcome.DONE)
                    .isEqualTo(outcome == 1);
        }
    }

    @Test
    void a_request_with_too_many_or_cut_keys_and_an_answer_with_too_few_outcomes_are_refused() {
        EvictionMessage full = new EvictionMessage("kv", Collections.nCopies(EvictionMessage.MOST_KEYS, KEY));
        ClientMessage overfull = full.encode().add(new Frame(KEY.toByteArray()));
        ClientMessage cut = new EvictionMessage("kv", List.of(KEY)).encode().add(new Frame(new byte[3]));

        assertThatThrownBy(() -> EvictionMessage.decode(overfull)).hasMessageContaining("but has 1025");
        assertThatThrownBy(() -> EvictionMessage.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> full.decodeAnswer(EvictionMessage.encodeAnswer(List.of(EvictionOutcome.DONE), false)))
                .hasMessageContaining("has 1 outcomes");
    }
}
