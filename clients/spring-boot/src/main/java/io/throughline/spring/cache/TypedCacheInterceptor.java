package io.throughline.spring.cache;

import io.throughline.spring.ThroughlineProperties;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.concurrent.CompletionStage;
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
import org.springframework.core.KotlinDetector;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Spring's interceptor for cached methods, with a {@link TypedCacheResolver} around whichever resolver a method uses. Thread-safe.
 *
 * <p>Providing a resolver is not enough. Spring accepts only one {@code CachingConfigurer}, so an application's own displaces the
 * starter's, and an annotation can name a resolver or a cache manager too. Only {@code getCaches} sees all of them.
 */
final class TypedCacheInterceptor extends CacheInterceptor {

    private final transient Supplier<GridCaches> caches;
    private final transient Installer installer;

    private TypedCacheInterceptor(CacheInterceptor original, Installer installer) {
        this.caches = SingletonSupplier.of(() -> installer.beans().getBean(GridCaches.class));
        this.installer = installer;
        // Suppliers, because the application's configurer must not be created this early.
        configure(original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
        setCacheOperationSource(original.getCacheOperationSource());
    }

    @Override
    protected Collection<? extends Cache> getCaches(
            CacheOperationInvocationContext<CacheOperation> call, CacheResolver resolver) {
        return super.getCaches(call, new TypedCacheResolver(caches.get(), resolver));
    }

    /** Spring changes no cache after an exception, so the result of a method whose transaction was rolled back passes through it as one. */
    @Override
    protected @Nullable Object execute(
            CacheOperationInvoker invoker, Object target, Method method, Object[] arguments) {
        try {
            return super.execute(() -> throwIfRolledBack(invoker, target, method), target, method, arguments);
        } catch (RolledBack rolledBack) {
            return rolledBack.result;
        }
    }

    private @Nullable Object throwIfRolledBack(CacheOperationInvoker invoker, Object target, Method method) {
        var unused = OwnRollbacks.take();
        Object result = invoker.invoke();
        Object transaction = OwnRollbacks.take();
        if (transaction != null
                && transaction.equals(ClassUtils.getQualifiedMethodName(method, ClassUtils.getUserClass(target)))
                && !isAsynchronous(method)
                && installer
                        .beans()
                        .getBean(ThroughlineProperties.class)
                        .cache()
                        .transactionAware()) {
            throw new RolledBack(result);
        }
        return result;
    }

    /** Spring may call such a method later, and its exception would then reach the application. */
    private static boolean isAsynchronous(Method method) {
        return KotlinDetector.isSuspendingFunction(method)
                || ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType()) != null
                || CompletionStage.class.isAssignableFrom(method.getReturnType());
    }

    private static final class RolledBack extends RuntimeException {
        private final transient @Nullable Object result;

        RolledBack(@Nullable Object result) {
            super(null, null, false, false);
            this.result = result;
        }
    }

    /** Replaces the interceptor of {@code @EnableCaching}. It has priority, so that it exists before any proxy asks for that bean. */
    record Installer(BeanFactory beans) implements BeanPostProcessor, PriorityOrdered {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            OwnRollbacks.listenTo(bean);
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
