package io.throughline.mapstore.row;

import io.throughline.mapstore.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Keys that are a {@code String} of 1 to {@value #MAX_BYTES} bytes of UTF-8. A page of a B-tree always has room for that. */
enum TextKeys implements KeyType {
    INSTANCE;

    private static final int MAX_BYTES = 512;

    @Override
    public Key check(Object key) throws InvalidRowException {
        if (!(key instanceof String text)) {
            throw KeyFaults.wrongType(key, this, "");
        }
        String fault = RowText.fault(text);
        if (!fault.isEmpty()) {
            throw new InvalidRowException(ErrorCode.KEY_INVALID, "the key " + fault);
        }
        int bytes = RowText.utf8Bytes(text);
        if (bytes == 0 || bytes > MAX_BYTES) {
            throw new InvalidRowException(
                    ErrorCode.KEY_INVALID, "the key has " + bytes + " bytes of UTF-8, and keys have 1 to " + MAX_BYTES);
        }
        return new PlainKey<>(text);
    }

    @Override
    public ColumnType column() {
        return ColumnType.TEXT;
    }

    @Override
    public Key fromColumn(Object column) {
        return new PlainKey<>((String) column);
    }

    @Override
    public Object parse(String text) {
        return text;
    }

    @Override
    public int serializedType() {
        return TextValues.INSTANCE.serializedType();
    }

    @Override
    public byte[] serialize(Object key) {
        byte[] utf8 = ((String) key).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + utf8.length)
                .putInt(utf8.length)
                .put(utf8)
                .array();
    }
}
