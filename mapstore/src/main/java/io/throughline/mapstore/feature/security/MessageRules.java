package io.throughline.mapstore.feature.security;

import io.throughline.mapstore.config.Right;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The right that each type of client message needs, from message-rules.txt. Hazelcast's own permissions do not serve: clear, delete and
 * evict share one, a put returns the old value without a right to read, and 26 types name none. Immutable.
 */
final class MessageRules {

    /** What a request names after its header. */
    enum Subject {
        /** Nothing that a right depends on. */
        NONE,
        MAP,
        /** A map that gets an index. */
        INDEXED_MAP,
        /** A map whose entries the call evicts. The rule has the right for a plain map, where that deletes the rows. */
        EVICTED_MAP,
        /** A map whose listeners are told of direct writes. */
        NOTICED_MAP,
        STRUCTURE,
        /** A name, and then the service that tells a map from another structure. */
        PROXY,
        /** A map, and then the id of its query cache. */
        QUERY_CACHE
    }

    /** @param call the name of the type's codec */
    record Rule(String call, Right right, Subject subject) {}

    private final Map<Integer, Rule> byType = new HashMap<>();

    MessageRules() {
        try (InputStream file = MessageRules.class.getResourceAsStream("message-rules.txt")) {
            new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" +", -1))
                    .forEach(words -> byType.put(
                            Integer.parseInt(words[0], 16),
                            new Rule(words[1], Right.valueOf(words[2]), Subject.valueOf(words[3]))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Nullable
    Rule of(int type) {
        return byType.get(type);
    }
}
