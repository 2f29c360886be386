package io.throughline.torture.format;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.torture.history.ClientKind;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the map's values and the history's texts, which are ASCII and end in a number. One text always becomes the same
 * bytes, because a conditional write compares bytes. {@code resilient_client.py} follows the same rules.
 */
public enum ValueTexts {
    TEXT,
    JSON,
    BINARY,
    /** Strings, Compact objects and Java-serialized objects in turn. */
    ANY,
    /** Strings and Compact objects in turn, which Python can read too. */
    ANY_WITHOUT_JAVA,
    /** The rows of the user's table. */
    ORDER;

    /** The numbers grow during a run, so that new Compact schemas keep appearing while faults strike. */
    private static final int NUMBERS_PER_SCHEMA = 50;

    private static final int SCHEMAS = 64;

    public static ValueTexts of(ValueFormat format, Collection<ClientKind> clients) {
        return switch (format) {
            case TEXT -> TEXT;
            case JSON -> JSON;
            case BINARY -> BINARY;
            case ANY -> clients.contains(ClientKind.PYTHON) ? ANY_WITHOUT_JAVA : ANY;
        };
    }

    public Object value(String text) {
        return switch (this) {
            case TEXT -> text;
            case JSON -> new HazelcastJsonValue('"' + text + '"');
            case BINARY -> text.getBytes(StandardCharsets.US_ASCII);
            case ANY -> object(text, 3);
            case ANY_WITHOUT_JAVA -> object(text, 2);
            case ORDER -> new HazelcastJsonValue(OrderRows.put(text));
        };
    }

    /** Returns what a get finds after a put of {@link #value}, which is what a conditional write has to expect. */
    public Object stored(Object key, String text) {
        return this == ORDER ? new HazelcastJsonValue(OrderRows.row(key, text)) : value(text);
    }

    /** A generic record needs no serializer on members, whose entry processors read and write these values. */
    private static Object object(String text, int types) {
        long number = lastNumber(text);
        return switch ((int) (number % types)) {
            case 0 -> text;
            case 1 ->
                GenericRecordBuilder.compact("torture.Value" + number / NUMBERS_PER_SCHEMA % SCHEMAS)
                        .setString("text", text)
                        .build();
            default -> new JavaValue(text);
        };
    }

    private static long lastNumber(String text) {
        return Long.parseLong(text.substring(text.lastIndexOf('-') + 1));
    }

    /** Reverses {@link #stored} for every format. Null stays null. */
    public static @Nullable String text(@Nullable Object value) {
        if (value instanceof HazelcastJsonValue json) {
            String document = json.getValue();
            return document.startsWith("{") ? OrderRows.text(document) : document.replaceFirst("^\"(.*)\"$", "$1");
        } else if (value instanceof byte[] bytes) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        } else if (value instanceof GenericRecord record) {
            return record.getString("text");
        } else if (value instanceof JavaValue object) {
            return object.text();
        }
        return (String) value;
    }

    record JavaValue(String text) implements Serializable {}
}
