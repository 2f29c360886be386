package io.throughline.mapstore.settings;

import com.hazelcast.config.CacheDeserializedValues;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.internal.NearCacheRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Judges one map's Hazelcast settings. A pure function: no member is needed. */
final class MapSettings {

    static final int BACKUPS = 2;
    static final int TTL_SECONDS = 5;

    /** Settings that break a promise, and settings that only weaken one and so are the user's choice. */
    record Verdict(List<String> unsafe, List<String> questionable) {}

    private final String prefix;
    private final MapConfig map;
    private final Duration overlay;
    private final List<String> unsafe = new ArrayList<>();
    private final List<String> questionable = new ArrayList<>();

    private MapSettings(MapConfig map, Duration overlay) {
        this.map = map;
        this.overlay = overlay;
        this.prefix = "map." + map.getName() + "."; // which may be a pattern's
    }

    static Verdict judge(MapConfig map, GridMapConfig formats, Duration overlay) {
        MapSettings settings = new MapSettings(map, overlay);
        settings.judgeStore(map.getMapStoreConfig());
        settings.judgePartitioning(formats);
        if (formats.isPlain()) {
            settings.judgeOverlay(formats);
        } else {
            int ofAnyMap = settings.unsafe.size();
            settings.judgeMemory();
            settings.judgeReads();
            settings.judgeFormats(formats);
            settings.judgeExpiry(formats);
            if (settings.unsafe.size() > ofAnyMap && !formats.hasUserTable() && !formats.keepsEntries()) {
                settings.unsafe.add("with semantics: plain in throughline.yaml, map." + map.getName()
                        + " would apply as it does to a map without a store");
            }
        }
        return new Verdict(settings.unsafe, settings.questionable);
    }

    private void judgeStore(MapStoreConfig store) {
        if (!store.isEnabled()) {
            refuse("map-store.enabled", false, "true", "puts would live in memory only");
        }
        if (store.getWriteDelaySeconds() > 0) {
            refuse(
                    "map-store.write-delay-seconds",
                    store.getWriteDelaySeconds(),
                    "0",
                    "acknowledged puts could be lost");
        }
        if (!store.isOffload()) {
            refuse("map-store.offload", false, "true", "one store would hold up a whole partition thread");
        }
    }

    private void judgeOverlay(GridMapConfig plain) {
        if (overlay.compareTo(GridMapConfig.PLAIN_COPY_TTL) < 0) {
            unsafe.add("fallback.overlay in throughline.yaml should be at least "
                    + GridMapConfig.PLAIN_COPY_TTL.toSeconds() + " s, for which memory holds the entries of "
                    + plain.setting() + ": a resilient client would read what it wrote directly from memory too early");
        }
    }

    private void judgeMemory() {
        int backups = map.getBackupCount();
        if (backups == 0) {
            refuse("backup-count", 0, "" + BACKUPS, "a killed member would take its entries along");
        } else if (backups < BACKUPS) {
            question("backup-count", backups, "" + BACKUPS, "two members lost at once lose cached entries");
        }
        int ttl = map.getTimeToLiveSeconds();
        if (ttl == 0) {
            refuse(
                    "time-to-live-seconds",
                    0,
                    "" + TTL_SECONDS,
                    "an entry that missed an eviction would stay stale for ever");
        } else if (ttl > overlay.toSeconds()) {
            refuse(
                    "time-to-live-seconds",
                    ttl,
                    "at most fallback.overlay in throughline.yaml, which is " + overlay.toSeconds() + " s",
                    "a resilient client would read what it wrote directly from memory too early");
        } else if (ttl > TTL_SECONDS) {
            question("time-to-live-seconds", ttl, "" + TTL_SECONDS, "stale reads after a fallback last as long");
        }
    }

    private void judgeReads() {
        if (map.getNearCacheConfig() != null) {
            NearCacheRules.faults(map.getNearCacheConfig())
                    .forEach(fault -> unsafe.add(prefix + "near-cache." + fault));
        }
        if (map.isReadBackupData()) {
            question("read-backup-data", true, "false", "a member may serve an old value from its backup replica");
        }
    }

    private void judgeExpiry(GridMapConfig stored) {
        if (stored.rowsExpire() && map.getMaxIdleSeconds() > 0) {
            refuse(
                    "max-idle-seconds",
                    map.getMaxIdleSeconds(),
                    "0",
                    "a cache map's times concern only memory, so idle entries would stay. Give each entry its own time (docs/guides/expiry.md)");
        }
        if (stored.keepsEntries() && map.getMaxIdleSeconds() > 0) {
            refuse("max-idle-seconds", map.getMaxIdleSeconds(), "0", "keep-for would have no effect");
        }
        if (stored.keepsEntries() && map.getInMemoryFormat() == InMemoryFormat.OBJECT) {
            refuse(
                    "in-memory-format",
                    "OBJECT",
                    "BINARY",
                    "the heap limits cannot count objects, so keep-for would fill the heap");
        }
    }

    static boolean hasStrategy(MapConfig map) {
        return map.getPartitioningStrategyConfig() != null
                || !map.getPartitioningAttributeConfigs().isEmpty();
    }

    private void judgePartitioning(GridMapConfig formats) {
        if (hasStrategy(map) && !formats.hasSerializedKeys()) {
            refuse(
                    "partition-strategy",
                    "set",
                    "none",
                    "the shard of a key is found by its whole key, unless key-format is any");
        }
    }

    private void judgeFormats(GridMapConfig formats) {
        if (!formats.isSerialized()) {
            return;
        }
        String why = "with the format any, a put of a class that the member lacks would fail after its row was stored";
        if (map.getInMemoryFormat() == InMemoryFormat.OBJECT) {
            refuse("in-memory-format", "OBJECT", "BINARY", why);
        }
        if (map.getCacheDeserializedValues() == CacheDeserializedValues.ALWAYS) {
            refuse("cache-deserialized-values", "ALWAYS", "NEVER", why);
        }
    }

    private void refuse(String key, Object value, String expected, String why) {
        unsafe.add(finding(key, value, expected, why));
    }

    private void question(String key, Object value, String expected, String why) {
        questionable.add(finding(key, value, expected, why));
    }

    private String finding(String key, Object value, String expected, String why) {
        return prefix + key + " is " + value + " and should be " + expected + ": " + why;
    }
}
