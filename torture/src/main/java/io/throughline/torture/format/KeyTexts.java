package io.throughline.torture.format;

import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import com.hazelcast.partition.PartitionAware;
import java.io.Serializable;
import java.util.UUID;

/**
 * Converts between key objects and the texts that stand for them in requests, such as {@code long:17}. A text without a colon stands for
 * a string. The Python client reads the same texts. Stateless.
 */
public final class KeyTexts {

    private KeyTexts() {}

    public static Object key(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) {
            return text;
        }
        String content = text.substring(colon + 1);
        return switch (text.substring(0, colon)) {
            case "long" -> Long.valueOf(content);
            case "integer" -> Integer.valueOf(content);
            case "uuid" -> UUID.fromString(content);
            case "compact" ->
                GenericRecordBuilder.compact("torture.Key")
                        .setString("text", content)
                        .build();
            case "aware" -> new AwareKey(content);
            default -> throw new IllegalArgumentException("'" + text + "' stands for no key");
        };
    }

    public static String text(Object key) {
        if (key instanceof Long) {
            return "long:" + key;
        } else if (key instanceof Integer) {
            return "integer:" + key;
        } else if (key instanceof UUID) {
            return "uuid:" + key;
        } else if (key instanceof GenericRecord record) {
            return "compact:" + record.getString("text");
        } else if (key instanceof AwareKey aware) {
            return "aware:" + aware.name();
        }
        return (String) key;
    }

    /** A Java-serialized key whose partition is that of its name, and not that of its own bytes. */
    record AwareKey(String name) implements PartitionAware<String>, Serializable {

        @Override
        public String getPartitionKey() {
            return name;
        }
    }
}
