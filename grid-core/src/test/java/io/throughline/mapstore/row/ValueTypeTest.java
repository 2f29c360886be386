package io.throughline.mapstore.row;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.config.ValueFormat;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueTypeTest {

    private static final int MAX = 1 << 20;

    private final ValueType text = ValueType.of(ValueFormat.TEXT);
    private final ValueType json = ValueType.of(ValueFormat.JSON);
    private final ValueType binary = ValueType.of(ValueFormat.BINARY);

    @Test
    void a_value_comes_back_as_it_was() throws InvalidRowException {
        assertThat(text.fromColumn(text.check("héllo", MAX).column())).isEqualTo("héllo");
        assertThat(text.fromColumn(text.check("", MAX).column())).isEqualTo("");
        HazelcastJsonValue document = new HazelcastJsonValue("{ \"b\": 1,  \"a\": [] }");
        assertThat(json.fromColumn(json.check(document, MAX).column())).isEqualTo(document);
        assertThat(binary.fromColumn(binary.check(new byte[] {0, -1}, MAX).column()))
                .isEqualTo(new byte[] {0, -1});
    }

    @ParameterizedTest
    @EnumSource(names = "ANY", mode = EnumSource.Mode.EXCLUDE)
    void every_form_of_a_value_leads_back_to_it(ValueFormat format) throws Exception {
        ValueType type = ValueType.of(format);
        Random random = new Random(38);
        for (int round = 0; round < 200; round++) {
            int[] letters = random.ints(random.nextInt(100), 0xA0, 0xD000).toArray();
            byte[] bytes = ('"' + new String(letters, 0, letters.length) + '"').getBytes(UTF_8);
            Object value = type.fromBytes(bytes);
            ColumnValue column = type.check(value, MAX);

            assertThat(value).isInstanceOf(type.javaType());
            assertThat(type.toBytes(value)).isEqualTo(bytes).hasSize(column.bytes());
            assertThat(type.parse(type.print(value))).isEqualTo(value);
            assertThat(type.fromColumn(column.column())).isEqualTo(value);
            assertThat(type.fromColumn(type.column().fromCopy(bytes))).isEqualTo(value);
        }
    }

    @ParameterizedTest
    @EnumSource(names = "ANY", mode = EnumSource.Mode.EXCLUDE)
    void the_serialized_type_is_the_one_that_hazelcast_gives(ValueFormat format) throws Exception {
        ValueType type = ValueType.of(format);

        Data data = new DefaultSerializationServiceBuilder().build().toData(type.fromBytes(new byte[] {'1'}));

        assertThat(type.serializedType()).isEqualTo(data.getType());
    }

    @Test
    void a_value_of_another_type_is_refused() {
        assertRefused(() -> text.check(1, MAX), ErrorCode.VALUE_TYPE, "java.lang.Integer");
        assertRefused(() -> json.check("{}", MAX), ErrorCode.VALUE_TYPE, "HazelcastJsonValue");
        assertRefused(() -> binary.check("x", MAX), ErrorCode.VALUE_TYPE, "byte[]");
    }

    @Test
    void a_value_may_have_max_bytes_and_not_one_more() throws InvalidRowException {
        assertThat(text.check("x".repeat(MAX), MAX).bytes()).isEqualTo(MAX);
        assertThat(binary.check(new byte[MAX], MAX).bytes()).isEqualTo(MAX);
        assertRefused(() -> text.check("x".repeat(MAX - 1) + "é", MAX), ErrorCode.VALUE_TOO_LARGE, "max-value-bytes");
        assertRefused(() -> binary.check(new byte[MAX + 1], MAX), ErrorCode.VALUE_TOO_LARGE, "1048577");
    }

    @Test
    void text_that_postgresql_would_change_is_refused() {
        assertRefused(() -> text.check("a\0", MAX), ErrorCode.VALUE_TEXT_INVALID, "NUL");
        assertRefused(() -> text.check("a\ud83d", MAX), ErrorCode.VALUE_TEXT_INVALID, "lone surrogate");
        assertRefused(
                () -> json.check(new HazelcastJsonValue("\"\ud83d\""), MAX), ErrorCode.VALUE_TEXT_INVALID, "surrogate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", "1", "\"x\"", "null", "true", " {\"a\": [1, 2e9, \"\\u0000\"]} ", "1e400"})
    void json_of_every_kind_is_a_value(String document) throws InvalidRowException {
        assertThat(json.check(new HazelcastJsonValue(document), MAX).column()).isEqualTo(document);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", " ", "{", "{]", "{\"a\":}", "{'a':1}", "{} {}", "NaN", "01", "{\"a\":1,}", "tru", "\"\n\""})
    void malformed_json_is_refused(String document) {
        assertRefused(
                () -> json.check(new HazelcastJsonValue(document), MAX), ErrorCode.VALUE_JSON_INVALID, "the value");
    }

    @Test
    void what_is_no_json_is_told_with_its_place_in_the_value_alone() {
        assertThatThrownBy(() -> json.check(new HazelcastJsonValue("{\"a\":\n [1}"), MAX))
                .hasMessage("the value is no JSON: Unexpected close marker '}': expected ']' (line 2, column 4)");
        assertThatThrownBy(() -> json.check(new HazelcastJsonValue("{\"a\":1"), MAX))
                .hasMessageNotContaining("Source");
    }

    @Test
    void deeply_nested_json_is_refused() {
        HazelcastJsonValue deep = new HazelcastJsonValue("[".repeat(100_000) + "]".repeat(100_000));
        assertRefused(() -> json.check(deep, MAX), ErrorCode.VALUE_JSON_INVALID, "nested deeper");
    }

    /** Jackson took 150 of them for an attack on its table of names, and the value was refused as nested too deep. */
    @Test
    void a_thousand_names_of_one_hash_are_names() throws InvalidRowException {
        StringBuilder document = new StringBuilder("{");
        for (int name = 0; name < 1024; name++) {
            document.append(name == 0 ? "\"" : ",\"");
            for (int bit = 0; bit < 10; bit++) {
                document.append((name >> bit & 1) == 0 ? "Ab" : "BA");
            }
            document.append("\":1");
        }
        document.append("}");

        assertThat(json.check(new HazelcastJsonValue(document.toString()), MAX).column())
                .isEqualTo(document.toString());
    }

    private static void assertRefused(ThrowingCallable call, ErrorCode code, String words) {
        assertThatThrownBy(call).isInstanceOfSatisfying(InvalidRowException.class, refused -> {
            assertThat(refused.code()).isEqualTo(code);
            assertThat(refused.fault()).contains(words);
        });
    }
}
