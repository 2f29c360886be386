package io.throughline.mapstore.row;

import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keys that are a {@code UUID}. */
enum UuidKeys implements KeyType {
    INSTANCE;

    /** Braces are how Windows writes it. {@code UUID.fromString} alone would also accept groups that lack digits. */
    private static final Pattern UUID_TEXT = Pattern.compile(
            "\\{?(\\p{XDigit}{8})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{12})}?");

    @Override
    public Key check(Object key) throws InvalidRowException {
        if (!(key instanceof UUID)) {
            throw KeyFaults.wrongType(key, this, "");
        }
        return fromColumn(key);
    }

    @Override
    public ColumnType column() {
        return ColumnType.UUID;
    }

    @Override
    public Key fromColumn(Object column) {
        return new PlainKey<>((UUID) column);
    }

    @Override
    public Object parse(String text) {
        Matcher groups = UUID_TEXT.matcher(KeyFaults.strip(text));
        if (!groups.matches()) {
            throw KeyFaults.unparsable(text, this, "is not a UUID of 32 hexadecimal digits");
        }
        return UUID.fromString(groups.replaceFirst("$1-$2-$3-$4-$5"));
    }

    @Override
    public int serializedType() {
        return -21;
    }

    @Override
    public byte[] serialize(Object key) {
        UUID uuid = (UUID) key;
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits())
                .array();
    }
}
