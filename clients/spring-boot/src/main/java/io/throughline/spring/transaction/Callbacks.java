package io.throughline.spring.transaction;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;

/** Implements the callback interfaces of spring-tx by reflection, because many applications lack that library. Stateless. */
final class Callbacks {

    private Callbacks() {}

    /** @param receiver gets the name and the arguments of each callback */
    static Object implement(Class<?> type, BiConsumer<String, Object[]> receiver) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Handler(receiver));
    }

    /** Returns null unless the callback is one of {@link #implement}. */
    static @Nullable Object receiverOf(Object callback) {
        return Proxy.isProxyClass(callback.getClass()) && Proxy.getInvocationHandler(callback) instanceof Handler own
                ? own.receiver()
                : null;
    }

    private record Handler(BiConsumer<String, Object[]> receiver) implements InvocationHandler {

        @Override
        @SuppressWarnings("ReferenceEquality")
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
            receiver.accept(method.getName(), arguments);
            return switch (method.getName()) {
                // The application's own callbacks then find the caches up to date.
                case "getOrder" -> Ordered.HIGHEST_PRECEDENCE;
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                case "toString" -> "a callback of Throughline's caches";
                default -> null;
            };
        }
    }
}
