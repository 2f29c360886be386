package io.throughline.spring.cache;

import io.throughline.spring.transaction.MethodRun;
import io.throughline.spring.transaction.SpringTransactions;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Spring's interceptor for cached methods, with a {@link TypedCacheResolver} around whichever resolver a method uses. Thread-safe.
 *
 * <p>Providing a resolver is not enough. Spring accepts only one {@code CachingConfigurer}, so an application's own displaces the
 * starter's, and an annotation can name a resolver or a cache manager too. Only {@code getCaches} sees all of them.
 */
final class TypedCacheInterceptor extends CacheInterceptor {

    private final transient Supplier<GridCaches> caches;

    private TypedCacheInterceptor(CacheInterceptor original, Installer installer) {
        this.caches = SingletonSupplier.of(() -> installer.beans().getBean(GridCaches.class));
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
    protected @Nullable Object execute(
            CacheOperationInvoker invoker, Object target, Method method, Object[] arguments) {
        MethodRun run = new MethodRun();
        return run.<@Nullable Object>intercept(
                () -> super.execute(() -> run.<@Nullable Object>run(invoker::invoke), target, method, arguments));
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
