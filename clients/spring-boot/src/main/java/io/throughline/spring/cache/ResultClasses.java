package io.throughline.spring.cache;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.util.LinkedCaseInsensitiveMap;

/**
 * Decides which classes a row of one cache may name. Thread-safe.
 *
 * <p>Anyone who can write to the grid can write a row, so a row must not be able to choose an arbitrary class. The class must fit the
 * type that is declared at its place in the result, and it must be one of these:
 *
 * <ul>
 *   <li>the declared class itself;
 *   <li>a subclass of it, unless the declared class belongs to the JDK, whose types ({@code Object}, {@code Serializable},
 *       {@code Map}, …) would admit nearly everything;
 *   <li>one of a few plain value classes;
 *   <li>a class that this process has itself handed to the cache.
 * </ul>
 */
final class ResultClasses {

    private static final List<Class<?>> VALUES = List.of(
            Byte.class,
            Short.class,
            Long.class,
            Float.class,
            Character.class,
            BigInteger.class,
            BigDecimal.class,
            byte[].class,
            UUID.class,
            URI.class,
            Date.class,
            java.sql.Date.class,
            java.sql.Timestamp.class,
            Instant.class,
            Duration.class,
            Period.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            ZoneId.class,
            // JdbcTemplate returns its rows in this map.
            LinkedCaseInsensitiveMap.class);

    private final Map<String, Class<?>> trusted = new ConcurrentHashMap<>();

    ResultClasses() {
        VALUES.forEach(this::trust);
    }

    static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }

    /** Returns the nearest class of the JDK that a class is or extends. */
    static Class<?> jdkAncestor(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        return parent == null || isOfJdk(type) ? type : jdkAncestor(parent);
    }

    void trust(Class<?> type) {
        trusted.putIfAbsent(type.getName(), type);
    }

    /** Returns the named class if a row may choose it where {@code declared} is expected. Runs no code of that class. */
    Optional<Class<?>> allowed(String name, Class<?> declared) {
        if (name.equals(declared.getName())) {
            return Optional.of(declared);
        }
        Optional<Class<?>> found = Optional.ofNullable(trusted.get(name));
        if (found.isEmpty() && !isOfJdk(declared)) {
            found = load(name, declared.getClassLoader());
        }
        return found.filter(declared::isAssignableFrom);
    }

    private static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, /* initialize= */ false, loader));
        } catch (ClassNotFoundException | LinkageError missing) {
            return Optional.empty();
        }
    }
}
