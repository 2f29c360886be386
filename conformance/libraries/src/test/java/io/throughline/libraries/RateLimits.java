package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.github.bucket4j.grid.hazelcast.Bucket4jHazelcast;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Bucket4j in each of its three ways to change a bucket. */
final class RateLimits implements Library {

    private final ProxyManager<String> expiring;
    private final List<Bucket> buckets;

    RateLimits(HazelcastInstance hazelcast) {
        expiring = Bucket4jHazelcast.<String>entryProcessorBasedBuilder(hazelcast.getMap("buckets"))
                .expirationAfterWrite(
                        ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(Duration.ofSeconds(1)))
                .build();
        buckets = Stream.of(
                        expiring,
                        Bucket4jHazelcast.<String>lockBasedBuilder(hazelcast.getMap("locked-buckets"))
                                .build(),
                        Bucket4jHazelcast.<String>casBasedBuilder(hazelcast.getMap("swapped-buckets"))
                                .build())
                .map(proxies -> tenTokens(proxies, "daily", Duration.ofDays(1)))
                .toList();
    }

    private static Bucket tenTokens(ProxyManager<String> proxies, String key, Duration period) {
        return proxies.getProxy(
                key,
                () -> BucketConfiguration.builder()
                        .addLimit(limit -> limit.capacity(10).refillIntervally(10, period))
                        .build());
    }

    @Override
    public void firstUse() {
        assertThat(buckets).allMatch(bucket -> bucket.tryConsume(4));
        assertThat(tenTokens(expiring, "brief", Duration.ofSeconds(1)).tryConsume(1))
                .isTrue();
    }

    @Override
    public void afterIdleSeconds() {
        assertThat(buckets).noneMatch(bucket -> bucket.tryConsume(7));
        assertThat(buckets).allMatch(bucket -> bucket.tryConsume(4));
        assertThat(expiring.getProxyConfiguration("brief"))
                .as("a bucket that is full again")
                .isEmpty();
    }

    @Override
    public void afterRestart(boolean stored) {
        assertThat(buckets).extracting(Bucket::getAvailableTokens).containsOnly(stored ? 2L : 10L);
    }
}
