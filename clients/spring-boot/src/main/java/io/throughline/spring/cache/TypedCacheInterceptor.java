package io.throughline.spring.cache;

import io.throughline.spring.transaction.MethodRun;
import io.throughline.spring.transaction.ReactiveRuns;
import io.throughline.spring.transaction.SpringTransactions;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.function.SingletonSupplier;

/**
 * Spring's interceptor for cached methods, with a {@link TypedCacheResolver} around whichever resolver a method uses. It also tells the
 * caches what a method is going to change, and when it has ended. Thread-safe.
 *
 * <p>Providing a resolver is not enough. Spring accepts only one {@code CachingConfigurer}, so an application's own displaces the
 * starter's, and an annotation can name a resolver or a cache manager too. Only {@code getCaches} sees all of them.
 */
final class TypedCacheInterceptor extends CacheInterceptor {

    private static final String RESULT = "#result";

    private final transient Supplier<GridCaches> caches;
    private final transient @Nullable SpringTransactions transactions;

    private TypedCacheInterceptor(CacheInterceptor original, Installer installer) {
        this.caches = SingletonSupplier.of(() -> installer.beans().getBean(GridCaches.class));
        this.transactions = installer.transactions();
        // Suppliers, because the application's configurer must not be created this early.
        configure(original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
        setCacheOperationSource(original.getCacheOperationSource());
    }

    @Override
    protected Collection<? extends Cache> getCaches(
            CacheOperationInvocationContext<CacheOperation> call, CacheResolver resolver) {
        return super.getCaches(call, new TypedCacheResolver(caches.get(), resolver));
    }

    @Override
    protected CacheOperationContext getOperationContext(
            CacheOperation operation, Method method, Object[] arguments, Object target, Class<?> targetClass) {
        if (!(operation instanceof CacheableOperation)) {
            // Spring's own context would remember the key and the condition, which the method may still change.
            Forecast forecast =
                    new Forecast(getCacheOperationMetadata(operation, method, targetClass), arguments, target);
            if (forecast.concernsTheGrid()) {
                MethodRun.intercepted().add(forecast::announce);
            }
        }
        return super.getOperationContext(operation, method, arguments, target, targetClass);
    }

    @Override
    protected @Nullable Object execute(
            CacheOperationInvoker invoker, Object target, Method method, Object[] arguments) {
        MethodRun run = new MethodRun();
        boolean lazy = KotlinDetector.isSuspendingFunction(method) || adapterOf(method.getReturnType()) != null;
        CacheOperationInvoker announced = () -> {
            if (!lazy) {
                run.announce();
            }
            return run.<@Nullable Object>run(invoker::invoke);
        };
        Object result;
        try {
            result = run.<@Nullable Object>intercept(() -> super.execute(announced, target, method, arguments));
        } catch (RuntimeException | Error failure) {
            run.end(failure);
            throw failure;
        }
        ReactiveAdapter adapter = lazy && result != null ? adapterOf(result.getClass()) : null;
        boolean reactiveTransactions = transactions != null && transactions.includeReactiveOnes();
        if (result != null && adapter != null && (run.changesCaches() || reactiveTransactions)) {
            return ReactiveRuns.follow(result, adapter, run, reactiveTransactions);
        }
        if (result instanceof CompletableFuture<?> future && run.changesCaches()) {
            // A stage that is cancelled skips its action, so the caller gets a copy.
            return future.whenComplete((_, failure) -> run.end(failure)).copy();
        }
        run.end(null);
        return result;
    }

    /** Returns null unless the type is a publisher, whose work begins only with its subscription. */
    private static @Nullable ReactiveAdapter adapterOf(Class<?> type) {
        return CompletionStage.class.isAssignableFrom(type)
                ? null
                : ReactiveAdapterRegistry.getSharedInstance().getAdapter(type);
    }

    /** What a put or an eviction will change, as far as the method's arguments tell. */
    private final class Forecast extends CacheOperationContext {

        Forecast(CacheOperationMetadata metadata, Object[] arguments, Object target) {
            super(metadata, arguments, target);
        }

        boolean concernsTheGrid() {
            return getCaches().stream().anyMatch(caches.get()::isOfGrid);
        }

        void announce() {
            if (!mayApply()) {
                return;
            }
            boolean all = getOperation() instanceof CacheEvictOperation evict && evict.isCacheWide();
            Object key = all ? null : key();
            for (Cache cache : getCaches()) {
                try {
                    caches.get().announce(cache, key, all);
                } catch (RuntimeException failure) {
                    if (key == null) {
                        getErrorHandler().handleCacheClearError(failure, cache);
                    } else {
                        getErrorHandler().handleCacheEvictError(failure, cache, key);
                    }
                }
            }
        }

        /** An expression may fail only because the method has not run yet. If not, Spring reports that afterwards. */
        private boolean mayApply() {
            try {
                return getOperation().getCondition().contains(RESULT) || isConditionPassing(null);
            } catch (RuntimeException _) {
                return true;
            }
        }

        private @Nullable Object key() {
            try {
                return getOperation().getKey().contains(RESULT) ? null : generateKey(null);
            } catch (RuntimeException _) {
                return null;
            }
        }
    }

    /** Replaces the interceptor of {@code @EnableCaching}. It has priority, so that it exists before any proxy asks for that bean. */
    record Installer(BeanFactory beans, @Nullable SpringTransactions transactions)
            implements BeanPostProcessor, PriorityOrdered {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (transactions != null) {
                transactions.listenTo(bean);
            }
            if (bean.getClass() != CacheInterceptor.class) {
                return bean;
            }
            TypedCacheInterceptor typed = new TypedCacheInterceptor((CacheInterceptor) bean, this);
            typed.setBeanFactory(beans);
            return typed;
        }

        @Override
        public int getOrder() {
            return LOWEST_PRECEDENCE;
        }
    }
}
