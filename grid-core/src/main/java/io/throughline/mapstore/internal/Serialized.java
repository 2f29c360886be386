package io.throughline.mapstore.internal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A key or a value of the format {@code any}, as Hazelcast has serialized it. The bytes are a partition hash, a type id and a payload.
 * The first two have four bytes each, in big-endian order. Nobody may change the array, which is shared and not copied.
 */
public final class Serialized {

    /** Where the type id begins. */
    public static final int TYPE_OFFSET = 4;

    /** Where the payload begins. */
    public static final int PAYLOAD_OFFSET = 8;

    public static final int COMPACT_TYPE = -55;

    private final byte[] bytes;

    /** @throws IllegalArgumentException if the bytes are too few to hold a hash and a type */
    public Serialized(byte[] bytes) {
        if (bytes.length < PAYLOAD_OFFSET) {
            throw new IllegalArgumentException(
                    "a serialized object has at least " + PAYLOAD_OFFSET + " bytes, and this has " + bytes.length);
        }
        this.bytes = bytes;
    }

    /** Returns an object without a partition hash. */
    public static Serialized of(int type, byte[] payload) {
        return new Serialized(ByteBuffer.allocate(PAYLOAD_OFFSET + payload.length)
                .putInt(0)
                .putInt(type)
                .put(payload)
                .array());
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Returns the hash that {@code PartitionAware} or a partitioning strategy has chosen, or 0 if the payload decides. */
    public int partitionHash() {
        return ByteBuffer.wrap(bytes).getInt(0);
    }

    public int type() {
        return ByteBuffer.wrap(bytes).getInt(TYPE_OFFSET);
    }

    /** Returns a copy of the bytes after the type id. */
    public byte[] payload() {
        return Arrays.copyOfRange(bytes, PAYLOAD_OFFSET, bytes.length);
    }

    /** Returns the id of the schema if this is a Compact object. Compact objects inside other objects are not found. */
    public OptionalLong compactSchema() {
        return type() == COMPACT_TYPE && bytes.length >= PAYLOAD_OFFSET + Long.BYTES
                ? OptionalLong.of(ByteBuffer.wrap(bytes).getLong(PAYLOAD_OFFSET))
                : OptionalLong.empty();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Serialized that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes.length + " serialized bytes of type " + type();
    }
}
