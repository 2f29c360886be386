package io.throughline.mapstore.row;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.internal.Serialized;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Keys of any type, stored as Hazelcast has serialized them. The row keeps the partition hash too, because nobody could compute it again
 * without the key's class.
 */
enum SerializedKeys implements KeyType {
    SHORT,
    SHORT_OR_LONG;

    /** An entry of a B-tree holds 2,704 bytes. Java serialization needs a few hundred for a key of several fields. */
    private static final int MAX_SHORT_BYTES = 2048;

    /** This is 64 KiB of content, and room for what serialization adds. */
    private static final int MAX_LONG_BYTES = 65 << 10;

    private record SerializedKey(Serialized toObject) implements Key {

        @Override
        public Object column() {
            return toObject.bytes();
        }

        @Override
        public String text() {
            return SerializedText.print(toObject);
        }

        @Override
        public int estimatedBytes() {
            return toObject.bytes().length;
        }

        @Override
        public int compareTo(Key other) {
            return Arrays.compareUnsigned(toObject.bytes(), (byte[]) other.column());
        }
    }

    @Override
    public boolean isSerialized() {
        return true;
    }

    @Override
    public Class<?> javaType() {
        return Serialized.class;
    }

    @Override
    public Key check(Object key) throws InvalidRowException {
        if (!(key instanceof Serialized serialized)) {
            throw new InvalidRowException(ErrorCode.KEY_TYPE, SerializedValues.notSerialized("key", key));
        }
        int bytes = serialized.bytes().length;
        if (bytes > (this == SHORT ? MAX_SHORT_BYTES : MAX_LONG_BYTES)) {
            throw new InvalidRowException(
                    ErrorCode.KEY_INVALID,
                    "the key has " + bytes + " bytes when it is serialized, and keys have at most "
                            + (this == SHORT
                                    ? MAX_SHORT_BYTES + ". A map with semantics: plain takes keys of up to "
                                            + MAX_LONG_BYTES + " bytes"
                                    : MAX_LONG_BYTES));
        }
        Key checked = keyOf(serialized);
        if (checked.isOnlyDigest()) {
            throw new InvalidRowException(
                    ErrorCode.KEY_INVALID,
                    "this is the digest of a long key, and the key itself is in the column long_key");
        }
        return checked;
    }

    private Key keyOf(Serialized key) {
        if (this == SHORT) {
            return new SerializedKey(key);
        }
        if (key.bytes().length > MAX_SHORT_BYTES) {
            return LongKey.of(key);
        }
        return LongKey.isDigest(key) ? LongKey.ofDigest(key) : new SerializedKey(key);
    }

    @Override
    public ColumnType column() {
        return ColumnType.BYTEA;
    }

    @Override
    public Key fromColumn(Object column) {
        return keyOf(new Serialized((byte[]) column));
    }

    @Override
    public String print(Object key) {
        return key instanceof Serialized serialized ? SerializedText.print(serialized) : KeyType.super.print(key);
    }

    @Override
    public Object parse(String text) {
        return SerializedText.parse(text);
    }

    @Override
    public int serializedType() {
        throw new UnsupportedOperationException("each key has a type of its own");
    }

    @Override
    public byte[] serialize(Object key) {
        return ((Serialized) key).payload();
    }

    @Override
    public Optional<Key> findColumn(String text) {
        try {
            return Optional.of(fromColumn(HexFormat.of().parseHex(text, "\\x".length(), text.length())));
        } catch (RuntimeException damaged) {
            return Optional.empty();
        }
    }
}
