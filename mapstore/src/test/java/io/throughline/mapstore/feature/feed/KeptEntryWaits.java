package io.throughline.mapstore.feature.feed;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.EntryView;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.CachedCopies;
import java.util.concurrent.atomic.AtomicLong;

/** Tells from an entry's end whether a lease prolongs it. */
final class KeptEntryWaits {

    static final long TTL_MILLIS = 5_000;

    private KeptEntryWaits() {}

    /** Returns when the entry leaves memory unless the feed proves more, or 0 if it is not there. */
    static <K> long endOf(IMap<K, ?> map, K key) {
        EntryView<K, ?> entry = CachedCopies.view(map, key);
        return entry == null ? 0 : entry.getExpirationTime();
    }

    /** Waits until the entry is in memory with a later end than its time to live would give it. */
    static <K> void awaitKept(IMap<K, ?> map, K key) {
        AtomicLong loaded = new AtomicLong();
        await().until(() -> {
            long end = endOf(map, key);
            if (end == 0 || loaded.get() == 0) {
                assertThat(map.get(key)).isNotNull();
                loaded.set(System.currentTimeMillis());
            }
            return end > loaded.get() + TTL_MILLIS;
        });
    }
}
