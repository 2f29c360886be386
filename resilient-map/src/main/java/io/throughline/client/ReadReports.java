package io.throughline.client;

import io.throughline.mapstore.hazelcast.access.CacheReader;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Repeats the direct read of an entry with a max-idle time on the key's member, because only a member lets an entry's idle time begin anew. Nobody waits for
 * the answer. Thread-safe.
 */
final class ReadReports {

    /** Without a member, each report waits in Hazelcast for two minutes. */
    private static final int MOST = 10_000;

    private final Set<List<Object>> unanswered = ConcurrentHashMap.newKeySet();

    void send(String map, Object key, CacheReader cache) {
        List<Object> report = List.of(map, key);
        if (unanswered.size() < MOST && unanswered.add(report)) {
            try {
                Stages.whenDone(cache.get(key), (value, failure) -> unanswered.remove(report));
            } catch (RuntimeException notSent) {
                unanswered.remove(report);
            }
        }
    }
}
