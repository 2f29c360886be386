package io.throughline.mapstore.row;

import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.internal.Serialized;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * One {@code value-format}: how its values are checked, stored, printed and parsed. Implementations are stateless and thread-safe. The
 * default methods suit a format whose values are text.
 */
public interface ValueType {

    static ValueType of(ValueFormat format) {
        return switch (format) {
            case TEXT -> TextValues.INSTANCE;
            case JSON -> JsonValues.INSTANCE;
            case BINARY -> BinaryValues.INSTANCE;
            case ANY -> SerializedValues.INSTANCE;
        };
    }

    /** Returns the type that can print a value in memory, which {@code putTransient} may have left there in any type. */
    static ValueType ofValue(Object value) {
        return Arrays.stream(ValueFormat.values())
                .map(ValueType::of)
                .filter(type -> type.javaType().isInstance(value))
                .findFirst()
                .orElse(TextValues.INSTANCE);
    }

    /** Tells whether values come and go as {@link Serialized}, whatever their class is in the application. */
    default boolean isSerialized() {
        return false;
    }

    /** Returns the class of the values that applications put and get. */
    Class<?> javaType();

    /** Returns the id that Hazelcast's binary protocol gives to such values. Serialized values have no common one. */
    int serializedType();

    ColumnType column();

    /** Returns the type with which the column is declared. It may be a domain over the {@link #column} type. */
    default String declaredType() {
        return column().sqlName();
    }

    /** @throws InvalidRowException if the value has another type, is too large, or is malformed */
    ColumnValue check(Object value, int maxBytes) throws InvalidRowException;

    /**
     * Converts what the driver has read from the value's column.
     *
     * @throws DamagedValueException if the format can tell that it has not written these bytes
     */
    Object fromColumn(Object column);

    /** Returns the value's text for commands and files. */
    default String print(Object value) {
        return value.toString();
    }

    /**
     * Reverses {@link #print}. The result is not checked yet.
     *
     * @throws IllegalArgumentException if the text is no value of this type
     */
    default Object parse(String text) {
        return fromColumn(text);
    }

    /** Tells whether the printed value is a JSON document, which can be embedded in other JSON without quotes. */
    default boolean isJson() {
        return false;
    }

    /** Returns the bytes that the value's column holds. */
    default byte[] toBytes(Object value) {
        return print(value).getBytes(StandardCharsets.UTF_8);
    }

    /** Reverses {@link #toBytes}. */
    default Object fromBytes(byte[] bytes) throws CharacterCodingException {
        return parse(StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString());
    }
}
