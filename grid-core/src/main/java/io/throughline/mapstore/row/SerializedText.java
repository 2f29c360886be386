package io.throughline.mapstore.row;

import io.throughline.mapstore.internal.Serialized;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Prints and parses serialized objects without loss, and without running a deserializer. A string is printed as it is. Other objects
 * get a prefix, as in {@code long:17}. Whatever has no readable form is printed as {@code bytes:} and Base64.
 */
final class SerializedText {

    private static final String TEXT = "text:";
    private static final String JSON = "json:";
    private static final String BYTES = "bytes:";

    private record Fixed(String prefix, KeyType type, int payloadBytes) {}

    private static final List<Fixed> FIXED = List.of(
            new Fixed("long:", NumberKeys.LONG, Long.BYTES),
            new Fixed("integer:", NumberKeys.INTEGER, Integer.BYTES),
            new Fixed("uuid:", UuidKeys.INSTANCE, 2 * Long.BYTES));

    private SerializedText() {}

    static String print(Serialized object) {
        // Parsing the text again rules out a partition hash, a wrong length and malformed UTF-8.
        return readable(object)
                .filter(text -> RowText.fault(text).isEmpty() && parse(text).equals(object))
                .orElseGet(() -> BYTES + Base64.getEncoder().encodeToString(object.bytes()));
    }

    private static Optional<String> readable(Serialized object) {
        if (object.type() == TextValues.INSTANCE.serializedType()) {
            return string(object).map(text -> text.isEmpty() || hasPrefix(text) ? TEXT + text : text);
        }
        if (object.type() == JsonValues.INSTANCE.serializedType()) {
            return string(object).map(text -> JSON + text);
        }
        return FIXED.stream()
                .filter(fixed -> fixed.type().serializedType() == object.type()
                        && fixed.payloadBytes() == object.bytes().length - Serialized.PAYLOAD_OFFSET)
                .findFirst()
                // Hazelcast and PostgreSQL's COPY write these three types in the same way.
                .map(fixed -> fixed.prefix() + fixed.type().column().fromCopy(object.payload()));
    }

    private static Optional<String> string(Serialized object) {
        int first = Serialized.PAYLOAD_OFFSET + Integer.BYTES;
        byte[] bytes = object.bytes();
        return bytes.length < first
                ? Optional.empty()
                : Optional.of(new String(bytes, first, bytes.length - first, StandardCharsets.UTF_8));
    }

    private static boolean hasPrefix(String text) {
        return text.startsWith(TEXT)
                || text.startsWith(JSON)
                || text.startsWith(BYTES)
                || FIXED.stream().anyMatch(fixed -> text.startsWith(fixed.prefix()));
    }

    /** @throws IllegalArgumentException if what follows a prefix does not fit it */
    static Serialized parse(String text) {
        if (text.startsWith(BYTES)) {
            return new Serialized((byte[]) after(BYTES, text, BinaryValues.INSTANCE::parse, "is not Base64"));
        }
        if (text.startsWith(JSON)) {
            return ofString(JsonValues.INSTANCE.serializedType(), text.substring(JSON.length()));
        }
        for (Fixed fixed : FIXED) {
            if (text.startsWith(fixed.prefix())) {
                KeyType type = fixed.type();
                Object parsed = after(
                        fixed.prefix(),
                        text,
                        type::parse,
                        "is no " + type.javaType().getSimpleName());
                return Serialized.of(type.serializedType(), type.serialize(parsed));
            }
        }
        return ofString(
                TextValues.INSTANCE.serializedType(), text.startsWith(TEXT) ? text.substring(TEXT.length()) : text);
    }

    private static Object after(String prefix, String text, Function<String, Object> parser, String fault) {
        try {
            return parser.apply(text.substring(prefix.length()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "in " + RowOperation.shown(text) + ", what follows " + prefix + " " + fault
                            + ". If it is meant as a string, write " + TEXT + " before it",
                    e);
        }
    }

    private static Serialized ofString(int type, String text) {
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException(RowOperation.shown(text) + " holds a lone surrogate");
        }
        return Serialized.of(type, TextKeys.INSTANCE.serialize(text));
    }
}
