package io.throughline.mapstore.row;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.internal.Serialized;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * Values of any type, stored as Hazelcast has serialized them. The column holds a version, the type id, the payload, and a CRC-32 of
 * these. Members never deserialize a value, so without the checksum they would hand damaged bytes to the application.
 */
enum SerializedValues implements ValueType {
    INSTANCE;

    private static final byte VERSION = 1;
    private static final int CHECKSUM_BYTES = Integer.BYTES;
    private static final int LEAST_BYTES = 1 + Integer.BYTES + CHECKSUM_BYTES;

    @Override
    public boolean isSerialized() {
        return true;
    }

    @Override
    public Class<?> javaType() {
        return Serialized.class;
    }

    @Override
    public int serializedType() {
        throw new UnsupportedOperationException("each value has a type of its own");
    }

    @Override
    public ColumnType column() {
        return ColumnType.BYTEA;
    }

    @Override
    public String declaredType() {
        return "serialized";
    }

    @Override
    public ColumnValue check(Object value, int maxBytes) throws InvalidRowException {
        if (!(value instanceof Serialized serialized)) {
            throw new InvalidRowException(ErrorCode.VALUE_TYPE, notSerialized("value", value));
        }
        ValueLimit.checked(serialized.bytes().length - Serialized.TYPE_OFFSET, maxBytes);
        byte[] column = toBytes(serialized);
        return new ColumnValue(column, column.length);
    }

    static String notSerialized(String part, Object object) {
        return "the " + part + " came as a " + object.getClass().getTypeName() + ", and " + part
                + "-format: any needs its serialized bytes. This member lacks the patch serialized-entries";
    }

    /** A value's partition hash means nothing, and is left out so that equal values have equal rows. */
    @Override
    public byte[] toBytes(Object value) {
        byte[] bytes = ((Serialized) value).bytes();
        int length = bytes.length - Serialized.TYPE_OFFSET;
        ByteBuffer column = ByteBuffer.allocate(1 + length + CHECKSUM_BYTES)
                .put(VERSION)
                .put(bytes, Serialized.TYPE_OFFSET, length);
        return column.putInt(checksum(column.array())).array();
    }

    @Override
    public Object fromColumn(Object stored) {
        byte[] column = (byte[]) stored;
        if (column.length < LEAST_BYTES
                || ByteBuffer.wrap(column).getInt(column.length - CHECKSUM_BYTES) != checksum(column)) {
            throw new DamagedValueException("the bytes in its row do not match their checksum");
        }
        if (column[0] != VERSION) {
            throw new DamagedValueException(
                    "its row has version " + column[0] + " of the format, and this release reads version " + VERSION);
        }
        int length = column.length - 1 - CHECKSUM_BYTES;
        byte[] bytes = new byte[Serialized.TYPE_OFFSET + length];
        System.arraycopy(column, 1, bytes, Serialized.TYPE_OFFSET, length);
        return new Serialized(bytes);
    }

    private static int checksum(byte[] column) {
        CRC32 crc = new CRC32();
        crc.update(column, 0, column.length - CHECKSUM_BYTES);
        return (int) crc.getValue();
    }

    @Override
    public Object fromBytes(byte[] bytes) {
        return fromColumn(bytes);
    }

    @Override
    public String print(Object value) {
        return SerializedText.print((Serialized) value);
    }

    @Override
    public Object parse(String text) {
        return SerializedText.parse(text);
    }
}
