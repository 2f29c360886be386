package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.spring.ThroughlineAutoConfiguration;
import io.throughline.spring.ThroughlineProperties;
import java.util.Objects;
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
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;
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

    @Bean
    GridCacheManager cacheManager(
            ResilientGrid grid, ThroughlineProperties properties, ObjectProvider<HazelcastInstance> hazelcast) {
        return new GridCacheManager(
                grid,
                new GridConfigReader().readWithoutLogin(properties.file()),
                properties.cache().maps(),
                new CacheTimes(
                        properties.cache().defaultTimeToLive(),
                        properties.cache().timeToLive()),
                SingletonSupplier.of(hazelcast::getObject)::obtain);
    }

    /** Keys and results need more than a cache manager is told: all parameters, and what the method returns. */
    @Bean
    @ConditionalOnMissingBean
    CachingConfigurer throughlineCaching(GridCacheManager caches, ObjectProvider<CacheErrorHandler> errors) {
        return new CachingConfigurer() {
            @Override
            public CacheResolver cacheResolver() {
                return new TypedCacheResolver(caches, caches::resolve);
            }

            @Override
            public KeyGenerator keyGenerator() {
                return (target, method, parameters) -> CacheKey.of(parameters);
            }

            @Override
            public @Nullable CacheErrorHandler errorHandler() {
                return errors.getIfUnique();
            }
        };
    }

    /** Keeps the methods' types when the application has its own {@code CachingConfigurer}, resolver or cache manager. */
    @Bean
    static TypedCacheInterceptor.Installer throughlineCacheInterceptorInstaller(BeanFactory beans) {
        return new TypedCacheInterceptor.Installer(beans);
    }

    /** Does the same for what the installer cannot replace: AspectJ's aspect, and an application's subclass of the interceptor. */
    @Bean
    SmartInitializingSingleton throughlineCacheResolverInstaller(
            GridCacheManager caches, ObjectProvider<CacheAspectSupport> aspects) {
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
