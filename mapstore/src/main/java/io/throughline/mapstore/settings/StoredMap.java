package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MapPattern;
import io.throughline.mapstore.config.MapPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Hazelcast's settings for maps that are written through, and their declaration in throughline.yaml.
 *
 * @param name how messages name the settings
 * @param given the application's entry
 * @param settings that entry with its {@link MapAdditions}
 */
record StoredMap(String name, MapConfig given, MapConfig settings, GridMapConfig declaration) {

    /** Returns the declared maps, and each entry that a pattern's map can get, once for each such pattern. */
    static List<StoredMap> allOf(Config hazelcast, GridConfig grid) {
        if (!MapAdditions.areMadeAtLookup(grid)) {
            return grid.maps().stream().map(map -> asItIs(hazelcast, map)).toList();
        }
        List<StoredMap> all = new ArrayList<>();
        grid.maps()
                .forEach(map ->
                        all.add(of(map.name(), GivenSettings.of(hazelcast, map.name(), map), map, hazelcast, grid)));
        new TreeMap<>(hazelcast.getMapConfigs())
                .forEach((key, entry) -> patternsOf(key, grid).stream()
                        .filter(pattern -> takes(pattern, entry))
                        .forEach(pattern -> all.add(of(key, entry, pattern, hazelcast, grid))));
        for (GridMapConfig pattern : grid.patterns().declarations()) {
            MapConfig entry = GivenSettings.ofUnnamed(hazelcast, pattern);
            // Even if the entry default keeps its maps in memory, others can be configured at run time.
            all.add(of(
                    GivenSettings.DEFAULT,
                    takes(pattern, entry) ? entry : GivenSettings.blank(GivenSettings.DEFAULT),
                    pattern,
                    hazelcast,
                    grid));
        }
        return all;
    }

    private static StoredMap asItIs(Config hazelcast, GridMapConfig map) {
        MapConfig entry = Objects.requireNonNullElseGet(
                hazelcast.getMapConfigOrNull(map.name()), () -> hazelcast.findMapConfig(map.name()));
        return new StoredMap(map.name(), entry, entry, map);
    }

    private static StoredMap of(
            String name, MapConfig given, GridMapConfig declaration, Config hazelcast, GridConfig grid) {
        MapConfig settings = MapAdditions.addTo(new MapConfig(given), declaration, grid);
        return new StoredMap(name, given, MapAdditions.addNearCache(settings, name, hazelcast), declaration);
    }

    static boolean takes(GridMapConfig declaration, MapConfig entry) {
        return !MapPatterns.yields(declaration)
                || GivenSettings.whyInMemory(entry).isEmpty();
    }

    /** Returns the patterns of throughline.yaml that have maps under a key of Hazelcast's configuration. */
    static List<GridMapConfig> patternsOf(String key, GridConfig grid) {
        if (key.equals(GivenSettings.DEFAULT)) {
            return List.of();
        }
        return MapPattern.isPattern(key)
                ? grid.patterns().overlapping(MapPattern.of(key))
                : grid.declarationOf(key).filter(GridMapConfig::sharesTable).stream()
                        .toList();
    }

    int secondsInMemory() {
        return declaration.secondsInMemory(settings.getTimeToLiveSeconds());
    }
}
