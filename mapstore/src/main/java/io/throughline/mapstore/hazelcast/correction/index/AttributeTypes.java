package io.throughline.mapstore.hazelcast.correction.index;

import com.hazelcast.internal.json.NonTerminalJsonValue;
import com.hazelcast.query.impl.Numbers;
import com.hazelcast.query.impl.getters.MultiResult;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The type that an index accepts for each of its attributes. The first value that is not null decides it for good, because Hazelcast
 * converts the arguments of all later queries to that value's type ({@code AbstractIndex.obtainConverter} and {@code ConverterCache},
 * 5.7.0). Thread-safe.
 */
final class AttributeTypes {

    private final Map<String, Class<?>> types = new ConcurrentHashMap<>();

    /** @throws IllegalArgumentException if the index cannot compare this value with its others */
    void check(String attribute, @Nullable Object value) {
        if (value instanceof MultiResult<?> elements) {
            elements.getResults().forEach(element -> check(attribute, element));
        } else if (value != null) {
            if (value == NonTerminalJsonValue.INSTANCE || !(value instanceof Comparable)) {
                throw new IllegalArgumentException(attribute + " is an object or an array");
            }
            Class<?> type = typeOf(value);
            Class<?> accepted = types.computeIfAbsent(attribute, first -> type);
            if (type != accepted) {
                throw new IllegalArgumentException(attribute + " is a " + type.getSimpleName()
                        + ", and the index holds values of type " + accepted.getSimpleName());
            }
        }
    }

    /** Hazelcast compares whole numbers and floating-point numbers with each other. */
    private static Class<?> typeOf(Object value) {
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        return Numbers.isLongRepresentable(type) || Numbers.isDoubleRepresentable(type) ? Number.class : type;
    }
}
