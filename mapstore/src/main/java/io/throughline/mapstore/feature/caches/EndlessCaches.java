package io.throughline.mapstore.feature.caches;

import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.node.MapConfigs;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.table.RowAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once of each library's cache that has no lifetime and that only a pattern has made a stored map. Its application expects a restart
 * to empty it. Thread-safe.
 *
 * <p>Nothing in a map's settings says that it is a cache, so its first use must show that. An embedded member sees who calls the map. Of a
 * client it sees only keys and values, which are the library's own classes for Hibernate, but only sometimes for Spring.
 */
public final class EndlessCaches implements Feature {

    private static final Logger log = LoggerFactory.getLogger(EndlessCaches.class);

    /** An application may make a cache for each tenant. */
    private static final int MOST_NAMED = 100;

    /** Finding a get's caller takes microseconds, so only the first gets of a map do it. */
    private static final int EXAMINED_GETS = 100;

    /** Hibernate notes there when each table was last changed. It holds no answers, and Hibernate forbids it a lifetime. */
    private static final String TIMESTAMPS = "default-update-timestamps-region";

    private final MemberCore core;
    private final Set<String> named = ConcurrentHashMap.newKeySet();

    public EndlessCaches(MemberCore core) {
        this.core = core;
    }

    /** Returns what this member's own {@code IMap} runs on the caller's thread before each get. */
    public Runnable beforeGets(String map) {
        AtomicInteger left = new AtomicInteger(isStoredUnasked(map) ? EXAMINED_GETS : 0);
        return () -> {
            if (left.get() > 0) {
                left.decrementAndGet();
                CacheLibrary.ofCaller().ifPresent(library -> found(map, library));
            }
        };
    }

    @Override
    public @Nullable MapFeature forMap(MapWiring wiring) {
        String map = wiring.table().map();
        if (!isStoredUnasked(map)) {
            return null;
        }
        return new MapFeature() {
            private volatile boolean known;

            @Override
            public void check(Verb verb, RowAddress row, Object value) {
                if (known) {
                    return;
                }
                CacheLibrary library = CacheLibrary.ofObject(value);
                if (library == null && !row.key().isOnlyDigest()) {
                    library = CacheLibrary.ofObject(row.key().toObject());
                }
                if (library != null) {
                    known = true;
                    found(map, library);
                }
            }
        };
    }

    private boolean isStoredUnasked(String map) {
        return !map.endsWith(TIMESTAMPS)
                && core.config()
                        .map(map)
                        .filter(GridMapConfig::isPlain)
                        .filter(GridMapConfig::sharesTable)
                        .isPresent();
    }

    /** None of these libraries gives a single entry a lifetime, so the map's settings decide. */
    private void found(String map, CacheLibrary library) {
        MapConfig settings = new MapConfigs(core.member()).given(map);
        if (settings.getTimeToLiveSeconds() > 0
                || settings.getMaxIdleSeconds() > 0
                || named.size() >= MOST_NAMED
                || !named.add(map)) {
            return;
        }
        log.warn(
                "The map '{}' is a cache of {} without a lifetime. It is stored, so it keeps its old answers after a restart, even if"
                        + " the application's database has been restored or reset. Give it time-to-live-seconds, or keep it in"
                        + " memory with this line in throughline.yaml: excluded-maps: ['{}']",
                map,
                library.title,
                map.replace("'", "''"));
    }
}
