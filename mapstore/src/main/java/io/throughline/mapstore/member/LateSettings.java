package io.throughline.mapstore.member;

import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.config.MapConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MapPatterns;
import io.throughline.mapstore.hazelcast.node.MapConfigs;
import io.throughline.mapstore.settings.GivenSettings;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the settings that are added for a plain map which this member has already.
 *
 * <p>Background work can create a map before its application has set it up: {@code initial-load}, a look-up of the console, or a purge
 * that has waited in vain. Such a map is dropped from memory, so the settings apply. A map that a program has opened keeps its settings,
 * as in Hazelcast. A member that joins later would use the new ones, though, and might keep its part of the map in memory. A mark prevents
 * that. It is itself a run-time entry, so it reaches each member together with the settings, and lasts exactly as long. Thread-safe.
 */
final class LateSettings {

    private static final Logger log = LoggerFactory.getLogger(LateSettings.class);

    private static final String MARK = "__throughline.stored:";

    private final MapConfigs settings;
    private final GridConfig grid;

    /** The maps that were stored and plain when a program opened them. */
    private final Set<String> opened = ConcurrentHashMap.newKeySet();

    /** The settings of each plain map that was created before a program opened it. */
    private final Map<String, MapConfig> createdWith = new ConcurrentHashMap<>();

    LateSettings(MapConfigs settings, GridConfig grid) {
        this.settings = settings;
        this.grid = grid;
    }

    /** Tells whether a map must be stored whatever its entry says now. */
    boolean staysStored(String map) {
        return opened.contains(map) || settings.wasAdded(MARK + map);
    }

    void created(String map) {
        if (!opened.contains(map) && isPlain(map)) {
            createdWith.put(map, comparable(map));
        }
    }

    /** Hazelcast itself adds an entry under the map's name, and notes query caches in it. */
    private MapConfig comparable(String map) {
        return new MapConfig(settings.given(map)).setName(map).setQueryCacheConfigs(List.of());
    }

    /** An application may also edit its settings through the running member's {@code getMapConfig}, of which no listener hears. */
    void opened(String map) {
        MapConfig early = createdWith.remove(map);
        if (early != null && isUnused(map) && !early.equals(comparable(map))) {
            settings.forget(map);
        }
        if (isPlain(map)) {
            opened.add(map);
        }
    }

    void destroyed(String map) {
        opened.remove(map);
        createdWith.remove(map);
    }

    boolean isPlain(String map) {
        return grid.map(map).filter(GridMapConfig::isPlain).isPresent();
    }

    private boolean isUnused(String map) {
        return !opened.contains(map) && !settings.hasListeners(map);
    }

    void added(MapConfig entry) {
        if (entry.getName().startsWith(MARK)) {
            checkMarked(entry.getName().substring(MARK.length()));
            return;
        }
        Set<String> maps = new HashSet<>(settings.createdMaps());
        maps.addAll(opened);
        maps.add(entry.getName()); // Only this member may have an entry that hides the new one.
        maps.stream().filter(map -> isFor(map, entry)).forEach(map -> apply(map, entry));
    }

    private boolean isFor(String map, MapConfig entry) {
        try {
            return entry.equals(settings.added(map)) && isPlain(map);
        } catch (InvalidConfigurationException ambiguous) {
            return false; // Hazelcast reports that when it next creates the map.
        }
    }

    private void apply(String map, MapConfig entry) {
        if (settings.inForce(map) != null && isUnused(map)) {
            createdWith.remove(map);
            settings.forget(map);
        } else if (settings.inForce(map) != null) {
            log.warn(
                    "The settings that were added for map {} have no effect on this member, because the map is in use. Add them before its first use, or put them into the members' configuration",
                    map);
        }
        if (GivenSettings.whyInMemory(entry).isPresent()
                && grid.map(map).filter(MapPatterns::yields).isPresent()) {
            settings.add(new MapConfig(MARK + map));
            log.warn(
                    "Map {} stays stored, without a bound or a store of its own, because it was opened or configured before such settings were added. To keep it in memory, list it under excluded-maps",
                    map);
        }
    }

    private void checkMarked(String map) {
        if (grid.whyLeftInMemory(map).isPresent()) {
            log.error(
                    "This member keeps map {} in memory while others store it, because its settings were added during its first use. Restart this member",
                    map);
        }
    }
}
