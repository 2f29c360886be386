package io.throughline.spring.transaction;

import static io.throughline.spring.transaction.Callbacks.call;
import static io.throughline.spring.transaction.Callbacks.method;
import static io.throughline.spring.transaction.Callbacks.type;

import io.throughline.spring.transaction.MethodRun.Event;
import java.lang.reflect.Method;
import java.util.Collection;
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
    private final @Nullable PersistenceContexts contexts = PersistenceContexts.ifPresent();

    @SuppressWarnings("ThreadLocalUsage") // Each application context has its own listener.
    private final ThreadLocal<Long> beginning = new ThreadLocal<>();

    private volatile @Nullable JtaTransactions jta;
    private volatile boolean reactive;

    private SpringTransactions() {}

    /** Returns null if the application lacks spring-tx. */
    public static @Nullable SpringTransactions ifPresent() {
        return Callbacks.isPresent(SYNCHRONIZATION) ? new SpringTransactions() : null;
    }

    /**
     * Lets a transaction manager tell when its transactions begin and roll back. A factory of JPA tells when it opens a context. A
     * proxy's target comes here by itself, and may not exist yet.
     */
    public void listenTo(Object bean) {
        if (contexts != null) {
            contexts.listenTo(bean);
        }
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
        switch (callback) {
            // Afterwards, the transaction's own JPA context would be among the older ones.
            case "beforeBegin" -> beginning.set(oldestEntities(System.nanoTime()));
            case "afterBegin" -> {
                noteIfItCanWrite(Event.BEGIN, arguments[0]);
                // A savepoint begins nothing, and the second argument is the failure of the begin.
                if ((Boolean) call(isNew, arguments[0]) && arguments[1] == null && isActive() && known() == null) {
                    var _ = register(Transaction.beginning(beginning.get(), () -> connections.anyIn(resources())));
                }
            }
            case "afterRollback" -> noteIfItCanWrite(Event.ROLLBACK, arguments[0]);
            default -> {}
        }
    }

    private void noteIfItCanWrite(Event event, Object transaction) {
        if (!(Boolean) call(isReadOnly, transaction)) {
            MethodRun.note(event);
        }
    }

    private Collection<?> resources() {
        return ((Map<?, ?>) call(resources, null)).values();
    }

    private long oldestEntities(long now) {
        return contexts == null ? now : contexts.oldestIn(resources(), now);
    }

    public boolean includeReactiveOnes() {
        return reactive;
    }

    /** Returns the thread's transaction. If there is none, the run learns how old the thread's entities are. */
    public @Nullable Transaction current(MethodRun run) {
        boolean active = isActive();
        Transaction known = active ? known() : null;
        JtaTransactions outside = jta;
        if (known == null && outside != null) {
            known = outside.current();
        }
        if (known != null) {
            return known;
        }
        if ((Boolean) call(isActual, null)) {
            Transaction found = Transaction.foundUnderWay();
            if (active) {
                return register(found);
            }
            // In afterCompletion, and so in an event's listener, the transaction has ended but its entities are still
            // there.
            found.complete(false);
            return found;
        }
        long now = System.nanoTime();
        long oldest = oldestEntities(now);
        if (oldest != now) {
            run.mayReadAsOf(oldest);
        }
        return null;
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
