package io.throughline.mapstore;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.NearCacheConfig;
import io.throughline.mapstore.internal.NearCacheRules;

/**
 * Turns on a client's Near Cache, which answers repeated gets from the application's own memory.
 *
 * <p><b>This weakens the promise that every client reads the latest write.</b> The client still reads its own puts at once. It normally
 * sees the writes of others within milliseconds, and after at most 5 s if an invalidation is lost. <b>A get can be old even under a lock</b>,
 * so do not compute a new value from it. docs/guides/clients.md#near-caches has the details.
 *
 * <pre>{@code
 * ClientConfig config = ClientConfig.load();
 * NearCaches.enable(config, "kv");
 * HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
 * }</pre>
 *
 * <p>An embedded member uses {@link Throughline#nearCache} instead. Stateless.
 */
public final class NearCaches {

    private NearCaches() {}

    /**
     * Adds the supported settings for a map. Both the client's {@code IMap} and its resilient map then read from the Near Cache. If the
     * configuration has a Near Cache under this name already, its size and eviction policy stay, and so does a time to live under 5 s.
     *
     * @param map a map's name, or a pattern with one {@code *}
     * @return the settings, on which you can change the size of 10,000 entries before the client starts
     */
    public static NearCacheConfig enable(ClientConfig config, String map) {
        NearCacheConfig settings =
                NearCacheRules.supported(config.getNearCacheConfigMap().getOrDefault(map, new NearCacheConfig(map)));
        config.addNearCacheConfig(settings).addLabel(NearCacheRules.label(map));
        return settings;
    }
}
