package io.throughline.spring;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Cached methods with results of many kinds, and applications that set their caching up in different ways. */
class Orders {

    @EnableAutoConfiguration
    @EnableCaching(proxyTargetClass = true)
    @Import(Orders.class)
    static class Application {}

    @Import(Application.class)
    static class LenientApplication {
        @Bean
        static CachingConfigurer lenient() {
            return new CachingConfigurer() {
                @Override
                public CacheErrorHandler errorHandler() {
                    return new LoggingCacheErrorHandler();
                }
            };
        }
    }

    @Import(Application.class)
    static class DecoratingApplication {
        @Bean
        static CachingConfigurer decorating(ObjectProvider<CacheManager> caches) {
            return new CachingConfigurer() {
                @Override
                public CacheResolver cacheResolver() {
                    return call -> List.of(ProxyFactory.getProxy(
                            Cache.class,
                            new SingletonTargetSource(
                                    Objects.requireNonNull(caches.getObject().getCache("prices")))));
                }
            };
        }
    }

    @Import(LenientApplication.class)
    static class InterceptingApplication {
        @Bean
        @Primary
        static CacheInterceptor ownInterceptor(CacheOperationSource operations) {
            CacheInterceptor interceptor = new CacheInterceptor() {};
            interceptor.setCacheOperationSource(operations);
            return interceptor;
        }
    }

    record Order(long id, ZonedDateTime due) {}

    record Session(String user, @JsonIgnore @Nullable String token) {}

    static class Parcel {
        public int grams = 500;
    }

    static class Express extends Parcel {
        public int hours = 12;
    }

    static final Order ORDER = new Order(7, ZonedDateTime.parse("2024-03-01T00:30+09:00[Asia/Tokyo]"));

    private final AtomicInteger calls = new AtomicInteger();

    /** Returns how many methods have run since this was last asked. */
    public int calls() {
        return calls.getAndSet(0);
    }

    private <T> T counted(T result) {
        calls.incrementAndGet();
        return result;
    }

    @Cacheable("prices")
    public Order order(String key, int version) {
        return counted(ORDER);
    }

    @Cacheable("prices")
    public Map<Integer, String> names(String key) {
        return counted(Map.of(1, "tea"));
    }

    @Cacheable(cacheNames = "prices", cacheManager = "cacheManager")
    public Map<Integer, String> namesOfNamedManager(String key) {
        return counted(Map.of(1, "tea"));
    }

    @Cacheable("prices")
    public Object anything(String key) {
        return counted(ORDER);
    }

    @Cacheable("prices")
    public Parcel parcel(String key) {
        return counted(new Express());
    }

    @CachePut("prices")
    public Express ship(String key) {
        return new Express();
    }

    @Cacheable("prices")
    public Session session(String key) {
        return counted(new Session("ada", "x1"));
    }

    @Cacheable(cacheNames = "prices", sync = true)
    public Mono<Session> sessionOnce(String key) {
        return Mono.fromSupplier(() -> counted(new Session("ada", "x1")));
    }

    @CachePut(cacheNames = "prices", key = "#key")
    public Session logIn(String key, @Nullable String token) {
        return new Session("bob", token);
    }

    @Cacheable("prices")
    public CompletableFuture<Order> future(String key) {
        return CompletableFuture.completedFuture(counted(ORDER));
    }

    @Cacheable(cacheNames = "prices", sync = true)
    public CompletableFuture<Order> futureOnce(String key) {
        return CompletableFuture.supplyAsync(() -> counted(ORDER));
    }

    @Cacheable("prices")
    public Mono<Order> mono(String key) {
        return Mono.fromSupplier(() -> counted(ORDER));
    }

    @Cacheable(cacheNames = "prices", sync = true)
    public Mono<Order> monoOnce(String key) {
        return Mono.fromSupplier(() -> counted(ORDER));
    }

    @Cacheable("prices")
    public Flux<Order> flux(String key) {
        return Flux.defer(() -> counted(Flux.just(ORDER, ORDER)));
    }

    @Cacheable(cacheNames = "prices", sync = true)
    public Flux<Order> fluxOnce(String key) {
        return Flux.defer(() -> counted(Flux.just(ORDER, ORDER)));
    }
}
