package io.throughline.libraries;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.spring.cache.HazelcastCacheManager;
import java.io.Serializable;
import java.util.Objects;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;

/** Spring's caches, whose times to live are in maps.yaml. The passwords and the searches have none. */
final class SpringCache implements Library {

    private record Greeting(String text) implements Serializable {}

    private static final Greeting HELLO = new Greeting("Hello");

    /** Spring makes a key of all arguments of a method, however long they are. */
    private static final SimpleKey ARGUMENTS = new SimpleKey(17, "long ".repeat(2_000));

    private final Cache rates;
    private final Cache greetings;
    private final Cache passwords;
    private final Cache searches;

    SpringCache(HazelcastInstance hazelcast) {
        HazelcastCacheManager caches = new HazelcastCacheManager(hazelcast);
        rates = Objects.requireNonNull(caches.getCache("rates"));
        greetings = Objects.requireNonNull(caches.getCache("greetings"));
        passwords = Objects.requireNonNull(caches.getCache("passwords"));
        searches = Objects.requireNonNull(caches.getCache("searches"));
    }

    @Override
    public void firstUse() {
        rates.put("EUR", 1);
        greetings.put("nobody", null);
        greetings.put("evicted", HELLO);
        assertThat(greetings.get(ARGUMENTS, () -> HELLO)).isEqualTo(HELLO);
        assertThat(passwords.get("ada", () -> "old")).isEqualTo("old");
        assertThat(searches.get(new SimpleKey("tea", 1), () -> 7)).isEqualTo(7);
    }

    @Override
    public void afterIdleSeconds() {
        assertThat(rates.get("EUR", () -> 2)).as("the rate has expired").isEqualTo(2);
        assertThat(greetings.get(ARGUMENTS, () -> new Greeting("computed again")))
                .isEqualTo(HELLO);
        assertThat(greetings.get("nobody")).as("a cached null").isNotNull();
        greetings.evict("evicted");
    }

    @Override
    public void afterRestart(boolean stored) {
        await().until(() -> rates.get("EUR") == null);
        assertThat(greetings.get("evicted")).isNull();
        assertThat(greetings.get(ARGUMENTS, Greeting.class)).isEqualTo(stored ? HELLO : null);

        greetings.clear();

        assertThat(greetings.get("nobody")).isNull();
    }
}
