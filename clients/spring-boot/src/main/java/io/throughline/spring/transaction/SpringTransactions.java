package io.throughline.spring.transaction;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the transactions of the current thread. Many applications lack spring-tx, so this class uses it by reflection. Thread-safe. */
public final class SpringTransactions {

    private static final String PACKAGE = "org.springframework.transaction.";
    private static final String SYNCHRONIZATION = PACKAGE + "support.TransactionSynchronization";

    private final Class<?> synchronization;
    private final Class<?> manager;
    private final Class<?> configurable;
    private final Class<?> listener;
    private final Method isReadOnly;
    private final Method isActual;
    private final Method isSynchronized;
    private final Method registered;
    private final Method register;

    private SpringTransactions(ClassLoader loader) {
        Class<?> thread = ClassUtils.resolveClassName(SYNCHRONIZATION + "Manager", loader);
        this.synchronization = ClassUtils.resolveClassName(SYNCHRONIZATION, loader);
        this.manager = ClassUtils.resolveClassName(PACKAGE + "PlatformTransactionManager", loader);
        this.configurable = ClassUtils.resolveClassName(PACKAGE + "ConfigurableTransactionManager", loader);
        this.listener = ClassUtils.resolveClassName(PACKAGE + "TransactionExecutionListener", loader);
        this.isReadOnly = ClassUtils.getMethod(
                ClassUtils.resolveClassName(PACKAGE + "TransactionExecution", loader), "isReadOnly");
        this.isActual = ClassUtils.getMethod(thread, "isActualTransactionActive");
        this.isSynchronized = ClassUtils.getMethod(thread, "isSynchronizationActive");
        this.registered = ClassUtils.getMethod(thread, "getSynchronizations");
        this.register = ClassUtils.getMethod(thread, "registerSynchronization", synchronization);
    }

    /** Returns null if the application lacks spring-tx. */
    public static @Nullable SpringTransactions ifPresent() {
        ClassLoader loader = SpringTransactions.class.getClassLoader();
        return ClassUtils.isPresent(SYNCHRONIZATION, loader) ? new SpringTransactions(loader) : null;
    }

    /**
     * Lets a transaction manager tell when its transactions begin and roll back. It does nothing for other beans. A proxy's target comes
     * here by itself, and may not exist yet.
     */
    public void listenTo(Object bean) {
        if (AopUtils.isAopProxy(bean) || !manager.isInstance(bean) || !configurable.isInstance(bean)) {
            return;
        }
        ReflectionUtils.invokeMethod(
                ClassUtils.getMethod(configurable, "addListener", listener),
                bean,
                Callbacks.implement(listener, (callback, arguments) -> {
                    if (callback.equals("afterBegin")) {
                        MethodRun.noteBegin();
                        var _ = current();
                    } else if (callback.equals("afterRollback")
                            && !Boolean.TRUE.equals(ReflectionUtils.invokeMethod(isReadOnly, arguments[0]))) {
                        MethodRun.noteRollback();
                    }
                }));
    }

    /**
     * Spring takes the synchronizations of a suspended transaction away, so the list belongs to the innermost one. A transaction whose
     * manager is no bean counts from the first call.
     */
    public @Nullable Transaction current() {
        if (!((Boolean) call(isActual) && (Boolean) call(isSynchronized))) {
            return null;
        }
        for (Object each : (List<?>) call(registered)) {
            if (Callbacks.receiverOf(each) instanceof Transaction known) {
                return known;
            }
        }
        Transaction begun = new Transaction();
        ReflectionUtils.invokeMethod(register, null, Callbacks.implement(synchronization, begun));
        return begun;
    }

    private static Object call(Method method) {
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(method, null));
    }
}
