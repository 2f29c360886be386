package io.throughline.mapstore.table;

import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.ObjectDescription;
import io.throughline.mapstore.row.ValueType;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The length and hash of a value in memory or in a row. Audits compare these instead of moving the values.
 *
 * @param bytes −1 where there is no value: no entry, no row, or a tombstone
 * @param md5 in hexadecimal, as PostgreSQL's md5() gives it; empty where there is no value
 * @param beginning the value's first characters, bytes in Base64; empty unless they were asked for
 */
public record HeldValue(int bytes, String md5, String beginning) {

    public static final HeldValue NONE = new HeldValue(-1, "", "");

    /** Characters of a value that are shown. */
    public static final int SHOWN = 60;

    private static final int SHOWN_OF_HASH = 8;

    /** Describes a value in a member's memory. */
    public static HeldValue of(Object value, boolean withBeginning) {
        ValueType type = ValueType.ofValue(value);
        byte[] bytes = type.toBytes(value);
        if (withBeginning && value instanceof Serialized object) {
            return new HeldValue(bytes.length, md5(bytes), ObjectDescription.beginning(object, SHOWN));
        }
        String shown = withBeginning ? type.print(value) : "";
        return new HeldValue(bytes.length, md5(bytes), shown.substring(0, Math.min(SHOWN, shown.length())));
    }

    private static String md5(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
    }

    public boolean present() {
        return bytes >= 0;
    }

    public boolean sameAs(HeldValue other) {
        return md5.equals(other.md5);
    }

    @Override
    public String toString() {
        return present()
                ? bytes + " bytes (" + md5.substring(0, SHOWN_OF_HASH) + ")"
                        + (beginning.isEmpty() ? "" : " '" + beginning + "'")
                : "nothing";
    }
}
