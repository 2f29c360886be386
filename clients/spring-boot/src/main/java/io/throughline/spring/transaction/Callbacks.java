package io.throughline.spring.transaction;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Calls spring-tx, JTA and Reactor by reflection, and implements their callbacks, because many applications lack them. Stateless. */
final class Callbacks {

    /** Gets the name and the arguments of each callback. */
    interface Receiver {
        void receive(String callback, Object[] arguments);
    }

    private Callbacks() {}

    static Class<?> type(String name) {
        return ClassUtils.resolveClassName(name, Callbacks.class.getClassLoader());
    }

    static boolean isPresent(String name) {
        return ClassUtils.isPresent(name, Callbacks.class.getClassLoader());
    }

    static Method method(String type, String name, Class<?>... parameters) {
        return ClassUtils.getMethod(type(type), name, parameters);
    }

    /** Calls a method that returns no null. */
    static Object call(Method method, @Nullable Object target, @Nullable Object... arguments) {
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(method, target, arguments));
    }

    static Object implement(Class<?> type, Receiver receiver) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Handler(receiver));
    }

    /** Returns null unless the callback is one of {@link #implement}. */
    static @Nullable Receiver receiverOf(Object callback) {
        return Proxy.isProxyClass(callback.getClass()) && Proxy.getInvocationHandler(callback) instanceof Handler own
                ? own.receiver()
                : null;
    }

    private record Handler(Receiver receiver) implements InvocationHandler {

        @Override
        @SuppressWarnings("ReferenceEquality")
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            receiver.receive(method.getName(), arguments);
            return switch (method.getName()) {
                // The application's own callbacks then find the caches up to date.
                case "getOrder" -> Ordered.HIGHEST_PRECEDENCE;
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                case "toString" -> "a callback of Throughline's caches";
                default -> method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments) : null;
            };
        }
    }
}
