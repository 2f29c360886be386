package io.throughline.spring.cache;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Notices that a method's own transaction was rolled back, although the method has returned, as after {@code setRollbackOnly}. Spring Boot
 * runs the cache's interceptor outside that transaction, where no synchronization can be registered. Many applications lack spring-tx, so
 * this class uses it by reflection. Thread-safe.
 */
final class OwnRollbacks implements InvocationHandler {

    private static final String PACKAGE = "org.springframework.transaction.";

    /** The name of the transaction that this thread has rolled back last. Spring names a transaction after its method. */
    private static final ThreadLocal<@Nullable Object> LAST = new ThreadLocal<>();

    /** Does nothing unless the bean is a transaction manager. A proxy's target comes here by itself, and may not exist yet. */
    static void listenTo(Object bean) {
        if (AopUtils.isAopProxy(bean)) {
            return;
        }
        for (Class<?> type : ClassUtils.getAllInterfacesAsSet(bean)) {
            if (type.getName().equals(PACKAGE + "ConfigurableTransactionManager")) {
                Class<?> listener =
                        ClassUtils.resolveClassName(PACKAGE + "TransactionExecutionListener", type.getClassLoader());
                ReflectionUtils.invokeMethod(
                        ClassUtils.getMethod(type, "addListener", listener),
                        bean,
                        Proxy.newProxyInstance(
                                listener.getClassLoader(), new Class<?>[] {listener}, new OwnRollbacks()));
            }
        }
    }

    /** Returns the name of this thread's last rolled-back transaction, or null, and forgets it. */
    static @Nullable Object take() {
        Object name = LAST.get();
        LAST.remove();
        return name;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
        if (method.getName().equals("afterRollback")) {
            Method name = ClassUtils.getMethod(method.getParameterTypes()[0], "getTransactionName");
            LAST.set(ReflectionUtils.invokeMethod(name, arguments[0]));
        }
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "the listener of Throughline's caches";
            default -> null;
        };
    }
}
