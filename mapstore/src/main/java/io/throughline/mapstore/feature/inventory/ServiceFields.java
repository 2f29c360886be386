package io.throughline.mapstore.feature.inventory;

import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the collections that Hazelcast's services and containers keep in private fields. Stateless. */
final class ServiceFields {

    private ServiceFields() {}

    static int sizeOf(Class<?> declaring, String field, Object owner) {
        Object items = read(declaring, field, owner);
        return items == null ? 0 : items instanceof Map<?, ?> map ? map.size() : ((Collection<?>) items).size();
    }

    @SuppressWarnings("unchecked") // The caller's use of the values checks their type.
    static <T> Map<String, T> byName(Class<?> declaring, String field, Object owner) {
        return (Map<String, T>) Objects.requireNonNull(read(declaring, field, owner));
    }

    private static @Nullable Object read(Class<?> declaring, String field, Object owner) {
        try {
            return PrivateFields.get(declaring, field, owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Hazelcast has no " + declaring.getSimpleName() + "." + field, e);
        }
    }
}
