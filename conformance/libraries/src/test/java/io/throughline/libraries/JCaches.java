package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cache.HazelcastCachingProvider;
import com.hazelcast.cache.impl.HazelcastServerCachingProvider;
import com.hazelcast.client.Client;
import com.hazelcast.client.cache.impl.HazelcastClientCachingProvider;
import com.hazelcast.core.HazelcastInstance;
import java.util.concurrent.TimeUnit;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.expiry.Duration;
import javax.cache.spi.CachingProvider;

/** JCache, whose caches are not maps and stay in memory. */
final class JCaches implements Library {

    private final CacheManager caches;
    private final Cache<String, String> lasting;
    private final Cache<String, String> brief;

    JCaches(HazelcastInstance hazelcast) {
        CachingProvider provider = hazelcast.getLocalEndpoint() instanceof Client
                ? new HazelcastClientCachingProvider(hazelcast)
                : new HazelcastServerCachingProvider(hazelcast);
        caches = provider.getCacheManager(null, null, HazelcastCachingProvider.propertiesByInstanceItself(hazelcast));
        lasting = caches.createCache("lasting", new MutableConfiguration<String, String>());
        brief = caches.createCache(
                "brief",
                new MutableConfiguration<String, String>()
                        .setExpiryPolicyFactory(CreatedExpiryPolicy.factoryOf(new Duration(TimeUnit.SECONDS, 2))));
    }

    @Override
    public void firstUse() {
        brief.put("key", "value");
        lasting.put("key", "first");
        assertThat(lasting.replace("key", "first", "second")).isTrue();
    }

    @Override
    public void afterIdleSeconds() {
        assertThat(lasting.get("key")).isEqualTo("second");
        assertThat(brief.get("key")).isNull();
    }

    @Override
    public void afterRestart(boolean stored) {
        assertThat(lasting.putIfAbsent("key", "third")).as("the cache is empty").isTrue();
    }

    @Override
    public void stop() {
        caches.close();
    }
}
