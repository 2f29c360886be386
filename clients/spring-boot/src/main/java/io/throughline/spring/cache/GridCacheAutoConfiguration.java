package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.spring.ThroughlineAutoConfiguration;
import io.throughline.spring.ThroughlineProperties;
import io.throughline.spring.transaction.SpringTransactions;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.cache.interceptor.SimpleCacheErrorHandler;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.KotlinDetector;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** Caches for {@code @EnableCaching}, where {@code throughline.cache.maps} names any; else they are left to Boot. */
@AutoConfiguration(
        after = ThroughlineAutoConfiguration.class,
        beforeName = {
            "org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration",
            "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration"
        })
@Conditional(GridCacheAutoConfiguration.OnMaps.class)
@ConditionalOnMissingBean(CacheManager.class)
public class GridCacheAutoConfiguration {

    /** A class literal would load it without the {@link SpareJackson}. */
    private static final String MANAGER = "io.throughline.spring.cache.GridCacheManager";

    @Bean
    GridCaches cacheManager(
            ResilientGrid grid,
            ThroughlineProperties properties,
            ObjectProvider<HazelcastInstance> hazelcast,
            ObjectProvider<MeterRegistry> meters,
            ObjectProvider<CacheAspectSupport> aspects,
            TypedCacheInterceptor.Installer installer)
            throws ReflectiveOperationException {
        Supplier<HazelcastInstance> instance = SingletonSupplier.of(hazelcast::getObject)::obtain;
        Supplier<CacheErrorHandler> errors = () -> aspects.stream()
                .findFirst()
                .map(CacheAspectSupport::getErrorHandler)
                .orElseGet(SimpleCacheErrorHandler::new);
        try {
            Class<?> manager = ClassUtils.forName(MANAGER, SpareJackson.ifNeeded());
            return (GridCaches) ReflectionUtils.accessibleConstructor(
                            manager,
                            ResilientGrid.class,
                            ThroughlineProperties.class,
                            Supplier.class,
                            MeterRegistry.class,
                            Supplier.class,
                            SpringTransactions.class)
                    .newInstance(
                            grid,
                            properties,
                            instance,
                            meters.getIfUnique(() -> Metrics.globalRegistry),
                            errors,
                            installer.transactions());
        } catch (InvocationTargetException failed) {
            throw failed.getCause() instanceof LinkageError unfit ? unfitJackson(unfit) : unchecked(failed);
        } catch (LinkageError unfit) {
            throw unfitJackson(unfit);
        }
    }

    private static RuntimeException unchecked(InvocationTargetException failed) {
        return failed.getCause() instanceof RuntimeException cause
                ? cause
                : new IllegalStateException(failed.getCause());
    }

    private static StartRefusedException unfitJackson(LinkageError cause) {
        return new StartRefusedException(
                "The caches of throughline.cache.maps need Jackson 2.15 or newer, and the application's is older or incomplete ("
                        + cause
                        + "). Add the dependencies jackson-datatype-jdk8 and jackson-datatype-jsr310 of the group"
                        + " com.fasterxml.jackson.datatype, and give all parts of Jackson 2 the same version.",
                cause);
    }

    /** Keys and results need more than a cache manager is told: all parameters, and what the method returns. */
    @Bean
    @ConditionalOnMissingBean
    CachingConfigurer throughlineCaching(GridCaches caches, ObjectProvider<CacheErrorHandler> errors) {
        return new CachingConfigurer() {
            @Override
            public CacheResolver cacheResolver() {
                return new TypedCacheResolver(caches, caches::resolve);
            }

            @Override
            public KeyGenerator keyGenerator() {
                return (target, method, arguments) -> {
                    // A suspend function has a hidden last parameter, its continuation.
                    List<Object> declared = Arrays.asList(
                            KotlinDetector.isSuspendingFunction(method)
                                    ? Arrays.copyOf(arguments, arguments.length - 1)
                                    : arguments);
                    return declared.size() == 1 && declared.get(0) != null && !(declared.get(0) instanceof Collection)
                            ? declared.get(0)
                            : declared;
                };
            }

            @Override
            public @Nullable CacheErrorHandler errorHandler() {
                return errors.getIfUnique();
            }
        };
    }

    /** Keeps the methods' types when the application has its own {@code CachingConfigurer}, resolver or cache manager. */
    @Bean
    static TypedCacheInterceptor.Installer throughlineCacheInterceptorInstaller(
            BeanFactory beans, Environment environment) {
        // The properties' bean must not be created this early.
        boolean follows = Binder.get(environment)
                .bind("throughline.cache.transaction-aware", Boolean.class)
                .orElse(true);
        return new TypedCacheInterceptor.Installer(beans, follows ? SpringTransactions.ifPresent() : null);
    }

    /** Does the same for what the installer cannot replace: AspectJ's aspect, and an application's subclass of the interceptor. */
    @Bean
    SmartInitializingSingleton throughlineCacheResolverInstaller(
            GridCaches caches, ObjectProvider<CacheAspectSupport> aspects) {
        return () -> aspects.stream()
                .filter(aspect -> !(aspect instanceof TypedCacheInterceptor))
                .forEach(aspect -> aspect.setCacheResolver(new TypedCacheResolver(
                        caches, Objects.requireNonNullElse(aspect.getCacheResolver(), caches::resolve))));
    }

    /** A property's own condition doesn't know lists. */
    static class OnMaps implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return Binder.get(context.getEnvironment())
                    .bind("throughline.cache.maps", Bindable.listOf(String.class))
                    .map(maps -> !maps.isEmpty())
                    .orElse(false);
        }
    }
}
