package io.throughline.spring.cache;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.util.ReflectionUtils;

/**
 * Compares a result with the copy that was read back from its JSON, and says where they differ.
 *
 * <p>{@code equals} cannot decide this. Many classes have none, and an entity's often looks at the id alone. So objects are compared
 * field by field, and {@code equals} is used only for the JDK's classes and for classes whose module hides their fields.
 *
 * <p>A difference is a path and a reason, such as {@code .lines[0].hash comes back as null}. It never contains a value, because it is
 * logged. The private methods return null where they find no difference.
 */
final class Comparison {

    /** The pairs that are being compared further up. Meeting one again means that the result has a cycle. */
    private final IdentityHashMap<Object, Object> ancestors = new IdentityHashMap<>();

    private Comparison() {}

    static Optional<String> difference(@Nullable Object result, @Nullable Object copy) {
        return difference("result", result, copy);
    }

    /** @param name the beginning of the path */
    static Optional<String> difference(String name, @Nullable Object original, @Nullable Object copy) {
        return Optional.ofNullable(at(name, new Comparison().compare(original, copy)));
    }

    @SuppressWarnings("ReferenceEquality")
    private @Nullable String compare(@Nullable Object original, @Nullable Object copy) {
        if (original == copy) {
            return null;
        }
        if (original == null || copy == null) {
            return copy == null ? " comes back as null" : " is null and comes back with a value";
        }
        if (ancestors.get(original) == copy) {
            return null;
        }
        ancestors.put(original, copy);
        try {
            return objects(original, copy);
        } finally {
            ancestors.remove(original);
        }
    }

    private @Nullable String objects(Object original, Object copy) {
        Class<?> type = original.getClass();
        if (type != copy.getClass()) {
            Optional<CollectionKind> kind = CollectionKind.of(type);
            return kind.isPresent() && kind.equals(CollectionKind.of(copy.getClass()))
                    ? contents(original, copy)
                    : " is a " + type.getName() + " and comes back as a "
                            + copy.getClass().getName();
        }
        if (original instanceof Collection || original instanceof Map) {
            String difference = contents(original, copy);
            // A collection of the application may have more state than its elements. Spring's map has only indexes of
            // its own.
            return difference == null && type != LinkedCaseInsensitiveMap.class ? fields(original, copy) : difference;
        }
        if (type.isArray()) {
            return type.getComponentType().isPrimitive()
                    ? changedUnless(Objects.deepEquals(original, copy))
                    : inOrder(elements(original), elements(copy));
        }
        if (original instanceof Enum) {
            return changedUnless(original.equals(copy));
        }
        return ResultClasses.isOfJdk(type) ? jdkValues(original, copy) : applicationObjects(original, copy);
    }

    private @Nullable String jdkValues(Object original, Object copy) {
        if (original instanceof Optional<?> optional) {
            return compare(optional.orElse(null), ((Optional<?>) copy).orElse(null));
        }
        if (original instanceof AtomicReference<?> reference) {
            return compare(reference.get(), ((AtomicReference<?>) copy).get());
        }
        if (original instanceof Map.Entry<?, ?> entry) {
            return entries(entry, (Map.Entry<?, ?>) copy);
        }
        // StringBuilder and the atomic classes have no equals, and URL's would look the host up.
        boolean byText = original instanceof CharSequence
                || original instanceof Number
                || original instanceof AtomicBoolean
                || original instanceof URL;
        return changedUnless(byText ? original.toString().equals(copy.toString()) : original.equals(copy));
    }

    private @Nullable String applicationObjects(Object original, Object copy) {
        String difference = fields(original, copy);
        if (difference != null) {
            return difference;
        }
        // The state that a class inherits from the JDK, say from Date, can be checked by equals alone.
        Class<?> parent = ResultClasses.jdkAncestor(original.getClass());
        boolean inheritsState = parent != Object.class && parent != Record.class && parent != Number.class;
        return changedUnless(!inheritsState || original.equals(copy));
    }

