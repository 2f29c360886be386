package io.throughline.spring.transaction;

import static io.throughline.spring.transaction.Callbacks.call;
import static io.throughline.spring.transaction.Callbacks.method;
import static io.throughline.spring.transaction.Callbacks.type;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ReactiveAdapter;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Follows a method that returns a publisher. Its work begins with each subscription, and in the subscriber's transaction. Stateless. */
public final class ReactiveRuns {

    private static final String PACKAGE = "org.springframework.transaction.reactive.";
    private static final String MANAGER = PACKAGE + "TransactionSynchronizationManager";

    private ReactiveRuns() {}

    /** Returns a publisher of the same type, which announces the run's changes before it subscribes, and ends the run afterwards. */
    public static Object follow(Object result, ReactiveAdapter adapter, MethodRun run, boolean inTransactions) {
        String kind = "reactor.core.publisher." + (adapter.isMultiValue() ? "Flux" : "Mono");
        Class<?> publisher = type("org.reactivestreams.Publisher");
        Object source = call(
                method(kind, "from", publisher),
                null,
                call(ClassUtils.getMethod(ReactiveAdapter.class, "toPublisher", Object.class), adapter, result));
        Function<Object, Object> subscription = context -> {
            if (inTransactions) {
                run.subscribedWhereTransactionsAreReactive(transactionIn(context));
            }
            run.announce();
            AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
            Object watched =
                    call(method(kind, "doOnError", Consumer.class), source, (Consumer<Throwable>) failure::set);
            // Unlike doFinally, this ends the run before the subscriber hears of the end.
            return call(
                    method(kind, "using", Callable.class, Function.class, Consumer.class),
                    null,
                    (Callable<MethodRun>) () -> run,
                    (Function<MethodRun, Object>) _ -> watched,
                    (Consumer<MethodRun>) _ -> run.end(failure.get()));
        };
        return call(
                ClassUtils.getMethod(ReactiveAdapter.class, "fromPublisher", publisher),
                adapter,
                call(method(kind, "deferContextual", Function.class), null, subscription));
    }

    private static @Nullable Transaction transactionIn(Object context) {
        Class<?> key = type(PACKAGE + "TransactionContext");
        Object manager = ((Optional<?>)
                        call(method("reactor.util.context.ContextView", "getOrEmpty", Object.class), context, key))
                .map(found -> BeanUtils.instantiateClass(BeanUtils.getResolvableConstructor(type(MANAGER)), found))
                .orElse(null);
        if (manager == null
                || !(Boolean) call(method(MANAGER, "isActualTransactionActive"), manager)
                || !(Boolean) call(method(MANAGER, "isSynchronizationActive"), manager)) {
            return null;
        }
        Class<?> synchronization = type(PACKAGE + "TransactionSynchronization");
        Method register = method(MANAGER, "registerSynchronization", synchronization);
        // One transaction may subscribe to several publishers at once.
        synchronized (call(method("reactor.util.context.ContextView", "get", Object.class), context, key)) {
            for (Object each : (List<?>) call(method(MANAGER, "getSynchronizations"), manager)) {
                if (Callbacks.receiverOf(each) instanceof Transaction known) {
                    return known;
                }
            }
            Transaction found = Transaction.foundUnderWay();
            ReflectionUtils.invokeMethod(register, manager, Callbacks.implement(synchronization, found));
            return found;
        }
    }
}
