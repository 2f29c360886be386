package io.throughline.spring.cache;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.util.LinkedCaseInsensitiveMap;

/** The kinds of collection whose implementations can stand in for each other, as an {@code ArrayList} can for a {@code List.of}. */
enum CollectionKind {
    LIST("list", ArrayList.class),
    SET("set", LinkedHashSet.class),
    MAP("map", LinkedHashMap.class);

    private final String id;
    private final Class<?> implementation;

    CollectionKind(String id, Class<?> implementation) {
        this.id = id;
        this.implementation = implementation;
    }

    /** The name of this kind in a row. */
    String id() {
        return id;
    }

    /** The class that is made when the declared type leaves the choice open. */
    Class<?> implementation() {
        return implementation;
    }

    /** Returns nothing if the class is no collection, or a collection that no other can stand in for. */
    static Optional<CollectionKind> of(Class<?> type) {
        if (!(Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type))
                || type == LinkedCaseInsensitiveMap.class
                || extendsJdkCollection(type)) {
            return Optional.empty();
        }
        return Optional.of(Map.class.isAssignableFrom(type) ? MAP : Set.class.isAssignableFrom(type) ? SET : LIST);
    }

    /** Tells whether this is a class like {@code Page extends ArrayList}, which exists to add state or behaviour. */
    private static boolean extendsJdkCollection(Class<?> type) {
        if (ResultClasses.isOfJdk(type) || type.isAnonymousClass()) {
            return false;
        }
        Class<?> parent = ResultClasses.jdkAncestor(type);
        return parent != Object.class && !Modifier.isAbstract(parent.getModifiers());
    }
}
