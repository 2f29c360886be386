package io.throughline.spring.transaction;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds a JTA transaction that Spring has not begun. Spring would report its commit too early, or not at all. Thread-safe. */
final class JtaTransactions {

    private static final String PACKAGE = "jakarta.transaction.";
    private static final String OF_SPRING = "org.springframework.transaction.jta.JtaTransactionManager";

    private final Class<?> synchronization = Callbacks.type(PACKAGE + "Synchronization");
    private final Method ofThread = Callbacks.method(PACKAGE + "TransactionManager", "getTransaction");
    private final Method register =
            Callbacks.method(PACKAGE + "Transaction", "registerSynchronization", synchronization);
    private final Map<Object, Transaction> open = new ConcurrentHashMap<>();
    private final Object manager;

    private JtaTransactions(Object manager) {
        this.manager = manager;
    }

    /** Returns nothing unless the bean is Spring's manager for JTA, and has found JTA's own. */
    static Optional<JtaTransactions> of(Object bean) {
        if (!Callbacks.isPresent(PACKAGE + "Transaction")
                || !ClassUtils.isAssignableValue(Callbacks.type(OF_SPRING), bean)) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                        ReflectionUtils.invokeMethod(Callbacks.method(OF_SPRING, "getTransactionManager"), bean))
                .map(JtaTransactions::new);
    }

    @Nullable
    Transaction current() {
        Object running = ReflectionUtils.invokeMethod(ofThread, manager);
        if (running == null) {
            return null;
        }
        Transaction found = Transaction.foundUnderWay();
        Transaction known = open.putIfAbsent(running, found);
        if (known != null) {
            return known;
        }
        try {
            register.invoke(running, Callbacks.implement(synchronization, (callback, _) -> {
                if (callback.equals("afterCompletion")) {
                    end(running, found);
                }
            }));
        } catch (InvocationTargetException | IllegalAccessException _) {
            // JTA refuses this if the transaction is completing, or can only roll back.
            end(running, found);
        }
        return found;
    }

    private void end(Object running, Transaction transaction) {
        open.remove(running);
        transaction.complete(false);
    }
}
