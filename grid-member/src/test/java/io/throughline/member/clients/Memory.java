package io.throughline.member.clients;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.CachedCopies;
import java.time.Duration;

/** What a map holds in memory. Looking does not refill it. */
final class Memory {

    static final Duration TTL = Duration.ofSeconds(5);

    private Memory() {}

    static boolean holds(IMap<String, ?> map, String key) {
        return CachedCopies.inMemory(map, key);
    }

    /**
     * Returns whether an entry that got the map's TTL after this moment may be gone by now. Hazelcast keeps time in whole seconds. A refill
     * cannot be given a longer TTL, so a test asks this after it has looked for the entry.
     */
    static boolean mayHaveExpired(long sinceNanos) {
        return System.nanoTime() - sinceNanos >= TTL.minusSeconds(1).toNanos();
    }

    static void awaitGone(IMap<String, ?> map, String key) {
        awaitGone(map, key, System.nanoTime() + TTL.multipliedBy(3).toNanos());
    }

    /** Fails if a query that began after the entry's end still finds it. A slow machine only makes the queries later. */
    static void awaitGone(IMap<String, ?> map, String key, long endNanos) {
        await().pollInterval(Duration.ofMillis(50)).until(() -> {
            boolean ended = System.nanoTime() - endNanos > 0;
            boolean held = holds(map, key);
            assertThat(ended && held).as("%s is in memory after its end", key).isFalse();
            return !held;
        });
    }
}
