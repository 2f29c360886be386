package io.throughline.mapstore.row;

/** A key that is the same object in Hazelcast and in the driver. */
record PlainKey<T extends Comparable<T>>(T column) implements Key {

    private static final int BYTES_OF_A_UUID = 16;

    @Override
    public Object toObject() {
        return column;
    }

    @Override
    public String text() {
        return column.toString();
    }

    @Override
    public int estimatedBytes() {
        return column instanceof String text ? text.length() : BYTES_OF_A_UUID;
    }

    // Only the keys of one table are compared, and they have the same type.
    @SuppressWarnings("unchecked")
    @Override
    public int compareTo(Key other) {
        return column.compareTo((T) other.column());
    }
}
