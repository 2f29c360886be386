package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.spring.transaction.MethodRun;
import io.throughline.spring.transaction.SpringTransactions;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.cache.interceptor.CacheErrorHandler;

/**
 * What all caches of one application share. Thread-safe.
 *
 * @param currentMethod is set while an annotated method's interceptor calls a cache
 * @param transactions null if the caches do not follow transactions
 */
record CacheContext(
        Supplier<HazelcastInstance> hazelcast,
        MeterRegistry meters,
        Supplier<CacheErrorHandler> errors,
        ThreadLocal<@Nullable Invocation> currentMethod,
        @Nullable SpringTransactions transactions) {

    /** @param direct the caller, unless an annotated method is calling */
    Invocation invocation(Supplier<Caller> direct) {
        Invocation method = currentMethod.get();
        return method == null ? begin(direct.get(), new MethodRun()) : method;
    }

    /** Passes a failure to the application's handler, where no call of Spring's interceptor is left to do that. */
    void report(String cache, String what, Consumer<CacheErrorHandler> failure) {
        try {
            failure.accept(errors.get());
        } catch (RuntimeException unhandled) {
            LoggerFactory.getLogger(CacheContext.class).error("cache '{}': {}.", cache, what, unhandled);
        }
    }

    Invocation begin(Caller caller, MethodRun run) {
        return new Invocation(
                caller, Invocation.of(transactions == null ? null : transactions.current(run)), run, false);
    }
}
