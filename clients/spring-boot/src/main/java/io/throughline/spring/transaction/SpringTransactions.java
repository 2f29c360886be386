package io.throughline.spring.transaction;

import static io.throughline.spring.transaction.Callbacks.call;
import static io.throughline.spring.transaction.Callbacks.method;
import static io.throughline.spring.transaction.Callbacks.type;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the transactions of the current thread. Many applications lack spring-tx, so this class uses it by reflection. Thread-safe. */
public final class SpringTransactions {

    private static final String PACKAGE = "org.springframework.transaction.";
    private static final String SYNCHRONIZATION = PACKAGE + "support.TransactionSynchronization";
    private static final String OF_THREAD = SYNCHRONIZATION + "Manager";

    private final Class<?> synchronization = type(SYNCHRONIZATION);
    private final Class<?> manager = type(PACKAGE + "PlatformTransactionManager");
    private final Class<?> reactiveManager = type(PACKAGE + "ReactiveTransactionManager");
    private final Class<?> listener = type(PACKAGE + "TransactionExecutionListener");
    private final Method addListener = method(PACKAGE + "ConfigurableTransactionManager", "addListener", listener);
    private final Method isReadOnly = method(PACKAGE + "TransactionExecution", "isReadOnly");
    private final Method isActual = method(OF_THREAD, "isActualTransactionActive");
    private final Method isSynchronized = method(OF_THREAD, "isSynchronizationActive");
    private final Method registered = method(OF_THREAD, "getSynchronizations");
    private final Method resources = method(OF_THREAD, "getResourceMap");
    private final Method register = method(OF_THREAD, "registerSynchronization", synchronization);
    private final Method isNew = method(PACKAGE + "TransactionExecution", "isNewTransaction");
    private final AbortedConnections connections = new AbortedConnections();
    private volatile @Nullable JtaTransactions jta;
    private volatile boolean reactive;

    private SpringTransactions() {}

    /** Returns null if the application lacks spring-tx. */
    public static @Nullable SpringTransactions ifPresent() {
        return Callbacks.isPresent(SYNCHRONIZATION) ? new SpringTransactions() : null;
    }

    /**
     * Lets a transaction manager tell when its transactions begin and roll back. It does nothing for other beans. A proxy's target comes
     * here by itself, and may not exist yet.
     */
    public void listenTo(Object bean) {
        if (reactiveManager.isInstance(bean)) {
            reactive = true;
        }
        if (AopUtils.isAopProxy(bean)
                || !manager.isInstance(bean)
                || !addListener.getDeclaringClass().isInstance(bean)) {
            return;
        }
        JtaTransactions.of(bean).ifPresent(found -> jta = found);
        ReflectionUtils.invokeMethod(addListener, bean, Callbacks.implement(listener, this::hear));
    }

    private void hear(String callback, Object[] arguments) {
        if (callback.equals("afterBegin")) {
            MethodRun.noteBegin();
            // A savepoint begins nothing, and the second argument is the failure of the begin.
            if ((Boolean) call(isNew, arguments[0]) && arguments[1] == null && isActive() && known() == null) {
                var _ = register(Transaction.beginningNow(
                        () -> connections.anyIn(((Map<?, ?>) call(resources, null)).values())));
            }
        } else if (callback.equals("afterRollback") && !(Boolean) call(isReadOnly, arguments[0])) {
            MethodRun.noteRollback();
        }
    }

    public boolean includeReactiveOnes() {
        return reactive;
    }

    public @Nullable Transaction current() {
        boolean active = isActive();
        Transaction known = active ? known() : null;
        JtaTransactions outside = jta;
        if (known == null && outside != null) {
            known = outside.current();
        }
        return known == null && active ? register(Transaction.foundUnderWay()) : known;
    }

    private boolean isActive() {
        return (Boolean) call(isActual, null) && (Boolean) call(isSynchronized, null);
    }

    /** Spring takes the synchronizations of a suspended transaction away, so the list belongs to the innermost one. */
    private @Nullable Transaction known() {
        for (Object each : (List<?>) call(registered, null)) {
            if (Callbacks.receiverOf(each) instanceof Transaction known) {
                return known;
            }
        }
        return null;
    }

    private Transaction register(Transaction transaction) {
        ReflectionUtils.invokeMethod(register, null, Callbacks.implement(synchronization, transaction));
        return transaction;
    }
}
