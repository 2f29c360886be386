package io.throughline.mapstore.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import io.throughline.mapstore.config.KeyFormat;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class KeyTypeTest {

    private static final SerializationService HAZELCAST = new DefaultSerializationServiceBuilder().build();
    private static final int HEADER_BYTES = 8;

    private final Random random = new Random(39);

    private Object anyKey(KeyFormat format) {
        long number = random.nextLong() >> random.nextInt(Long.SIZE);
        return switch (format) {
            case TEXT -> "é" + number;
            case LONG -> Long.valueOf(number);
            case INTEGER -> Integer.valueOf((int) number);
            case UUID -> new UUID(number, random.nextLong());
            case ANY -> throw new AssertionError("SerializedTypesTest has these");
        };
    }

    @ParameterizedTest
    @EnumSource(names = "ANY", mode = EnumSource.Mode.EXCLUDE)
    void every_form_of_a_key_leads_back_to_it_and_hazelcast_serializes_it_alike(KeyFormat format) throws Exception {
        KeyType type = KeyType.of(format);
        for (int round = 0; round < 2_000; round++) {
            Object given = anyKey(format);
            Key key = type.check(given);
            Data data = HAZELCAST.toData(given);

            assertThat(key.toObject()).isEqualTo(given);
            assertThat(key.text()).isEqualTo(type.print(given));
            assertThat(type.find(key.text())).contains(key);
            assertThat(type.fromColumn(key.column())).isEqualTo(key);
            assertThat(type.serializedType()).isEqualTo(data.getType());
            assertThat(type.serialize(given))
                    .isEqualTo(Arrays.copyOfRange(data.toByteArray(), HEADER_BYTES, data.totalSize()));
        }
    }

    @ParameterizedTest
    @EnumSource(names = "ANY", mode = EnumSource.Mode.EXCLUDE)
    void any_text_is_a_key_or_is_refused_by_name(KeyFormat format) {
        KeyType type = KeyType.of(format);
        String alphabet = "0000123456789abcF--+{}., e\u00A0\u0663\0";
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(random.nextBoolean() ? 5 : 40), 0, alphabet.length())
                    .forEach(index -> text.append(alphabet.charAt(index)));
            Object key;
            try {
                key = type.parse(text.toString());
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageStartingWith("the key '").hasMessageContaining("key-format");
                continue;
            }
            assertThat(type.parse(type.print(key))).isEqualTo(key).isInstanceOf(type.javaType());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LONG    | ' +007 '                               | 7
            LONG    | -9223372036854775808                   | -9223372036854775808
            INTEGER | 2147483647                             | 2147483647
            UUID    | {0F8FAD5B-D9CB-469F-A165-70867728950E} | 0f8fad5b-d9cb-469f-a165-70867728950e
            UUID    | 0f8fad5bd9cb469fa16570867728950e       | 0f8fad5b-d9cb-469f-a165-70867728950e
            """)
    void a_key_may_be_spelled_as_other_programs_write_it(KeyFormat format, String text, String printed) {
        assertThat(KeyType.of(format).parse(text)).hasToString(printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LONG    | 1.000               | is not a whole number
            LONG    | 1,000               | is not a whole number
            LONG    | 1.23457E+11         | is not a whole number
            LONG    | ''                  | is not a whole number
            LONG    | 9223372036854775808 | does not fit into 64 bits
            INTEGER | -2147483649         | does not fit into 32 bits
            UUID    | 1-2-3-4-5           | is not a UUID
            """)
    void a_text_that_could_be_misread_is_refused(KeyFormat format, String text, String cause) {
        assertThatThrownBy(() -> KeyType.of(format).parse(text))
                .hasMessageContaining("the key '" + text + "' " + cause);
    }

    @Test
    void a_number_of_another_width_is_refused_with_the_way_out() {
        assertThatThrownBy(() -> KeyType.of(KeyFormat.LONG).check(5))
                .hasMessage(
                        "the key is a java.lang.Integer, and keys are Long (key-format: long). A map with key-format:"
                                + " integer takes such keys. A Python client needs default_int_type=IntType.LONG");
    }
}
