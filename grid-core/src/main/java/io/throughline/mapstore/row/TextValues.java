package io.throughline.mapstore.row;

/** Values that are a {@code String}, stored as {@code text}. */
enum TextValues implements ValueType {
    INSTANCE;

    @Override
    public Class<?> javaType() {
        return String.class;
    }

    @Override
    public int serializedType() {
        return -11;
    }

    @Override
    public ColumnType column() {
        return ColumnType.TEXT;
    }

    @Override
    public ColumnValue check(Object value, int maxBytes) throws InvalidRowException {
        if (!(value instanceof String text)) {
            throw ValueLimit.wrongType(value, "String (value-format: text)");
        }
        return new ColumnValue(text, ValueLimit.textBytes(text, maxBytes));
    }

    @Override
    public Object fromColumn(Object column) {
        return column;
    }
}
