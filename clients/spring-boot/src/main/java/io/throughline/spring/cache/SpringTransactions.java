package io.throughline.spring.cache;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodClassKey;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the {@link CacheTransaction} of the current thread. Many applications lack spring-tx, so this class uses it by
 * reflection. Thread-safe.
 */
final class SpringTransactions {

    private static final String PACKAGE = "org.springframework.transaction.support.";

    /** The values of {@code TransactionSynchronization.STATUS_*} are the places in this list. */
    private static final List<CacheTransaction.Outcome> STATUS = List.of(
            CacheTransaction.Outcome.COMMITTED, CacheTransaction.Outcome.ROLLED_BACK, CacheTransaction.Outcome.UNKNOWN);

    /** Each annotation has its propagation in this attribute. */
    private static final Map<String, String> ANNOTATIONS = Map.of(
            "org.springframework.transaction.annotation.Transactional", "propagation",
            "jakarta.transaction.Transactional", "value");

    private final Map<MethodClassKey, Boolean> apart = new ConcurrentHashMap<>();
    private final Class<?> synchronization;
    private final Method name;
    private final Method isActual;
    private final Method isSynchronized;
    private final Method registered;
    private final Method register;

    private SpringTransactions(ClassLoader loader) {
        Class<?> manager = ClassUtils.resolveClassName(PACKAGE + "TransactionSynchronizationManager", loader);
        this.synchronization = ClassUtils.resolveClassName(PACKAGE + "TransactionSynchronization", loader);
        this.name = ClassUtils.getMethod(manager, "getCurrentTransactionName");
        this.isActual = ClassUtils.getMethod(manager, "isActualTransactionActive");
        this.isSynchronized = ClassUtils.getMethod(manager, "isSynchronizationActive");
        this.registered = ClassUtils.getMethod(manager, "getSynchronizations");
        this.register = ClassUtils.getMethod(manager, "registerSynchronization", synchronization);
    }

    /** Returns null if the caches do not follow transactions. */
    static @Nullable SpringTransactions follow(boolean wanted) {
        ClassLoader loader = SpringTransactions.class.getClassLoader();
        return wanted && ClassUtils.isPresent(PACKAGE + "TransactionSynchronization", loader)
                ? new SpringTransactions(loader)
                : null;
    }

    /**
     * Spring may run the cache's interceptor outside the transaction's. A method that suspends its caller's transaction then changes the
     * cache after its own work has been committed, and the caller's rollback must not drop that. Spring names a transaction after its method.
     */
    @Nullable
    CacheTransaction of(Method method, Class<?> bean) {
        boolean isCallers = apart.computeIfAbsent(new MethodClassKey(method, bean), key -> runsApart(method, bean))
                && !ClassUtils.getQualifiedMethodName(method, bean).equals(ReflectionUtils.invokeMethod(name, null));
        return isCallers ? null : current();
    }

    private static boolean runsApart(Method method, Class<?> bean) {
        return Stream.<AnnotatedElement>of(ClassUtils.getMostSpecificMethod(method, bean), bean)
                .map(element -> MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY))
                .flatMap(found -> ANNOTATIONS.entrySet().stream()
                        .filter(known -> found.isPresent(known.getKey()))
                        .flatMap(known -> found.get(known.getKey()).getValue(known.getValue()).stream()))
                .findFirst()
                .filter(propagation -> List.of("REQUIRES_NEW", "NOT_SUPPORTED").contains(propagation.toString()))
                .isPresent();
    }

    /** Spring takes the synchronizations of a suspended transaction away, so the list belongs to the innermost one. */
    @Nullable
    CacheTransaction current() {
        if (!((Boolean) call(isActual) && (Boolean) call(isSynchronized))) {
            return null;
        }
        for (Object each : (List<?>) call(registered)) {
            if (Proxy.isProxyClass(each.getClass()) && Proxy.getInvocationHandler(each) instanceof Callbacks own) {
                return own.transaction();
            }
        }
        CacheTransaction begun = new CacheTransaction();
        ReflectionUtils.invokeMethod(
                register,
                null,
                Proxy.newProxyInstance(
                        synchronization.getClassLoader(), new Class<?>[] {synchronization}, new Callbacks(begun)));
        return begun;
    }

    private static Object call(Method method) {
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(method, null));
    }

    private record Callbacks(CacheTransaction transaction) implements InvocationHandler {

        @Override
        @SuppressWarnings("ReferenceEquality")
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
            switch (method.getName()) {
                case "savepoint" -> transaction.pending().savepoint(arguments[0]);
                case "savepointRollback" -> transaction.pending().rollBackTo(arguments[0]);
                case "beforeCommit" -> transaction.beginCommit();
                case "afterCommit" -> transaction.end(CacheTransaction.Outcome.COMMITTED);
                // A cache that is first used in another callback's afterCommit gets only this call.
                case "afterCompletion" -> transaction.end(STATUS.get((Integer) arguments[0]));
                default -> {}
            }
            return switch (method.getName()) {
                // The application's own callbacks then find the caches up to date.
                case "getOrder" -> Ordered.HIGHEST_PRECEDENCE;
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                case "toString" -> "the changes of Throughline's caches";
                default -> null;
            };
        }
    }
}
