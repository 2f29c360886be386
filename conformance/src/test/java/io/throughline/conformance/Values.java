package io.throughline.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.internal.json.Json;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import java.io.Serializable;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** The types of value in the differential test. Each value is made from a text, which processors and interceptors change. */
enum Values {
    STRING,
    BYTES,
    JSON,
    COMPACT,
    SERIALIZABLE;

    /** The JSON attribute that is sometimes beyond 64 bits. */
    static final String ID = "id";

    private record Note(String text) implements Serializable {}

    Object of(String text) {
        return switch (this) {
            case STRING -> text;
            case BYTES -> text.getBytes(UTF_8);
            case JSON ->
                new HazelcastJsonValue("{\"text\": \"%s\", \"%s\": %s}"
                        .formatted(text, ID, text.hashCode() % 7 == 0 ? "18446744073709551615" : text.hashCode() % 7));
            case COMPACT ->
                GenericRecordBuilder.compact("note").setString("text", text).build();
            case SERIALIZABLE -> new Note(text);
        };
    }

    String textOf(Object value) {
        return switch (this) {
            case STRING -> (String) value;
            case BYTES -> new String((byte[]) value, UTF_8);
            case JSON -> Json.parse(value.toString()).asObject().get("text").asString();
            case COMPACT -> Objects.requireNonNull(((GenericRecord) value).getString("text"));
            case SERIALIZABLE -> ((Note) value).text();
        };
    }

    /** Returns the attribute under which queries find the text. */
    String attribute() {
        return this == STRING || this == BYTES ? "this" : "text";
    }

    /** Describes a key, a value or an answer, so that equal ones have the same description. The order of a collection does not count. */
    static String describe(@Nullable Object object) {
        if (object instanceof byte[] bytes) {
            return "bytes(" + new String(bytes, UTF_8) + ")";
        } else if (object instanceof Map<?, ?> map) {
            return describe(map.entrySet());
        } else if (object instanceof Map.Entry<?, ?> entry) {
            return describe(entry.getKey()) + "=" + describe(entry.getValue());
        } else if (object instanceof Iterable<?> items) {
            return StreamSupport.stream(items.spliterator(), false)
                    .map(Values::describe)
                    .sorted()
                    .toList()
                    .toString();
        }
        return String.valueOf(object);
    }
}
