package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import com.hazelcast.config.EvictionConfig;
import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import io.throughline.mapstore.ThroughlineMapStoreFactory;
import io.throughline.mapstore.config.GridMapConfig;
import java.util.Optional;
import java.util.StringJoiner;

/** Finds and reads the entries that an application has written for its maps in Hazelcast's configuration. */
public final class GivenSettings {

    public static final String DEFAULT = "default";

    private GivenSettings() {}

    /** Returns the entry of a map that the application has not configured. */
    public static MapConfig blank(String name) {
        return new MapConfig(name).setBackupCount(MapSettings.BACKUPS);
    }

    /** Hazelcast goes by an entry's key. So an application may put one without a name into {@code getMapConfigs()}, as JHipster's do. */
    static void nameEntries(Config hazelcast) {
        hazelcast.getMapConfigs().forEach((key, entry) -> {
            if (entry.getName() == null) {
                entry.setName(key);
            }
        });
    }

    /** Returns the entry that a stored map has when nothing is added at run time. */
    static MapConfig of(Config hazelcast, String map, GridMapConfig declaration) {
        MapConfig entry = hazelcast.getMapConfigOrNull(map);
        return entry == null || entry.getName().equals(DEFAULT) ? ofUnnamed(hazelcast, declaration) : entry;
    }

    /** The entry {@code default} applies to plain maps only. */
    static MapConfig ofUnnamed(Config hazelcast, GridMapConfig declaration) {
        MapConfig entry = hazelcast.getMapConfigs().get(DEFAULT);
        return entry == null || !declaration.isPlain() || isUnwritten(entry) ? blank(DEFAULT) : entry;
    }

    /** Hazelcast creates the entry {@code default} when it first needs one, so only its contents tell whether somebody has written it. */
    public static boolean isUnwritten(MapConfig entry) {
        MapConfig hazelcasts = new MapConfig(DEFAULT);
        return !hasOwnStore(entry)
                && new MapConfig(entry)
                        .setMapStoreConfig(hazelcasts.getMapStoreConfig())
                        .equals(hazelcasts);
    }

    /** Returns why an entry keeps its maps in memory, unless throughline.yaml names them. */
    public static Optional<String> whyInMemory(MapConfig entry) {
        if (hasOwnStore(entry)) {
            return Optional.of("it has a store or loader of its own");
        }
        return isBounded(entry) && !hasOurStore(entry) ? Optional.of("an eviction policy bounds it") : Optional.empty();
    }

    /** A policy without a size bounds nothing. */
    static boolean isBounded(MapConfig entry) {
        EvictionConfig eviction = entry.getEvictionConfig();
        return eviction.getSize() != MapConfig.DEFAULT_MAX_SIZE
                && (eviction.getEvictionPolicy() != EvictionPolicy.NONE
                        || eviction.getComparator() != null
                        || eviction.getComparatorClassName() != null);
    }

    public static boolean hasOwnStore(MapConfig entry) {
        MapStoreConfig store = entry.getMapStoreConfig();
        return store != null
                && store.isEnabled()
                && !hasOurStore(entry)
                && (store.getFactoryClassName() != null
                        || store.getFactoryImplementation() != null
                        || store.getClassName() != null
                        || store.getImplementation() != null);
    }

    static boolean hasOurStore(MapConfig entry) {
        MapStoreConfig store = entry.getMapStoreConfig();
        return store != null
                && (ThroughlineMapStoreFactory.class.getName().equals(store.getFactoryClassName())
                        || store.getFactoryImplementation() instanceof ThroughlineMapStoreFactory);
    }

    public static boolean hasLifetime(MapConfig entry) {
        return entry.getTimeToLiveSeconds() > 0 || entry.getMaxIdleSeconds() > 0;
    }

    /** Describes how long an entry lets the entries of its maps live. */
    public static String lifetime(MapConfig entry) {
        StringJoiner times = new StringJoiner(" and ").setEmptyValue("no lifetime");
        if (entry.getTimeToLiveSeconds() > 0) {
            times.add("a time to live of " + entry.getTimeToLiveSeconds() + " s");
        }
        if (entry.getMaxIdleSeconds() > 0) {
            times.add("a max-idle time of " + entry.getMaxIdleSeconds() + " s");
        }
        return times.toString();
    }
}
