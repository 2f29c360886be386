package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.throughline.mapstore.hazelcast.access.Serialization;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.ObjectStreamConstants;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Tells whether a row of the format {@code any} holds all fields of today's classes. Compact and Java serialization both give a missing
 * field its default without a word. Other serializers are the application's own, and decide for themselves. Thread-safe.
 *
 * <p>The object that was read is serialized again. The bytes need not be equal, because a hash table may come back in another order. But
 * the row must have the id of each Compact schema at least as often, and each field of today's Java class descriptors.
 */
final class SerializedFit implements BiPredicate<byte[], Object> {

    private final Supplier<HazelcastInstance> hazelcast;

    /** Each byte is one character, so that {@link String#indexOf} can search. */
    private final Map<Class<?>, List<String>> marks = new ConcurrentHashMap<>();

    SerializedFit(Supplier<HazelcastInstance> hazelcast) {
        this.hazelcast = hazelcast;
    }

    @Override
    public boolean test(byte[] row, Object result) {
        Serialization serialization = Serialization.of(hazelcast.get());
        byte[] again = serialization.serialize(result).bytes();
        if (Arrays.equals(row, again)) {
            return true;
        }
        Map<Class<?>, Object> examples = new HashMap<>();
        collect(result, Collections.newSetFromMap(new IdentityHashMap<>()), examples);
        String stored = text(row);
        String today = text(again);
        return examples.keySet().stream().allMatch(type -> hasFields(stored, today, type))
                && examples.values().stream()
                        .flatMap(example -> marksOf(example, serialization).stream())
                        .allMatch(mark -> count(stored, mark) >= count(today, mark));
    }

    /** Finds one object of each of the application's classes. */
    private static void collect(@Nullable Object part, Set<Object> seen, Map<Class<?>, Object> examples) {
        if (part == null || part instanceof Enum || !seen.add(part)) {
            return;
        }
        List<@Nullable Object> inner = new ArrayList<>();
        if (part instanceof Collection<?> elements) {
            inner.addAll(elements);
        } else if (part instanceof Map<?, ?> map) {
            inner.addAll(map.keySet());
            inner.addAll(map.values());
        } else if (part instanceof Object[] elements) {
            inner.addAll(Arrays.asList(elements));
        } else if (part instanceof Optional<?> optional) {
            inner.add(optional.orElse(null));
        }
        if (!part.getClass().isArray() && !ResultClasses.isOfJdk(part.getClass())) {
            examples.putIfAbsent(part.getClass(), part);
            ReflectionUtils.doWithFields(
                    part.getClass(),
                    field -> inner.add(field.get(part)),
                    field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && !ResultClasses.isOfJdk(field.getDeclaringClass())
                            && field.trySetAccessible());
        }
        inner.forEach(each -> collect(each, seen, examples));
    }

    /** The first object of a Compact class waits for the cluster, which it must not do inside computeIfAbsent. */
    private List<String> marksOf(Object example, Serialization serialization) {
        List<String> known = marks.get(example.getClass());
        if (known == null) {
            known = schemaMark(example, serialization);
            marks.put(example.getClass(), known);
        }
        return known;
    }

    private static boolean hasFields(String stored, String today, Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .allMatch(each -> fields(stored, each).containsAll(fields(today, each)));
    }

    /**
     * Returns the fields that the class's descriptor lists, or none if the bytes have no descriptor of it. The Java Object Serialization
     * Specification gives the layout in 6.4.1.
     */
    private static Set<String> fields(String bytes, Class<?> type) {
        String name = text(type.getName().getBytes(StandardCharsets.UTF_8));
        String head = "" + (char) ObjectStreamConstants.TC_CLASSDESC + (char) (name.length() >> 8)
                + (char) (name.length() & 0xFF) + name;
        int start = bytes.indexOf(head);
        Set<String> found = new HashSet<>();
        if (start < 0) {
            return found;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(
                bytes.substring(start + head.length()).getBytes(StandardCharsets.ISO_8859_1)))) {
            in.skipNBytes(Long.BYTES + 1); // These are the serialVersionUID and the flags.
            for (int left = in.readShort(); left > 0; left--) {
                char code = (char) in.readByte();
                found.add(code + in.readUTF());
                if (code == 'L' || code == '[') {
                    in.skipNBytes(
                            in.readByte() == ObjectStreamConstants.TC_STRING ? in.readUnsignedShort() : Integer.BYTES);
                }
            }
            return found;
        } catch (IOException noDescriptor) {
            return Set.of();
        }
    }

    private static List<String> schemaMark(Object example, Serialization serialization) {
        try {
            return serialization.serialize(example).compactSchema().stream()
                    .mapToObj(id ->
                            text(ByteBuffer.allocate(Long.BYTES).putLong(id).array()))
                    .toList();
        } catch (HazelcastSerializationException onlyAsPartOfAnother) {
            return List.of();
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static int count(String bytes, String mark) {
        int count = 0;
        for (int at = bytes.indexOf(mark); at >= 0; at = bytes.indexOf(mark, at + 1)) {
            count++;
        }
        return count;
    }
}
