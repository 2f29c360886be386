package io.throughline.mapstore.settings;

import static io.throughline.mapstore.settings.GivenSettings.DEFAULT;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import io.throughline.mapstore.ThroughlineMapStoreFactory;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MapPatterns;
import io.throughline.mapstore.config.UndeclaredMaps;
import io.throughline.mapstore.inventory.Structure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hazelcast would keep a map of any name in memory. These settings refuse a map that throughline.yaml neither declares nor excludes. */
public final class UndeclaredMapSettings {

    private static final Set<String> CATCH_ALL = Set.of(DEFAULT, "*", "__*");

    /** Jet's and SQL's maps have settings of their own, those of Management Center and tiered storage haven't. */
    static final String INTERNAL = "__";

    private static final String REFUSING = "throughline.refuses-undeclared";

    private UndeclaredMapSettings() {}

    /** Gives the entries for unnamed maps our store, which refuses what throughline.yaml doesn't name. A store of the user's own stays. */
    static void refuse(Config hazelcast) {
        Map<String, MapConfig> maps = hazelcast.getMapConfigs();
        MapConfig rest = hazelcast.getMapConfig(DEFAULT);
        maps.putIfAbsent(INTERNAL + "*", new MapConfig(rest).setName(INTERNAL + "*"));
        Stream.concat(Stream.of(rest), Stream.ofNullable(maps.get("*")))
                .filter(map -> !map.getMapStoreConfig().isEnabled())
                .forEach(map -> map.setMapStoreConfig(refusingStore()));
    }

    private static MapStoreConfig refusingStore() {
        return new MapStoreConfig()
                .setFactoryClassName(ThroughlineMapStoreFactory.class.getName())
                .setProperty(REFUSING, "true");
    }

    /** Tells whether an entry has got its store from {@link #refuse}, and not from the user. */
    static boolean isRefusing(MapConfig entry) {
        return entry.getMapStoreConfig() != null && entry.getMapStoreConfig().getProperty(REFUSING) != null;
    }

    static boolean areStored(Config hazelcast) {
        return hazelcast.findMapConfig(DEFAULT).getMapStoreConfig().isEnabled();
    }

    /** Tells whether {@link #applyTo} may change the settings of a map. */
    public static boolean concern(String map, GridConfig grid) {
        return grid.undeclaredMaps() == UndeclaredMaps.REFUSE
                && grid.declarationOf(map).isEmpty();
    }

    /** Gives a map the refusing store unless it may stay in memory, and takes it from an excluded map. Returns the same object. */
    public static MapConfig applyTo(MapConfig settings, String map, GridConfig grid) {
        if (grid.patterns().excludes(map) && isRefusing(settings)) {
            return settings.setMapStoreConfig(new MapStoreConfig().setEnabled(false));
        }
        return refusesDespite(settings, map, grid) ? settings.setMapStoreConfig(refusingStore()) : settings;
    }

    /**
     * Tells whether a map is refused although Hazelcast's entry would keep it in memory. On a drop-in grid, the application's settings
     * decide.
     */
    public static boolean refusesDespite(MapConfig entry, String map, GridConfig grid) {
        return concern(map, grid)
                && !grid.patterns().excludes(map)
                && !Structure.isHazelcasts(map)
                && !GivenSettings.hasOwnStore(entry)
                && !(GivenSettings.hasOurStore(entry)
                        && entry.getMapStoreConfig().isEnabled())
                && grid.tables().stream().noneMatch(MapPatterns::yields);
    }

    /** Returns the names and patterns that only Hazelcast's configuration has, and whose maps are therefore refused. */
    public static List<String> onlyIn(Config hazelcast, GridConfig grid) {
        Set<String> ofStoredMaps = StoredMap.allOf(hazelcast, grid).stream()
                .map(map -> map.given().getName())
                .collect(Collectors.toSet());
        return hazelcast.getMapConfigs().entrySet().stream()
                .filter(entry -> refusesDespite(entry.getValue(), entry.getKey(), grid))
                .map(Map.Entry::getKey)
                .filter(key -> !CATCH_ALL.contains(key) && !ofStoredMaps.contains(key))
                .sorted()
                .toList();
    }
}