    private @Nullable String fields(Object original, Object copy) {
        List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(
                original.getClass(),
                fields::add,
                field -> !Modifier.isStatic(field.getModifiers()) && !ResultClasses.isOfJdk(field.getDeclaringClass()));
        for (Field field : fields) {
            if (!field.trySetAccessible()) {
                return changedUnless(original.equals(copy));
            }
            String difference =
                    compare(ReflectionUtils.getField(field, original), ReflectionUtils.getField(field, copy));
            // A transient field may differ if the class's equals confirms that it does not count.
            if (difference != null && !(Modifier.isTransient(field.getModifiers()) && original.equals(copy))) {
                return "." + field.getName() + difference;
            }
        }
        return null;
    }

    private @Nullable String contents(Object original, Object copy) {
        if (compare(comparator(original), comparator(copy)) != null) {
            return " comes back without its comparator";
        }
        if (original instanceof Map<?, ?> map) {
            return byKey(map, (Map<?, ?>) copy);
        }
        if (original instanceof Set<?> set) {
            return byKey(asKeys(set), asKeys((Set<?>) copy));
        }
        return inOrder((Collection<?>) original, (Collection<?>) copy);
    }

    private @Nullable String inOrder(Collection<?> original, Collection<?> copy) {
        if (original.size() != copy.size()) {
            return " comes back with another size";
        }
        Iterator<?> copies = copy.iterator();
        int index = 0;
        for (Object element : original) {
            String difference = compare(element, copies.next());
            if (difference != null) {
                return "[" + index + "]" + difference;
            }
            index++;
        }
        return null;
    }

    /** Pairs entries by the {@code equals} of their keys, and searches for a partner where that finds none. */
    private @Nullable String byKey(Map<?, ?> original, Map<?, ?> copy) {
        if (original.size() != copy.size()) {
            return " comes back with another size";
        }
        Map<Object, Map.Entry<?, ?>> copies = new LinkedHashMap<>();
        copy.entrySet().forEach(entry -> copies.put(entry.getKey(), entry));
        for (Map.Entry<?, ?> entry : original.entrySet()) {
            Map.Entry<?, ?> partner = copies.remove(entry.getKey());
            String difference = partner == null ? takePartner(entry, copies.values()) : entries(entry, partner);
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    /** Removes the candidate that is the same as the entry. If there is none, returns how the first candidate differs. */
    private @Nullable String takePartner(Map.Entry<?, ?> entry, Collection<Map.Entry<?, ?>> candidates) {
        String first = null;
        for (Iterator<Map.Entry<?, ?>> each = candidates.iterator(); each.hasNext(); ) {
            String difference = entries(entry, each.next());
            if (difference == null) {
                each.remove();
                return null;
            }
            first = first == null ? difference : first;
        }
        return first == null ? " comes back with other keys" : first;
    }

    private @Nullable String entries(Map.Entry<?, ?> original, Map.Entry<?, ?> copy) {
        String difference = at("[key]", compare(original.getKey(), copy.getKey()));
        return difference != null ? difference : at("[value]", compare(original.getValue(), copy.getValue()));
    }

    private static Map<?, ?> asKeys(Set<?> set) {
        Map<Object, Boolean> keys = new LinkedHashMap<>();
        set.forEach(element -> keys.put(element, true));
        return keys;
    }

    private static @Nullable Object comparator(Object collection) {
        if (collection instanceof SortedMap<?, ?> map) {
            return map.comparator();
        }
        return collection instanceof SortedSet<?> set ? set.comparator() : null;
    }

    private static List<?> elements(Object array) {
        return Arrays.asList((Object[]) array);
    }

    private static @Nullable String changedUnless(boolean same) {
        return same ? null : " comes back with another value";
    }

    private static @Nullable String at(String place, @Nullable String difference) {
        return difference == null ? null : place + difference;
    }
}
