package io.throughline.mapstore.row;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/**
 * Keys that are a {@code Long} or an {@code Integer}. A map takes only one width, because Hazelcast treats the same number in two widths
 * as two keys in different partitions. Both would otherwise cache the same row.
 */
enum NumberKeys implements KeyType {
    LONG(ColumnType.BIGINT, -8, Long.SIZE),
    INTEGER(ColumnType.INTEGER, -7, Integer.SIZE);

    /** The length is limited, because parsing a long number takes quadratic time. */
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[+-]?[0-9]{1,100}");

    private final ColumnType column;
    private final int serializedType;
    private final int bits;

    NumberKeys(ColumnType column, int serializedType, int bits) {
        this.column = column;
        this.serializedType = serializedType;
        this.bits = bits;
    }

    @Override
    public Key check(Object key) throws InvalidRowException {
        if (!javaType().isInstance(key)) {
            String python = key instanceof Number
                    ? ". A Python client needs default_int_type=IntType." + (this == LONG ? "LONG" : "INT")
                    : "";
            throw KeyFaults.wrongType(key, this, python);
        }
        return fromColumn(key);
    }

    @Override
    public ColumnType column() {
        return column;
    }

    @Override
    public Key fromColumn(Object column) {
        return this == LONG ? new PlainKey<>((Long) column) : new PlainKey<>((Integer) column);
    }

    /** Separators are refused, because {@code 1.000} is one in some countries and a thousand in others. */
    @Override
    public Object parse(String text) {
        String digits = KeyFaults.strip(text);
        if (!WHOLE_NUMBER.matcher(digits).matches()) {
            throw KeyFaults.unparsable(text, this, "is not a whole number without separators, decimals or exponent");
        }
        BigInteger number = new BigInteger(digits);
        if (number.bitLength() >= bits) {
            throw KeyFaults.unparsable(text, this, "does not fit into " + bits + " bits");
        }
        return this == LONG ? (Object) number.longValue() : (Object) number.intValue();
    }

    @Override
    public int serializedType() {
        return serializedType;
    }

    @Override
    public byte[] serialize(Object key) {
        ByteBuffer bytes = ByteBuffer.allocate(bits / Byte.SIZE);
        return (this == LONG ? bytes.putLong((Long) key) : bytes.putInt((Integer) key)).array();
    }
}
