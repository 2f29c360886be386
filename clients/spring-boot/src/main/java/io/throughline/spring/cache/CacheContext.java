package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.util.ClassUtils;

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

    /** One call of an annotated method. Its result may come on another thread, which would not find the transaction. */
    record Invocation(Caller caller, @Nullable CacheTransaction transaction) {}

    /** @param direct the caller, unless an annotated method is calling */
    Invocation invocation(Supplier<Caller> direct) {
        Invocation method = currentMethod.get();
        return method == null
                ? new Invocation(direct.get(), transactions == null ? null : transactions.current())
                : method;
    }

    Invocation invocation(CacheOperationInvocationContext<?> call) {
        return new Invocation(
                Caller.of(call),
                transactions == null
                        ? null
                        : transactions.of(call.getMethod(), ClassUtils.getUserClass(call.getTarget())));
    }
}
