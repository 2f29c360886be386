package io.throughline.mapstore.member;

import com.hazelcast.config.MapConfig;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.hook.ConfigHooks;
import io.throughline.mapstore.hazelcast.node.MapConfigs;
import io.throughline.mapstore.settings.GivenSettings;
import io.throughline.mapstore.settings.MapAdditions;
import io.throughline.mapstore.settings.UndeclaredMapSettings;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides on one member which maps are stored, and gives Hazelcast their settings. The application's entries are never changed: a stored
 * map gets a copy of its entry with the {@link MapAdditions}. Thread-safe.
 */
final class MapLookup implements ConfigHooks.Lookup {

    private final MapConfigs settings;
    private final GridConfig grid;
    private final LateSettings late;

    /** Hazelcast notes a member's query caches in their map's entry, so this one must last. */
    private final MapConfig ofUnnamedCaches = GivenSettings.blank(GivenSettings.DEFAULT);

    MapLookup(MapConfigs settings, GridConfig grid, LateSettings late) {
        this.late = late;
        this.settings = settings;
        this.grid = grid;
    }

    /** A map that exists stays what it is. */
    Optional<String> whyInMemory(String map) {
        MapConfig inForce = settings.inForce(map);
        if (inForce != null) {
            return GivenSettings.whyInMemory(inForce);
        }
        return late.staysStored(map) ? Optional.empty() : GivenSettings.whyInMemory(settings.given(map));
    }

    @Override
    public boolean concerns(String map) {
        return MapAdditions.areMadeAtLookup(grid) || UndeclaredMapSettings.concern(map, grid);
    }

    @Override
    public MapConfig find(String map) {
        MapConfig found = storing(map)
                .map(declaration -> MapAdditions.addTo(new MapConfig(entryOf(map, declaration)), declaration, grid))
                .orElseGet(() -> UndeclaredMapSettings.applyTo(new MapConfig(settings.given(map)), map, grid));
        return MapAdditions.addNearCache(found, map, settings.ofStart());
    }

    /** Hazelcast itself calls this on single members, so the entry that it adds must not change the map's settings. */
    @Override
    public MapConfig edit(String map, Supplier<MapConfig> hazelcasts) {
        GridMapConfig declaration = storing(map).orElse(null);
        if (declaration == null || map.equals(GivenSettings.DEFAULT)) {
            return hazelcasts.get();
        }
        if (!declaration.isPlain()) {
            return entryOf(map, declaration);
        }
        MapConfig entry = settings.given(map);
        if (GivenSettings.isUnwritten(entry)) {
            settings.ofStart()
                    .getMapConfigs()
                    .computeIfAbsent(
                            StringPartitioningStrategy.getBaseName(map), name -> new LookedUpEntry(name, entry));
        }
        return hazelcasts.get();
    }

    /** A name that cannot be stored gets our store too, which refuses it. */
    private Optional<GridMapConfig> storing(String map) {
        return grid.declarationOf(map)
                .filter(declaration -> grid.whyLeftInMemory(map).isEmpty());
    }

    /** A map with {@code semantics: cache} takes neither the entry {@code default} nor one that is added at run time. */
    MapConfig entryOf(String map, GridMapConfig declaration) {
        if (declaration.isPlain()) {
            MapConfig entry = settings.given(map);
            if (entry instanceof LookedUpEntry lookedUp) {
                return lookedUp.ofStoredMap();
            }
            return GivenSettings.isUnwritten(entry) ? GivenSettings.blank(GivenSettings.DEFAULT) : entry;
        }
        MapConfig entry = settings.ofStart().getMapConfigOrNull(map);
        return entry == null || entry.getName().equals(GivenSettings.DEFAULT) ? ofUnnamedCaches : entry;
    }
}
