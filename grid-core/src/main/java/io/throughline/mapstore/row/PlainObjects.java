package io.throughline.mapstore.row;

import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.mapstore.internal.Serialized;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Converts between {@link Serialized} and the keys and values of all formats but {@code any}. It runs no deserializer. */
public final class PlainObjects {

    private static final List<KeyType> FIXED_SIZE = List.of(NumberKeys.LONG, NumberKeys.INTEGER, UuidKeys.INSTANCE);

    private PlainObjects() {}

    /** @param plain what a {@link KeyType} or a {@link ValueType} has parsed */
    public static Serialized serialize(Object plain) {
        if (plain instanceof Serialized serialized) {
            return serialized;
        }
        for (KeyType type : FIXED_SIZE) {
            if (type.javaType().isInstance(plain)) {
                return Serialized.of(type.serializedType(), type.serialize(plain));
            }
        }
        ValueType type = ValueType.ofValue(plain);
        byte[] content = type.toBytes(plain);
        return Serialized.of(
                type.serializedType(),
                ByteBuffer.allocate(Integer.BYTES + content.length)
                        .putInt(content.length)
                        .put(content)
                        .array());
    }

    /** Converts an object into the Java type of a format. Returns nothing if that would change it. */
    public static Optional<Object> withoutLoss(Serialized object, Class<?> wanted) {
        // Serializing it again shows whether a partition hash or malformed UTF-8 would be lost.
        return wanted == Serialized.class
                ? Optional.of(object)
                : deserialize(object)
                        .filter(plain ->
                                wanted.isInstance(plain) && serialize(plain).equals(object));
    }

    /** Returns nothing if the object has another type or is malformed. A partition hash is ignored. */
    public static Optional<Object> deserialize(Serialized object) {
        byte[] payload = object.payload();
        for (KeyType type : FIXED_SIZE) {
            if (type.serializedType() == object.type()) {
                // Hazelcast and PostgreSQL's COPY write these types in the same way.
                return Optional.of(type.column().fromCopy(Arrays.copyOf(payload, 2 * Long.BYTES)))
                        .filter(key -> Arrays.equals(type.serialize(key), payload));
            }
        }
        if (payload.length < Integer.BYTES || ByteBuffer.wrap(payload).getInt() != payload.length - Integer.BYTES) {
            return Optional.empty();
        }
        byte[] content = Arrays.copyOfRange(payload, Integer.BYTES, payload.length);
        if (object.type() == TextValues.INSTANCE.serializedType()) {
            return Optional.of(new String(content, StandardCharsets.UTF_8));
        }
        if (object.type() == JsonValues.INSTANCE.serializedType()) {
            return Optional.of(new HazelcastJsonValue(new String(content, StandardCharsets.UTF_8)));
        }
        return object.type() == BinaryValues.INSTANCE.serializedType() ? Optional.of(content) : Optional.empty();
    }
}
