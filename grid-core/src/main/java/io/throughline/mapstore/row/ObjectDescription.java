package io.throughline.mapstore.row;

import static java.util.Map.entry;

import io.throughline.mapstore.internal.Serialized;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** Tells a person what a serialized object is. It reads only the first bytes of an application's object, and loads no class. */
public final class ObjectDescription {

    private static final int BOOLEAN = -4;
    private static final int SHORT = -6;
    private static final int FLOAT = -9;
    private static final int DOUBLE = -10;
    private static final int JAVA_SERIALIZATION = -100;

    /** The type ids are those of Hazelcast's {@code SerializationConstants}, which all clients share. */
    private static final Map<Integer, String> KINDS = Map.ofEntries(
            entry(-1, "a Portable object"),
            entry(-2, "a DataSerializable object"),
            entry(-7, "an Integer"),
            entry(-8, "a Long"),
            entry(-11, "a string"),
            entry(-12, "a byte array"),
            entry(-20, "an array of strings"),
            entry(-21, "a UUID"),
            entry(-25, "a Date"),
            entry(-26, "a BigInteger"),
            entry(-27, "a BigDecimal"),
            entry(-28, "an array of objects"),
            entry(-29, "an ArrayList"),
            entry(-30, "a LinkedList"),
            entry(-32, "a HashMap"),
            entry(-35, "a LinkedHashMap"),
            entry(-36, "a TreeMap"),
            entry(-37, "a HashSet"),
            entry(-38, "a TreeSet"),
            entry(-39, "a LinkedHashSet"),
            entry(-51, "a LocalDate"),
            entry(-52, "a LocalTime"),
            entry(-53, "a LocalDateTime"),
            entry(-54, "an OffsetDateTime"),
            entry(-55, "a Compact object"),
            entry(JAVA_SERIALIZATION, "a Java-serialized object"),
            entry(-101, "an Externalizable object"),
            entry(-110, "a .NET object"),
            entry(-120, "a Python pickle"),
            entry(-130, "a JSON document"),
            entry(-140, "a Go gob"));

    /** Java serialization writes its magic number, its version, TC_OBJECT and TC_CLASSDESC before the name of an ordinary class. */
    private static final ByteBuffer BEFORE_CLASS_NAME = ByteBuffer.wrap(
                    new byte[] {(byte) 0xAC, (byte) 0xED, 0, 5, 0x73, 0x72})
            .asReadOnlyBuffer();

    private ObjectDescription() {}

    /** Returns the beginning of the printed form if a person can read that, as in {@code long:17}, or else the kind in parentheses. */
    public static String beginning(Serialized object, int characters) {
        return readable(object)
                .map(text -> text.codePointCount(0, text.length()) <= characters
                        ? text
                        : text.substring(0, text.offsetByCodePoints(0, characters)))
                .orElseGet(() -> "(" + kind(object) + ")");
    }

    /**
     * Returns the {@link #beginning} of the value in a row.
     *
     * @param head the first bytes of the column
     * @param whole whether these are all its bytes. Otherwise the checksum cannot be verified
     */
    public static String ofColumn(byte[] head, boolean whole, int characters) {
        try {
            return beginning(
                    whole ? (Serialized) SerializedValues.INSTANCE.fromColumn(head) : cutOff(head), characters);
        } catch (DamagedValueException e) {
            return "(damaged: " + e.getMessage() + ")";
        }
    }

    /** A string or a document becomes a shorter one, so that it can be printed. */
    private static Serialized cutOff(byte[] head) {
        ByteBuffer column = ByteBuffer.wrap(head).position(1);
        int type = column.getInt();
        if (type == TextValues.INSTANCE.serializedType() || type == JsonValues.INSTANCE.serializedType()) {
            CharSequence text = StandardCharsets.UTF_8.decode(column.position(column.position() + Integer.BYTES));
            return Serialized.of(type, TextKeys.INSTANCE.serialize(text.toString()));
        }
        return Serialized.of(type, Arrays.copyOfRange(head, column.position(), head.length));
    }

    /** Returns the printed form, unless that is Base64. */
    public static Optional<String> readable(Serialized object) {
        return Optional.of(SerializedText.print(object)).filter(text -> !text.startsWith("bytes:"));
    }

    /** Returns a phrase such as "a Python pickle" or "the Double 1.5". */
    public static String kind(Serialized object) {
        ByteBuffer bytes = ByteBuffer.wrap(object.bytes()).position(Serialized.TYPE_OFFSET);
        int type = bytes.getInt();
        try {
            return switch (type) {
                case BOOLEAN -> "the Boolean " + (bytes.get() != 0);
                case SHORT -> "the Short " + bytes.getShort();
                case FLOAT -> "the Float " + bytes.getFloat();
                case DOUBLE -> "the Double " + bytes.getDouble();
                case JAVA_SERIALIZATION ->
                    className(bytes).map(name -> "a Java-serialized " + name).orElseGet(() -> kind(type));
                default -> kind(type);
            };
        } catch (BufferUnderflowException tooShort) {
            return kind(type);
        }
    }

    private static String kind(int type) {
        return KINDS.getOrDefault(
                type, (type > 0 ? "an object of the custom serializer " : "an object of Hazelcast's type ") + type);
    }

    private static Optional<String> className(ByteBuffer stream) {
        byte[] start = new byte[BEFORE_CLASS_NAME.capacity()];
        stream.get(start);
        if (!ByteBuffer.wrap(start).equals(BEFORE_CLASS_NAME)) {
            return Optional.empty();
        }
        byte[] name = new byte[Short.toUnsignedInt(stream.getShort())];
        stream.get(name);
        return Optional.of(new String(name, StandardCharsets.UTF_8))
                .filter(text -> text.chars().noneMatch(Character::isISOControl));
    }
}
