package io.throughline.mapstore.settings;

import static io.throughline.mapstore.settings.GivenSettings.DEFAULT;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import io.throughline.mapstore.ThroughlineMapStoreFactory;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Hazelcast has settings for a map of any name. These are what is left for a map that nobody has named. */
public final class UndeclaredMapSettings {

    private static final Set<String> CATCH_ALL = Set.of(DEFAULT, "*");

    /** Jet's and SQL's maps have settings of their own, those of Management Center and tiered storage haven't. */
    static final String INTERNAL = "__";

    private static final String REFUSING = "throughline.refuses-undeclared";

    private UndeclaredMapSettings() {}

    /** Gives them our store, which refuses what throughline.yaml doesn't name; but not where a store of the user's own takes them. */
    static void refuse(Config hazelcast) {
        Map<String, MapConfig> maps = hazelcast.getMapConfigs();
        MapConfig rest = hazelcast.getMapConfig(DEFAULT);
        maps.putIfAbsent(INTERNAL + "*", new MapConfig(rest).setName(INTERNAL + "*"));
        Stream.concat(Stream.of(rest), Stream.ofNullable(maps.get("*")))
                .filter(map -> !map.getMapStoreConfig().isEnabled())
                .forEach(map -> map.setMapStoreConfig(new MapStoreConfig()
                        .setFactoryClassName(ThroughlineMapStoreFactory.class.getName())
                        .setProperty(REFUSING, "true")));
    }

    /** Tells whether an entry has got its store from {@link #refuse}, and not from the user. */
    static boolean isRefusing(MapConfig entry) {
        return entry.getMapStoreConfig().getProperty(REFUSING) != null;
    }

    static boolean areStored(Config hazelcast) {
        return hazelcast.findMapConfig(DEFAULT).getMapStoreConfig().isEnabled();
    }

    /** Whether a map is in memory and nowhere else, without anybody having said so. */
    public static boolean leaveInMemory(Config hazelcast, String map) {
        MapConfig named = hazelcast.getMapConfigOrNull(map);
        return (named == null || CATCH_ALL.contains(named.getName()))
                && !map.startsWith(INTERNAL)
                && !hazelcast.findMapConfig(map).getMapStoreConfig().isEnabled();
    }
}
