package io.throughline.torture.format;

import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.torture.history.MapName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Turns the columns of a row back into the history's texts. It uses neither the product's code nor Hazelcast's for that, so a fault in
 * them can't hide itself. A column that can't be decoded becomes a text that no client wrote, which the checker then reports.
 * Thread-safe.
 */
public record RowDecoder(Formats formats, KeyTable keys) {

    // The type ids of Hazelcast's binary protocol.
    private static final int LONG = -8;
    private static final int STRING = -11;
    private static final int UUID_TYPE = -21;
    private static final int COMPACT = -55;
    private static final int JAVA = -100;

    private static final byte ROW_VERSION = 1;
    private static final ObjectInputFilter OWN_CLASSES =
            ObjectInputFilter.Config.createFilter("io.throughline.torture.format.*;!*");

    /** Returns the decoder for the rows of this map. */
    public RowDecoder of(MapName map) {
        return map == MapName.ORDERS ? new RowDecoder(new Formats(KeyFormat.LONG, ValueFormat.JSON), keys) : this;
    }

    /** @param column as JDBC returns it */
    public String name(Object column) {
        if (formats.keys() != KeyFormat.ANY) {
            return keys.name(KeyTexts.text(column));
        }
        byte[] bytes = (byte[]) column;
        try {
            ByteBuffer key = ByteBuffer.wrap(bytes);
            boolean hasPartitionHash = key.getInt() != 0;
            String text = keyText(key);
            if (hasPartitionHash != (text.startsWith("aware:") || text.contains("@"))) {
                throw new IOException("the partition hash was lost or added");
            }
            return keys.name(text);
        } catch (IOException | BufferUnderflowException e) {
            return undecodable(bytes, e);
        }
    }

    private static String keyText(ByteBuffer key) throws IOException {
        int type = key.getInt();
        return switch (type) {
            case STRING -> string(key);
            case LONG -> KeyTexts.text(key.getLong());
            case UUID_TYPE -> KeyTexts.text(new UUID(key.getLong(), key.getLong()));
            case COMPACT -> {
                key.getLong(); // the schema's id
                yield "compact:" + onlyField(key);
            }
            case JAVA -> KeyTexts.text(javaObject(key));
            default -> throw new IOException("no key has the type " + type);
        };
    }

    /**
     * @param column the column's bytes, which for text and JSON are UTF-8; null for a tombstone
     * @param isStored tells whether a shard has the Compact schema with this id
     */
    public @Nullable String value(byte @Nullable [] column, LongPredicate isStored) {
        if (column == null) {
            return null;
        }
        return switch (formats.values()) {
            case TEXT, BINARY -> new String(column, StandardCharsets.UTF_8);
            case JSON -> ValueTexts.text(new HazelcastJsonValue(new String(column, StandardCharsets.UTF_8)));
            case ANY -> {
                try {
                    yield valueText(checked(column), isStored);
                } catch (IOException | BufferUnderflowException e) {
                    yield undecodable(column, e);
                }
            }
        };
    }

    /** Returns what stands between the version and the checksum. */
    private static ByteBuffer checked(byte[] column) throws IOException {
        int end = column.length - Integer.BYTES;
        if (end < 1 || column[0] != ROW_VERSION) {
            throw new IOException("it is too short or has another version");
        }
        CRC32 checksum = new CRC32();
        checksum.update(column, 0, end);
        if ((int) checksum.getValue() != ByteBuffer.wrap(column).getInt(end)) {
            throw new IOException("the checksum is wrong");
        }
        return ByteBuffer.wrap(column, 1, end - 1);
    }

    private static @Nullable String valueText(ByteBuffer value, LongPredicate isStored) throws IOException {
        int type = value.getInt();
        return switch (type) {
            case STRING -> string(value);
            case COMPACT -> {
                long schema = value.getLong();
                if (!isStored.test(schema)) {
                    throw new IOException("the schema " + schema + " is not stored");
                }
                yield onlyField(value);
            }
            case JAVA -> ValueTexts.text(javaObject(value));
            default -> throw new IOException("no value has the type " + type);
        };
    }

    /** After its schema's id, a Compact object has the length of its fields, the fields, and their offsets. */
    private static String onlyField(ByteBuffer compact) throws IOException {
        compact.getInt();
        return string(compact);
    }

    private static String string(ByteBuffer bytes) throws IOException {
        int length = bytes.getInt();
        if (length < 0 || length > bytes.remaining()) {
            throw new IOException("a string has the length " + length);
        }
        return new String(take(bytes, length), StandardCharsets.UTF_8);
    }

    private static byte[] take(ByteBuffer bytes, int length) {
        byte[] taken = new byte[length];
        bytes.get(taken);
        return taken;
    }

    private static Object javaObject(ByteBuffer bytes) throws IOException {
        try (ObjectInputStream objects =
                new ObjectInputStream(new ByteArrayInputStream(take(bytes, bytes.remaining())))) {
            objects.setObjectInputFilter(OWN_CLASSES);
            return objects.readObject();
        } catch (ClassNotFoundException e) {
            throw new IOException("the class is unknown", e);
        }
    }

    private static String undecodable(byte[] column, Exception cause) {
        return "undecodable " + HexFormat.of().formatHex(column) + " (" + cause + ")";
    }
}
