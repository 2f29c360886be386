package io.throughline.mapstore.settings;

import com.hazelcast.config.CacheDeserializedValues;
import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import com.hazelcast.config.MergePolicyConfig;
import com.hazelcast.config.MetadataPolicy;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import com.hazelcast.spi.merge.DiscardMergePolicy;
import io.throughline.mapstore.ThroughlineMapStoreFactory;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.WholeMapCalls;
import io.throughline.mapstore.internal.NearCacheRules;
import io.throughline.mapstore.writer.Membership;

/** Adds what a stored map needs to the settings that the application has given it. */
public final class MapAdditions {

    /** A property with this prefix and a map's name asks for a Near Cache. An entry would hide the settings that are added at run time. */
    static final String NEAR_CACHE = "throughline.near-cache.";

    private MapAdditions() {}

    /**
     * Tells whether the additions go into a copy whenever Hazelcast looks a map up. That is needed where one entry can apply to maps
     * of several kinds. Otherwise they go into the entries before the start, which needs no patch.
     */
    public static boolean areMadeAtLookup(GridConfig grid) {
        return !grid.patterns().isEmpty() || grid.maps().stream().anyMatch(GridMapConfig::isPlain);
    }

    /** Changes the settings, and returns the same object. */
    public static MapConfig addTo(MapConfig map, GridMapConfig declaration, GridConfig grid) {
        addStore(map, declaration);
        if (!declaration.isPlain() && map.getTimeToLiveSeconds() == 0) {
            map.setTimeToLiveSeconds(MapSettings.TTL_SECONDS);
        }
        if (grid.majority() > 1 && (declaration.isPlain() || map.getSplitBrainProtectionName() == null)) {
            map.setSplitBrainProtectionName(Membership.MAJORITY);
        }
        map.setMergePolicyConfig(new MergePolicyConfig().setPolicy(DiscardMergePolicy.class.getName()));
        skipJsonMetadata(map, declaration);
        keepSerialized(map, declaration);
        return map;
    }

    /** Adds the Near Cache that {@link HazelcastSettings#addNearCache} has asked for, if any, and returns the same object. */
    public static MapConfig addNearCache(MapConfig map, String name, Config hazelcast) {
        if (wantsNearCache(name, hazelcast)) {
            NearCacheConfig given = map.getNearCacheConfig();
            map.setNearCacheConfig(NearCacheRules.supported(
                    given == null ? new NearCacheConfig(name).setCacheLocalEntries(true) : given));
        }
        return map;
    }

    static boolean wantsNearCache(String name, Config hazelcast) {
        return hazelcast.getProperties().containsKey(NEAR_CACHE + StringPartitioningStrategy.getBaseName(name));
    }

    /** A plain map's entry may come at run time, when nothing can be refused, so none of its store's settings are kept. */
    private static void addStore(MapConfig map, GridMapConfig declaration) {
        if (declaration.isPlain() || map.getMapStoreConfig() == null) {
            map.setMapStoreConfig(new MapStoreConfig());
        }
        MapStoreConfig store = map.getMapStoreConfig();
        if (store.getFactoryClassName() == null && store.getFactoryImplementation() == null) {
            store.setEnabled(true).setFactoryClassName(ThroughlineMapStoreFactory.class.getName());
        }
    }

    /** By default, Hazelcast deserializes every value as soon as a map has an index, and a failure of that fails the put. */
    private static void keepSerialized(MapConfig map, GridMapConfig declaration) {
        if (declaration.isSerialized()
                && (declaration.isPlain() || map.getCacheDeserializedValues() == CacheDeserializedValues.INDEX_ONLY)) {
            map.setCacheDeserializedValues(CacheDeserializedValues.NEVER);
        }
    }

    /**
     * By default, the owner and each backup parse every JSON value and keep a tree of its fields, to speed up queries in memory. That tree
     * can be larger than the value, and no limit of the heap counts it ({@code JsonMetadataMutationObserver}), so kept entries must not have
     * it. Other maps keep it if their queries read memory.
     */
    private static void skipJsonMetadata(MapConfig map, GridMapConfig stored) {
        if (stored.keepsEntries() || stored.wholeMapCalls() != WholeMapCalls.MEMORY) {
            map.setMetadataPolicy(MetadataPolicy.OFF);
        }
    }
}
