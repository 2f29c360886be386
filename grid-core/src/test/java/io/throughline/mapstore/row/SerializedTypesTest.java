package io.throughline.mapstore.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.internal.util.HashUtil;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SerializedTypesTest {

    private static final SerializationService HAZELCAST = new DefaultSerializationServiceBuilder().build();
    private static final KeyType KEYS = KeyType.of(KeyFormat.ANY);
    private static final ValueType VALUES = ValueType.of(ValueFormat.ANY);
    private static final List<String> PIECES =
            List.of("text:", "long:", "integer:", "uuid:", "json:", "bytes:", "17", "-", " ", "\0", "é", "😀", "AAAA");

    private final Random random = new Random(39);

    private static Serialized serialized(Object object) {
        return Serialization.fromHazelcast(HAZELCAST.<Data>toData(object));
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(4), 0, PIECES.size()).forEach(piece -> text.append(PIECES.get(piece)));
        return text.toString();
    }

    /** Well-formed objects, and the same with a changed byte or length. */
    private Serialized anyObject() {
        List<Object> objects = List.of(
                text(),
                new HazelcastJsonValue(text()),
                random.nextLong(),
                random.nextInt(),
                new UUID(random.nextLong(), random.nextLong()),
                random.nextDouble());
        byte[] bytes = serialized(objects.get(random.nextInt(objects.size()))).bytes();
        if (random.nextInt(4) == 0) {
            bytes = Arrays.copyOf(bytes, Serialized.PAYLOAD_OFFSET + random.nextInt(bytes.length));
        }
        if (random.nextInt(4) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return new Serialized(bytes);
    }

    @Test
    void common_types_are_printed_readably() {
        assertThat(List.of("a b", "", "long:17", 17L, -17, new UUID(0, 1), new HazelcastJsonValue("[]"), true))
                .map(object -> KEYS.print(serialized(object)))
                .containsExactly(
                        "a b",
                        "text:",
                        "text:long:17",
                        "long:17",
                        "integer:-17",
                        "uuid:00000000-0000-0000-0000-000000000001",
                        "json:[]",
                        "bytes:AAAAAP////wB");
    }

    @Test
    void every_form_of_a_key_leads_back_to_it_and_to_the_partition_that_hazelcast_chooses() throws Exception {
        for (int round = 0; round < 5_000; round++) {
            Serialized given = anyObject();
            Key key = KEYS.check(given);

            assertThat(KEYS.find(key.text())).contains(key);
            assertThat(KEYS.fromColumn(key.column()).toObject()).isEqualTo(given);
            assertThat(KeyPartition.of(KEYS, given, 271))
                    .isEqualTo(
                            HashUtil.hashToIndex(((Data) Serialization.forHazelcast(given)).getPartitionHash(), 271));
        }
    }

    @Test
    void a_value_comes_back_from_its_column_and_any_changed_bit_is_noticed() throws Exception {
        for (int round = 0; round < 2_000; round++) {
            Serialized given = anyObject();
            byte[] column = (byte[]) VALUES.check(given, 1000).column();

            assertThat(VALUES.fromColumn(column)).isEqualTo(Serialized.of(given.type(), given.payload()));
            byte[] cut = Arrays.copyOf(column, random.nextInt(column.length));
            column[random.nextInt(column.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            assertThatThrownBy(() -> VALUES.fromColumn(column)).isInstanceOf(DamagedValueException.class);
            assertThatThrownBy(() -> VALUES.fromColumn(cut)).isInstanceOf(DamagedValueException.class);
        }
    }

    @Test
    void any_text_is_parsed_or_refused_with_a_reason() {
        for (int round = 0; round < 5_000; round++) {
            try {
                Object parsed = KEYS.parse(text());
                assertThat(KEYS.parse(KEYS.print(parsed))).isEqualTo(parsed);
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageMatching("(?s).*(what follows|at least 8 bytes).*");
            }
        }
    }

    @Test
    void a_cut_envelope_and_one_of_the_first_version_are_refused() {
        Attempt attempt = new Attempt(5, 6);
        byte[] whole = serialized(new AttemptEnvelope(attempt, serialized(17L))).bytes();

        for (int length = Serialized.PAYLOAD_OFFSET; length < whole.length; length++) {
            Serialized cut = new Serialized(Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> AttemptEnvelope.open(cut)).isInstanceOf(HazelcastSerializationException.class);
        }
        assertThatThrownBy(() -> AttemptEnvelope.open(serialized(new AttemptEnvelope(attempt, "long enough"))))
                .hasMessageContaining("[REFUSED ENVELOPE_INVALID]");
    }

    /** The Python client's tests read the same file. It also fixes the stored format. */
    @Test
    void partitions_columns_and_envelopes_are_those_of_the_vectors() throws IOException {
        HexFormat hex = HexFormat.of();
        JsonNode vectors = new ObjectMapper()
                .readTree(Path.of("../clients/vectors/serialized.json").toFile());
        assertThat(vectors).isNotEmpty();
        for (JsonNode vector : vectors) {
            Serialized object = new Serialized(hex.parseHex(vector.get("bytes").textValue()));
            AttemptEnvelope envelope = new AttemptEnvelope(
                    new Attempt(
                            vector.get("deadline").longValue(), vector.get("id").longValue()),
                    object);

            vector.get("partitions")
                    .properties()
                    .forEach(count -> assertThat(KeyPartition.of(KEYS, object, Integer.parseInt(count.getKey())))
                            .isEqualTo(count.getValue().intValue()));
            assertThat(hex.formatHex(VALUES.toBytes(object)))
                    .isEqualTo(vector.get("column").textValue());
            assertThat(hex.formatHex(serialized(envelope).payload()))
                    .isEqualTo(vector.get("envelope").textValue());
            assertThat(AttemptEnvelope.open(serialized(envelope))).isEqualTo(envelope);
        }
    }

    @Test
    void a_key_of_any_length_equals_what_its_column_holds_and_no_other_key() throws Exception {
        KeyType keys = KeyType.withLongKeys(KeyFormat.ANY);
        for (int round = 0; round < 300; round++) {
            byte[] payload = new byte[random.nextBoolean() ? random.nextInt(2035, 2045) : random.nextInt(1, 65_537)];
            random.nextBytes(payload);
            Serialized given = Serialized.of(-12, payload);
            payload[random.nextInt(payload.length)]++;
            Key key = keys.check(given);
            Key read = keys.fromColumn(key.column());

            assertThat(read)
                    .isEqualTo(key)
                    .hasSameHashCodeAs(key)
                    .isEqualByComparingTo(key)
                    .isNotEqualTo(keys.check(Serialized.of(-12, payload)));
            assertThat(read.estimatedBytes()).isEqualTo(given.bytes().length);
            assertThat(keys.find(key.text()).map(Key::toObject)).contains(given);
            // A cache's keys keep their columns when its table becomes plain, and nobody can use a digest as a key.
            assertThat(read.isOnlyDigest())
                    .isEqualTo(KEYS.find(key.text()).isEmpty())
                    .isEqualTo(keys.find(read.text()).isEmpty());
        }
    }
}
