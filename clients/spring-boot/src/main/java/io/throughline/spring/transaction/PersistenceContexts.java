package io.throughline.spring.transaction;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.util.ReflectionUtils;

/**
 * Tells how old the entities of a thread's JPA context may be. With open-in-view, which is Boot's default, that context lasts for a whole
 * request, and gives a method the entities that were loaded before it began. Thread-safe.
 */
final class PersistenceContexts {

    private static final String PACKAGE = "org.springframework.orm.jpa.";
    private static final String MANAGER = "jakarta.persistence.EntityManager";
    private static final String OPENED = "throughline.opened";

    /** A context that was not seen opening counts as this many nanoseconds old, which is too old for any result. */
    private static final long UNKNOWN_AGE = Long.MAX_VALUE / 4;

    private final Class<?> factory = Callbacks.type(PACKAGE + "AbstractEntityManagerFactoryBean");
    private final Method managerOf = Callbacks.method(PACKAGE + "EntityManagerHolder", "getEntityManager");
    private final Method properties = Callbacks.method(MANAGER, "getProperties");
    private final Method setProperty = Callbacks.method(MANAGER, "setProperty", String.class, Object.class);

    private PersistenceContexts() {}

    static @Nullable PersistenceContexts ifPresent() {
        return Callbacks.isPresent(MANAGER) && Callbacks.isPresent(PACKAGE + "EntityManagerHolder")
                ? new PersistenceContexts()
                : null;
    }

    /** Has a factory note the time in each context that it opens. It does nothing for other beans. */
    @SuppressWarnings("unchecked") // The application's initializer takes the same entity managers.
    void listenTo(Object bean) {
        if (factory.isInstance(bean)) {
            // Spring has no getter for it.
            DirectFieldAccessor fields = new DirectFieldAccessor(bean);
            Consumer<Object> own = (Consumer<Object>) fields.getPropertyValue("entityManagerInitializer");
            Consumer<Object> note =
                    manager -> ReflectionUtils.invokeMethod(setProperty, manager, OPENED, System.nanoTime());
            fields.setPropertyValue("entityManagerInitializer", own == null ? note : note.andThen(own));
        }
    }

    /**
     * Returns the {@link System#nanoTime} at which the oldest context was opened, or else the given one.
     *
     * @param resources what Spring has bound to the thread
     */
    long oldestIn(Collection<?> resources, long now) {
        long age = 0;
        for (Object resource : resources) {
            if (managerOf.getDeclaringClass().isInstance(resource)) {
                Map<?, ?> noted = (Map<?, ?>) Callbacks.call(properties, Callbacks.call(managerOf, resource));
                age = Math.max(age, noted.get(OPENED) instanceof Long opened ? now - opened : UNKNOWN_AGE);
            }
        }
        return now - age;
    }
}
