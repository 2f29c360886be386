package io.throughline.bench.load.format;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;

/**
 * A {@link TextObject} as it stands in a row. The proof must not depend on the code that it checks, so the bytes are spelled out here.
 * Stateless.
 */
public final class TextObjectColumn {

    /** The most bytes that count towards {@code max-value-bytes} beside the text: type id, schema id, two lengths and an offset. */
    static final int EXTRA_BYTES = 24;

    private static final byte ROW_VERSION = 1;
    private static final int COMPACT_TYPE = -55;

    /** Hazelcast's fingerprint of the type's name and its field. */
    private static final long SCHEMA_ID = -7852800272363698579L;

    private static final int TEXT_START = 21;

    private TextObjectColumn() {}

    public static byte[] of(String text) {
        int fieldsLength = Integer.BYTES + text.length();
        // Compact ends with the offset of each field, which is 0 here, in as few bytes as the length of the fields
        // allows.
        int offsetBytes = fieldsLength < 0xFF ? Byte.BYTES : fieldsLength < 0xFFFF ? Short.BYTES : Integer.BYTES;
        int end = TEXT_START + text.length() + offsetBytes;
        ByteBuffer column = ByteBuffer.allocate(end + Integer.BYTES)
                .put(ROW_VERSION)
                .putInt(COMPACT_TYPE)
                .putLong(SCHEMA_ID)
                .putInt(fieldsLength)
                .putInt(text.length())
                .put(text.getBytes(StandardCharsets.ISO_8859_1));
        CRC32 checksum = new CRC32();
        checksum.update(column.array(), 0, end);
        return column.putInt(end, (int) checksum.getValue()).array();
    }

    /** Returns an empty text, which no run writes, unless every byte of the column is right. */
    static String text(byte[] column) {
        int length = column.length < TEXT_START ? -1 : ByteBuffer.wrap(column).getInt(TEXT_START - Integer.BYTES);
        if (length < 0 || length > column.length - TEXT_START) {
            return "";
        }
        String text = new String(column, TEXT_START, length, StandardCharsets.ISO_8859_1);
        return Arrays.equals(of(text), column) ? text : "";
    }
}
