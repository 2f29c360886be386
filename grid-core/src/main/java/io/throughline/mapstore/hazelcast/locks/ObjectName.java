package io.throughline.mapstore.hazelcast.locks;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** A name as Hazelcast's CP subsystem reads it: {@code object} or {@code object@group}. A group only keeps names apart. Immutable. */
record ObjectName(String object, String group) {

    private static final String DEFAULT_GROUP = "default";

    static ObjectName parse(String name) {
        String[] parts = Objects.requireNonNull(name, "the name is null").split("@", -1);
        String object = parts[0].trim();
        String group = parts.length > 1 ? parts[1].trim() : DEFAULT_GROUP;
        if (parts.length > 2 || object.isEmpty() || group.isEmpty()) {
            throw new IllegalArgumentException(
                    "The name '" + name + "' must have the form 'object' or 'object@group'.");
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
            throw new IllegalArgumentException("The name '" + name + "' has a lone surrogate, which cannot be stored.");
        }
        return new ObjectName(object, group.equalsIgnoreCase(DEFAULT_GROUP) ? DEFAULT_GROUP : group);
    }

    /** The key has no {@code @}, because callers with Hazelcast's {@code StringPartitioningStrategy} would send it to another partition. */
    String key(String kind) {
        return kind + ":" + text().replace("%", "%25").replace("@", "%40");
    }

    String text() {
        return group.equals(DEFAULT_GROUP) ? object : object + "@" + group;
    }
}
