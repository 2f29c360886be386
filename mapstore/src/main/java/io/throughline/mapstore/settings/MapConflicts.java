package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.matcher.MatchingPointConfigPatternMatcher;
import com.hazelcast.config.matcher.WildcardConfigPatternMatcher;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MapPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the entries of Hazelcast's configuration that contradict what throughline.yaml says about their maps. */
final class MapConflicts {

    /** These choose only entries that {@code MapPattern} matches too. Another matcher could choose an entry that was not checked. */
    private static final Set<Class<?>> KNOWN_MATCHERS =
            Set.of(MatchingPointConfigPatternMatcher.class, WildcardConfigPatternMatcher.class);

    private MapConflicts() {}

    static List<String> judge(Config hazelcast, GridConfig grid) {
        List<String> unsafe = new ArrayList<>();
        for (StoredMap map : StoredMap.allOf(hazelcast, grid)) {
            GridMapConfig declaration = map.declaration();
            if (GivenSettings.hasOwnStore(map.given()) && (declaration.sharesTable() || declaration.isPlain())) {
                unsafe.add(
                        "map." + map.given().getName() + ".map-store names another store, but " + declaration.setting()
                                + " in " + grid.file() + " writes such maps through. Remove that store, or "
                                + (declaration.sharesTable()
                                        ? "list \"" + map.name() + "\" under excluded-maps"
                                        : "that declaration"));
            }
            if (declaration.isPlain()) {
                writtenForCache(map).ifPresent(unsafe::add);
            }
        }
        MapConfig rest = hazelcast.getMapConfigs().get(GivenSettings.DEFAULT);
        if (rest != null
                && GivenSettings.hasOwnStore(rest)
                && grid.patterns()
                        .matching(GivenSettings.DEFAULT)
                        .filter(all -> !all.isPlain())
                        .isPresent()) {
            unsafe.add("map.default.map-store names another store, but " + grid.file() + " writes all maps through."
                    + " Give that store to the maps that need it, and list them under excluded-maps");
        }
        Class<?> matcher = hazelcast.getConfigPatternMatcher().getClass();
        if (!KNOWN_MATCHERS.contains(matcher)
                && !grid.patterns().declarations().stream().allMatch(MapPatterns::yields)) {
            unsafe.add("the ConfigPatternMatcher is " + matcher.getName() + " and should be Hazelcast's default:"
                    + " it could give a pattern's map settings that were not checked");
        }
        return unsafe;
    }

    /** Recognizes the shipped entry by its store, and the entry that the manual of 0.2.0 asked for by its numbers. */
    private static Optional<String> writtenForCache(StoredMap map) {
        MapConfig entry = map.given();
        boolean shipped = GivenSettings.hasOurStore(entry)
                && !UndeclaredMapSettings.isRefusing(entry)
                && GivenSettings.hasLifetime(entry);
        boolean advised = entry.getTimeToLiveSeconds() == MapSettings.TTL_SECONDS
                && entry.getBackupCount() == MapSettings.BACKUPS
                && entry.getMaxIdleSeconds() == 0;
        if (!shipped && !advised) {
            return Optional.empty();
        }
        return Optional.of("map." + entry.getName() + " seems written for semantics: cache, but "
                + map.declaration().setting() + " has semantics: plain, where " + GivenSettings.lifetime(entry)
                + " deletes the rows. Remove that time, or give the map semantics: cache. If the rows should expire so soon, "
                + (shipped
                        ? "remove map-store from the entry"
                        : "confirm it with max-idle-seconds: " + MapSettings.TTL_SECONDS));
    }
}
