package io.throughline.mapstore.row;

import java.util.Base64;

/** Values that are a {@code byte[]}, stored as {@code bytea} and printed in Base64. */
enum BinaryValues implements ValueType {
    INSTANCE;

    @Override
    public Class<?> javaType() {
        return byte[].class;
    }

    @Override
    public int serializedType() {
        return -12;
    }

    @Override
    public ColumnType column() {
        return ColumnType.BYTEA;
    }

    @Override
    public ColumnValue check(Object value, int maxBytes) throws InvalidRowException {
        if (!(value instanceof byte[] bytes)) {
            throw ValueLimit.wrongType(value, "byte[] (value-format: binary)");
        }
        return new ColumnValue(bytes, ValueLimit.checked(bytes.length, maxBytes));
    }

    @Override
    public Object fromColumn(Object column) {
        return column;
    }

    @Override
    public String print(Object value) {
        return Base64.getEncoder().encodeToString((byte[]) value);
    }

    @Override
    public Object parse(String text) {
        try {
            // base64, openssl, PostgreSQL's encode() and mail programs all break Base64 into lines.
            return Base64.getDecoder().decode(text.replaceAll("[\\s\u00A0]+", ""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the value is not Base64: " + e.getMessage(), e);
        }
    }

    @Override
    public byte[] toBytes(Object value) {
        return (byte[]) value;
    }

    @Override
    public Object fromBytes(byte[] bytes) {
        return bytes;
    }
}
